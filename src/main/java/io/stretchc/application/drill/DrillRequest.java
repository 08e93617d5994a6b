package io.stretchc.application.drill;

import io.stretchc.lab.process.Distance;
import org.jspecify.annotations.Nullable;

/**
 * The options of a drill.
 *
 * @param targetTopology the topology that the cluster changes to, for the scenario `converge`
 * @param lostSite the site to lose; by default the preferred site of leaders
 * @param killApply whether {@code apply} is killed after every step and in the middle of every step
 * @param rate messages per second, of all writers together
 * @param firstPort the first port of the lab's servers
 * @param useNamespaces whether every server gets a network namespace
 * @param distance between the sites of the lab; null if they are in one place
 * @param keepLab whether the lab is left running
 */
public record DrillRequest(
        @Nullable String targetTopology,
        @Nullable String lostSite,
        boolean killApply,
        int rate,
        @Nullable Integer firstPort,
        boolean useNamespaces,
        @Nullable Distance distance,
        boolean keepLab) {
    /** The same options for another loss and another rate. */
    DrillRequest withLossAndRate(String otherLostSite, int otherRate) {
        return new DrillRequest(
                targetTopology, otherLostSite, killApply, otherRate, firstPort, useNamespaces, distance, keepLab);
    }
}
