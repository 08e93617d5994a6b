package io.stretchc.application.drill;

import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.lab.process.WanProfile;
import org.jspecify.annotations.Nullable;

/**
 * The options of a drill.
 *
 * @param targetTopology the topology that the cluster changes to, for the scenario {@code converge}
 * @param lostSite the site to disrupt; null for the preferred site of leaders
 * @param killApply whether {@code apply} is killed in the middle and at the end of every step
 * @param rate messages per second, of all writers together
 * @param applications whether applications create and delete consumers and streams during the drill
 * @param workload the tenants and their streams, for the scenario {@code tenants}
 * @param firstPort the first port of the lab's servers; null for the ports of the topology
 * @param useNamespaces whether every server gets a network namespace
 * @param distance the simulated network between the sites; null for none
 * @param keepLab whether the lab is left running after the drill
 * @param verbose whether the console shows the commands of the drill, besides its phases
 */
public record DrillRequest(
        @Nullable String targetTopology,
        @Nullable String lostSite,
        boolean killApply,
        int rate,
        boolean applications,
        TenantWorkload.Settings workload,
        @Nullable Integer firstPort,
        boolean useNamespaces,
        @Nullable WanProfile distance,
        boolean keepLab,
        boolean verbose) {
    DrillRequest withLossAndRate(String otherLostSite, int otherRate) {
        return new DrillRequest(
                targetTopology,
                otherLostSite,
                killApply,
                otherRate,
                applications,
                workload,
                firstPort,
                useNamespaces,
                distance,
                keepLab,
                verbose);
    }
}
