package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.CALLED_IN_ANY_CASE;
import static io.stretchc.recovery.steps.Trait.MAKES_ANEW;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Laws about the conditions of steps. {@code apply} skips a step if the conditions after it hold already, and waits for
 * the conditions before it and after it, so a wrong condition skips a step or waits in vain.
 */
final class ConditionLaws extends Laws {
    private final Map<ServerName, String> peers = new HashMap<>();

    ConditionLaws(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        for (step = 0; step < trace.done(); step++) {
            check(trace.steps().get(step), before(), after());
        }
    }

    private void check(Step step, World before, World after) {
        boolean seen =
                !step.after().isEmpty() && unmet(step, step.after(), before).isEmpty();
        boolean called = step.after().isEmpty() || step.action().is(CALLED_IN_ANY_CASE);
        if (called || !seen) {
            never(SafetyRule.BEFORE, step, step.before(), before, "can never begin");
        }
        if (called) {
            never(SafetyRule.BEFORE, step, step.before(), after, "can never begin again after an interruption");
        }
        never(SafetyRule.AFTER, step, step.after(), after, "never ends");
        effect(step, before, after);
    }

    /** Names the conditions that do not become true after this world, however long one waits, and what that prevents. */
    private void never(SafetyRule law, Step step, List<Condition> conditions, World after, String what) {
        String why = step.action().phrase() + " " + what + ", because this never becomes true: ";
        unmet(step, conditions, after.elected().settled()).forEach(c -> broken(law, why + c.sentence()));
    }

    private void effect(Step step, World before, World after) {
        String phrase = step.action().phrase();
        if (step.after().isEmpty()) {
            if (step.action().evidence() == Action.Evidence.REPLY) {
                broken(SafetyRule.EFFECT, "nothing shows that " + phrase + " had its effect");
            }
            return;
        }
        if (unmet(step, step.after(), before, true).isEmpty()
                && !shown(before.settled()).equals(shown(after))) {
            broken(SafetyRule.EFFECT, phrase + " would be skipped: the conditions after it already hold before it");
        }
        for (Map.Entry<String, World> failed :
                failures(step.action(), before, after).entrySet()) {
            if (unmet(step, step.after(), failed.getValue()).isEmpty()) {
                broken(
                        SafetyRule.EFFECT,
                        "the conditions after " + phrase + " do not show its effect: they also hold "
                                + failed.getKey());
            }
        }
    }

    /** Worlds in which a step has not had its effect, each with a clause that describes it. */
    private Map<String, World> failures(Action action, World before, World after) {
        var failed = new LinkedHashMap<String, World>();
        StreamGroup stream = after.stream(action.stream());
        if (action.is(MOVES_LEADER)) {
            others(action, before, stream)
                    .ifPresent(other -> failed.put(
                            "if " + other + " leads",
                            stream == null ? after.with(after.meta().led(other)) : after.with(stream.led(other))));
        }
        for (ServerName server : action.awaitedMembers()) {
            Node node = after.nodes().get(server);
            if (node != null) {
                failed.put("if " + server + " does not answer", after.with(node.in(Node.State.DOWN)));
            }
        }
        for (SiteName site : action.lost()) {
            after.nodes().values().stream()
                    .filter(n -> site.equals(n.site()))
                    .forEach(n -> failed.put(
                            "if " + n.name() + " of site " + site + " answers", after.started(n.in(Node.State.UP))));
        }
        if (stream != null && (action.is(WAITS) || action.is(MAKES_ANEW))) {
            failed.put("if the stream has no leader", after.with(stream.led(null)));
            if (holds(stream, action)) {
                addLosses(failed, stream, after);
            }
        }
        return failed;
    }

    private static void addLosses(Map<String, World> failed, StreamGroup stream, World after) {
        for (ServerName member : stream.copies().keySet()) {
            if (stream.copies().size() > 1 && after.here().contains(member)) {
                failed.put("if " + member + " has no message", after.with(stream.emptied(Set.of(member))));
            }
        }
        failed.put(
                "if all messages are lost",
                after.with(stream.emptied(stream.copies().keySet())));
    }

    /** A server that could lead instead of the preferred ones. */
    private static Optional<ServerName> others(Action action, World world, @Nullable StreamGroup stream) {
        Set<ServerName> members =
                stream == null ? world.meta().peers() : stream.copies().keySet();
        return members.stream()
                .filter(m -> world.here().contains(m) && !action.preferred().contains(m))
                .findFirst();
    }

    /** Returns whether a survivor held messages at the beginning, or the backup has some. */
    private boolean holds(StreamGroup stream, Action action) {
        StreamGroup start = trace.start().stream(stream.id());
        SortedSet<ServerName> here = trace.start().here();
        if (action.backup() != null && action.backup().lastSequence() > 0) {
            return true;
        }
        return start != null
                && !action.is(MAKES_ANEW)
                && start.copies().entrySet().stream()
                        .anyMatch(e -> here.contains(e.getKey()) && e.getValue().last() > 0);
    }

    private static ClusterSnapshot shown(World world) {
        return Projection.of(world, "cluster");
    }

    /** A step of the cluster is checked several times, each time with other streams. */
    private List<Condition> unmet(Step step, List<Condition> conditions, World world) {
        return unmet(step, conditions, world, false);
    }

    private List<Condition> unmet(Step step, List<Condition> conditions, World world, boolean late) {
        if (conditions.isEmpty()) {
            return List.of();
        }
        ClusterSnapshot shown = Projection.of(world, conditions, peers, late);
        return conditions.stream()
                .filter(c -> c.stream() == null
                        || step.action().stream() != null
                        || trace.start().streams().containsKey(c.stream()))
                .filter(c -> !c.holds(shown))
                .toList();
    }
}
