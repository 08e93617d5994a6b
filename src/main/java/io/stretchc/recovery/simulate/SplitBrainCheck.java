package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks that there are never two disjoint sets of servers that could both elect a leader of the same group. A site that does not answer counts as alive, with the members that it last knew, until a person attests that it is gone: in tests with a live partition (2.10.27, 2.15.1) it kept its leaders and went on acknowledging. A way back is responsible for what it does, not for what it finds, and so is a recovery that goes on: a rescue that is still active was attested when it was made.
 */
final class SplitBrainCheck extends SafetyCheck {
    SplitBrainCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (trace.lostSite() == null || !trace.start().meta().rescue().isEmpty()) {
            checkWorld(trace.start());
            violations.clear();
        }
        checkWorld(trace.start());
        for (; step < trace.completedSteps(); step++) {
            checkWorld(after());
        }
    }

    private void checkWorld(World world) {
        SortedSet<ServerName> reachable = world.here();
        if (ElectionModel.of(world, reachable).canSplit()) {
            reportOnce(
                    SafetyRule.SPLIT,
                    "meta here",
                    "two parts of " + reachable + " could each elect a leader of the meta group");
        }
        SortedSet<ServerName> partitioned = findPossiblyPartitioned(world);
        if (partitioned.isEmpty()) {
            return;
        }
        var members = new TreeSet<>(partitioned); // a removed server knows only the larger group of before
        members.retainAll(trace.start().meta().peers());
        if (trace.start().elects(members) && world.elects(reachable)) {
            reportOnce(SafetyRule.SPLIT, "meta", describeSplit("the meta group", partitioned, reachable));
        }
        for (Map.Entry<StreamId, StreamGroup> entry : world.streams().entrySet()) {
            StreamGroup before = trace.start().streams().get(entry.getKey());
            if (before != null && before.elects(partitioned) && entry.getValue().elects(reachable)) {
                reportOnce(
                        SafetyRule.SPLIT,
                        entry.getKey(),
                        describeSplit(entry.getKey().toString(), partitioned, reachable));
            }
        }
    }

    private static String describeSplit(
            String group, SortedSet<ServerName> partitioned, SortedSet<ServerName> reachable) {
        return "if " + partitioned + " are cut off and alive, they can elect a leader of " + group + ", and so can "
                + reachable;
    }

    /** Servers that do not answer and that nobody has attested to be gone. */
    private SortedSet<ServerName> findPossiblyPartitioned(World world) {
        var partitioned = new TreeSet<ServerName>();
        for (SiteName site : trace.start().cuts()) {
            if (!world.attested().contains(site)) {
                trace.start().of(site).stream()
                        .filter(name -> !isOriginalReachable(world, name))
                        .forEach(partitioned::add);
            }
        }
        return partitioned;
    }

    /** Returns whether the server itself answers now; a stand-in of the same name runs elsewhere, and is another process. */
    private static boolean isOriginalReachable(World world, ServerName name) {
        Node node = world.nodes().get(name);
        return node != null && node.role() != Role.STAND_IN && world.here().contains(name);
    }
}
