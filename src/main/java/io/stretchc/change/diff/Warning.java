package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.stretchc.compiler.resolve.ClusterModel;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Something that a reviewer must know before a change is applied. */
@JsonPropertyOrder({"kind", "text"})
public record Warning(@JsonIgnore WarningCause cause) {
    @JsonProperty("kind")
    public Kind kind() {
        return cause.kind();
    }

    /** Returns what happens, and what to do about it. */
    @JsonProperty("text")
    public String text() {
        return cause.describe();
    }

    /** Warns of the files with secrets that only the new configurations include; empty if there are none. */
    public static Optional<Warning> ofNewSecretFiles(ClusterModel before, ClusterModel after) {
        SortedSet<String> files = after.secretFiles();
        files.removeAll(before.secretFiles());
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(new Warning(new WarningCause.NewSecretFiles(List.copyOf(files))));
    }

    /** The kinds of warnings, in the order in which they are listed. */
    public enum Kind {
        /** nats-server would delete existing streams, or no longer serve them. */
        @JsonProperty("streams")
        STREAMS,
        @JsonProperty("cluster_name")
        CLUSTER_NAME,
        @JsonProperty("domain")
        DOMAIN,
        @JsonProperty("unique_tag")
        UNIQUE_TAG,
        @JsonProperty("release")
        RELEASE,
        @JsonProperty("membership")
        MEMBERSHIP,
        /** Servers with the old and the new settings would refuse each other's routes, so no plan makes the change. */
        @JsonProperty("routes")
        ROUTES,
        @JsonProperty("addresses")
        ADDRESSES,
        @JsonProperty("limits")
        LIMITS,
        /** {@code validate} has a finding that it did not have before. */
        @JsonProperty("finding")
        FINDING,
        /** The new configurations read files that the servers did not read before. */
        @JsonProperty("files")
        FILES,
        /** An environment variable has a value that no server can read. */
        @JsonProperty("variable")
        VARIABLE,
        /** Something could not be compared. */
        @JsonProperty("unseen")
        UNSEEN;

        /** Returns whether a warning of this kind means that something differs. */
        boolean isDifference() {
            return this != FILES && this != VARIABLE && this != UNSEEN;
        }
    }
}
