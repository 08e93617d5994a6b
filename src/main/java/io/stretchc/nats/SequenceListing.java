package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.text.Messages;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds out under which sequences a stream has messages. Its leader lists the deleted sequences in one response. A bucket
 * whose keys are overwritten can have too many for that, so the headers of its messages are read instead.
 *
 * @param account null if no consumer can be created, so that each message takes a request
 */
public record SequenceListing(
        MessageReader reader, @Nullable JetStreamClient account) {
    /** So many make a response of less than 1 MiB. */
    private static final long FEW_DELETED = 50_000;

    /** Routes close when more than {@code max_pending} is under way, which is 64 MiB by default. */
    private static final long MAX_DELETED = 1_200_000;

    /** Reading the headers of a message takes about as long as listing this many deleted sequences. */
    private static final long DELETED_PER_MESSAGE = 20;

    /** Large listings run one at a time, which bounds the bytes that are under way. */
    private static final Object LARGE_LISTING = new Object();

    public StoredSequences read() throws QueryFault {
        JsonNode info = reader.readInfo();
        long deleted = info.at("/state/num_deleted").asLong();
        if (deleted <= FEW_DELETED) {
            return fromDeleted(reader.readInfoWithDeleted());
        }
        boolean isListCheaper = deleted <= info.at("/state/messages").asLong() * DELETED_PER_MESSAGE;
        // Only the list says which messages the store has lost. With several replicas, their comparison shows that.
        boolean hasOneReplica = info.at("/config/num_replicas").asInt() <= 1;
        synchronized (LARGE_LISTING) {
            return deleted <= MAX_DELETED && (isListCheaper || hasOneReplica)
                    ? fromDeleted(reader.readInfoWithDeleted())
                    : fromMessages(info);
        }
    }

    /** Lists the deleted sequences, and with them the lost ones, unless that is too much for one response. */
    public Optional<StoredSequences> findWithLosses() throws QueryFault {
        synchronized (LARGE_LISTING) {
            return reader.readInfo().at("/state/num_deleted").asLong() <= MAX_DELETED
                    ? Optional.of(fromDeleted(reader.readInfoWithDeleted()))
                    : Optional.empty();
        }
    }

    private StoredSequences fromDeleted(JsonNode info) throws QueryFault {
        JsonNode state = info.path("state");
        long messages = state.path("messages").asLong();
        SequenceSet deleted = toSet(state.path("deleted"));
        SequenceSet stored = messages == 0
                ? SequenceSet.EMPTY
                : SequenceSet.between(
                                state.path("first_seq").asLong(),
                                state.path("last_seq").asLong())
                        .minus(deleted);
        if (stored.size() != messages) {
            throw QueryFault.lost(Messages.format(
                    "stream `%s` reports %s [message|messages], but lists %s",
                    reader.stream(), messages, stored.size()));
        }
        return describe(info, stored, Optional.of(toSet(state.at("/lost/msgs"))));
    }

    private StoredSequences fromMessages(JsonNode info) throws QueryFault {
        long end = info.at("/state/last_seq").asLong();
        long first = info.at("/state/first_seq").asLong();
        long last = Math.min(
                end, reader.findLastStored().map(StoredMessage::sequence).orElse(0L));
        var stored = new SequenceSet.Builder();
        new SubjectListing(reader, account).forEach(first, last, message -> stored.add(message.sequence()));
        boolean isInMemory = info.at("/config/storage").asText().equals("memory");
        return describe(info, stored.build(), isInMemory ? Optional.of(SequenceSet.EMPTY) : Optional.empty());
    }

    private static StoredSequences describe(JsonNode info, SequenceSet stored, Optional<SequenceSet> lost) {
        long last = info.at("/state/last_seq").asLong();
        long messages = info.at("/state/messages").asLong();
        long start = messages == 0 ? last + 1 : info.at("/state/first_seq").asLong();
        return new StoredSequences(
                stored,
                lost,
                ApiValues.parseTime(info.at("/cluster/leader_since").asText()),
                last,
                new StoredSequences.Usage(
                        start, messages, info.at("/state/bytes").asLong()),
                ApiValues.parseTime(info.path("ts").asText()).orElseThrow());
    }

    private static SequenceSet toSet(JsonNode sequences) {
        return SequenceSet.of(
                sequences.valueStream().mapToLong(JsonNode::asLong).sorted().distinct());
    }
}
