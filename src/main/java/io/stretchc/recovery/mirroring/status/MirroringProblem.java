package io.stretchc.recovery.mirroring.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Something that a comparison of two mirrored clusters has found.
 *
 * @param stream null if it is not about a stream
 * @param messages the number of messages that the text names; 0 if it names none
 */
public record MirroringProblem(Kind kind, @Nullable StreamId stream, long messages, String text) implements Issue {
    /** The kinds, the worst first. Each has the health that it causes, and the invariant that it concerns. */
    public enum Kind {
        @JsonProperty("writable_in_both")
        WRITABLE_IN_BOTH(Health.CRITICAL, Invariant.IV502),
        @JsonProperty("primary_unreachable")
        PRIMARY_UNREACHABLE(Health.CRITICAL, Invariant.IV501),
        /** A stream or a consumer of the primary has yet to take up its work. */
        @JsonProperty("parked")
        PARKED(Health.CRITICAL, Invariant.IV502),
        @JsonProperty("diverged")
        DIVERGED(Health.CRITICAL, Invariant.IV504),
        @JsonProperty("no_roles")
        NO_ROLES(Health.DEGRADED, Invariant.IV501),
        @JsonProperty("standby_unreachable")
        STANDBY_UNREACHABLE(Health.DEGRADED, Invariant.IV501),
        @JsonProperty("unmirrored_messages")
        UNMIRRORED_MESSAGES(Health.DEGRADED, Invariant.IV504),
        @JsonProperty("roles_differ")
        ROLES_DIFFER(Health.DEGRADED, Invariant.IV501),
        /** The standby has the former origin of a stream in place of its mirror. */
        @JsonProperty("not_demoted")
        NOT_DEMOTED(Health.DEGRADED, Invariant.IV503),
        @JsonProperty("mirror_missing")
        MIRROR_MISSING(Health.DEGRADED, Invariant.IV503),
        @JsonProperty("disconnected")
        DISCONNECTED(Health.DEGRADED, Invariant.IV503),
        @JsonProperty("behind")
        BEHIND(Health.DEGRADED, Invariant.IV503),
        /** The copy of a declared consumer is missing, or differs. */
        @JsonProperty("consumer_differs")
        CONSUMER_DIFFERS(Health.DEGRADED, Invariant.IV505),
        /** A stream or one of its consumers has a setting that the standby cannot take over. */
        @JsonProperty("unsupported")
        UNSUPPORTED(Health.DEGRADED, null),
        @JsonProperty("no_standby")
        NO_STANDBY(Health.FAILED_OVER, Invariant.IV501),
        @JsonProperty("not_compared")
        NOT_COMPARED(Health.UNKNOWN, null),
        @JsonProperty("switchover_pending")
        SWITCHOVER_PENDING(Health.HEALTHY, Invariant.IV501),
        @JsonProperty("checkpoint_stale")
        CHECKPOINT_STALE(Health.HEALTHY, null),
        @JsonProperty("consumer_not_saved")
        CONSUMER_NOT_SAVED(Health.HEALTHY, null),
        /** The copy of a consumer cannot have the deliver policy of its original. */
        @JsonProperty("consumer_policy_replaced")
        CONSUMER_POLICY_REPLACED(Health.HEALTHY, null),

        @JsonProperty("deletions_not_mirrored")
        DELETIONS_NOT_MIRRORED(Health.HEALTHY, null),
        /** Nothing keeps an application from opening a stream in the standby. */
        @JsonProperty("unguarded")
        UNGUARDED(Health.HEALTHY, null),
        @JsonProperty("undeclared")
        UNDECLARED(Health.HEALTHY, null),
        /** A stream without a mirror has messages from the time in which its site was the primary. */
        @JsonProperty("left_in_standby")
        LEFT_IN_STANDBY(Health.HEALTHY, null),
        @JsonProperty("saved_tail")
        SAVED_TAIL(Health.HEALTHY, null);

        private final Health health;
        private final @Nullable Invariant invariant;

        Kind(Health health, @Nullable Invariant invariant) {
            this.health = health;
            this.invariant = invariant;
        }

        public Health health() {
            return health;
        }

        /** Returns the invariant that such a problem violates; empty for a warning. */
        public Optional<Invariant> invariant() {
            return Optional.ofNullable(invariant);
        }

        /** Returns whether the sites differ from the topology, as opposed to messages that differ between them. */
        public boolean isDrift() {
            return invariant != null && this != DIVERGED && this != DISCONNECTED && this != BEHIND;
        }
    }

    static MirroringProblem ofSites(Kind kind, String text) {
        return new MirroringProblem(kind, null, 0, text);
    }

    static MirroringProblem ofStream(Kind kind, StreamId stream, String text) {
        return new MirroringProblem(kind, stream, 0, text);
    }

    @Override
    public Severity severity() {
        return kind.health() == Health.HEALTHY ? Severity.WARNING : Severity.ERROR;
    }

    @Override
    public String subject() {
        return stream == null ? "" : Messages.sanitize(stream.path());
    }
}
