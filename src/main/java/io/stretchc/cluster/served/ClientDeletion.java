package io.stretchc.cluster.served;

/** A request with which a client has asked a stream to remove messages. */
public sealed interface ClientDeletion {
    /**
     * A purge.
     *
     * @param filter the subjects that it covers
     * @param firstKept the sequence before which it ends; {@link Long#MAX_VALUE} if it names none
     */
    record Purge(String filter, long firstKept) implements ClientDeletion {
        public static final String ALL_SUBJECTS = ">";
    }

    /**
     * The deletion of one message.
     *
     * @param erases whether its content is overwritten
     */
    record Single(long sequence, boolean erases) implements ClientDeletion {}
}
