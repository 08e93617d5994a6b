package io.stretchc.language.topology;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The TCP ports of a server, in the order of {@link #PURPOSES}. A listener without a port is not opened. */
public record Ports(Map<String, Integer> byPurpose) {
    /** The keys of {@code ports} in the topology. */
    public static final List<String> PURPOSES =
            List.of("client", "cluster", "monitor", "leaf", "gateway", "websocket", "mqtt");

    public static final Ports NONE = new Ports(Map.of());

    /** The ports that every server has, and their defaults. */
    public static final Ports DEFAULT = new Ports(Map.of("client", 4222, "cluster", 6222));

    /** The default port for the gateways that are derived between the clusters of one topology. */
    public static final Ports DEFAULT_GATEWAY = new Ports(Map.of("gateway", 7222));

    public Ports {
        var ordered = new LinkedHashMap<String, Integer>();
        for (String purpose : PURPOSES) {
            Integer port = byPurpose.get(purpose);
            if (port != null) {
                ordered.put(purpose, port);
            }
        }
        byPurpose = Collections.unmodifiableMap(ordered);
    }

    /** Returns these ports, with the unset ones inherited from the enclosing level. */
    public Ports inheritFrom(Ports base) {
        var merged = new HashMap<>(base.byPurpose);
        merged.putAll(byPurpose);
        return new Ports(merged);
    }

    /** Returns a copy in which each port number is replaced. */
    public Ports mapNumbers(UnaryOperator<Integer> mapper) {
        var mapped = new LinkedHashMap<>(byPurpose);
        mapped.replaceAll((purpose, port) -> mapper.apply(port));
        return new Ports(mapped);
    }

    public int client() {
        return byPurpose.getOrDefault("client", 0);
    }

    public int cluster() {
        return byPurpose.getOrDefault("cluster", 0);
    }

    public @Nullable Integer monitor() {
        return byPurpose.get("monitor");
    }

    public @Nullable Integer leaf() {
        return byPurpose.get("leaf");
    }

    public @Nullable Integer gateway() {
        return byPurpose.get("gateway");
    }
}
