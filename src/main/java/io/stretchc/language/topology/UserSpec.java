package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * A user, identified by name and password or by a public nkey.
 *
 * @param extra further settings, as nats-server names them
 */
public record UserSpec(
        @Nullable String user,
        @Nullable Password password,
        @Nullable String nkey,
        @Nullable Permissions permissions,
        @Nullable ContextSpec context,
        Setting.Block extra) {
    /** What tells the user from others: its name or its nkey. */
    public String id() {
        return String.valueOf(user == null ? nkey : user);
    }

    /** The environment variable of the operator's shell that holds the password; null if none does. */
    public @Nullable String passwordVariable() {
        String own = context == null ? null : context.passwordEnv();
        return own == null && password instanceof Password.Environment e ? e.variable() : own;
    }

    /** Returns whether a password alone identifies the user: a token, beside which there are no users. */
    public boolean token() {
        return user == null && nkey == null && password != null;
    }
}
