package io.stretchc.nats;

import io.nats.client.JetStreamApiException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.StoredMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the sequences, subjects and times of the messages in a stream. It reads their headers through a consumer. Where that
 * fails, as at {@code max_consumers}, it requests the rest one by one.
 *
 * @param account null if no consumer may be created
 */
public record SubjectListing(MessageReader reader, @Nullable JetStreamClient account) {
    private static final Logger LOG = LoggerFactory.getLogger(SubjectListing.class);

    /** How many streams are expected to share the connection. */
    private static final int CONCURRENT_SCANS = 32;

    /**
     * Passes the messages in a range to an action, in order.
     *
     * @param last at most the sequence of the last message
     */
    public void forEach(long first, long last, Consumer<StoredMessage> action) throws QueryFault {
        long next = account == null ? first : scan(account, first, last, action);
        reader.readAll(">", next, last).forEach(action);
    }

    /** Returns the first sequence that it has not read. */
    private long scan(JetStreamClient client, long first, long last, Consumer<StoredMessage> action) throws QueryFault {
        long next = first;
        try (var scan = new MessageScan(client, reader, first, last, CONCURRENT_SCANS)) {
            for (Optional<MessageScan.Entry> message = scan.next(); message.isPresent(); message = scan.next()) {
                long sequence = message.get().sequence();
                if (sequence <= last) {
                    action.accept(new StoredMessage(
                            sequence, message.get().subject(), message.get().time(), /* provenance= */ null));
                }
                next = sequence + 1;
            }
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            LOG.debug("The consumer of {} has failed before sequence {}: {}", reader.stream(), next, e.toString());
        }
        return next;
    }
}
