package io.stretchc.recovery.mirroring.state;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads single messages of the streams in both sites. Implementations must be thread-safe. */
public interface StreamHistory {

    /** Returns the first message from a sequence on. */
    Optional<StoredMessage> findNext(SiteName site, StreamId stream, long sequence) throws QueryFault;

    /** Returns the oldest message that matches a filter. */
    Optional<StoredMessage> findFirst(SiteName site, StreamId stream, String filter) throws QueryFault;

    /** Returns the subjects of all messages; empty if there are too many for one response. */
    Optional<Set<String>> listSubjects(SiteName site, StreamId stream) throws QueryFault;

    /** Returns the first message that was stored after a time. */
    Optional<StoredMessage> findAfter(SiteName site, StreamId stream, Instant time) throws QueryFault;

    Optional<StoredMessage> findLast(SiteName site, StreamId stream) throws QueryFault;

    /** Returns the last sequence that a stream has now. */
    long readLastSequence(SiteName site, StreamId stream) throws QueryFault;

    /** Returns the sequences of all messages. It takes longer the more gaps the stream has. */
    StoredSequences readSequences(SiteName site, StreamId stream) throws QueryFault;

    /** Returns the sequences with the report of losses, also where that is slower; empty if there are too many gaps. */
    default Optional<StoredSequences> findSequencesWithLosses(SiteName site, StreamId stream) throws QueryFault {
        return Optional.of(readSequences(site, stream))
                .filter(listed -> listed.lost().isPresent());
    }

    /** Returns the subjects of the chunks that belong to no object. It takes longer the more objects the store has. */
    Set<String> listUnreferencedChunks(SiteName site, StreamId store) throws QueryFault;

    /** Returns the subject of each object's chunks by that of its description. It takes a request for each object. */
    Map<String, String> listChunksByObject(SiteName site, StreamId store) throws QueryFault;

    /** Returns the messages that describe a renamed object under its former name. It takes a request for each object. */
    SequenceSet listFormerObjectNames(SiteName site, StreamId store) throws QueryFault;

    /** Passes the messages in a range to an action, in order. Only their sequences, subjects and times are known. */
    void listMessages(SiteName site, StreamId stream, long first, long last, Consumer<StoredMessage> action)
            throws QueryFault;

    /** Returns whether so many messages of a subject follow a sequence. It takes a request for each. */
    boolean hasMessagesAfter(SiteName site, StreamId stream, String subject, long sequence, long count)
            throws QueryFault;

    /** Returns how much a message counts towards {@code max_bytes} in a file; 0 if it is gone. */
    long readSize(SiteName site, StreamId stream, long sequence) throws QueryFault;

    /** Returns when a stream was created, by the clock of its site. */
    Instant readCreationTime(SiteName site, StreamId stream) throws QueryFault;

    /** Waits for some seconds while a mirror advances, and returns whether it has reached a sequence. */
    boolean awaitSequence(SiteName site, StreamId mirror, long sequence) throws QueryFault;

    /** Returns the last checkpoint of an account in a site. */
    Optional<Checkpoint> findCheckpoint(SiteName site, String account) throws QueryFault;

    /** Returns a record from the control bucket of an account. */
    Optional<String> findRecord(SiteName site, String account, String key) throws QueryFault;

    /** Returns the keys in the control bucket of an account that match. */
    List<String> listRecords(SiteName site, String account, String keyPattern) throws QueryFault;

    /** Runs a query for each item, several at a time, and returns the results in the order of the items. */
    <T, R> List<R> queryEach(List<T> items, Query<T, R> query) throws QueryFault;

    /** Requests about one item. */
    interface Query<T, R> {
        R run(T item) throws QueryFault;
    }
}
