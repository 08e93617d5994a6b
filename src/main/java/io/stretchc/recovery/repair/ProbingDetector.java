package io.stretchc.recovery.repair;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.repair.Probes.NoAnswerException;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A detector for a defect that only {@link Probes} show. It looks until it has an answer, and again after each repair. What is left after
 * a few attempts becomes a warning, so that it cannot fail a plan that has reached its goal.
 */
public abstract class ProbingDetector implements Detector {
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration EFFECT_TIME = Duration.ofMillis(500);

    /** A remedy cannot be called once an application has deleted one of its targets, so it must not be kept for long. */
    private static final Duration MAX_REMEDY_AGE = Duration.ofSeconds(2);

    protected final RepairSite site;
    private final Stopwatch sinceLook;
    private final Set<String> warnings = new HashSet<>();
    private Optional<Repair> found = Optional.empty();
    private Optional<String> unknown = Optional.empty();
    private boolean isLookDue = true;
    private int attempts;

    protected ProbingDetector(RepairSite site) {
        this.site = site;
        this.sinceLook = site.startStopwatch();
    }

    /** Returns one remedy for all occurrences. */
    protected abstract Optional<Repair> probe(ClusterSnapshot snapshot) throws NoAnswerException;

    /** Returns what the probe finds out, as a clause that can follow "whether". */
    protected abstract String describeQuestion();

    /** Returns a sentence about what the operator does if the repair fails. */
    protected abstract String describeWayOut();

    /** Returns whether a snapshot shows more that must be checked than the earlier ones did. */
    protected boolean hasMoreToCheck(ClusterSnapshot snapshot) {
        return false;
    }

    @Override
    public final List<Repair> detect(ClusterSnapshot snapshot) {
        boolean isOpen = found.isPresent() || unknown.isPresent();
        if (hasMoreToCheck(snapshot) || isLookDue || (isOpen && sinceLook.exceeds(MAX_REMEDY_AGE))) {
            isLookDue = false;
            look(snapshot);
            sinceLook.restart();
        }
        return found.stream().toList();
    }

    private void look(ClusterSnapshot snapshot) {
        try {
            found = probe(snapshot).flatMap(this::keepPossible);
            unknown = Optional.empty();
        } catch (NoAnswerException e) {
            found = Optional.empty();
            unknown = Optional.of("no answer shows whether " + describeQuestion() + ": "
                    + Messages.toOneLine(e.getMessage()).replaceFirst("\\.$", ""));
        }
    }

    @Override
    public final Optional<String> describeUnknown() {
        return unknown;
    }

    private Optional<Repair> keepPossible(Repair remedy) {
        Map<Boolean, List<Action>> byPossibility = remedy.actions().stream()
                .collect(Collectors.partitioningBy(action -> attempts < MAX_ATTEMPTS && hasCredentials(action)));
        Repair.ofAny(remedy.cause(), byPossibility.getOrDefault(false, List.of()))
                .map(left -> "could not repair " + left.subject(site.step()) + ", where " + left.cause() + ". "
                        + describeWayOut())
                .filter(warnings::add)
                .ifPresent(site::warn);
        return Repair.ofAny(remedy.cause(), byPossibility.getOrDefault(true, List.of()))
                .map(possible -> possible.withEffectTime(EFFECT_TIME));
    }

    private boolean hasCredentials(Action action) {
        StreamId stream = action.stream();
        return stream == null
                || action.requiredAccount().isEmpty()
                || site.probes().hasCredentialsFor(stream);
    }

    @Override
    public final boolean isSettling(ClusterSnapshot snapshot) {
        return !detect(snapshot).isEmpty();
    }

    @Override
    public final void beforeRemedy(Repair remedy) {
        attempts++;
        isLookDue = true;
    }
}
