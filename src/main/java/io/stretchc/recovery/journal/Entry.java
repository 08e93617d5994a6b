package io.stretchc.recovery.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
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
    @JsonTypeName("opened")
    record Opened(
            @JsonProperty("at") Instant at,

            @JsonProperty("plan") @Key(pattern = "sha256:[0-9a-f]{64}")
            String plan,

            @JsonProperty("cluster") @Key(mayBeEmpty = true) String cluster,
            @JsonProperty("scenario") String scenario,
            @JsonProperty("subject") @Key(mayBeEmpty = true) String subject,
            @JsonProperty("steps") @Key(mayBeEmpty = true) int steps)
            implements Entry {}

    /** A run of {@code apply} begins; {@code run} is its name within this journal. */
    @JsonTypeName("run")
    record Run(
            @JsonProperty("at") Instant at,
            @JsonProperty("run") String run,
            @JsonProperty("by") @Key(mayBeEmpty = true) String by)
            implements Entry {}

    /** The plan was approved: by its id, by a person at a terminal, or, if no step is irreversible, by {@code --yes}. */
    @JsonTypeName("approved")
    record Approved(
            @JsonProperty("at") Instant at,

            @JsonProperty("how") @Key(pattern = "(id|yes|terminal)")
            String how,

            @JsonProperty("by") @Key(mayBeEmpty = true) String by)
            implements Entry {}

    /** A person attests that a site is gone. */
    @JsonTypeName("attested")
    record Attested(
            @JsonProperty("at") Instant at,
            @JsonProperty("site") SiteName site,
            @JsonProperty("reason") @Key(mayBeEmpty = true) String reason,
            @JsonProperty("by") @Key(mayBeEmpty = true) String by)
            implements Entry {}

    /** A step begins. */
    @JsonTypeName("begin")
    record Begin(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step) implements Entry {}

    /** A call is about to be made. */
    @JsonTypeName("call")
    record Call(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("detail") @Key(mayBeEmpty = true) String detail)
            implements Entry {}

    /** The answer to a call. Nothing depends on it: what counts is what is observed afterwards. */
    @JsonTypeName("reply")
    record Reply(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("detail") @Key(mayBeEmpty = true) String detail)
            implements Entry {}

    /**
     * The cluster waits for the content of a backup, and the first piece is about to be sent: from here on, the stream may hold only a part of it.
     */
    @JsonTypeName("send")
    record Send(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step) implements Entry {}

    /**
     * A repair is about to scale down or delete a durable consumer. Until {@link ConsumerRestored} follows, every run has to
     * give the consumer this configuration again.
     *
     * @param config its configuration as JSON, without the values that look like secrets
     */
    @JsonTypeName("consumer_saved")
    record ConsumerSaved(
            @JsonProperty("at") Instant at,
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("config") String config)
            implements Entry {}

    /** A consumer has its saved configuration again. */
    @JsonTypeName("consumer_restored")
    record ConsumerRestored(
            @JsonProperty("at") Instant at,
            StreamId stream,
            @JsonProperty("consumer") String consumer) implements Entry {}

    /** The result of a step was observed, so many milliseconds after the step began. */
    @JsonTypeName("done")
    record Done(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("ms") long millis,
            @JsonProperty("how") How how)
            implements Entry {}

    /** A fact that may be of interest later. */
    @JsonTypeName("note")
    record Note(
            @JsonProperty("at") Instant at,

            @JsonProperty("step") @Key(optional = true) @Nullable
            StepId step,

            @JsonProperty("text") @Key(mayBeEmpty = true) String text)
            implements Entry {}

    /** The run ended before the plan did. */
    @JsonTypeName("stopped")
    record Stopped(
            @JsonProperty("at") Instant at,

            @JsonProperty("step") @Key(optional = true) @Nullable
            StepId step,

            @JsonProperty("reason") @Key(mayBeEmpty = true) String reason,
            @JsonProperty("exit") @Key(mayBeEmpty = true) int exit)
            implements Entry {}

    /**
     * All steps are done.
     *
     * @param millis the duration of this run
     * @param addedMillis by how much, at most, this run would have been shorter if observing and waiting to observe took no time
     * @param broken the invariants that did not hold at the end, as sentences
     */
    @JsonTypeName("finished")
    record Finished(
            @JsonProperty("at") Instant at,
            @JsonProperty("ms") long millis,
            @JsonProperty("addedMs") long addedMillis,
            @JsonProperty("broken") @Key(mayBeEmpty = true) List<String> broken)
            implements Entry {}

    /** The ways in which a step gets done. */
    enum How {
        /** By a call of this or an earlier run. */
        @JsonProperty("called")
        CALLED,
        /** Its result held already. */
        @JsonProperty("held")
        HELD,
        /** It only waits or observes, and that succeeded. */
        @JsonProperty("seen")
        SEEN,
        /** The operator declined it, as is permitted. */
        @JsonProperty("declined")
        DECLINED,
        /** Its stream was deleted by somebody else, so that there is nothing to do. */
        @JsonProperty("deleted")
        DELETED;

        /** Returns whether the plan went on without the result of the step. */
        public boolean isSkipped() {
            return this == DECLINED || this == DELETED;
        }
    }
}
