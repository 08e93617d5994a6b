package io.stretchc.language.topology;

import java.util.List;
import java.util.stream.Stream;

/**
 * How servers are started, stopped and reloaded, their configurations deployed, their releases installed and their stores
 * copied or set aside: manually, as local processes, or by commands given as argument lists. A missing command is a
 * manual step.
 */
public record Lifecycle(
        Kind kind,
        List<String> start,
        List<String> stop,
        List<String> copy,
        List<String> reload,
        List<String> deploy,
        List<String> install,
        List<String> revert,
        List<String> setAside) {
    /** The default: a person does everything. */
    public static final Lifecycle MANUAL = new Lifecycle(
            Kind.MANUAL, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    /** The placeholders that differ between servers of one host. */
    private static final List<String> OWN = List.of("{server}", "{config}", "{store}");

    /**
     * Returns whether the commands know one server for each host: {@code stop}, or {@code start}, is the same for all servers
     * of a host.
     */
    public boolean onePerHost() {
        return kind == Kind.COMMAND
                && Stream.of(stop, start)
                        .anyMatch(c -> !c.isEmpty()
                                && c.stream().noneMatch(w -> OWN.stream().anyMatch(w::contains)));
    }

    /** Who starts and stops servers. */
    public enum Kind {
        MANUAL,
        PROCESS,
        COMMAND
    }
}
