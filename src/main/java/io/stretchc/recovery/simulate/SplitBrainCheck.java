package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks that two disjoint sets of servers can never both elect a leader of the same group.
 *
 * <p>An unreachable site counts as alive, with the peers that it last knew, until the operator attests that it is down:
 * in a live partition, it kept its leaders and went on acknowledging (2.10.27, 2.15.1).
 *
 * <p>A failback is not blamed for a risk that exists at its start. Nor is a recovery that continues under an active
 * rescue, which was attested when it was requested.
 */
final class SplitBrainCheck extends SafetyCheck {
    SplitBrainCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (trace.lostSite() == null || !trace.start().meta().loweredQuorums().isEmpty()) {
            checkWorld(trace.start());
            violations.clear(); // each subject is reported once, so these stay unreported
        }
        checkWorld(trace.start());
        for (; step < trace.completedSteps(); step++) {
            checkWorld(after());
        }
    }

    private void checkWorld(World world) {
        SortedSet<ServerName> reachable = world.reachableServers();
        if (ElectionModel.of(world, reachable).canSplit()) {
            reportOnce(
                    ViolationCause.TWO_REACHABLE_QUORUMS,
                    "meta here",
                    "split-brain: two subsets of " + reachable + " could each elect a leader of the meta group");
        }
        SortedSet<ServerName> partitioned = findPossiblyPartitioned(world);
        if (partitioned.isEmpty()) {
            return;
        }
        var members = new TreeSet<>(partitioned); // a removed server still knows the former, larger group
        members.retainAll(trace.start().meta().peers());
        if (trace.start().canElectMetaLeader(members) && world.canElectMetaLeader(reachable)) {
            reportOnce(
                    ViolationCause.META_QUORUM_ON_BOTH_SIDES,
                    "meta",
                    describeSplit("the meta group", partitioned, reachable));
        }
        for (Map.Entry<StreamId, StreamGroup> entry : world.streams().entrySet()) {
            StreamGroup before = trace.start().streams().get(entry.getKey());
            if (before != null
                    && before.canElectLeader(partitioned)
                    && entry.getValue().canElectLeader(reachable)) {
                reportOnce(
                        ViolationCause.STREAM_QUORUM_ON_BOTH_SIDES,
                        entry.getKey(),
                        describeSplit(entry.getKey().toString(), partitioned, reachable));
            }
        }
    }

    private static String describeSplit(
            String group, SortedSet<ServerName> partitioned, SortedSet<ServerName> reachable) {
        return "split-brain: if " + partitioned + " are partitioned but running, they can elect a leader of " + group
                + ", and so can " + reachable;
    }

    /** Returns the unreachable servers that the operator has not attested to be down. */
    private SortedSet<ServerName> findPossiblyPartitioned(World world) {
        var partitioned = new TreeSet<ServerName>();
        for (SiteName site : trace.start().unreachableSites()) {
            if (!world.attested().contains(site)) {
                trace.start().of(site).stream()
                        .filter(name -> !isOriginalReachable(world, name))
                        .forEach(partitioned::add);
            }
        }
        return partitioned;
    }

    /** Returns whether the server itself is reachable, and not a stand-in under its name. */
    private static boolean isOriginalReachable(World world, ServerName name) {
        Node node = world.nodes().get(name);
        return node != null
                && node.role() != Role.STAND_IN
                && world.reachableServers().contains(name);
    }
}
