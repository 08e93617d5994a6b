package io.stretchc.recovery.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.served.Served;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the journal of a plan. An entry that announces a call is on disk before the call is made, so that a run
 * can resume after an interruption at any point. No entry contains a secret.
 */
public sealed interface Entry {
    /** The time of the entry, by the clock of the machine that runs {@code apply}. */
    Instant at();

    /** The step that the entry is about; null if it is about the plan as a whole. */
    default @Nullable StepId step() {
        return null;
    }

    /**
     * The first entry.
     *
     * @param plan the id of the plan
     * @param scenario the name of the scenario, such as {@code recover}
     * @param subject the site or the servers that the plan is about; may be empty
     * @param steps the number of steps
     */
    @JsonTypeName("opened")
    record Opened(
            @JsonProperty("at") Instant at,

            @JsonProperty("plan") @Stored(pattern = "sha256:[0-9a-f]{64}")
            String plan,

            @JsonProperty("cluster") @Stored(mayBeEmpty = true)
            String cluster,

            @JsonProperty("scenario") String scenario,

            @JsonProperty("subject") @Stored(mayBeEmpty = true)
            String subject,

            @JsonProperty("steps") @Stored(mayBeEmpty = true)
            int steps)
            implements Entry {}

    /**
     * A run of {@code apply} begins.
     *
     * @param run its name within this journal
     * @param by the user of the operating system
     * @param actor who started the pipeline that runs it; empty outside a pipeline
     * @param revision the Git commit that is checked out where the topology is, with {@code -dirty} if tracked files
     *     differ from it; empty if Git does not track the topology
     */
    @JsonTypeName("run")
    record Run(
            @JsonProperty("at") Instant at,
            @JsonProperty("run") String run,
            @JsonProperty("by") @Stored(mayBeEmpty = true) String by,
            @JsonProperty("actor") @Stored(optional = true) String actor,

            @JsonProperty("revision") @Stored(optional = true)
            String revision)
            implements Entry {
        /** Creates the entry of a run outside a pipeline and a repository. */
        public Run(Instant at, String run, String by) {
            this(at, run, by, "", "");
        }
    }

    /** The plan was approved: by its id, at a terminal, or, if no step is irreversible, by {@code --yes}. */
    @JsonTypeName("approved")
    record Approved(
            @JsonProperty("at") Instant at,

            @JsonProperty("how") @Stored(pattern = "(id|yes|terminal)")
            String how,

            @JsonProperty("by") @Stored(mayBeEmpty = true) String by)
            implements Entry {}

    /** The operator confirms that a site is lost. */
    @JsonTypeName("attested")
    record Attested(
            @JsonProperty("at") Instant at,
            @JsonProperty("site") SiteName site,

            @JsonProperty("reason") @Stored(mayBeEmpty = true)
            String reason,

            @JsonProperty("by") @Stored(mayBeEmpty = true) String by)
            implements Entry {}

    /** A step begins. */
    @JsonTypeName("begin")
    record Begin(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step) implements Entry {}

    /** A step is about to make its call. Retries of the same call are not recorded. */
    @JsonTypeName("call")
    record Call(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,

            @JsonProperty("detail") @Stored(mayBeEmpty = true)
            String detail)
            implements Entry {}

    /** The result of a step's call. It is informational: only the observed postconditions complete a step. */
    @JsonTypeName("reply")
    record Reply(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,

            @JsonProperty("detail") @Stored(mayBeEmpty = true)
            String detail)
            implements Entry {}

    /** A repair is about to make a call on behalf of a step. This does not count as a {@link Call} of that step. */
    @JsonTypeName("repair_call")
    record RepairCall(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("repair") RepairKind repair,

            @JsonProperty("detail") @Stored(mayBeEmpty = true)
            String detail)
            implements Entry {}

    /** The result of a repair's call. Like {@link Reply}, it is informational. */
    @JsonTypeName("repair_reply")
    record RepairReply(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("repair") RepairKind repair,

            @JsonProperty("detail") @Stored(mayBeEmpty = true)
            String detail)
            implements Entry {}

    /** The first chunk of a backup is about to be sent. From here on, the stream may hold a part of the backup. */
    @JsonTypeName("send")
    record Send(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step) implements Entry {}

    /**
     * A repair is about to scale or delete a durable consumer. Until {@link ConsumerRestored} follows, every run
     * has to give the consumer this configuration again.
     *
     * @param config its configuration as JSON, without the values that look like secrets
     * @param isOnlyScaled whether the repair never deletes the consumer, so that a missing one must not be created
     */
    @JsonTypeName("consumer_saved")
    record ConsumerSaved(
            @JsonProperty("at") Instant at,
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("config") String config,
            @JsonProperty("scaled") @Stored(optional = true) boolean isOnlyScaled)
            implements Entry {
        /** Creates the entry for a consumer that the repair may delete. */
        public ConsumerSaved(Instant at, StreamId stream, String consumer, String config) {
            this(at, stream, consumer, config, /* isOnlyScaled= */ false);
        }
    }

    /** A consumer has its saved configuration again. */
    @JsonTypeName("consumer_restored")
    record ConsumerRestored(
            @JsonProperty("at") Instant at,
            StreamId stream,
            @JsonProperty("consumer") String consumer) implements Entry {}

