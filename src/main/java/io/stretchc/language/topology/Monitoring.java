package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * The HTTP monitoring endpoint of a server. Its port is in {@link Ports}.
 *
 * @param listen the address to listen on; null for that of the client listener
 * @param basePath the prefix of paths such as {@code /varz}; null for none
 */
public record Monitoring(@Nullable String listen, @Nullable String basePath) {
    public static final Monitoring DEFAULT = new Monitoring(null, null);

    /** Returns these settings, with the unset ones inherited from the enclosing level. */
    Monitoring inheritFrom(Monitoring base) {
        return new Monitoring(
                ServerSettings.ownOrInherited(listen, base.listen),
                ServerSettings.ownOrInherited(basePath, base.basePath));
    }
}
