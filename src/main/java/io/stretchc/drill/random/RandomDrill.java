package io.stretchc.drill.random;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import java.util.List;

/**
 * The script of a random drill: its streams, what is lost or changed, and the injected faults. The seed and the
 * topology decide all of it, so a seed reproduces a drill on any server version.
 *
 * @param plannedChange whether the drill consists of planned changes, in which servers are lost only by an injected
 *     fault; otherwise it begins with a loss
 * @param lostScope the sites and servers that are lost together, as an encoded {@link FailureScope}
 * @param permanentLoss whether they are declared lost; otherwise they return with their data
 * @param disksWiped whether their disks are wiped too; only after a permanent loss
 * @param leadersInLostScope whether as many leaders as possible are moved to them first
 * @param sameNames whether permanently lost servers are rebuilt under their old names
 * @param rate messages per second
 * @param changes the planned changes, in order; in a drill that begins with a loss, they follow the failback
 */
public record RandomDrill(
        long seed,
        boolean plannedChange,
        List<RandomDrillStream> streams,
        SiteName lostScope,
        boolean permanentLoss,
        boolean disksWiped,
        boolean leadersInLostScope,
        boolean sameNames,
        int rate,
        List<InjectedFault> faults,
        List<Change> changes) {
    /**
     * A planned change.
     *
     * @param site the affected site, if the change concerns servers
     */
    public record Change(TopologyChange kind, SiteName site) {
        /** Describes the change, such as {@code add a server to site us}. */
        public String title() {
            return kind.describe("site " + site);
        }
    }

    /** Generates the drill of a seed. The topology needs two sites, with at least two voters outside each of them. */
    public static RandomDrill of(ResolvedTopology topology, long seed) {
        return new RandomDrillGenerator(topology, seed).generate();
    }

    /** Returns this drill without the faults of one kind. */
    public RandomDrill without(InjectedFault.Kind kind) {
        List<InjectedFault> remaining =
                faults.stream().filter(fault -> fault.kind() != kind).toList();
        return new RandomDrill(
                seed,
                plannedChange,
                streams,
                lostScope,
                permanentLoss,
                disksWiped,
                leadersInLostScope,
                sameNames,
                rate,
                remaining,
                changes);
    }

    /** Describes one of this drill's faults with its timing. */
    public String describe(InjectedFault fault) {
        String phase = switch (fault.phase()) {
            case FIRST -> plannedChange ? "first change" : "failover";
            case SECOND -> plannedChange ? "second change" : "failback";
        };
        return fault.title() + " at " + fault.progressPercent() + "% of the " + phase;
    }

    /** Returns a stream without traffic, for another client to create or delete. */
    public static RandomDrillStream idleStream(String name) {
        return RandomDrillStream.undeclared(name, RandomDrillStream.Kind.IDLE, 3, List.of());
    }
}
