package io.stretchc.language.topology;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** TCP ports of a server by what they are for, always in the same order. A port that is not given is not opened. */
public record Ports(Map<String, Integer> byPurpose) {
    /** What ports are for, as the topology names it. */
    public static final List<String> PURPOSES =
            List.of("client", "cluster", "monitor", "leaf", "gateway", "websocket", "mqtt");

    /** No port given. */
    public static final Ports NONE = new Ports(Map.of());

    /** The ports that every server has, and their defaults. */
    public static final Ports USUAL = new Ports(Map.of("client", 4222, "cluster", 6222));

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

    /** These ports, completed with those of the enclosing level. */
    public Ports over(Ports base) {
        var all = new HashMap<>(base.byPurpose);
        all.putAll(byPurpose);
        return new Ports(all);
    }

    /** Ports for the same purposes with other numbers. */
    public Ports with(UnaryOperator<Integer> number) {
        var others = new LinkedHashMap<>(byPurpose);
        others.replaceAll((purpose, port) -> number.apply(port));
        return new Ports(others);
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
