package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.ADDS_VOTES;
import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;
import static io.stretchc.recovery.steps.Trait.EXPIRES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_UNREACHABLE;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_META_LEADER;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the safety rules about the order of steps. */
final class StepOrderCheck extends SafetyCheck {
    /** The preferred servers of the last move of the meta leader; empty before the first. */
    private List<ServerName> metaLeaderCandidates = List.of();

    StepOrderCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        checkStartsWithCensus();
        for (step = 0; step < trace.attemptedSteps(); step++) {
            checkAttestation(action(), before());
            checkLeaderWasMovedAway(action(), before());
            checkAwaitedReplicas(action());
            checkCredentials(action());
            checkMetaLeaderIsChosen(action());
            checkRemovalIsIntended(action(), before());
        }
        checkOneChangeAtATime();
    }

    /** A plan for stopped servers has no cluster to ask. {@code apply} inspects their hosts instead. */
    private void checkStartsWithCensus() {
        if (trace.expected().scenario().isPlannedFromHosts()) {
            return;
        }
        boolean startsWithCensus = !trace.actions().isEmpty()
                && trace.actions().get(0).is(CHECKS_REACHABILITY)
                && (trace.lostSite() == null
                        || trace.actions().get(0).lostSites().contains(trace.lostSite()));
        if (!startsWithCensus) {
            report(
                    ViolationCause.NO_CENSUS,
                    trace.lostSite() == null
                            ? "the plan does not start with a preflight check"
                            : "the plan does not start with a preflight check that declares site " + trace.lostSite()
                                    + " lost");
        }
    }

    private void checkAttestation(Action action, World world) {
        SiteName site = trace.lostSite() != null ? trace.lostSite() : findAbandonedSite(action, world);
        if (site != null && !world.attested().contains(site) && forcesQuorum(action, world)) {
            report(
                    ViolationCause.SITE_NOT_ATTESTED,
                    "the operator has not confirmed that site " + site + " is down, but " + action.describe()
                            + " relies on that: a partition would cause split-brain");
        }
    }

    /** Returns the unreachable site that an action would give up; null if there is none. */
    private static @Nullable SiteName findAbandonedSite(Action action, World world) {
        ServerName leaving = world.nameOf(action.removedMetaPeer());
        if (leaving != null) {
            Node node = world.nodes().get(leaving);
            SiteName site = node == null ? null : node.site();
            return site != null && world.unreachableSites().contains(site) ? site : null;
        }
        if (action.is(OVERRIDES_UNREACHABLE) && world.attested().isEmpty()) {
            Optional<SiteName> offline = world.offlineClusterPeers().stream()
                    .flatMap(peer -> Stream.ofNullable(world.nodes().get(peer)))
                    .flatMap(node -> Stream.ofNullable(node.site()))
                    .findFirst();
            if (offline.isPresent()) {
                return offline.get();
            }
        }
        return action.is(EXPIRES) && !world.unreachableSites().isEmpty()
                ? world.unreachableSites().first()
                : null;
    }

    private static boolean forcesQuorum(Action action, World world) {
        StreamGroup stream = world.stream(action.stream());
        return action.is(OVERRIDES_UNREACHABLE)
                || (action.is(OVERRIDES_WITHOUT_META_LEADER) && world.meta().leader() == null)
                || (action.is(OVERRIDES_WITHOUT_STREAM_QUORUM)
                        && stream != null
                        && !stream.canElectLeader(world.reachableServers()));
    }

    /**
     * Every change of a stream's peers, and every forced meta election, must be confirmed by a wait before the next
     * change.
     */
    private void checkOneChangeAtATime() {
        var moving = new TreeSet<StreamId>();
        var awaitingRemoval = new TreeSet<StreamId>(); // caught up, but with a dead peer that is removed next
        boolean isElectionUnconfirmed = false;
        for (step = 0; step < trace.attemptedSteps(); step++) {
            Action action = action();
            World world = before();
            StreamId id = action.stream();
            if (id != null && action.is(WAITS)) {
                if (action.unavailableReplicas() > countUnreachablePeers(id, world)) {
                    reportTooEarly(
                            ViolationCause.WAIT_SKIPS_LIVE_PEERS, action, "it skips peers that are up or do not exist");
                } else if (action.unavailableReplicas() > 0 && moving.contains(id)) {
                    awaitingRemoval.add(id);
                } else if (action.unavailableReplicas() == 0) {
                    awaitingRemoval.remove(id);
                    moving.remove(id);
                }
            } else if (action.is(CONFIRMS_META_LEADER)) {
                isElectionUnconfirmed = false;
            } else if (id != null && action.removedStreamPeer() != null) {
                if (!moving.add(id) && !awaitingRemoval.remove(id)) {
                    reportTooEarly(
                            ViolationCause.STREAM_STILL_CHANGING, action, "the plan did not wait for its last change");
                }
            } else if (id != null && action.is(CHANGES_REPLICAS)) {
                if (!moving.add(id)) {
                    reportTooEarly(
                            ViolationCause.STREAM_STILL_CHANGING, action, "the plan did not wait for its last move");
                }
                if (isElectionUnconfirmed) {
                    reportTooEarly(
                            ViolationCause.CHANGE_BEFORE_META_LEADER,
                            action,
                            "the plan did not check that the meta group has a leader");
                }
            } else if (action.is(CHANGES_MEMBERS)) {
                var open = new TreeSet<>(moving);
                open.removeIf(moved ->
                        awaitingRemoval.contains(moved) && leavesStreamThroughMetaRemoval(action, moved, world));
                if (!open.isEmpty()) {
                    reportTooEarly(
                            ViolationCause.META_CHANGE_DURING_MOVE,
                            action,
                            "the move of " + open.first() + " is not confirmed yet");
                }
                if (isElectionUnconfirmed && !action.is(ADDS_VOTES)) {
                    reportTooEarly(
                            ViolationCause.CHANGE_BEFORE_META_LEADER,
                            action,
                            "the plan did not check that the meta group has a leader");
                }
                isElectionUnconfirmed |= action.is(ADDS_VOTES) && world.meta().leader() == null;
            }
        }
        if (trace.failure() == null && isElectionUnconfirmed) {
            report(
                    ViolationCause.END_BEFORE_META_LEADER,
                    "the plan ends without checking that the meta group has a leader");
        }
        if (trace.failure() == null && !moving.isEmpty()) {
            report(
                    ViolationCause.END_DURING_MOVE,
                    "the plan ends before the move of " + moving.first() + " is confirmed");
        }
    }

    private static long countUnreachablePeers(StreamId id, World world) {
        StreamGroup stream = world.streams().get(id);
        return stream == null
                ? 0
                : stream.peers().keySet().stream()
                        .filter(n -> !world.reachableServers().contains(n))
                        .count();
    }

    /** A peer that a stream cannot remove by id leaves it through its removal from the meta group (2.10.27). */
    private static boolean leavesStreamThroughMetaRemoval(Action action, StreamId id, World world) {
        StreamGroup stream = world.streams().get(id);
        Peer leaving = action.removedMetaPeer();
        return leaving != null
                && leaving.name() == null
                && stream != null
                && stream.peers().containsKey(world.nameOf(leaving.id()));
    }

    private void reportTooEarly(ViolationCause cause, Action action, String reason) {
        report(cause, action.describe() + " comes too early: " + reason);
    }

    private void checkLeaderWasMovedAway(Action action, World world) {
        if (action.is(MOVES_LEADER) && action.stream() == null) {
            metaLeaderCandidates = action.preferredLeaders();
        }
        ServerName leaving =
                action.stoppedServer() == null ? world.nameOf(action.removedMetaPeer()) : action.stoppedServer();
        if (leaving != null
                && world.reachableServers().contains(leaving)
                && world.meta().peers().contains(leaving)
                && (metaLeaderCandidates.isEmpty() || metaLeaderCandidates.contains(leaving))) {
            report(
                    ViolationCause.LEAVING_SERVER_MAY_LEAD,
                    action.describe() + " may affect the meta leader, which was not moved away first");
        }
    }

    /** Only standby servers may be removed, and peers that the expected end state calls gone. */
    private void checkRemovalIsIntended(Action action, World world) {
        ServerName leaving = world.nameOf(action.removedMetaPeer());
        Node node = leaving == null ? null : world.nodes().get(leaving);
        if (node != null
                && node.role() == Role.SERVER
                && world.meta().peers().contains(node.name())
                && !trace.expected().isLeaving(node.name())) {
            report(
                    ViolationCause.REMOVES_STAYING_SERVER,
                    action.describe() + " removes a server that must stay a peer");
        }
    }

    private void checkCredentials(Action action) {
        action.requiredAccount()
                .filter(trace.owners().accountsWithoutCredentials()::contains)
                .ifPresent(account -> report(
                        ViolationCause.CREDENTIALS_MISSING,
                        action.describe() + " needs the credentials of account " + account));
    }

    /**
     * Up to 2.14, whether a stream without a successor drops a removed peer depends on the meta leader. The winner of
     * an election is random, so a plan that counts on the drop must choose the leader.
     */
    private void checkMetaLeaderIsChosen(Action action) {
        if (action.removedMetaPeer() == null
                || step >= trace.completedSteps()
                || before().generation() == Generation.RESCUE
                || metaLeaderCandidates.size() == 1) {
            return;
        }
        for (StreamGroup stream : before().streams().values()) {
            StreamGroup afterwards = after().stream(stream.id());
            boolean dropsPeer = afterwards != null
                    && afterwards.peers().size() < Math.min(stream.peers().size(), stream.replicas());
            if (dropsPeer
                    && stream.leader() == null
                    && trace.owners().streams().get(stream.id()) == OwnerTask.State.UNDER_REPLICATED) {
                report(
                        ViolationCause.META_LEADER_NOT_CHOSEN,
                        stream.id(),
                        action.describe() + " gives " + stream.id()
                                + " a quorum only if the meta leader has its replica");
            }
        }
    }

    private void checkAwaitedReplicas(Action action) {
        StreamGroup stream = before().stream(action.stream());
        if (stream != null && action.awaitedReplicas() > stream.replicas()) {
            report(
                    ViolationCause.AWAITS_TOO_MANY_REPLICAS,
                    stream.id() + " has " + stream.replicas() + " replicas, and " + action.awaitedReplicas()
                            + " are waited for, which would require scaling it");
        }
    }
}
