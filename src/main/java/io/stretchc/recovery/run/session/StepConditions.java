package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The preconditions and postconditions of a step in this run. Conditions on a deleted stream count as met. */
public final class StepConditions {
    /** How long a step waits for more than the essential part of a condition. Longer than two failed elections. */
    private static final Duration OPTIONAL_WAIT = Duration.ofSeconds(30);

    private final ApplySession session;
    private final Step step;
    private final List<Condition> preconditions;
    private final List<Condition> postconditions;
    private final boolean calledByEarlierRun;

    /** For each postcondition, the time since its essential part first held. */
    private final Map<Condition, ElapsedTimer> sinceEssentialPart = new HashMap<>();

    private final Set<Condition> waived = new HashSet<>();

    public StepConditions(ApplySession session, Step step) {
        this.session = session;
        this.step = step;
        this.preconditions = new ArrayList<>(step.before());
        this.postconditions = new ArrayList<>(
                step.action().is(CHECKS_REACHABILITY) ? session.adjustPreflight(step.after()) : step.after());
        this.calledByEarlierRun = session.progress.wasCalled(step.id());
    }

    public boolean wasCalledByEarlierRun() {
        return calledByEarlierRun;
    }

    public boolean hasPostconditions() {
        return !postconditions.isEmpty();
    }

    public void startAt(ClusterSnapshot snapshot) {
        preconditions.replaceAll(condition -> condition.asPreconditionAt(snapshot));
        postconditions.replaceAll(condition -> condition.startingAt(snapshot));
    }

    public void addPostcondition(Condition condition) {
        if (!postconditions.contains(condition)) {
            postconditions.add(condition);
        }
    }

    public boolean preconditionsHold(ClusterSnapshot snapshot) {
        return unmetPreconditions(snapshot).isEmpty();
    }

    /** Leaves out the streams that the plan does not mention; the verification reports those as violations. */
    public boolean plannedPreconditionsHold(ClusterSnapshot snapshot) {
        return unmet(preconditions, snapshot).isEmpty();
    }

    public boolean postconditionsHold(ClusterSnapshot snapshot) {
        return unmetPostconditions(snapshot).isEmpty();
    }

    public List<Condition> unmetPreconditions(ClusterSnapshot snapshot) {
        return Stream.of(
                        unmet(preconditions, snapshot),
                        unmet(survivorsRun(), snapshot),
                        session.dependentStreams.findUnmetConditions(step.action(), snapshot))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * A removal cannot be undone, and its approval counted on the servers that stay. While one of them is down, streams
     * would not get it as a new peer, and those whose last replica it has would be taken for lost.
     */
    private List<Condition> survivorsRun() {
        if (step.action().removedMetaPeer() == null) {
            return List.of();
        }
        List<Peer> leaving = session.plan().steps().stream()
                .flatMap(other -> Stream.ofNullable(other.action().removedMetaPeer()))
                .toList();
        return List.of(new JetStreamEnabled(session.requiredServers().stream()
                .filter(server -> !leaving.contains(Peer.of(server)))
                .toList()));
    }

    List<Condition> unmetPostconditions(ClusterSnapshot snapshot) {
        return unmet(postconditions, snapshot).stream()
                .filter(condition -> !waiveIfOverdue(condition, snapshot))
                .toList();
    }

    private boolean waiveIfOverdue(Condition condition, ClusterSnapshot snapshot) {
        boolean isOverdue =
                condition.essentialPart().filter(part -> part.holds(snapshot)).isPresent()
                        && sinceEssentialPart
                                .computeIfAbsent(condition, unused -> new ElapsedTimer(session.clock()))
                                .exceeds(OPTIONAL_WAIT);
        if (isOverdue && waived.add(condition)) {
            session.say(Messages.format(
                    "  Warning: writes come first, so `apply` stops waiting until %s.", condition.describe()));
        }
        return isOverdue;
    }

    /** Returns what the step waits for: its unmet preconditions until it has called, then its unmet postconditions. */
    public List<Condition> awaited(ClusterSnapshot snapshot, CallStatus calls) {
        List<Condition> unmetPreconditions =
                calls.hasCalled() || calledByEarlierRun ? List.of() : unmetPreconditions(snapshot);
        return unmetPreconditions.isEmpty() ? unmetPostconditions(snapshot) : unmetPreconditions;
    }

    /**
     * Selects the streams on which an unmet precondition or postcondition depends. Each condition is evaluated once,
     * because that can take a look at all streams.
     */
    Predicate<StreamId> findAwaitedStreams(ClusterSnapshot snapshot) {
        List<Condition> unmet = Stream.concat(preconditions.stream(), postconditions.stream())
                .filter(condition -> !condition.holds(snapshot))
                .toList();
        return stream -> unmet.stream().anyMatch(condition -> condition.concerns(stream));
    }

    public List<Condition> unmet(List<Condition> conditions, ClusterSnapshot snapshot) {
        return session.deletedStreams.excludeFrom(conditions).stream()
                .filter(condition -> !condition.holds(snapshot))
                .toList();
    }
}
