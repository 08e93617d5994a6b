package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.StreamGroup.Copy;
import io.stretchc.recovery.steps.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that an interruption after any step, followed by the whole plan again, leads to the same end as the plan without an interruption. A step that was done before and is refused now is skipped, since the journal has it; except for the last step done, which may be missing in the journal. Leaders are not compared: elections are random on every version.
 */
final class SameEndLaw extends Laws {
    SameEndLaw(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (trace.failed() != null) {
            return;
        }
        World end = withoutLeaders(trace.end());
        for (int done = 1; done <= trace.done(); done++) {
            World world = trace.worlds().get(done);
            step = done - 1;
            boolean back = false;
            for (int at = 0; at < trace.done() && !back; at++) {
                Action action = trace.plan().get(at);
                Outcome outcome = Effects.of(action, world);
                if (outcome.fine()) {
                    world = outcome.world();
                } else if (at >= step) {
                    broken(
                            SafetyRule.SAME_END,
                            "after an interruption behind "
                                    + action().phrase() + ", " + action.phrase() + " fails: "
                                    + outcome.reason());
                    return;
                }
                back = at == step && world.equals(trace.worlds().get(done));
            }
            if (!back
                    && !withoutLeaders(world).equals(end)
                    && !placed(withoutLeaders(world)).equals(placed(end))) {
                broken(
                        SafetyRule.SAME_END,
                        "after an interruption behind " + action().phrase() + " the plan ends in another state");
                return;
            }
        }
    }

    /** Which servers with the tags of a stream hold it is up to the meta leader: here it is always the first. */
    private static World placed(World world) {
        return world.each(s -> {
            var copies = new TreeMap<>(s.copies());
            copies.keySet()
                    .removeIf(n -> world.here().contains(n)
                            && Tag.matches(
                                    Objects.requireNonNull(world.nodes().get(n)).tags(), s.tags()));
            List<Copy> held = s.copies().entrySet().stream()
                    .filter(e -> !copies.containsKey(e.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            List<ServerName> first = world.choose(List.of(), s.tags(), held.size());
            for (int i = 0; i < first.size(); i++) {
                copies.put(first.get(i), held.get(i));
            }
            return s.with(copies, null, s.change());
        });
    }

    /** Who leads, and which member was restarted since a removal, may differ. */
    private static World withoutLeaders(World world) {
        Meta m = world.meta();
        var running = new TreeSet<>(m.informed());
        running.retainAll(world.here());
        return world.with(new Meta(m.peers(), m.size(), running, m.rescue(), false, null))
                .each(s -> s.led(null))
                .mindful();
    }
}
