package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * The {@code nats} CLI context of a user; paths are on the operator's machine.
 *
 * @param passwordEnv environment variable of the operator's shell that holds the password
 */
public record ContextSpec(
        @JsonProperty("name") String name,
        @JsonProperty("password_env") @Nullable String passwordEnv,
        @JsonProperty("nkey_file") @Nullable String nkeyFile,
        @JsonProperty("creds_file") @Nullable String credsFile,
        @JsonProperty("tls_ca") @Nullable String tlsCa,
        @JsonProperty("tls_cert") @Nullable String tlsCert,
        @JsonProperty("tls_key") @Nullable String tlsKey) {}
