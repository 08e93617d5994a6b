package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Labs;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.Expected;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Distance;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ServerCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a cluster of a lab is ready: every server answers and, where there is a meta group, one meta leader, every running server a current member of its group, every stream with a leader and current replicas.
 */
public final class Readiness {
    /** The longest silence of a server on this machine. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(250);

    static final Duration POLL_INTERVAL = Duration.ofMillis(150);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(12);

    private final Console console;
    private final Lab lab;
    private final List<String> gatewayClusters;
    private final Timeouts timeouts;
    private final Instant deadline;
    private Instant lastProgress;
    private String lastUnmetCondition = "";

    /**
     * A wait.
     *
     * @param gatewayClusters clusters that must answer too: of two meta groups that have streams when they meet, one loses them
     */
    public Readiness(Console console, Lab lab, Duration timeout, List<String> gatewayClusters) {
        this.console = console;
        this.lab = lab;
        this.gatewayClusters = List.copyOf(gatewayClusters);
        this.timeouts = timeouts(lab.state().distance());
        this.lastProgress = console.clock().now();
        this.deadline = lastProgress.plus(timeout);
    }

    /** Short waits, since a server that does not answer is asked again. */
    private static Timeouts timeouts(@Nullable Distance distance) {
        Duration quietPeriod = distance == null ? QUIET_PERIOD : QUIET_PERIOD.plus(distance.roundTrip());
        return new Timeouts(quietPeriod, Duration.ofSeconds(3), Duration.ofSeconds(4), Duration.ofSeconds(8), 4);
    }

    /** Waits for the clusters of these servers, as {@link #await(LabState.Cluster, List, boolean)} does for one. */
    public void await(List<LocalServer> started, boolean othersMayBeDown) throws LocalServerException {
        for (LabState.Cluster cluster : lab.state().clusters()) {
            if (started.stream().anyMatch(s -> s.cluster().equals(cluster.name()))) {
                await(cluster, started, othersMayBeDown);
            }
        }
    }

    /**
     * Waits for a cluster.
     *
     * @param started servers that must run
     * @param othersMayBeDown whether others may be away on purpose; otherwise, those that run already must be ready too
     * @throws LabFault when a server ended, or time is up; the message says what is missing
     */
    public void await(LabState.Cluster cluster, List<LocalServer> started, boolean othersMayBeDown)
            throws LocalServerException {
        var needed = new LinkedHashSet<>(started);
        if (!othersMayBeDown) {
            needed.addAll(Processes.of(lab.state().servers()).keySet());
        }
        List<LocalServer> servers =
                needed.stream().filter(s -> s.cluster().equals(cluster.name())).toList();
        var restarted = new HashSet<ServerName>();
        while (true) {
            Observation observation = look(cluster, servers);
            if (observation.unmetCondition.isEmpty()) {
                return;
            }
            if (othersMayBeDown && observation.snapshot != null && lacksMetaQuorum(observation.snapshot)) {
                console.say("  not waiting, because too few servers run for a meta leader");
                return;
            }
            checkStillRunning(servers);
            if (observation.snapshot != null
                    && observation.staleMetaPeer != null
                    && lastProgress.plus(STALL_TIMEOUT).isBefore(console.clock().now())) {
                checkNotRemoved(observation.snapshot, servers);
                if (restarted.add(observation.staleMetaPeer)) {
                    restart(servers, observation.staleMetaPeer);
                }
            }
            if (console.clock().now().isAfter(deadline)) {
                throw LocalServerException.unreachable("Cluster " + Messages.of(cluster.name())
                        + " did not become ready in time. What did not come true: " + observation.unmetCondition
                        + ". The lab keeps running. See `stretchc lab status` and `stretchc lab logs`, or end it with"
                        + " `stretchc lab down`.");
            }
            console.pause(POLL_INTERVAL);
        }
    }

    /** Returns whether more members of the meta group are away than it can do without. */
    private static boolean lacksMetaQuorum(ClusterSnapshot snapshot) {
        return snapshot.meta().now().leader() == null
                && snapshot.meta().size() > 0
                && snapshot.members().size() < snapshot.meta().majority();
    }

    /**
     * One observation.
     *
     * @param unmetCondition what the lab waits for, as half a sentence; empty when everything is ready
     * @param staleMetaPeer a server that runs and is not a current member of the meta group
     */
    private record Observation(
            @Nullable ClusterSnapshot snapshot,
            String unmetCondition,
            @Nullable ServerName staleMetaPeer) {}

    private Observation look(LabState.Cluster cluster, List<LocalServer> servers) {
        Observation observation;
        try (var live = LiveCluster.connect(console.clock(), Labs.logins(lab.state(), cluster))) {
            observation = look(
                    live.observe(expected(cluster, servers), timeouts),
                    servers.stream().map(LocalServer::name).toList());
        } catch (QueryFault e) {
            observation = new Observation(null, "a server takes connections", null);
        }
        if (!observation.unmetCondition.equals(lastUnmetCondition)) {
            lastUnmetCondition = observation.unmetCondition;
            lastProgress = console.clock().now();
            if (!lastUnmetCondition.isEmpty()) {
                console.waits(lastUnmetCondition);
            }
        }
        return observation;
    }

