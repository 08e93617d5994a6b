package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;

/** A reference to a password; never the plain text. */
public sealed interface Password {
    /** A password in an environment variable of the server process. */
    @JsonTypeName("environment")
    record Environment(@JsonProperty("variable") String variable) implements Password {}

    /** A password in a file that the server includes. */
    @JsonTypeName("included_file")
    record IncludedFile(@JsonProperty("path") String path) implements Password {}

    /** A bcrypt hash: it need not be hidden, but the password must still be strong. */
    @JsonTypeName("bcrypt")
    record Bcrypt(@JsonProperty("hash") String hash) implements Password {}
}
