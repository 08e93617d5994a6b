package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.stream.Stream;

/**
 * How servers are started, stopped and reloaded, their configurations deployed, their releases installed and their stores
 * copied or set aside: manually, as local processes, or by commands given as argument lists. A missing command is a
 * manual step.
 */
public record Lifecycle(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("start") List<String> start,
        @JsonProperty("stop") List<String> stop,
        @JsonProperty("copy") List<String> copy,
        @JsonProperty("reload") List<String> reload,
        @JsonProperty("deploy") List<String> deploy,
        @JsonProperty("install") List<String> install,
        @JsonProperty("revert") List<String> revert,
        @JsonProperty("set_aside") List<String> setAside) {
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
        @JsonProperty("manual")
        MANUAL,
        @JsonProperty("process")
        PROCESS,
        @JsonProperty("command")
        COMMAND
    }
}
