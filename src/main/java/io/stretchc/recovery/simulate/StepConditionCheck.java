package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.SnapshotProjection.DeadPeerStatus;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the preconditions and postconditions of steps. {@code apply} skips a step whose postconditions already hold,
 * and otherwise waits for both kinds, so a wrong condition skips a step or waits forever.
 */
final class StepConditionCheck extends SafetyCheck {

    /** A way in which a step can fail, as a clause, and the violation if its postconditions do not notice it. */
    private record Failure(ViolationCause cause, String clause) {}

    StepConditionCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        for (step = 0; step < trace.completedSteps(); step++) {
            checkStep(trace.steps().get(step), before(), after());
        }
    }

    private void checkStep(Step step, World before, World after) {
        boolean isSkipped =
                !step.after().isEmpty() && unmet(step, step.after(), before).isEmpty();
        boolean isCalled = step.after().isEmpty() || step.action().is(NEVER_SKIPPED);
        if (isCalled || !isSkipped) {
            reportUnmet(ViolationCause.STEP_NEVER_BEGINS, step, step.before(), before, "can never begin");
        }
        if (isCalled) {
            reportUnmet(
                    ViolationCause.STEP_NEVER_RESUMES,
                    step,
                    step.before(),
                    after,
                    "can never resume after an interruption");
        }
        reportUnmet(ViolationCause.STEP_NEVER_ENDS, step, step.after(), after, "never ends");
        checkEffectIsObservable(step, before, after);
    }

    /** Reports the conditions that never become true in a world, however long {@code apply} waits. */
    private void reportUnmet(
            ViolationCause cause, Step step, List<Condition> conditions, World after, String consequence) {
        String prefix = step.action().describe() + " " + consequence + ", because this never becomes true: ";
        unmet(step, conditions, after.afterElection().settled())
                .forEach(unmet -> report(cause, unmet.stream(), prefix + unmet.describe()));
    }

    private void checkEffectIsObservable(Step step, World before, World after) {
        String phrase = step.action().describe();
        if (step.after().isEmpty()) {
            if (step.action().completionEvidence() == Action.CompletionEvidence.REPLY) {
                report(ViolationCause.NO_POSTCONDITIONS, "nothing shows that " + phrase + " had its effect");
            }
            return;
        }
        if (unmet(step, step.after(), before, DeadPeerStatus.STILL_CURRENT).isEmpty()
                && !snapshotOf(before.settled()).equals(snapshotOf(after))) {
            report(ViolationCause.STEP_SKIPPED, phrase + " would be skipped: its postconditions already hold");
        }
        for (Map.Entry<Failure, World> failure :
                worldsWithoutEffect(step.action(), before, after).entrySet()) {
            if (unmet(step, step.after(), failure.getValue()).isEmpty()) {
                report(
                        failure.getKey().cause(),
                        "the postconditions of " + phrase + " do not show its effect: they also hold "
                                + failure.getKey().clause());
            }
        }
    }

    /** Returns worlds in which a step has failed. */
    private Map<Failure, World> worldsWithoutEffect(Action action, World before, World after) {
        var failure = new LinkedHashMap<Failure, World>();
        StreamGroup stream = after.stream(action.stream());
        if (action.is(MOVES_LEADER)) {
            findOtherLeader(action, before, stream)
                    .ifPresent(other -> failure.put(
                            new Failure(ViolationCause.ACCEPTS_OTHER_LEADER, "if " + other + " leads"),
                            stream == null
                                    ? after.with(after.meta().withLeader(other))
                                    : after.with(stream.withLeader(other))));
        }
        for (ServerName server : action.awaitedMembers()) {
            Node node = after.nodes().get(server);
            if (node != null) {
                failure.put(
                        new Failure(ViolationCause.ACCEPTS_UNREACHABLE_SERVER, "if " + server + " is unreachable"),
                        after.with(node.withState(Node.State.DOWN)));
            }
        }
        for (SiteName site : action.lostSites()) {
            after.nodes().values().stream()
                    .filter(n -> n.isLostWith(site))
                    .forEach(n -> failure.put(
                            new Failure(
                                    ViolationCause.ACCEPTS_LOST_SERVER,
                                    "if " + n.name() + " of site " + site + " is up"),
                            after.withStartedServer(n.withState(Node.State.UP))));
        }
        if (stream != null && (action.is(WAITS) || action.is(RECREATES_STREAM))) {
            failure.put(
                    new Failure(ViolationCause.ACCEPTS_LEADERLESS_STREAM, "if the stream has no leader"),
                    after.with(stream.withLeader(null)));
            if (mustHaveMessages(stream, action)) {
                addWorldsWithLostMessages(failure, stream, after);
            }
        }
        return failure;
    }

    private static void addWorldsWithLostMessages(Map<Failure, World> failure, StreamGroup stream, World after) {
        for (ServerName member : stream.peers().keySet()) {
            if (stream.peers().size() > 1 && after.reachableServers().contains(member)) {
                failure.put(
                        new Failure(ViolationCause.ACCEPTS_EMPTY_REPLICA, "if " + member + " has no message"),
                        after.with(stream.withEmptyStoresOn(Set.of(member))));
            }
        }
        failure.put(
                new Failure(ViolationCause.ACCEPTS_EMPTY_STREAM, "if all messages are lost"),
                after.with(stream.withEmptyStoresOn(stream.peers().keySet())));
    }

    /** Returns a server that could win the election instead of the preferred ones. */
    private static Optional<ServerName> findOtherLeader(Action action, World world, @Nullable StreamGroup stream) {
        Set<ServerName> members =
                stream == null ? world.meta().peers() : stream.peers().keySet();
        return members.stream()
                .filter(m -> world.reachableServers().contains(m)
                        && !action.preferredLeaders().contains(m))
                .findFirst();
    }

    /** Returns whether a survivor held messages of the stream at the start, or its backup has some. */
    private boolean mustHaveMessages(StreamGroup stream, Action action) {
        StreamGroup start = trace.start().stream(stream.id());
        SortedSet<ServerName> reachable = trace.start().reachableServers();
        if (action.backup() != null && action.backup().lastSequence() > 0) {
            return true;
        }
        return start != null
                && !action.is(RECREATES_STREAM)
                && start.peers().entrySet().stream()
                        .anyMatch(e ->
                                reachable.contains(e.getKey()) && e.getValue().lastSequence() > 0);
    }

    private static ClusterSnapshot snapshotOf(World world) {
        return SnapshotProjection.of(world, "cluster");
    }

    /** Ignores the conditions of a cluster-wide step that concern streams of other batches. */
    private List<Condition> unmet(Step step, List<Condition> conditions, World world) {
        return unmet(step, conditions, world, DeadPeerStatus.OFFLINE);
    }

    private List<Condition> unmet(Step step, List<Condition> conditions, World world, DeadPeerStatus deadPeerStatus) {
        if (conditions.isEmpty()) {
            return List.of();
        }
        ClusterSnapshot snapshot = SnapshotProjection.of(world, conditions, deadPeerStatus);
        return conditions.stream()
                .filter(c -> c.stream() == null
                        || step.action().stream() != null
                        || trace.start().streams().containsKey(c.stream()))
                .filter(c -> c.isSimulated() && !c.holds(snapshot))
                .toList();
    }
}
