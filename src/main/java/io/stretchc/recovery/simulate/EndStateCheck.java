package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.simulate.ExpectedEndState.ServerGoal;
import io.stretchc.recovery.steps.Action;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks that a plan ends in its {@link ExpectedEndState}, and that a temporary failover stays reversible. */
final class EndStateCheck extends SafetyCheck {
    private final ExpectedEndState expected = trace.expected();
    private final World end = trace.end();
    private final SortedSet<ServerName> reachable = end.reachableServers();

    EndStateCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (expected.isTemporaryLoss()) {
            checkFailoverIsReversible();
        }
        step = trace.completedSteps();
        if (trace.failure() != null) {
            return;
        }
        if (end.meta().leader() == null && end.meta().size() > 0) {
            report(ViolationCause.ENDS_WITHOUT_META_LEADER, "the meta group has no leader");
        }
        if (expected.isPermanentLoss() && end.meta().size() == 1 && end.generation() != Generation.RESCUE) {
            report(ViolationCause.ENDS_WITHOUT_META_LEADER, "the meta group has one peer, which cannot commit alone");
        }
        expected.servers().forEach(this::checkServer);
        checkMetaPeers();
        checkDrainedServersCanStop();
        if (expected.isTemporaryLoss()) {
            checkWritableStreamsStayWritable();
        } else {
            if (!end.meta().loweredQuorums().isEmpty()) {
                report(
                        ViolationCause.QUORUM_STILL_LOWERED,
                        "the quorum of " + end.meta().loweredQuorums().keySet() + " is still lowered");
            }
            end.streams().values().forEach(this::checkStream);
        }
    }

    private void checkFailoverIsReversible() {
        for (step = 0; step < trace.completedSteps(); step++) {
            Action action = action();
            if (action.is(PREVENTS_REJOIN)) {
                report(
                        ViolationCause.FAILOVER_NOT_REVERSIBLE,
                        action.describe() + " prevents site " + trace.lostSite() + " from rejoining with its data");
            }
        }
    }

    /**
     * The quorum decides whether a stream accepts writes, because a leader that lost its followers still claims to lead
     * for a while (2.10.27, 2.15.1).
     */
    private void checkWritableStreamsStayWritable() {
        for (StreamGroup stream : trace.start().streams().values()) {
            StreamGroup streamAtEnd = end.streams().get(stream.id());
            boolean wasWritable = stream.canElectLeader(trace.start().reachableServers());
            if (wasWritable && (streamAtEnd == null || streamAtEnd.leader() == null)) {
                report(
                        ViolationCause.STREAM_NO_LONGER_WRITABLE,
                        stream.id(),
                        stream.id() + " accepts writes before the plan, but not after it");
            }
        }
    }

    private void checkServer(ServerName server, ServerGoal goal) {
        Node node = end.nodes().get(server);
        if (node == null || node.role().votesOnly()) {
            return;
        }
        boolean isPeer = end.meta().peers().contains(server);
        boolean isMissing = goal != ServerGoal.GONE && !isPeer;
        if (isMissing && trace.start().meta().peers().contains(server)) {
            report(ViolationCause.PEER_LOST, server + " is no longer a peer of the meta group");
        } else if (isMissing) {
            report(ViolationCause.PEER_NOT_JOINED, server + " is not a running peer of the meta group");
        } else if (goal == ServerGoal.RUNS
                && reachable.contains(server)
                && end.removed().contains(server)) {
            report(ViolationCause.PEER_NOT_JOINED, server + " is not a running peer of the meta group");
        } else if (goal == ServerGoal.GONE && reachable.contains(server)) {
            report(
                    ViolationCause.LEAVING_SERVER_RUNS,
                    server + (isPeer ? " is still a peer of the meta group" : " is still running"));
        }
    }

    /** Every peer must run, and standby servers must have left. A last remaining server keeps an arbiter. */
    private void checkMetaPeers() {
        boolean isLastServer =
                reachable.stream().filter(s -> roleOf(s) != Role.ARBITER).count() <= 1;
        for (ServerName peer : end.meta().peers()) {
            Role role = roleOf(peer);
            if (!reachable.contains(peer) && expected.servers().get(peer) != ServerGoal.STAYS) {
                report(ViolationCause.DEAD_PEER_REMAINS, peer + " is down, but still a peer of the meta group");
            }
            if (role != null
                    && role.votesOnly()
                    && !expected.allowedStandbys().contains(role)
                    && expected.servers().get(peer) != ServerGoal.STAYS
                    && !(role == Role.ARBITER && isLastServer)) {
                report(
                        ViolationCause.STANDBY_REMAINS,
                        role.title() + " " + peer + " is still a peer of the meta group");
            }
        }
        for (Node node : end.nodes().values()) {
            if (node.state() == Node.State.DISABLED && (expected.isLeaving(node.name()) || !wasDisabled(node))) {
                report(
                        ViolationCause.REMOVED_SERVER_RUNS,
                        node.name() + " was removed, but is still running with JetStream disabled");
            }
        }
    }

    /** A plan need not deal with a server that was already removed when it began. */
    private boolean wasDisabled(Node node) {
        Node before = trace.start().nodes().get(node.name());
        return before != null && before.state() == Node.State.DISABLED;
    }

    private @Nullable Role roleOf(ServerName name) {
        Node node = end.nodes().get(name);
        return node == null ? null : node.role();
    }

    /** It must be possible to stop all drained servers at once. */
    private void checkDrainedServersCanStop() {
        List<ServerName> drained = expected.drainedServers();
        if (drained.isEmpty()) {
            return;
        }
        var others = new TreeSet<>(reachable);
        drained.forEach(others::remove);
        if (!end.canElectMetaLeader(others)) {
            report(ViolationCause.DRAINED_SERVER_NEEDED, "the meta group has no quorum without " + drained);
        }
        if (drained.contains(end.meta().leader())) {
            report(ViolationCause.DRAINED_SERVER_NEEDED, end.meta().leader() + " is still the meta leader");
        }
        for (StreamGroup stream : end.streams().values()) {
            boolean hasQuorum = stream.canElectLeader(reachable);
            // Without credentials a leader cannot be moved. It steps down when its server stops.
            boolean keepsLeader =
                    drained.contains(stream.leader()) && !trace.owners().lacksCredentials(stream.id());
            boolean losesQuorum = hasQuorum
                    && !stream.canElectLeader(others)
                    && !trace.owners().mayStayUnavailable(stream.id());
            if (keepsLeader || losesQuorum) {
                report(
                        ViolationCause.DRAINED_SERVER_NEEDED,
                        stream.id(),
                        stream.id() + " still needs one of " + drained);
            }
        }
    }

    /**
     * A stream must be fully replicated. If too few servers are left, or one of its peers may stay down, it must at
     * least accept writes. A stream that the loss report calls gone may be left alone, because it cannot be recreated
     * without its configuration. A stream that the plan leaves to its owner must be no worse than the plan says.
     */
    private void checkStream(StreamGroup stream) {
        LossEntry entry = trace.losses().get(stream.id());
        boolean hasNoReplica = entry != null && entry.impact().hasNoSurvivor();
        boolean isChangedByPlan =
                trace.actions().stream().anyMatch(a -> stream.id().equals(a.stream()) && !a.is(MOVES_LEADER));
        if (hasNoReplica && trace.actions().stream().noneMatch(a -> stream.id().equals(a.stream()))) {
            return;
        }
        if (expected.fullyReplicated() == ExpectedEndState.FullyReplicated.CHANGED && !isChangedByPlan) {
            return; // the rule WORSE covers this stream
        }
        if (trace.owners().mayStayUnavailable(stream.id())) {
            return;
        }
        if (stream.leader() == null) {
            report(ViolationCause.STREAM_NOT_WRITABLE, stream.id(), stream.id() + " does not accept writes");
            return;
        }
        ExpectedEndState.StreamGoal goal = expected.streams().get(stream.id());
        if (goal != null && (stream.replicas() != goal.replicas() || !Tag.areEquivalent(stream.tags(), goal.tags()))) {
            report(
                    ViolationCause.STREAM_GOAL_MISSED,
                    stream.id(),
                    stream.id() + " should have " + goal.replicas() + " replicas with the tags " + goal.tags()
                            + ", but has " + stream.replicas() + " with " + stream.tags());
        }
        if (goal != null
                && goal.cluster() != null
                && stream.cluster() != null
                && !stream.cluster().equals(goal.cluster())) {
            report(
                    ViolationCause.STREAM_GOAL_MISSED,
                    stream.id(),
                    stream.id() + " should be in cluster " + goal.cluster() + ", but is in " + stream.cluster());
        }
        boolean hasPeerThatMayStayDown = stream.peers().keySet().stream()
                .anyMatch(s -> !reachable.contains(s) && expected.servers().get(s) == ServerGoal.STAYS);
        long availableServers = reachable.stream()
                .filter(s -> end.declared().isInClusterOf(stream, s))
                .filter(s -> end.meta().peers().contains(s) && roleOf(s) != Role.ARBITER)
                .count();
        if (hasPeerThatMayStayDown
                || trace.owners().mayStayUnderReplicated(stream.id())
                || availableServers < stream.replicas()
                || hasUnsatisfiablePlacement(stream)
                || (!isChangedByPlan && catchesUpByItself(stream))) {
            return;
        }
        boolean areAllCurrent = reachable.containsAll(stream.peers().keySet())
                && stream.peers().values().stream().distinct().count() == 1
                && stream.peers().values().stream().noneMatch(c -> c.isEmpty());
        if (stream.peers().size() != stream.replicas()
                || !areAllCurrent
                || stream.change() != StreamGroup.PeerChange.NONE) {
            List<ServerName> lacking = stream.peers().entrySet().stream()
                    .filter(c -> !reachable.contains(c.getKey())
                            || c.getValue().isEmpty()
                            || !c.getValue().equals(stream.peers().get(stream.leader())))
                    .map(Map.Entry::getKey)
                    .toList();
            report(
                    ViolationCause.STREAM_UNDER_REPLICATED,
                    stream.id(),
                    stream.id() + " does not get " + Messages.formatCount(stream.replicas(), "current replica")
                            + (lacking.isEmpty()
                                    ? ", but " + stream.peers().size()
                                    : ": " + Messages.quoteAll(lacking) + " would be down or missing messages"));
        }
    }

    /** Returns whether too few servers match the placement, in a scenario that does not promise to fix that. */
    private boolean hasUnsatisfiablePlacement(StreamGroup stream) {
        return expected.fullyReplicated() == ExpectedEndState.FullyReplicated.PLACEABLE
                && end.choosePeers(stream, List.of(), stream.tags(), stream.replicas())
                                .size()
                        < stream.replicas();
    }

    /** A lagging replica catches up by itself if the stream had a leader and the same running peers from the start. */
    private boolean catchesUpByItself(StreamGroup stream) {
        StreamGroup before = trace.start().streams().get(stream.id());
        SortedSet<ServerName> members = new TreeSet<>(stream.peers().keySet());
        return before != null
                && before.leader() != null
                && before.change() == StreamGroup.PeerChange.NONE
                && members.equals(before.peers().keySet())
                && members.size() == stream.replicas()
                && trace.start().reachableServers().containsAll(members)
                && reachable.containsAll(members);
    }
}
