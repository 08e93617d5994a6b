package io.stretchc.application.session;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The connection options that take a value, in the order in which suggested commands repeat them. */
public enum ConnectionOption {
    SERVER("--server", "NATS_URL"),
    CONTEXT("--context", "NATS_CONTEXT"),
    USER("--user", "NATS_USER"),
    PASSWORD("--password", "NATS_PASSWORD"),
    PASSWORD_ENV("--password-env", null),
    PASSWORD_FILE("--password-file", null),
    CREDS("--creds", "NATS_CREDS"),
    NKEY("--nkey", "NATS_NKEY"),
    TLS_CERT("--tlscert", "NATS_CERT"),
    TLS_KEY("--tlskey", "NATS_KEY"),
    TLS_CA("--tlsca", "NATS_CA"),
    TLS_NAME("--tls-name", null),
    LAB("--lab", null),
    SITE("--in-site", null);

    private final String flag;
    private final @Nullable String variable;

    ConnectionOption(String flag, @Nullable String variable) {
        this.flag = flag;
        this.variable = variable;
    }

    /** The name on the command line. */
    String flag() {
        return flag;
    }

    /** The environment variable that the nats CLI reads if the option is absent. */
    Optional<String> variable() {
        return Optional.ofNullable(variable);
    }
}
