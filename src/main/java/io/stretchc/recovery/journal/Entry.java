package io.stretchc.recovery.journal;

import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Key;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a journal. It is on disk before anything that it announces is done, so that a run can be continued after an interruption at any point. No entry contains a secret.
 */
public sealed interface Entry {
    /** The time of the entry, by the clock of the machine that runs {@code apply}. */
    Instant at();

    /** The step that it is about; null if it is about the plan. */
    default @Nullable StepId step() {
        return null;
    }

    /**
     * The first entry.
     *
     * @param plan the id of the plan
     * @param scenario the word of the scenario, such as {@code recover}
     * @param subject the site or the servers that the plan is about; may be empty
     * @param steps the number of steps
     */
    record Opened(
            Instant at,
            @Key(pattern = "sha256:[0-9a-f]{64}") String plan,
            @Key(mayBeEmpty = true) String cluster,
            String scenario,
            @Key(mayBeEmpty = true) String subject,
            @Key(mayBeEmpty = true) int steps)
            implements Entry {}

    /** A run of {@code apply} begins; {@code run} is its name within this journal. */
    record Run(
            Instant at, String run, @Key(mayBeEmpty = true) String by) implements Entry {}

    /** The plan was approved: by its id, by a person at a terminal, or, if no step is irreversible, by {@code --yes}. */
    record Approved(
            Instant at,
            @Key(pattern = "(id|yes|terminal)") String how,
            @Key(mayBeEmpty = true) String by) implements Entry {}

    /** A person attests that a site is gone. */
    record Attested(
            Instant at,
            SiteName site,
            @Key(mayBeEmpty = true) String reason,
            @Key(mayBeEmpty = true) String by) implements Entry {}

    /** A step begins. */
    record Begin(Instant at, StepId step) implements Entry {}

    /** A call is about to be made. */
    record Call(
            Instant at, StepId step, @Key(mayBeEmpty = true) String detail) implements Entry {}

    /** The answer to a call. Nothing depends on it: what counts is what is observed afterwards. */
    record Reply(
            Instant at, StepId step, @Key(mayBeEmpty = true) String detail) implements Entry {}

    /**
     * The cluster waits for the content of a backup, and the first piece is about to be sent: from here on, the stream may hold only a part of it.
     */
    record Send(Instant at, StepId step) implements Entry {}

    /**
     * A repair is about to scale down or delete a durable consumer. Until {@link ConsumerRestored} follows, every run has to
     * give the consumer this configuration again.
     *
     * @param config its configuration as JSON, without the values that look like secrets
     */
    record ConsumerSaved(Instant at, StreamId stream, String consumer, String config) implements Entry {}

    /** A consumer has its saved configuration again. */
    record ConsumerRestored(Instant at, StreamId stream, String consumer) implements Entry {}

    /** The result of a step was observed, so many milliseconds after the step began. */
    record Done(Instant at, StepId step, @Key("ms") long millis, How how) implements Entry {}

    /** A fact that may be of interest later. */
    record Note(
            Instant at,
            @Key(optional = true) @Nullable StepId step,
            @Key(mayBeEmpty = true) String text) implements Entry {}

    /** The run ended before the plan did. */
    record Stopped(
            Instant at,
            @Key(optional = true) @Nullable StepId step,
            @Key(mayBeEmpty = true) String reason,
            @Key(mayBeEmpty = true) int exit)
            implements Entry {}

    /**
     * All steps are done.
     *
     * @param millis the duration of this run
     * @param addedMillis by how much, at most, this run would have been shorter if observing and waiting to observe took no time
     * @param broken the invariants that did not hold at the end, as sentences
     */
    record Finished(
            Instant at,
            @Key("ms") long millis,
            @Key("addedMs") long addedMillis,
            @Key(mayBeEmpty = true) List<String> broken)
            implements Entry {}

    /** The ways in which a step gets done. */
    enum How {
        /** By a call of this or an earlier run. */
        CALLED,
        /** Its result held already. */
        HELD,
        /** It only waits or observes, and that succeeded. */
        SEEN,
        /** The operator declined it, as is permitted. */
        DECLINED,
        /** Its stream was deleted by somebody else, so that there is nothing to do. */
        DELETED;

        /** Returns whether the plan went on without the result of the step. */
        public boolean isSkipped() {
            return this == DECLINED || this == DELETED;
        }
    }
}
