package io.stretchc.application.drill;

import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.lab.load.Applications;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends JetStream API requests to the lab's cluster directly, as an operator would with the {@code nats} CLI. */
record DrillCluster(DrillSession session, ClusterConnectionSettings credentials) {
    /** Servers on the loopback interface respond at once, so an observation need not wait long. */
    private static final Timeouts LOOPBACK_TIMEOUTS = new Timeouts(
            Duration.ofMillis(250), Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(5), 4);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LEADER_MOVE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration LEADER_MOVE_POLL_INTERVAL = Duration.ofMillis(700);
    private static final String META_STEP_DOWN = "META.LEADER.STEPDOWN";

    /** Returns the credentials for the account of the load's streams; null if the topology has no such account. */
    @Nullable
    ConnectionSettings loadAccountCredentials() {
        return credentials.accounts().get(session.target().account().orElse(""));
    }

    /**
     * Sends one request in the account of the load's streams.
     *
     * @param api the subject without the prefix {@code $JS.API.}
     */
    Reply request(String api, String payload) {
        return request(loadAccountCredentials(), api, payload);
    }

    /** Asks the meta leader to step down in favour of any server. */
    void stepDownMetaLeader() {
        request(credentials.system(), META_STEP_DOWN, "");
    }

    /** Asks the leader of a stream in the load's account to remove a peer. */
    void removeStreamPeer(String stream, String peer) {
        request("STREAM.PEER.REMOVE." + stream, peerRequest(peer));
    }

    ClusterSnapshot observe() throws QueryFault {
        try (var live = LiveCluster.connect(session.console().clock(), credentials)) {
            return live.observe(ExpectedCluster.NONE, LOOPBACK_TIMEOUTS);
        }
    }

    /**
     * Moves the meta leader, and the leader of every stream with a current replica there, into the target site. From
     * 2.11 on, a leader can be told its successor; up to 2.10, it is made to step down until the right server is
     * elected. The streams of applications are left alone: each would take further elections, and new ones keep appearing.
     *
     * @return a description of the leaders that are still elsewhere; empty if there are none
     */
    String moveLeadersIntoSite() throws DrillException {
        return DrillShell.poll(LEADER_MOVE_TIMEOUT, LEADER_MOVE_POLL_INTERVAL, () -> {
            ClusterSnapshot snapshot = observe();
            // The meta leader moves first, because an observation is incomplete during its election.
            if (!isInTargetSite(snapshot.meta().live().leader())) {
                stepDown(
                        credentials.system(),
                        META_STEP_DOWN,
                        session.target().servers().get(0));
                return "the meta leader";
            }
            var elsewhere = new ArrayList<String>();
            for (StreamState stream : snapshot.streams()) {
                Optional<ServerName> successor = stream.members().stream()
                        .filter(member -> member.keepsUp() && isInTargetSite(member.name()))
                        .map(Member::name)
                        .findFirst();
                if (successor.isPresent()
                        && !Applications.isJobStream(stream.name())
                        && !CheckedStream.isChecked(stream.name())
                        && !isInTargetSite(stream.live().leader())) {
                    elsewhere.add("the leader of " + stream.name());
                    stepDown(credentialsFor(stream), "STREAM.LEADER.STEPDOWN." + stream.name(), successor.get());
                }
            }
            return String.join(", ", elsewhere);
        });
    }

    /** Waits until all servers of the target site are unreachable, and none is reported as meta leader any more. */
    void awaitLoss() throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot snapshot = observe();
            boolean anyReachable = session.target().servers().stream()
                    .anyMatch(server -> snapshot.server(server).isPresent());
            if (anyReachable || isInTargetSite(snapshot.meta().live().leader())) {
                return "a killed server is still reachable, or is still reported as meta leader";
            }
            return "";
        });
    }

    /** Removes a server from the meta group, and waits until the meta leader no longer counts it. */
    void removeMetaPeer(ServerName server) throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot snapshot = observe();
            if (snapshot.meta().live().leader() != null && !snapshot.meta().hasMember(server.peerId())) {
                return "";
            }
            request(credentials.system(), "SERVER.REMOVE", peerRequest(server.text()));
            return server + " is still a peer of the meta group";
        });
    }

    void awaitCurrentMetaPeer(ServerName server) throws DrillException {
        DrillShell.await(() -> {
            boolean current = observe().meta().members().stream()
                    .anyMatch(member -> server.equals(member.name()) && member.keepsUp());
            return current ? "" : server + " is not a current peer of the meta group";
        });
    }

    /**
     * Waits until every stream has a leader and all its replicas, except those on one server, are current. While a
     * replica is catching up, no other server may be stopped.
     */
    void awaitStreamsCurrentExcept(ServerName excluded) throws DrillException {
        DrillShell.await(() -> observe().streams().stream().allMatch(stream -> isCurrentExcept(stream, excluded))
                ? ""
                : "a stream has no leader, or has a lagging replica on a server other than " + excluded);
    }

    private static boolean isCurrentExcept(StreamState stream, ServerName excluded) {
        return stream.live().leader() != null
                && stream.members().stream()
                        .allMatch(member -> member.peer().equals(excluded.peerId()) || member.keepsUp());
    }

    /** Removes a server from all its streams, and waits until another server has taken over replicas. */
    void moveReplicas(ServerName from, ServerName to) throws DrillException {
        DrillShell.await(() -> {
            List<StreamState> streams = observe().streams();
            for (StreamState stream : streams) {
                if (stream.hasMember(from) && stream.live().leader() != null) {
                    request(credentialsFor(stream), "STREAM.PEER.REMOVE." + stream.name(), peerRequest(from.text()));
                }
            }
            boolean moved = streams.stream().noneMatch(stream -> stream.hasMember(from))
                    && streams.stream().anyMatch(stream -> stream.hasMember(to));
            boolean allCurrent = streams.stream()
                    .flatMap(stream -> stream.members().stream())
                    .allMatch(Member::keepsUp);
            return moved && allCurrent ? "" : "the replicas on " + from + " have not moved to " + to;
        });
    }

    private @Nullable ConnectionSettings credentialsFor(StreamState stream) {
        return credentials.accounts().get(stream.account());
    }

    private boolean isInTargetSite(@Nullable ServerName server) {
        return server != null && session.target().servers().contains(server);
    }

    private void stepDown(@Nullable ConnectionSettings user, String api, ServerName successor) {
        boolean canNameSuccessor = ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(session.version());
        request(user, api, canNameSuccessor ? "{\"placement\":{\"preferred\":\"" + successor + "\"}}" : "");
    }

    /** Connection failures are normal during a drill, so they count as a request without a response. */
    private static Reply request(@Nullable ConnectionSettings user, String api, String payload) {
        if (user == null) {
            return new Reply.NobodyThere();
        }
        try (ClusterQuery query = JnatsQuery.connect(user)) {
            return query.ask("$JS.API." + api, payload, REQUEST_TIMEOUT);
        } catch (QueryFault e) {
            return new Reply.NobodyThere();
        }
    }

    private static String peerRequest(String peer) {
        return "{\"peer\":\"" + peer + "\"}";
    }
}
