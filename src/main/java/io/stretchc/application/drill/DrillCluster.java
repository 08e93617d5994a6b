package io.stretchc.application.drill;

import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.Expected;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a drill asks of the cluster itself, as a person would by hand, until the cluster shows it. */
record DrillCluster(DrillSession session, Logins credentials) {
    /** Short waits, since servers on loopback answer at once. */
    private static final Timeouts LOOPBACK_TIMEOUTS = new Timeouts(
            Duration.ofMillis(250), Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(5), 4);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final int LEADER_MOVE_TIMEOUT_SECONDS = 60;
    private static final long LEADER_MOVE_POLL_MILLIS = 700;

    /** The login to the account of the load's streams, if there is one. */
    @Nullable
    Login loadAccountCredentials() {
        return credentials.accounts().get(session.target().account().orElse(""));
    }

    /** Asks for something as another client would, whatever the answer is; empty without one. */
    String request(String api, String payload) {
        return request(api.startsWith("META.") ? credentials.system() : loadAccountCredentials(), api, payload);
    }

    /** Observes the cluster once. */
    ClusterSnapshot observe() throws QueryFault {
        try (var live = LiveCluster.connect(session.console().clock(), credentials)) {
            return live.observe(Expected.NOTHING, LOOPBACK_TIMEOUTS);
        }
    }

    /**
     * Moves all leaders that have a healthy replica in the site into the site; returns which are still elsewhere. From 2.11
     * on, a leader can be told which server is to take over; up to 2.10, it steps down until the right server leads.
     */
    String moveLeadersIntoSite() throws DrillException {
        return DrillShell.poll(LEADER_MOVE_TIMEOUT_SECONDS, LEADER_MOVE_POLL_MILLIS, () -> {
            ClusterSnapshot snapshot = observe();
            if (!isInTargetSite(snapshot.meta().now().leader())) {
                ServerName first = session.target().servers().get(0);
                stepDown(credentials.system(), "META.LEADER.STEPDOWN", first);
                return "the meta leader"; // moving a stream's leader needs no meta leader, but an observation does
            }
            var elsewhere = new ArrayList<String>();
            for (StreamState stream : snapshot.streams()) {
                Optional<ServerName> successor = stream.members().stream()
                        .filter(m -> m.keepsUp() && isInTargetSite(m.name()))
                        .map(Member::name)
                        .findFirst();
                if (successor.isPresent() && !isInTargetSite(stream.now().leader())) {
                    elsewhere.add("the leader of " + stream.name());
                    Login account = credentials.accounts().get(stream.account());
                    stepDown(account, "STREAM.LEADER.STEPDOWN." + stream.name(), successor.get());
                }
            }
            return String.join(", ", elsewhere);
        });
    }

    private void stepDown(@Nullable Login credentials, String api, ServerName successor) {
        boolean canNameSuccessor = ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(session.version());
        request(credentials, api, canNameSuccessor ? "{\"placement\":{\"preferred\":\"" + successor + "\"}}" : "");
    }

    private static String request(@Nullable Login credentials, String api, String payload) {
        if (credentials != null) {
            try (ClusterQuery query = JnatsQuery.connect(credentials)) {
                if (query.ask("$JS.API." + api, payload, REQUEST_TIMEOUT) instanceof ClusterQuery.Reply.Answer answer) {
                    return answer.text();
                }
            } catch (QueryFault e) {
                // as for any client while there is no quorum
            }
        }
        return "";
    }

    private boolean isInTargetSite(@Nullable ServerName leader) {
        return leader != null && session.target().servers().contains(leader);
    }

    /** Waits until no server of the site answers, and no answering server names one of them as meta leader. */
    void awaitLoss() throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot snapshot = observe();
            boolean gone = session.target().servers().stream()
                    .noneMatch(n -> snapshot.server(n).isPresent());
            return gone && !isInTargetSite(snapshot.meta().now().leader())
                    ? ""
                    : "servers of the lost site answer or lead";
        });
    }

    /** Removes a server from the meta group. */
    void removeMetaPeer(ServerName server) throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot snapshot = observe();
            if (snapshot.meta().now().leader() != null && !snapshot.meta().counts(server.peerId())) {
                return "";
            }
            request(credentials.system(), "SERVER.REMOVE", peerRequest(server));
            return server + " is still a member of the meta group";
        });
    }

    /** Waits until the meta leader lists a server as current. */
    void awaitCurrentMetaPeer(ServerName server) throws DrillException {
        DrillShell.await(() -> observe().meta().members().stream().anyMatch(m -> server.equals(m.name()) && m.keepsUp())
                ? ""
                : server + " is not a current member of the meta group");
    }

    /**
     * Waits until every stream has a leader and all its members except this one are current: as long as a member still fetches its copy, no server can be spared.
     */
    void awaitStreamsCurrentExcept(ServerName excluded) throws DrillException {
        DrillShell.await(() -> observe().streams().stream()
                        .allMatch(s -> s.now().leader() != null
                                && s.members().stream()
                                        .allMatch(m -> m.peer().equals(excluded.peerId()) || m.keepsUp()))
                ? ""
                : "some streams have no leader, or replicas on other servers than " + excluded + " are behind");
    }

    /** Removes a server from every stream of which it is a member, so that the other server takes its place. */
    void moveReplicas(ServerName from, ServerName to) throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot snapshot = observe();
            for (StreamState stream : snapshot.streams()) {
                if (stream.on(from) && stream.now().leader() != null) {
                    request(
                            credentials.accounts().get(stream.account()),
                            "STREAM.PEER.REMOVE." + stream.name(),
                            peerRequest(from));
                }
            }
            return snapshot.streams().stream().noneMatch(s -> s.on(from))
                            && snapshot.streams().stream().anyMatch(s -> s.on(to))
                            && snapshot.streams().stream()
                                    .flatMap(s -> s.members().stream())
                                    .allMatch(Member::keepsUp)
                    ? ""
                    : "the streams of " + from + " are not on " + to;
        });
    }

    private static String peerRequest(ServerName server) {
        return "{\"peer\":\"" + server + "\"}";
    }
}
