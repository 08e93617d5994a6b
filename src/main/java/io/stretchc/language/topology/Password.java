package io.stretchc.language.topology;

/** A reference to a password; never the plain text. */
public sealed interface Password {
    /** A password in an environment variable of the server process. */
    record Environment(String variable) implements Password {}

    /** A password in a file that the server includes. */
    record IncludedFile(String path) implements Password {}

    /** A bcrypt hash: it need not be hidden, but the password must still be strong. */
    record Bcrypt(String hash) implements Password {}
}
