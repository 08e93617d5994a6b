package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** TLS for one kind of connection; files are given by path. */
public record TlsBlock(
        @JsonProperty("cert_file") String certFile,
        @JsonProperty("key_file") String keyFile,
        @JsonProperty("ca_file") @Nullable String caFile,
        @JsonProperty("verify") boolean verify,
        @JsonProperty("verify_and_map") boolean verifyAndMap,
        @JsonProperty("timeout") @Nullable String timeout,
        @JsonProperty("handshake_first") boolean handshakeFirst,
        @JsonProperty("extra") Setting.Block extra) {}
