package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that a plan that is interrupted after any step, and applied again from the start, ends in the same state. A
 * repeated step may fail if the journal has it as done, since {@code apply} then skips it. The last completed step must
 * not fail, because it may be missing from the journal.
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
                Outcome outcome = ActionEffects.apply(action, world);
                if (outcome.isSuccess()) {
                    world = outcome.world();
                } else if (repeatedStep >= step) {
                    report(
                            ViolationCause.REPEATED_STEP_FAILS,
                            action().stream(),
                            "when the plan is resumed after "
                                    + action().describe() + ", " + action.describe() + " fails: "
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
                        ViolationCause.RESUMED_PLAN_ENDS_DIFFERENTLY,
                        action().stream(),
                        "when the plan is resumed after " + action().describe() + ", it ends in a different state");
                return;
            }
        }
    }

    /** The meta leader chooses freely among matching servers, so every stream is put on the first ones to compare. */
    private static World withCanonicalPlacement(World world) {
        return world.mapStreams(s -> {
            var copies = new TreeMap<>(s.peers());
            copies.keySet()
                    .removeIf(n -> world.reachableServers().contains(n)
                            && world.declared().isInClusterOf(s, n)
                            && Tag.matches(
                                    Objects.requireNonNull(world.nodes().get(n)).tags(), s.tags()));
            List<Replica> held = s.peers().entrySet().stream()
                    .filter(e -> !copies.containsKey(e.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            List<ServerName> first = world.choosePeers(s, List.of(), s.tags(), held.size());
            for (int i = 0; i < first.size(); i++) {
                copies.put(first.get(i), held.get(i));
            }
            return s.withPeers(copies, null, s.change());
        });
    }

    /** Drops what may differ between two runs: the leaders, which are random, and the peers that have restarted. */
    private static World withoutLeaders(World world) {
        Meta meta = world.meta();
        var running = new TreeSet<>(meta.peersWithLog());
        running.retainAll(world.reachableServers());
        return world.with(new Meta(
                        meta.peers(), meta.size(), running, meta.loweredQuorums(), /* wasRescued= */ false, null))
                .mapStreams(s -> s.withLeader(null))
                .clearRestartedMembers();
    }
}
