package io.stretchc.cluster.served;

import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.language.jetstream.Subjects;

/** A request with which a client has asked a stream to remove messages. */
public sealed interface ClientDeletion {
    /** Returns whether sending the request again could make a consumer skip messages that it does not remove. */
    default boolean mayAdvance(ParsedConsumerConfig consumer) {
        return false;
    }

    /**
     * A purge.
     *
     * @param filter the subjects that it covers
     * @param firstKept the sequence before which it ends; {@link Long#MAX_VALUE} if it names none
     */
    record Purge(String filter, long firstKept) implements ClientDeletion {
        public static final String ALL_SUBJECTS = ">";
        public static final Purge EVERYTHING = new Purge(ALL_SUBJECTS, Long.MAX_VALUE);

        /** A consumer moves to the next message on the purged subjects if any one of its filters is among them (up to 2.12). */
        @Override
        public boolean mayAdvance(ParsedConsumerConfig consumer) {
            long covered = consumer.filters().stream()
                    .filter(own -> Subjects.covers(filter, own))
                    .count();
            return covered > 0 && covered < consumer.filters().size();
        }
    }

    /**
     * The deletion of one message.
     *
     * @param erases whether its content is overwritten
     */
    record Single(long sequence, boolean erases) implements ClientDeletion {}

    /** Stands for requests that were not overheard. Only the sequences that the leader lacks show what they removed. */
    enum Unheard implements ClientDeletion {
        ANY
    }
}
