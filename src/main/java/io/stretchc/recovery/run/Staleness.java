package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds what changed since a plan was made, by comparing it with the plan that would be made now. Sequences and counts change all the time and are not compared; each step checks those that it depends on. Waits for streams are not compared either: under load a replica can be a message behind in one observation and current in the next, so that only one of the plans has the wait. A missing wait does no harm, since the end of every plan is verified. A step that somebody has done by hand since then is no difference either: {@code apply} sees that its result holds, and goes on.
 */
public final class Staleness {
    private Staleness() {}

    /**
     * Returns the differences, as sentences; none when the plan would be the same.
     *
     * @param seen the snapshot from which the plan would be made now
     */
    public static List<String> between(Plan approved, Plan now, ClusterSnapshot seen) {
        var found = new ArrayList<String>();
        if (!approved.topology().hash().equals(now.topology().hash())) {
            found.add("the topology is not the one that the plan was made from");
        }
        if (!approved.version().equals(now.version())) {
            found.add("the oldest nats-server that answers is now " + now.version() + " instead of "
                    + approved.version());
        }
        if (now.strategy().technique() != null
                && now.strategy().technique() != approved.strategy().technique()) {
            found.add("the quorum would be restored in another way: "
                    + now.strategy().reason());
        }
        losses(approved, now, seen, found);
        steps(approved, now, seen, found);
        return found;
    }

    /** Returns the steps of the approved plan that would now risk more than was approved, as sentences. */
    public static List<String> greaterRisks(Plan approved, Plan now) {
        Map<String, Step> before = byId(approved);
        var found = new ArrayList<String>();
        byId(now).forEach((id, step) -> {
            Step old = before.get(id);
            if (old != null && old.action().equals(step.action()) && step.risk().compareTo(old.risk()) > 0) {
                found.add("the step " + Messages.of(id) + " is now " + word(step) + " instead of " + word(old));
            }
        });
        return found;
    }

    private static void losses(Plan approved, Plan now, ClusterSnapshot seen, List<String> found) {
        Map<String, LossEntry> before = byStream(approved);
        Map<String, LossEntry> after = byStream(now);
        after.forEach((stream, entry) -> {
            LossEntry old = before.get(stream);
            if (old == null) {
                found.add("the stream " + Messages.of(stream) + " is affected by the loss now");
            } else if (old.fate() != entry.fate()
                    || !new TreeSet<>(old.survivors()).equals(new TreeSet<>(entry.survivors()))) {
                found.add("the stream " + Messages.of(stream) + " has its copies now on "
                        + Messages.all(entry.survivors()) + " instead of " + Messages.all(old.survivors()));
            }
        });
        before.keySet().stream()
                .filter(s -> !after.containsKey(s))
                // without a copy, a stream is listed only while a server claims to be leader, even one that lost its
                // followers
                .filter(s -> !Objects.requireNonNull(before.get(s)).survivors().isEmpty() && !moved(approved, s, seen))
                .forEach(s -> found.add("the stream " + Messages.of(s) + " is no longer affected by the loss"));
    }

    /** Returns whether the steps that change a stream were done by hand. */
    private static boolean moved(Plan approved, String stream, ClusterSnapshot seen) {
        List<Step> steps = approved.steps().stream()
                .filter(s -> !s.action().is(WAITS))
                .filter(s -> Optional.ofNullable(s.action().stream())
                        .filter(id -> stream.equals(id.account() + "/" + id.name()))
                        .isPresent())
                .toList();
        return !steps.isEmpty() && steps.stream().allMatch(s -> done(s, seen));
    }

    /** Returns whether the result of a step holds; copies of stores change nothing, so they may be made in any case. */
    private static boolean done(@Nullable Step step, ClusterSnapshot seen) {
        return step != null
                && (!step.action().copies().isEmpty()
                        || (!step.after().isEmpty() && step.after().stream().allMatch(c -> c.holds(seen))));
    }

    private static Map<String, LossEntry> byStream(Plan plan) {
        var losses = new LinkedHashMap<String, LossEntry>();
        plan.losses().stream()
                .filter(l -> !l.fate().weaker() && l.deleted() == null)
                .forEach(l -> losses.put(l.account() + "/" + l.stream(), l));
        return losses;
    }

    private static void steps(Plan approved, Plan now, ClusterSnapshot seen, List<String> found) {
        Map<String, Step> before = byId(approved);
        Map<String, Step> after = byId(now);
        after.forEach((id, step) -> {
            Step old = before.get(id);
            if (RecordedValues.isEdit(step)) {
                compareEdits(old, step, found);
            } else if (old == null) {
                found.add("there is a new step, " + Messages.of(id));
            } else if (!old.action().equals(step.action())) {
                found.add("the step " + Messages.of(id) + " does something else");
            } else if (old.risk() != step.risk()) {
                found.add("the step " + Messages.of(id) + " is now " + word(step) + " instead of " + word(old));
            }
        });
        before.keySet().stream()
                .filter(id -> !after.containsKey(id))
                .filter(id -> !done(before.get(id), seen))
                .forEach(id -> found.add("the step " + Messages.of(id) + " is gone"));
        if (found.isEmpty()) {
            var order = before.keySet().stream().filter(after::containsKey).iterator();
            after.keySet().stream()
                    .filter(id -> !id.equals(order.next()))
                    .findFirst()
                    .ifPresent(id -> found.add("the step " + Messages.of(id) + " now comes before others"));
        }
    }

    /** An edit that has less to do than the approved one is not stale: some of its values are at their target already. */
    private static void compareEdits(@Nullable Step approved, Step now, List<String> found) {
        List<String> unplanned = RecordedValues.unapproved(now, approved).stream()
                .map(StreamSettingChange::describeOldValue)
                .toList();
        if (!unplanned.isEmpty()) {
            String stream = Objects.requireNonNull(now.action().stream()).path();
            found.add("in the stream " + Messages.of(stream) + ", " + String.join(", ", unplanned)
                    + ", which the plan does not expect");
        } else if (approved != null && now.risk().compareTo(approved.risk()) > 0) {
            found.add("the step " + Messages.of(now.id()) + " is now " + word(now) + " instead of " + word(approved));
        }
    }

    private static String word(Step step) {
        return step.risk().name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Step> byId(Plan plan) {
        var steps = new LinkedHashMap<String, Step>();
        plan.steps().stream()
                .filter(s -> s.action().stream() == null || !s.action().is(WAITS))
                .forEach(s -> steps.put(s.id().text(), s));
        return steps;
    }
}
