package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A repair for damage that no polled snapshot shows. It looks for the damage, repairs it, and looks
 * again. What is left after a few attempts becomes a warning, so that it cannot fail a plan that has reached its goal.
 *
 * @param <T> one piece of damage
 */
abstract class ProbingRepairRule<T> implements RepairRule {
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    final ApplySession session;
    private final Step step;
    private final RepairKind kind;
    private List<T> damage = List.of();
    private boolean isLookDue = true;
    private int attempts;

    ProbingRepairRule(ApplySession session, Step step, RepairKind kind) {
        this.session = session;
        this.step = step;
        this.kind = kind;
    }

    /** Returns whether a snapshot shows more that must be checked than the earlier ones did. */
    boolean hasMoreToCheck(ClusterSnapshot snapshot) {
        return false;
    }

    abstract List<T> findDamage(ClusterSnapshot snapshot) throws QueryFault;

    /** Runs on the thread of the call. Its result is judged by {@link #findDamage}. */
    abstract void repair(T item, ClusterSnapshot snapshot) throws QueryFault;

    /** Returns a sentence about the damage. */
    abstract String describe(List<T> items);

    /** Returns a sentence about what this rule does. */
    abstract String describeRepair();

    /** Returns a sentence about what the operator does if the repair fails. */
    abstract String describeRemedy();

    @Override
    public final Policy policy() {
        return Policy.immediate(kind, damage.isEmpty() ? null : describe(damage) + " " + describeRepair());
    }

    @Override
    public final boolean isSettling(ClusterSnapshot snapshot) {
        if (hasMoreToCheck(snapshot) || isLookDue) {
            isLookDue = false;
            look(snapshot);
        }
        return !damage.isEmpty();
    }

    private void look(ClusterSnapshot snapshot) {
        try {
            damage = findDamage(snapshot);
        } catch (QueryFault e) {
            session.say("  Warning: a check could not run: " + Messages.toOneLine(e.getMessage()));
        } finally {
            session.poller.recordActivity();
        }
        if (!damage.isEmpty() && attempts == MAX_ATTEMPTS) {
            session.say("  Warning: " + describe(damage) + " " + describeRemedy());
            damage = List.of();
        }
    }

    @Override
    public final Optional<Request> findRepair(ClusterSnapshot snapshot) {
        if (!isSettling(snapshot)) {
            return Optional.empty();
        }
        List<T> items = damage;
        return Optional.of(new Request(step, new Call(describe(items), RETRY_INTERVAL, () -> {
            for (T item : items) {
                repair(item, snapshot);
            }
            return Call.Reply.success("sent");
        })));
    }

    @Override
    public final void beforeCall() {
        attempts++;
        isLookDue = true;
    }

    @Override
    public final boolean isBestEffort() {
        return true;
    }
}
