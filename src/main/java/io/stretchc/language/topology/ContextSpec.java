package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * The {@code nats} CLI context of a user. Its paths refer to the operator's machine.
 *
 * @param passwordEnv the environment variable of the operator's shell that holds the password
 */
public record ContextSpec(
        String name,
        @Nullable String passwordEnv,
        @Nullable String nkeyFile,
        @Nullable String credsFile,
        @Nullable String tlsCa,
        @Nullable String tlsCert,
        @Nullable String tlsKey) {}
