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
final class SplitLaw extends Laws {
    SplitLaw(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (trace.lost() == null || !trace.start().meta().rescue().isEmpty()) {
            at(trace.start());
            found.clear();
        }
        at(trace.start());
        for (; step < trace.done(); step++) {
            at(after());
        }
    }

    private void at(World world) {
        SortedSet<ServerName> here = world.here();
        if (ElectionModel.of(world, here).splits()) {
            broken(
                    SafetyRule.SPLIT,
                    "meta here",
                    "two parts of " + here + " could each elect a leader of the meta group");
        }
        SortedSet<ServerName> there = elsewhere(world);
        if (there.isEmpty()) {
            return;
        }
        var members = new TreeSet<>(there); // a removed server knows only the larger group of before
        members.retainAll(trace.start().meta().peers());
        if (trace.start().elects(members) && world.elects(here)) {
            broken(SafetyRule.SPLIT, "meta", both("the meta group", there, here));
        }
        for (Map.Entry<StreamId, StreamGroup> e : world.streams().entrySet()) {
            StreamGroup before = trace.start().streams().get(e.getKey());
            if (before != null && before.elects(there) && e.getValue().elects(here)) {
                broken(SafetyRule.SPLIT, e.getKey(), both(e.getKey().toString(), there, here));
            }
        }
    }

    private static String both(String group, SortedSet<ServerName> there, SortedSet<ServerName> here) {
        return "if " + there + " are cut off and alive, they can elect a leader of " + group + ", and so can " + here;
    }

    /** Servers that do not answer and that nobody has attested to be gone. */
    private SortedSet<ServerName> elsewhere(World world) {
        var there = new TreeSet<ServerName>();
        for (SiteName site : trace.start().cuts()) {
            if (!world.attested().contains(site)) {
                trace.start().of(site).stream()
                        .filter(name -> !back(world, name))
                        .forEach(there::add);
            }
        }
        return there;
    }

    /** Returns whether the server itself answers now; a stand-in of the same name runs elsewhere, and is another process. */
    private static boolean back(World world, ServerName name) {
        Node node = world.nodes().get(name);
        return node != null && node.role() != Role.STAND_IN && world.here().contains(name);
    }
}
