package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/** The TLS settings for one kind of connection. Files are given by their path on the server. */
public record TlsBlock(
        String certFile,
        String keyFile,
        @Nullable String caFile,
        boolean verify,
        boolean verifyAndMap,
        @Nullable String timeout,
        boolean handshakeFirst,
        Setting.Block extra) {}
