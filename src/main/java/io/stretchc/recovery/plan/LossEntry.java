package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the loss report: the data of one stream that is at risk.
 *
 * @param survivors the reachable servers that hold a replica
 * @param messages the number of messages in the best surviving replica
 * @param lastSequence the last sequence of that replica; messages acknowledged after it may be lost
 * @param reason the explanation, in sentences
 * @param backup the backup from which the plan restores the stream; null if there is none
 * @param deleted the messages that the plan deletes; null for every other entry
 * @param possibleHolders unreachable peers of connected clusters that are not declared lost, and may have the stream
 * @param offline what becomes of a stream whose whole cluster is offline; null for every other entry
 * @param choice which of the differing replicas the plan keeps; null for every other entry
 */
public record LossEntry(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("fate") Impact impact,

        @JsonProperty("survivors") @Stored(mayBeEmpty = true)
        List<ServerName> survivors,

        @JsonProperty("messages") long messages,
        @JsonProperty("last_sequence") long lastSequence,
        @JsonProperty("why") @Stored(mayBeEmpty = true) String reason,

        @JsonProperty("backup") @Stored(optional = true) @Nullable
        Backup backup,

        @JsonProperty("deleted") @Stored(optional = true) @Nullable
        Deletion deleted,

        @JsonProperty("possible_holders") @Stored(optional = true)
        List<String> possibleHolders,

        @JsonProperty("offline") @Stored(optional = true) @Nullable
        Offline offline,

        @JsonProperty("choice") @Stored(optional = true) @Nullable
        ReplicaChoice choice) {
    /**
     * What a plan does with replicas that differ.
     *
     * @param kept the servers of which one decides what the stream has afterwards
     * @param damaged the servers whose replica differs from a complete one
     * @param restored the most messages that the stream has afterwards, although clients may have deleted them
     * @param leastDeleted how many messages the plan is known to delete. The bounds grow with the stream, and this does not
     * @param leastRestored the same for those that it may restore
     */
    public record ReplicaChoice(
            @JsonProperty("kept") List<ServerName> kept,
            @JsonProperty("damaged") List<ServerName> damaged,

            @JsonProperty("restored") @Stored(optional = true)
            long restored,

            @JsonProperty("least_deleted") @Stored(optional = true)
            long leastDeleted,

            @JsonProperty("least_restored") @Stored(optional = true)
            long leastRestored) {}

    /** What becomes of a stream whose messages stay in the stores of an offline cluster. */
    public enum Offline {
        /** It resumes when that cluster returns. */
        @JsonProperty("resumes")
        RESUMES,
        /** It is parked, and its replacement continues after {@code lastSequence}. */
        @JsonProperty("parked")
        PARKED
    }

    /** Stands for the streams of connected clusters that a plan cannot list. No stream can have this name. */
    public static final StreamId UNLISTED_STREAMS = new StreamId("*", "*");
    /**
     * Orders the loss report: streams without a surviving replica, other streams with messages at risk, and then the
     * rest. Within each group, the stream with the most messages at risk comes first.
     */
    public static final Comparator<LossEntry> LARGEST_FIRST = Comparator.comparing(
                    (LossEntry loss) -> !loss.impact.hasNoSurvivor())
            .thenComparing(loss -> loss.impact.keepsAllMessages())
            .thenComparing(LossEntry::affectedMessages, Comparator.reverseOrder())
            .thenComparing(LossEntry::id);

    /** An entry for a stream that is known to belong to this cluster, or to be lost. */
    public LossEntry(
            String account,
            String stream,
            Impact impact,
            List<ServerName> survivors,
            long messages,
            long lastSequence,
            String reason,
            @Nullable Backup backup,
            @Nullable Deletion deleted) {
        this(
                account,
                stream,
                impact,
                survivors,
                messages,
                lastSequence,
                reason,
                backup,
                deleted,
                List.of(),
                null,
                null);
    }

    /** An entry for a stream of which the plan itself deletes no message. */
    public LossEntry(
            String account,
            String stream,
            Impact fate,
            List<ServerName> survivors,
            long messages,
            long lastSequence,
            String why,
            @Nullable Backup backup) {
        this(account, stream, fate, survivors, messages, lastSequence, why, backup, null);
    }

    /**
     * How many of the messages that were stored when the plan was made are deleted.
     *
     * @param upperBound whether the number is only the most that can be deleted
     */
    public record Deletion(
            @JsonProperty("messages") long messages,
            @JsonProperty("upper_bound") boolean upperBound) {}

    /** Creates the entry for a stream of which no reachable server has a replica. */
    public static LossEntry withoutSurvivor(StreamId stream, int replicas, String why) {
        return new LossEntry(stream.account(), stream.name(), Impact.of(0, replicas), List.of(), 0, 0, why, null);
    }

    /** Creates the entry for a stream that is either on the lost servers, or intact on other unreachable ones. */
    public static LossEntry withUnknownLocation(StreamId stream, List<String> possibleHolders, String reason) {
        return new LossEntry(
                stream.account(),
                stream.name(),
                Impact.NONE_ALIVE,
                List.of(),
                0,
                0,
                reason,
                null,
                null,
                possibleHolders,
                null,
                null);
    }

    /** Creates the entry for a stream of an offline cluster. */
    public static LossEntry ofOfflineStream(StreamId stream, Offline outcome, long lastSequence, String reason) {
        return new LossEntry(
                stream.account(),
                stream.name(),
                Impact.NONE_ALIVE,
                List.of(),
                0,
                lastSequence,
                reason,
                null,
                null,
                List.of(),
                outcome,
                null);
    }

    /** Returns the same entry for another stream. */
    public LossEntry forStream(StreamId other) {
        return new LossEntry(
                other.account(),
                other.name(),
                impact,
                survivors,
                messages,
                lastSequence,
                reason,
                backup,
                deleted,
                possibleHolders,
                offline,
                choice);
    }

    public StreamId id() {
        return new StreamId(account, stream);
    }

    /**
     * Returns whether a restart or a stop deletes the messages. Plans of earlier versions record that as a deletion of
     * exactly all messages, which no change of a setting or consumer is.
     */
    public boolean isLostWithMemory() {
        return impact == Impact.MEMORY_EMPTIED
                || (impact == Impact.MESSAGES_DELETED
                        && new Deletion(messages, /* upperBound= */ false).equals(deleted));
    }

    /** Returns the most messages that the plan deletes. */
    public long countDeleted() {
        return deleted == null ? 0 : deleted.messages();
    }

    private long affectedMessages() {
        if (deleted != null) {
            return deleted.messages();
        }
        return backup == null ? messages : backup.messages();
    }

    public LossEntry withReason(String reason) {
        return with(reason, backup);
    }

    /** Returns this entry for the case that the plan restores the stream from a backup. */
    public LossEntry restoredFrom(Backup found) {
        return with(
                "Messages acknowledged after the backup are lost. No replica survives, so the stream is restored from "
                        + found.describe() + ".",
                found);
    }

    private LossEntry with(String reason, @Nullable Backup from) {
        return new LossEntry(
                account,
                stream,
                impact,
                survivors,
                messages,
                lastSequence,
                reason,
                from,
                deleted,
                possibleHolders,
                offline,
                choice);
    }

    /** The impact on a stream's data. */
    public enum Impact {
        /** A majority of the replicas survives, so no acknowledged message is lost. */
        @JsonProperty("majority_alive")
        MAJORITY_ALIVE,
        /** Several replicas survive, but no majority. What only the lost majority acknowledged may be lost. */
        @JsonProperty("minority_alive")
        MINORITY_ALIVE,
        /** One replica of several survives. Messages that it had not received yet may be lost. */
        @JsonProperty("one_copy_alive")
        ONE_COPY_ALIVE,
        /** No replica survives, so the stream is lost unless there is a backup. */
        @JsonProperty("none_alive")
        NONE_ALIVE,
        /** The stream has a single replica, which is alive. */
        @JsonProperty("single_alive")
        SINGLE_ALIVE,
        /** The stream had a single replica, which is lost with its server. */
        @JsonProperty("single_lost")
        SINGLE_LOST,
        /** Nothing is lost, but the stream may be in fewer sites than before, and is lost with them. */
        @JsonProperty("fewer_sites")
        FEWER_SITES,
        /** Nothing is lost, but the stream gets fewer replicas, as the topology declares. */
        @JsonProperty("fewer_replicas")
        FEWER_REPLICAS,
        /** All replicas are alive, but new settings or the deletion of a consumer make nats-server delete messages. */
        @JsonProperty("messages_deleted")
        MESSAGES_DELETED,
        /** The messages are only in the memory of servers that the plan restarts or stops. */
        @JsonProperty("memory_emptied")
        MEMORY_EMPTIED,
        /** The topology declares the stream absent, so the plan deletes it. */
        @JsonProperty("stream_deleted")
        STREAM_DELETED,
        /** A replica lacks messages, but the plan keeps one that has them. */
        @JsonProperty("replica_damaged")
        REPLICA_DAMAGED,
        /** The replicas differ, and the plan may discard messages that only some have, or bring deleted ones back. */
        @JsonProperty("replica_discarded")
        REPLICA_DISCARDED,
        /** The only replica gets an empty peer without being saved. It is lost if its server stalls just as the run ends. */
        @JsonProperty("single_unsaved")
        SINGLE_UNSAVED;

        /** Classifies a stream by the number of its surviving replicas and the size of its Raft group. */
        public static Impact of(int survivingReplicas, int groupSize) {
            if (groupSize == 1) {
                return survivingReplicas > 0 ? SINGLE_ALIVE : SINGLE_LOST;
            }
            if (survivingReplicas == 0) {
                return NONE_ALIVE;
            }
            if (Quorum.isReached(survivingReplicas, groupSize)) {
                return MAJORITY_ALIVE;
            }
            return survivingReplicas == 1 ? ONE_COPY_ALIVE : MINORITY_ALIVE;
        }

        /** Returns whether every acknowledged message is left when the plan has run to its end. */
        public boolean keepsAllMessages() {
            return this == MAJORITY_ALIVE
                    || this == SINGLE_ALIVE
                    || this == SINGLE_UNSAVED
                    || this == REPLICA_DAMAGED
                    || isReducedRedundancy();
        }

        /** Returns whether the entry is about differences between the reachable replicas. */
        public boolean isAboutDamage() {
            return this == REPLICA_DAMAGED || this == REPLICA_DISCARDED;
        }

        /** Returns whether no data is lost, but the stream tolerates fewer failures than before. */
        public boolean isReducedRedundancy() {
            return this == FEWER_SITES || this == FEWER_REPLICAS;
        }

        /** Returns whether no replica survives. */
        public boolean hasNoSurvivor() {
            return this == NONE_ALIVE || this == SINGLE_LOST;
        }
    }
}
