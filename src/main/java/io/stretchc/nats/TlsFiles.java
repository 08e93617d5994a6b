package io.stretchc.nats;

import org.jspecify.annotations.Nullable;

/**
 * The TLS options of a connection. Paths are those of PEM files.
 *
 * @param ca the trusted authorities; null for those that Java trusts
 * @param cert the client certificate with its chain
 * @param name the name that server certificates must have; null for the host of each URL
 * @param tlsFirst whether the TLS handshake precedes the server's greeting
 */
public record TlsFiles(
        @Nullable String ca,
        @Nullable String cert,
        @Nullable String key,
        @Nullable String name,
        boolean tlsFirst) {
    /** No files: TLS is used only if the server or the address asks for it. */
    public static final TlsFiles NONE = new TlsFiles(null, null, null, null, false);

    /** Returns whether any option is set, which requests an encrypted connection. */
    public boolean isRequested() {
        return ca != null || cert != null || name != null || tlsFirst;
    }
}
