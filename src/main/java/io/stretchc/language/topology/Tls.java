package io.stretchc.language.topology;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The TLS settings for each kind of connection. A kind without a block does not use TLS. */
public record Tls(Map<String, TlsBlock> blocks) {
    /** The keys of {@code tls} in the topology. */
    public static final List<String> KINDS = List.of("client", "cluster", "leaf", "gateway", "websocket");

    public static final Tls NONE = new Tls(Map.of());

    /** Returns the settings for a kind of connection, or null if it does not use TLS. */
    public @Nullable TlsBlock forKind(String kind) {
        return blocks.get(kind);
    }
}
