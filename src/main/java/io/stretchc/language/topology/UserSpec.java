package io.stretchc.language.topology;

import java.util.Optional;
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
    /** Returns the user name, or else the nkey, or else the variable that holds one of them, as {@code $NAME}. */
    public String id() {
        if (user != null || nkey != null) {
            return String.valueOf(user == null ? nkey : user);
        }
        return String.valueOf(findVariable("user")
                .or(() -> findVariable("nkey"))
                .map(name -> "$" + name)
                .orElse(null));
    }

    /** Returns whether the user has a name, which {@code extra} may take from a variable. */
    public boolean hasName() {
        return user != null || findVariable("user").isPresent();
    }

    /** Returns whether the user has an nkey, which {@code extra} may take from a variable. */
    public boolean hasNkey() {
        return nkey != null || findVariable("nkey").isPresent();
    }

    /** Returns whether only the servers know the name or the nkey. */
    public boolean isIdentifiedByVariable() {
        return user == null && nkey == null && (hasName() || hasNkey());
    }

    private Optional<String> findVariable(String setting) {
        return extra.get(setting) instanceof Setting.Variable variable
                ? Optional.of(variable.name())
                : Optional.empty();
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
        return !hasName() && !hasNkey() && password != null;
    }
}
