package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/** TLS for one kind of connection; files are given by path. */
public record TlsBlock(
        String certFile,
        String keyFile,
        @Nullable String caFile,
        boolean verify,
        boolean verifyAndMap,
        @Nullable String timeout,
        boolean handshakeFirst,
        Setting.Block extra) {}