    /**
     * A repair is about to change the replicas of these consumers, or has lost their positions. Until {@link PositionsKept}
     * follows, every run has to compare each consumer with its latest entry.
     */
    @JsonTypeName("positions")
    record Positions(
            @JsonProperty("at") Instant at,
            StreamId stream,
            @JsonProperty("positions") List<ConsumerPosition> positions)
            implements Entry {
        /** Keeps an entry far below the limit for a line of the journal. */
        private static final int MAX_CONSUMERS = 1_000;

        /** Returns no entry if there are no positions. */
        public static List<Entry> divide(Instant at, StreamId stream, List<ConsumerPosition> all) {
            return IntStream.iterate(0, first -> first < all.size(), first -> first + MAX_CONSUMERS)
                    .<Entry>mapToObj(first ->
                            new Positions(at, stream, all.subList(first, Math.min(all.size(), first + MAX_CONSUMERS))))
                    .toList();
        }
    }

    /** The consumers of a stream have kept their recorded {@link Positions}. */
    @JsonTypeName("positions_kept")
    record PositionsKept(@JsonProperty("at") Instant at, StreamId stream) implements Entry {}

    /**
     * A client has deleted a durable consumer of a stream that the plan moves or scales.
     *
     * @param created its time of creation, by which a later run knows it if it has come back
     */
    @JsonTypeName("consumer_deleted")
    record ConsumerDeleted(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("created") Instant created)
            implements Entry {}

    /**
     * A successor plan replaces the remaining steps. The entries about steps that follow are about its steps.
     *
     * @param reason why the rest was planned again
     * @param text the successor as a plan file. A large one is divided among consecutive entries
     * @param isContinued whether the next entry has more of the text
     */
    @JsonTypeName("successor")
    record Successor(
            @JsonProperty("at") Instant at,
            @JsonProperty("reason") String reason,
            @JsonProperty("text") String text,

            @JsonProperty("continued") @Stored(optional = true)
            boolean isContinued)
            implements Entry {}

    /**
     * A failover has found an undeclared stream with no surviving replica.
     *
     * @param config its configuration as JSON, without the values that look like secrets; null until a server reports it
     */
    @JsonTypeName("stream_abandoned")
    record StreamAbandoned(
            @JsonProperty("at") Instant at,
            StreamId stream,

            @JsonProperty("config") @Stored(optional = true) @Nullable
            String config)
            implements Entry {}

    /**
     * What a server serves before a step reloads or restarts it, without the streams and consumers that other servers
     * have too. A later run compares the server with it.
     *
     * @param continues whether it only adds streams and consumers to the previous entry
     */
    @JsonTypeName("serving")
    record Serving(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("served") Served served,

            @JsonProperty("continues") @Stored(optional = true)
            boolean continues)
            implements Entry {
        /** Keeps an entry far below the limit for a line of the journal. */
        private static final int MAX_STREAMS_AND_CONSUMERS = 2_000;

        public static List<Entry> divide(Instant at, StepId step, Served served) {
            List<Served> parts = served.divide(MAX_STREAMS_AND_CONSUMERS);
            return IntStream.range(0, parts.size())
                    .<Entry>mapToObj(index -> new Serving(at, step, parts.get(index), /* continues= */ index > 0))
                    .toList();
        }
    }

    /** A step has harmed its server, which is to get its previous configuration and binary back. */
    @JsonTypeName("roll_back")
    record RollBack(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("stage") Stage stage) implements Entry {
        public enum Stage {
            /** From here on, the server may run what it did before the step. */
            @JsonProperty("begun")
            BEGUN,
            /** The driver has not restored the server. */
            @JsonProperty("not_made")
            NOT_MADE,
            /** The server serves what it did before the step. */
            @JsonProperty("helped")
            HELPED
        }
    }

    /** A step is done; {@code millis} is how long it took. */
    @JsonTypeName("done")
    record Done(
            @JsonProperty("at") Instant at,
            @JsonProperty("step") StepId step,
            @JsonProperty("ms") long millis,
            @JsonProperty("how") How how)
            implements Entry {}

    /** A message that was also printed for the operator. */
    @JsonTypeName("note")
    record Note(
            @JsonProperty("at") Instant at,

            @JsonProperty("step") @Stored(optional = true) @Nullable
            StepId step,

            @JsonProperty("text") @Stored(mayBeEmpty = true) String text)
            implements Entry {}

    /** The run ended before the plan did. */
    @JsonTypeName("stopped")
    record Stopped(
            @JsonProperty("at") Instant at,

            @JsonProperty("step") @Stored(optional = true) @Nullable
            StepId step,

            @JsonProperty("reason") @Stored(mayBeEmpty = true)
            String reason,

            @JsonProperty("exit") @Stored(mayBeEmpty = true) int exit)
            implements Entry {}

    /**
     * All steps are done.
     *
     * @param millis the duration of this run
     * @param addedMillis an upper bound for the part of that duration that polling added
     * @param broken one sentence for each invariant that was still violated at the end
     */
    @JsonTypeName("finished")
    record Finished(
            @JsonProperty("at") Instant at,
            @JsonProperty("ms") long millis,
            @JsonProperty("addedMs") long addedMillis,

            @JsonProperty("broken") @Stored(mayBeEmpty = true)
            List<String> broken)
            implements Entry {}

    /** How a step was completed. */
    enum How {
        /** A call of this or an earlier run brought about its result. */
        @JsonProperty("called")
        CALLED,
        /** Its postconditions held without a call. */
        @JsonProperty("held")
        HELD,
        /** The step only waits or verifies, and it observed what it waited for. */
        @JsonProperty("seen")
        SEEN,
        /** The operator declined this optional step. */
        @JsonProperty("declined")
        DECLINED,
        /** Somebody else deleted its stream, so there was nothing to do. */
        @JsonProperty("deleted")
        DELETED;

        /** Returns whether the plan continued without the result of the step. */
        public boolean isSkipped() {
            return this == DECLINED || this == DELETED;
        }
    }
}
