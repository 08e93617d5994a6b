package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * Where the HTTP monitoring of a server is, beside its port.
 *
 * @param listen address on which it listens; null for the one of clients
 * @param basePath path before those of nats-server, such as {@code /varz}
 */
public record Monitoring(@Nullable String listen, @Nullable String basePath) {
    /** Monitoring where nats-server has it. */
    public static final Monitoring USUAL = new Monitoring(null, null);

    /** These settings, completed with those of the enclosing level. */
    Monitoring over(Monitoring base) {
        return new Monitoring(ServerSettings.first(listen, base.listen), ServerSettings.first(basePath, base.basePath));
    }
}
