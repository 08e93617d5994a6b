package io.stretchc.compiler.resolve;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The purpose of a server, which also determines the directory of its configuration. */
public enum Role {
    /** A server that normally runs. */
    @JsonProperty("server")
    SERVER,
    /** An empty standby with a name of its own, which adds a vote to the meta group. */
    @JsonProperty("arbiter")
    ARBITER,
    /** An empty standby that takes the name, and so the Raft peer id, of a lost server. */
    @JsonProperty("stand_in")
    STAND_IN,
    /** A later generation of a server, such as {@code us_1.1}, which takes its place under a new name. */
    @JsonProperty("replacement")
    REPLACEMENT;

    /** Returns the name of the role in messages, such as {@code stand-in}. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether such a server only votes in the meta group, and must never hold a stream. */
    public boolean votesOnly() {
        return this == ARBITER || this == STAND_IN;
    }

    /** Returns the directory for configurations of this role, below that of the cluster. */
    public String directory() {
        return title() + "s";
    }

    /** Returns whether servers of one name with these roles are two. Only a stand-in shares its name with another server. */
    public boolean differsFrom(@Nullable Role other) {
        return (this == STAND_IN) != (other == STAND_IN);
    }
}
