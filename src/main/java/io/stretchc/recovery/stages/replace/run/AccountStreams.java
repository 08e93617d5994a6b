package io.stretchc.recovery.stages.replace.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The streams of one account, as a replacement reads and changes them. Each change passes the guard, and can be repeated. */
public interface AccountStreams {
    /**
     * A stream as its leader reports it.
     *
     * @param lastTime that of its last sequence, even if that message is gone
     * @param now by the clock of the leader
     */
    record Reading(ReplacementForm form, long lastSequence, long bytes, Instant lastTime, Instant now) {}

    /** A stored message, with its {@code Nats-Msg-Id}. */
    record MessageReading(long sequence, Instant time, Optional<String> id) {}

    /** A consumer as its leader reports it. */
    record ConsumerReading(SiteConsumer consumer, boolean isDurable, boolean awaitsAcknowledgements) {}

    String account();

    /** Returns a stream; empty only if the cluster says that it does not exist. */
    Optional<Reading> find(String stream) throws QueryFault;

    boolean hasMessageBetween(String stream, long first, long last) throws QueryFault;

    /** Returns whether a stream has all its replicas, and its leader is known to lack no message. */
    boolean isFullyReplicated(String stream) throws QueryFault;

    /** Returns whether a mirror or a source reads a stream, also one in another domain. */
    boolean isCopied(String stream) throws QueryFault;

    /** Returns whether a parked stream has this last sequence, and no message that it has yet to store. */
    boolean endsAt(String stream, long sequence) throws QueryFault;

    /** Returns the sequence of the first message that was stored at or after a time. */
    Optional<Long> findSince(String stream, Instant time) throws QueryFault;

    /** Reads the messages in a range without a consumer. */
    List<MessageReading> readMessages(String stream, long first, long last) throws QueryFault;

    /** Returns the subjects on which a stream has messages, as many as one response lists. */
    List<String> listSubjects(String stream) throws QueryFault;

    StoredSequences readSequences(String stream) throws QueryFault;

    /** Returns the first message in a range that a stream has, and that its copy lacks or has with other contents. */
    OptionalLong findUncopied(String stream, StreamId copy, long first, long last) throws QueryFault;

    /** Reads the message IDs of an origin ahead of their registration. */
    RecentIds readMessageIds(String copy, String origin) throws QueryFault;

    List<String> listConsumers(String stream) throws QueryFault;

    Optional<ConsumerReading> findConsumer(String stream, String consumer) throws QueryFault;

    void create(ReplacementForm stream) throws ApplyFailure, QueryFault;

    void update(ReplacementForm stream) throws ApplyFailure, QueryFault;

    void delete(String stream) throws ApplyFailure, QueryFault;

    /** Removes some of the stored messages of a stream, as far as its settings allow. */
    void removeMessages(String stream, SequenceSet unwanted, SequenceSet stored) throws ApplyFailure, QueryFault;

    /** Removes the messages that match a filter, up to and including a sequence. */
    void purge(String stream, String filter, long lastSequence) throws ApplyFailure, QueryFault;

    /** Registers the recent message IDs of an origin in its promoted copy, and returns why that is incomplete, as a clause. */
    Optional<String> registerMessageIds(String copy, String origin, RecentIds known, long minLastSequence)
            throws ApplyFailure, QueryFault;

    /** Creates a consumer, unless one of that name exists. */
    void createConsumer(String stream, String consumer, String config) throws ApplyFailure, QueryFault;

    /** Gives a consumer another configuration, with its pause, unless it is gone. */
    void updateConsumer(String stream, SiteConsumer consumer, String config) throws ApplyFailure, QueryFault;

    void resetConsumer(String stream, String consumer, long ackFloor) throws ApplyFailure, QueryFault;

    void deleteConsumer(String stream, String consumer) throws ApplyFailure, QueryFault;
}
