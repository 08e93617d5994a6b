package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * A user, identified by name and password or by a public nkey.
 *
 * @param extra additional settings, as nats-server names them
 */
public record UserSpec(
        @Nullable String user,
        @Nullable Password password,
        @Nullable String nkey,
        @Nullable Permissions permissions,
        @Nullable ContextSpec context,
        Setting.Block extra) {
    /** Returns the user name, or else the nkey. */
    public String id() {
        return String.valueOf(user == null ? nkey : user);
    }

    /** Returns the environment variable of the operator's shell that holds the password, or null. */
    public @Nullable String passwordVariable() {
        String declared = context == null ? null : context.passwordEnv();
        return declared == null && password instanceof Password.Environment environment
                ? environment.variable()
                : declared;
    }

    /** Returns whether this is token authentication: a password without a name. It excludes all other users. */
    public boolean isToken() {
        return user == null && nkey == null && password != null;
    }
}
