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
final class ResumabilityCheck extends SafetyCheck {
    ResumabilityCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (trace.failure() != null) {
            return;
        }
        World end = withoutLeaders(trace.end());
        for (int completedSteps = 1; completedSteps <= trace.completedSteps(); completedSteps++) {
            World world = trace.worlds().get(completedSteps);
            step = completedSteps - 1;
            boolean isBackOnTrack = false;
            for (int repeatedStep = 0; repeatedStep < trace.completedSteps() && !isBackOnTrack; repeatedStep++) {
                Action action = trace.actions().get(repeatedStep);
                Outcome outcome = Effects.of(action, world);
                if (outcome.fine()) {
                    world = outcome.world();
                } else if (repeatedStep >= step) {
                    report(
                            SafetyRule.SAME_END,
                            action().stream(),
                            "after an interruption behind "
                                    + action().phrase() + ", " + action.phrase() + " fails: "
                                    + outcome.reason());
                    return;
                }
                isBackOnTrack =
                        repeatedStep == step && world.equals(trace.worlds().get(completedSteps));
            }
            if (!isBackOnTrack
                    && !withoutLeaders(world).equals(end)
                    && !withCanonicalPlacement(withoutLeaders(world)).equals(withCanonicalPlacement(end))) {
                report(
                        SafetyRule.SAME_END,
                        action().stream(),
                        "after an interruption behind " + action().phrase() + " the plan ends in another state");
                return;
            }
        }
    }

    /** Which servers with the tags of a stream hold it is up to the meta leader: here it is always the first. */
    private static World withCanonicalPlacement(World world) {
        return world.mapStreams(s -> {
            var copies = new TreeMap<>(s.copies());
            copies.keySet()
                    .removeIf(n -> world.here().contains(n)
                            && Tag.matches(
                                    Objects.requireNonNull(world.nodes().get(n)).tags(), s.tags()));
            List<Copy> held = s.copies().entrySet().stream()
                    .filter(e -> !copies.containsKey(e.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            List<ServerName> first = world.choosePeers(List.of(), s.tags(), held.size());
            for (int i = 0; i < first.size(); i++) {
                copies.put(first.get(i), held.get(i));
            }
            return s.withPeers(copies, null, s.change());
        });
    }

    /** Who leads, and which member was restarted since a removal, may differ. */
    private static World withoutLeaders(World world) {
        Meta meta = world.meta();
        var running = new TreeSet<>(meta.informed());
        running.retainAll(world.here());
        return world.with(new Meta(meta.peers(), meta.size(), running, meta.rescue(), false, null))
                .mapStreams(s -> s.withLeader(null))
                .clearRestartedMembers();
    }
}
