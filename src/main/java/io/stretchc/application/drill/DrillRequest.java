package io.stretchc.application.drill;

import io.stretchc.lab.process.Distance;
import org.jspecify.annotations.Nullable;

/**
 * The options of a drill.
 *
 * @param to the topology that the cluster changes to, for the scenario `converge`
 * @param lost the site to lose; by default the preferred site of leaders
 * @param killApply whether {@code apply} is killed after every step and in the middle of every step
 * @param rate messages per second, of all writers together
 * @param ports the first port of the lab's servers
 * @param networks whether every server gets a network namespace
 * @param distance between the sites of the lab; null if they are in one place
 * @param keep whether the lab is left running
 */
public record DrillRequest(
        @Nullable String to,
        @Nullable String lost,
        boolean killApply,
        int rate,
        @Nullable Integer ports,
        boolean networks,
        @Nullable Distance distance,
        boolean keep) {
    /** The same options for another loss and another rate. */
    DrillRequest losing(String other, int otherRate) {
        return new DrillRequest(to, other, killApply, otherRate, ports, networks, distance, keep);
    }
}
