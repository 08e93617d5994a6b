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
record DrillCluster(DrillSession night, Logins logins) {
    /** Short waits, since servers on loopback answer at once. */
    private static final Timeouts LOCAL = new Timeouts(
            Duration.ofMillis(250), Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(5), 4);

    private static final Duration ANSWER = Duration.ofSeconds(3);
    private static final int ELECTIONS_SECONDS = 60;
    private static final long ELECTION_MILLIS = 700;

    /** The login to the account of the load's streams, if there is one. */
    @Nullable
    Login account() {
        return logins.accounts().get(night.stage().account().orElse(""));
    }

    /** Asks for something as another client would, whatever the answer is; empty without one. */
    String ask(String api, String request) {
        return ask(api.startsWith("META.") ? logins.system() : account(), api, request);
    }

    /** Observes the cluster once. */
    ClusterSnapshot look() throws QueryFault {
        try (var live = LiveCluster.connect(night.console().clock(), logins)) {
            return live.observe(Expected.NOTHING, LOCAL);
        }
    }

    /**
     * Moves all leaders that have a healthy replica in the site into the site; returns which are still elsewhere. From 2.11
     * on, a leader can be told which server is to take over; up to 2.10, it steps down until the right server leads.
     */
    String gather() throws DrillException {
        return DrillShell.missing(ELECTIONS_SECONDS, ELECTION_MILLIS, () -> {
            ClusterSnapshot seen = look();
            if (!here(seen.meta().now().leader())) {
                ServerName first = night.stage().servers().get(0);
                stepDown(logins.system(), "META.LEADER.STEPDOWN", first);
                return "the meta leader"; // moving a stream's leader needs no meta leader, but an observation does
            }
            var wanting = new ArrayList<String>();
            for (StreamState stream : seen.streams()) {
                Optional<ServerName> to = stream.members().stream()
                        .filter(m -> m.keepsUp() && here(m.name()))
                        .map(Member::name)
                        .findFirst();
                if (to.isPresent() && !here(stream.now().leader())) {
                    wanting.add("the leader of " + stream.name());
                    Login account = logins.accounts().get(stream.account());
                    stepDown(account, "STREAM.LEADER.STEPDOWN." + stream.name(), to.get());
                }
            }
            return String.join(", ", wanting);
        });
    }

    private void stepDown(@Nullable Login login, String api, ServerName to) {
        boolean told = ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(night.version());
        ask(login, api, told ? "{\"placement\":{\"preferred\":\"" + to + "\"}}" : "");
    }

    private static String ask(@Nullable Login login, String api, String request) {
        if (login != null) {
            try (ClusterQuery query = JnatsQuery.connect(login)) {
                if (query.ask("$JS.API." + api, request, ANSWER) instanceof ClusterQuery.Reply.Answer answer) {
                    return answer.text();
                }
            } catch (QueryFault e) {
                // as for any client while there is no quorum
            }
        }
        return "";
    }

    private boolean here(@Nullable ServerName leader) {
        return leader != null && night.stage().servers().contains(leader);
    }

    /** Waits until no server of the site answers, and no answering server names one of them as meta leader. */
    void awaitLoss() throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot seen = look();
            boolean gone = night.stage().servers().stream()
                    .noneMatch(n -> seen.server(n).isPresent());
            return gone && !here(seen.meta().now().leader()) ? "" : "servers of the lost site answer or lead";
        });
    }

    /** Removes a server from the meta group. */
    void remove(ServerName server) throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot seen = look();
            if (seen.meta().now().leader() != null && !seen.meta().counts(server.peerId())) {
                return "";
            }
            ask(logins.system(), "SERVER.REMOVE", peer(server));
            return server + " is still a member of the meta group";
        });
    }

    /** Waits until the meta leader lists a server as current. */
    void joined(ServerName server) throws DrillException {
        DrillShell.await(() -> look().meta().members().stream().anyMatch(m -> server.equals(m.name()) && m.keepsUp())
                ? ""
                : server + " is not a current member of the meta group");
    }

    /**
     * Waits until every stream has a leader and all its members except this one are current: as long as a member still fetches its copy, no server can be spared.
     */
    void settled(ServerName away) throws DrillException {
        DrillShell.await(() -> look().streams().stream()
                        .allMatch(s -> s.now().leader() != null
                                && s.members().stream().allMatch(m -> m.peer().equals(away.peerId()) || m.keepsUp()))
                ? ""
                : "some streams have no leader, or replicas on other servers than " + away + " are behind");
    }

    /** Removes a server from every stream of which it is a member, so that the other server takes its place. */
    void handOver(ServerName from, ServerName to) throws DrillException {
        DrillShell.await(() -> {
            ClusterSnapshot seen = look();
            for (StreamState stream : seen.streams()) {
                if (stream.on(from) && stream.now().leader() != null) {
                    ask(logins.accounts().get(stream.account()), "STREAM.PEER.REMOVE." + stream.name(), peer(from));
                }
            }
            return seen.streams().stream().noneMatch(s -> s.on(from))
                            && seen.streams().stream().anyMatch(s -> s.on(to))
                            && seen.streams().stream()
                                    .flatMap(s -> s.members().stream())
                                    .allMatch(Member::keepsUp)
                    ? ""
                    : "the streams of " + from + " are not on " + to;
        });
    }

    private static String peer(ServerName server) {
        return "{\"peer\":\"" + server + "\"}";
    }
}
