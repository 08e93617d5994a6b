package io.stretchc.application.drill;

import java.util.List;
import java.util.stream.Stream;

/**
 * A plan that a drill requests.
 *
 * @param name its name in the report and in the names of its files
 * @param options the options of {@code plan} that select it
 */
record DrillPlan(String name, List<String> options) {
    static final DrillPlan NEXT = of("next");
    static final DrillPlan CHANGES = of("converge", "--only", "changes");
    static final DrillPlan END_OF_DRAIN = of("failback", "--only", "changes");
    static final DrillPlan PLACEMENT = of("home", "--only", "placement");
    static final DrillPlan RE_REPLICATION = of("fallback", "--only", "re-replicate");
    static final DrillPlan STALE_PEERS = of("purge", "--remove-stale-peers");

    private static final String TEMPORARY_FAILOVER = "bridge";

    private static DrillPlan of(String name, String... options) {
        return new DrillPlan(name, List.of(options));
    }

    static DrillPlan without(String site) {
        return of("lost", "--lost", site);
    }

    static DrillPlan permanentFailover(String site) {
        return of("recover", "--only", "failover", "--lost", site);
    }

    static DrillPlan temporaryFailover(String site) {
        return of(TEMPORARY_FAILOVER, "--only", "failover", "--unavailable", site);
    }

    static DrillPlan returnOf(String site) {
        return of("return", "--only", "return", "--unavailable", site);
    }

    static DrillPlan rebuild(String site) {
        return of("restore", "--rebuild", site);
    }

    static DrillPlan rejoin(String server) {
        return of("readmit", "--rejoin", server);
    }

    static DrillPlan replacement(String server) {
        return of("replace", "--only", "replace", "--lost", server);
    }

    static DrillPlan drain(String site) {
        return of("evacuate", "--drain", site);
    }

    static DrillPlan upgrade(String version) {
        return of("upgrade", "--upgrade-to", version);
    }

    DrillPlan with(String... more) {
        return new DrillPlan(
                name, Stream.concat(options.stream(), Stream.of(more)).toList());
    }

    boolean isTemporaryFailover() {
        return name.equals(TEMPORARY_FAILOVER);
    }

    /** Returns the arguments of stretchc, without the topology. */
    List<String> command() {
        return Stream.concat(Stream.of("plan"), options.stream()).toList();
    }
}
