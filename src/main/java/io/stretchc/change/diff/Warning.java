package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.platform.text.Messages;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Something that a reviewer must know before a change is applied.
 *
 * @param text what happens, and what to do about it
 */
public record Warning(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("text") String text) {
    /** Creates a warning from a template, which is filled in by {@link Messages#format}. */
    @FormatMethod
    static Warning of(Kind kind, @FormatString String text, Object... values) {
        return new Warning(kind, Messages.format(text, values));
    }

    /** Warns of the files with secrets that only the new configurations include; empty if there are none. */
    public static Optional<Warning> ofNewSecretFiles(ClusterModel before, ClusterModel after) {
        SortedSet<String> files = after.secretFiles();
        files.removeAll(before.secretFiles());
        return Optional.of(of(Kind.FILES, """
                The new configurations include files that the former ones do not: %s. Put them beside `accounts.conf` on each host
                first: without them, a server refuses to reload, and does not start.""", files)).filter(w -> !files.isEmpty());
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
