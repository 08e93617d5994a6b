package io.stretchc.compiler.resolve;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The purpose of a server, and so the directory of its configuration. */
public enum Role {
    @JsonProperty("server")
    SERVER,
    @JsonProperty("arbiter")
    ARBITER,
    @JsonProperty("stand_in")
    STAND_IN,
    @JsonProperty("replacement")
    REPLACEMENT;

    /** It in a sentence. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether such a server is only there to vote in the meta group, and must never be given a stream. */
    public boolean votesOnly() {
        return this == ARBITER || this == STAND_IN;
    }

    /** The directory below that of the cluster. */
    public String directory() {
        return title() + "s";
    }
}