    private static Expected expected(LabState.Cluster cluster, List<LocalServer> servers) {
        var sites = new TreeMap<ServerName, SiteName>();
        servers.forEach(s -> sites.put(s.name(), s.site() == null ? new SiteName(cluster.name()) : s.site()));
        return new Expected(null, sites);
    }

    /** The conditions are in the order in which they come true. */
    private Observation look(ClusterSnapshot snapshot, List<ServerName> names) {
        if (!new ServerCondition.Running(names).holds(snapshot)) {
            return new Observation(snapshot, new ServerCondition.Running(names).open(snapshot), null);
        }
        List<String> unreachableClusters = gatewayClusters.stream()
                .filter(c ->
                        snapshot.servers().stream().noneMatch(s -> s.cluster().equals(c)))
                .toList();
        if (!unreachableClusters.isEmpty()
                && snapshot.cluster().equals(lab.state().backbone().name())) {
            return new Observation(
                    snapshot, "the gateway to the cluster " + Messages.all(unreachableClusters) + " is open", null);
        }
        if (!new MetaCondition.MetaLed().holds(snapshot)) {
            return new Observation(snapshot, new MetaCondition.MetaLed().sentence(), null);
        }
        List<ServerName> voters = snapshot.voters().stream()
                .filter(s -> s.jetstream() != ServerState.JetStream.DISABLED)
                .map(ServerState::name)
                .filter(names::contains)
                .toList();
        var current = new MetaCondition.MetaCurrent(voters);
        return voters.stream()
                .filter(n -> !current.holds(snapshot, n))
                .findFirst()
                .map(n -> new Observation(snapshot, current.open(snapshot), n))
                .orElseGet(() -> new Observation(snapshot, unmetStreamCondition(snapshot, names), null));
    }

    /** What is not ready yet in the streams with a replica on these servers. */
    private static String unmetStreamCondition(ClusterSnapshot snapshot, List<ServerName> names) {
        for (StreamState stream : snapshot.streams()) {
            if (stream.members().stream().noneMatch(m -> m.on(names))) {
                continue;
            }
            String title = "the stream " + Messages.of(stream.account() + "/" + stream.name());
            long alive = stream.members().stream()
                    .filter(m -> m.name() != null && snapshot.server(m.name()).isPresent())
                    .count();
            if (alive <= stream.members().size() / 2) {
                continue; // more replicas are away than the stream can do without: waiting does not help
            }
            if (stream.now().leader() == null) {
                return title + " has a leader";
            }
            List<String> behind = stream.members().stream()
                    .filter(m -> !m.keepsUp() && m.on(names))
                    .map(Member::label)
                    .toList();
            if (!behind.isEmpty()) {
                return title + " is current on " + Messages.all(behind);
            }
        }
        return "";
    }

    private void checkStillRunning(List<LocalServer> servers) throws LocalServerException {
        var running = Processes.of(servers).keySet();
        for (LocalServer server : servers) {
            if (!running.contains(server)) {
                var log = new StringBuilder();
                Lab.log(server, 5).forEach(l -> log.append("\n  ").append(Messages.sentence(l)));
                throw LocalServerException.unreachable(
                        "Server " + Messages.of(server.name()) + " ended. The last lines of its log:" + log);
            }
        }
    }

    /** Checks that the meta group still counts the servers that ran before. It does not admit those that a plan removed. */
    private void checkNotRemoved(ClusterSnapshot snapshot, List<LocalServer> servers) throws LocalServerException {
        List<ServerName> removed = servers.stream()
                .filter(lab::hasRunBefore)
                .map(LocalServer::name)
                .filter(n -> !snapshot.meta().counts(n))
                .toList();
        if (!removed.isEmpty()) {
            boolean single = removed.size() == 1;
            throw LocalServerException.unreachable(
                    Messages.all(removed) + (single ? " runs, but was" : " run, but were")
                            + " removed from the meta group, probably by a recovery."
                            + " `stretchc status` says how to bring " + (single ? "it" : "them") + " back.");
        }
    }

    /**
     * Restarts a server. On a busy machine, a server of release 2.10.27 can start without learning the subject on which
     * the meta leader takes its answers. It becomes a current member only after another start.
     */
    private void restart(List<LocalServer> servers, ServerName stalePeer) throws LocalServerException {
        console.say("  restarting " + Messages.of(stalePeer)
                + ": it runs, but has not become a current member of the meta group. This can"
                + " happen when the machine is busy.");
        List<LocalServer> matching =
                servers.stream().filter(s -> s.name().equals(stalePeer)).toList();
        Processes.end(matching.get(0));
        lab.start(matching);
    }
}
