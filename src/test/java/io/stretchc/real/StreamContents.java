package io.stretchc.real;

import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamInfo;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a stream as comparable lines: every message with its sequence, subject, time, headers and data, and
 * the position of every consumer.
 */
record StreamContents(List<String> messages, List<String> consumers) {
    private static final int MESSAGE_NOT_FOUND = 10037;

    static StreamContents of(TestClient client, String stream) throws IOException, JetStreamApiException {
        var management = client.connection().jetStreamManagement();
        StreamInfo info = management.getStreamInfo(stream);
        var messages = new ArrayList<String>();
        messages.add("first " + info.getStreamState().getFirstSequence() + " last "
                + info.getStreamState().getLastSequence() + " count "
                + info.getStreamState().getMsgCount());
        for (long seq = info.getStreamState().getFirstSequence();
                seq <= info.getStreamState().getLastSequence();
                seq++) {
            try {
                messages.add(formatMessage(management.getMessage(stream, seq)));
            } catch (JetStreamApiException e) {
                if (e.getApiErrorCode() != MESSAGE_NOT_FOUND) {
                    throw e;
                }
            }
        }
        return new StreamContents(messages, consumerPositions(management, stream));
    }

    /** Returns the position of each consumer, sorted by name. */
    static List<String> consumerPositions(JetStreamManagement management, String stream)
            throws IOException, JetStreamApiException {
        var consumers = new TreeSet<String>();
        for (ConsumerInfo consumer : management.getConsumers(stream)) {
            consumers.add(consumer.getName() + " delivered "
                    + consumer.getDelivered().getConsumerSequence() + "/"
                    + consumer.getDelivered().getStreamSequence() + " floor "
                    + consumer.getAckFloor().getConsumerSequence() + "/"
                    + consumer.getAckFloor().getStreamSequence());
        }
        return List.copyOf(consumers);
    }

    private static String formatMessage(MessageInfo message) {
        return formatMessage(
                message.getSeq(),
                Objects.requireNonNull(message.getSubject()),
                Objects.requireNonNull(message.getTime()),
                message.getHeaders(),
                message.getData());
    }

    /** Formats a message as one line, with its timestamp in nanosecond precision. */
    static String formatMessage(
            long sequence, String subject, ZonedDateTime time, @Nullable Headers headers, byte @Nullable [] data) {
        var sorted = new TreeMap<String, List<String>>();
        if (headers != null) {
            headers.forEach(sorted::put);
        }
        return sequence + " " + subject + " " + time.toInstant() + " " + sorted + " "
                + (data == null ? "" : Base64.getEncoder().encodeToString(data));
    }
}
