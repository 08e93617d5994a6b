package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Something that a reviewer must know before a change is applied. Each kind has the values that its text is derived from. */
public sealed interface Warning extends Issue
        permits CriticalWarning,
                FileWarning,
                IncompleteComparison,
                LimitWarning,
                MembershipWarning,
                RouteWarning,
                SettingWarning {
    Kind kind();

    /**
     * It is an error if the change destroys data, loses fault tolerance or cannot be planned, and a warning if it can disrupt clients or
     * needs a manual step.
     */
    @Override
    default Severity severity() {
        return Severity.WARNING;
    }

    /** Returns what happens, and what to do about it. */
    @Override
    String text();

    /** Warns of the files with secrets that only the new configurations include; empty if there are none. */
    static Optional<Warning> ofNewSecretFiles(ClusterModel before, ClusterModel after) {
        SortedSet<String> files = after.secretFiles();
        files.removeAll(before.secretFiles());
        return files.isEmpty() ? Optional.empty() : Optional.of(new FileWarning.NewSecretFiles(List.copyOf(files)));
    }

    /** What a warning is about. */
    enum Kind {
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
        /** Servers with the old and the new settings would not work together, so the change needs stages or an outage. */
        @JsonProperty("routes")
        ROUTES,
        @JsonProperty("addresses")
        ADDRESSES,
        @JsonProperty("limits")
        LIMITS,
        /** A stream or a consumer is deleted, or a consumer is recreated. */
        @JsonProperty("deletion")
        DELETION,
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
        UNSEEN,
        /** A failure that the cluster survived, or could recover from, now does more harm. */
        @JsonProperty("fault_tolerance")
        FAULT_TOLERANCE,
        /** The commands that operate the servers change. */
        @JsonProperty("lifecycle")
        LIFECYCLE,
        /** Permissions, exports or imports change. */
        @JsonProperty("permissions")
        PERMISSIONS,
        /** The primary of mirrored clusters changes, or what they mirror. */
        @JsonProperty("mirroring")
        MIRRORING,
        /** No plan gives the streams, consumers or clusters what the topology declares. */
        @JsonProperty("refused")
        REFUSED;

        /** Returns whether a warning of this kind means, by itself, that the cluster must change. */
        boolean isDifference() {
            return this != FILES && this != VARIABLE && this != UNSEEN && this != FAULT_TOLERANCE && this != LIFECYCLE;
        }
    }
}
