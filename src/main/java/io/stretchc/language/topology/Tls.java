package io.stretchc.language.topology;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** TLS by the kind of connection that it is for; a kind without a block has none. */
public record Tls(Map<String, TlsBlock> blocks) {
    /** The kinds of connections, as the topology names them. */
    public static final List<String> KINDS = List.of("client", "cluster", "leaf", "gateway", "websocket");

    /** No TLS anywhere. */
    public static final Tls NONE = new Tls(Map.of());

    /** The block of a kind of connection; null if that has no TLS. */
    public @Nullable TlsBlock of(String kind) {
        return blocks.get(kind);
    }
}
