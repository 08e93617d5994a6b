package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the loss report: what may be lost of a stream, and why.
 *
 * @param survivors the servers that hold a copy
 * @param messages the number of messages in the fullest surviving copy
 * @param lastSequence the last sequence of that copy; messages acknowledged after it may be lost
 * @param why the reason, as a sentence
 * @param backup the backup that it comes back from; null when there is none
 * @param deleted the messages that a change of its settings deletes; null for every other entry
 */
public record LossEntry(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("fate") Fate fate,
        @JsonProperty("survivors") @Key(mayBeEmpty = true) List<ServerName> survivors,
        @JsonProperty("messages") long messages,
        @JsonProperty("last_sequence") long lastSequence,
        @JsonProperty("why") @Key(mayBeEmpty = true) String why,

        @JsonProperty("backup") @Key(optional = true) @Nullable
        Backup backup,

        @JsonProperty("deleted") @Key(optional = true) @Nullable
        Deletion deleted) {
    /** An entry for a stream of which the plan itself deletes no message. */
    public LossEntry(
            String account,
            String stream,
            Fate fate,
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

    /** An entry for a stream of which no server that answers has a copy. */
    public static LossEntry gone(StreamId stream, int replicas, String why) {
        return new LossEntry(stream.account(), stream.name(), Fate.of(0, replicas), List.of(), 0, 0, why, null);
    }

    /** The stream that it is about. */
    public StreamId id() {
        return new StreamId(account, stream);
    }

    /** The same entry with another reason. */
    public LossEntry because(String reason) {
        return with(reason, backup);
    }

    /** The same entry for a stream that is restored from a backup. */
    public LossEntry from(Backup found) {
        String back = "No copy is left. It comes back from " + found.sentence();
        return with(back + "; what was acknowledged after that is lost.", found);
    }

    private LossEntry with(String reason, @Nullable Backup from) {
        return new LossEntry(account, stream, fate, survivors, messages, lastSequence, reason, from, deleted);
    }

    /** The fates of a stream's copies. */
    public enum Fate {
        /** A majority is alive: no acknowledged message is lost. */
        @JsonProperty("majority_alive")
        MAJORITY_ALIVE,
        /** More than one copy is alive, but no majority: what the lost majority acknowledged without the survivors may be lost. */
        @JsonProperty("minority_alive")
        MINORITY_ALIVE,
        /** One copy is alive: messages that it did not have yet may be lost. */
        @JsonProperty("one_copy_alive")
        ONE_COPY_ALIVE,
        /** No copy is alive: the whole stream is lost, unless there is a backup. */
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
        /** All replicas are alive, but the stream's new settings make nats-server delete messages. */
        @JsonProperty("messages_deleted")
        MESSAGES_DELETED;

        /** The fate of a stream of which so many members hold a copy and answer. */
        public static Fate of(int held, int members) {
            if (members == 1) {
                return held > 0 ? SINGLE_ALIVE : SINGLE_LOST;
            }
            return held == 0
                    ? NONE_ALIVE
                    : held >= Quorum.of(members) ? MAJORITY_ALIVE : held == 1 ? ONE_COPY_ALIVE : MINORITY_ALIVE;
        }

        /** Returns whether every acknowledged message is left. */
        public boolean whole() {
            return this == MAJORITY_ALIVE || this == SINGLE_ALIVE || weaker();
        }

        /** Returns whether nothing was lost, and a further loss would harm more than before. */
        public boolean weaker() {
            return this == FEWER_SITES || this == FEWER_REPLICAS;
        }

        /** Returns whether no copy is left. */
        public boolean gone() {
            return this == NONE_ALIVE || this == SINGLE_LOST;
        }
    }
}
