package io.stretchc.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.PurgeOptions;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Makes a promoted mirror recognize the message IDs of its duplicate window.
 *
 * <p>A cluster discards the window of a mirror, and a server fills its table of IDs from the store only when it starts
 * (2.14.11, 2.15.4). But the table keeps the ID of a message that is purged. So each ID is published again, in an empty
 * placeholder, and the placeholders are purged. They use up sequences, and the acknowledgement of a duplicate has the
 * sequence of its placeholder.
 *
 * @param source the stream from which the IDs are read: the same, or its parked origin
 * @param subject the only subject of the stream, to which no client publishes
 * @param concurrentStreams for how many streams of the account this may run at a time
 */
public record MessageIdRegistration(
        JetStreamClient account, MessageReader reader, MessageReader source, String subject, int concurrentStreams) {
    /** Bounds the time for which the stream stays parked. Of more messages, the newest are registered. */
    public static final int MAX_MESSAGES = 100_000;

    private static final String ID_HEADER = "Nats-Msg-Id";
    private static final RawHeaders ROLLUP = new RawHeaders(List.of("Nats-Rollup:sub"));
    private static final int MAX_IN_FLIGHT = 1000;
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(10);

    /** A small {@code max_request_batch} takes a round trip for every few messages, while the streams are parked. */
    private static final Duration MAX_READING_TIME = Duration.ofSeconds(20);

    /** An upper bound for what a stored placeholder takes besides its subject and its ID. */
    private static final int PLACEHOLDER_OVERHEAD_BYTES = 128;

    /** Reads the IDs while clients still write to the source, so that few are left for the time in which they wait. */
    public RecentIds readAhead() throws QueryFault {
        JsonNode info = source.readInfo();
        long end = info.path("state").path("last_seq").asLong();
        long start = Math.max(findStartOfWindow(info).orElse(end + 1), end - MAX_MESSAGES + 1);
        try {
            Reading reading = readIds(RecentIds.NONE, start, end);
            return reading.isComplete() ? new RecentIds(reading.ids(), end) : RecentIds.NONE;
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            return RecentIds.NONE; // The registration reads them again, and reports its failure.
        }
    }

    /**
     * Registers the IDs.
     *
     * @param known those that were read ahead
     * @param minLastSequence placeholders without an ID bring the last sequence up to this
     * @return why it is incomplete, as a clause; empty on success
     * @throws QueryFault if placeholders or raised limits may be left in the stream
     */
    public Optional<String> run(RecentIds known, long minLastSequence) throws QueryFault {
        JsonNode info = reader.readInfo();
        if (info.path("config").path("no_ack").asBoolean()) {
            return Optional.empty(); // Its publishers get no acknowledgement that they could miss.
        }
        var headroom = new LimitHeadroom(account, info);
        Optional<String> problem;
        try {
            problem = publishPlaceholders(info, known, minLastSequence, headroom);
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            problem = Optional.of(Messages.sanitizeSentence(String.valueOf(e.getMessage())));
        }
        try {
            account.management().purgeStream(reader.stream(), PurgeOptions.subject(subject));
            headroom.release();
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            throw QueryFault.lost(Messages.format(
                    "cannot purge the placeholders of stream `%s` and restore its limits: %s",
                    reader.stream(), e.getMessage()));
        }
        return problem;
    }

    private Optional<String> publishPlaceholders(
            JsonNode info, RecentIds known, long minLastSequence, LimitHeadroom headroom)
            throws IOException, JetStreamApiException, QueryFault {
        long end = info.path("state").path("last_seq").asLong();
        long first = findStartOfWindow(info).orElse(end + 1);
        long start = Math.max(first, end - MAX_MESSAGES + 1);
        var config = ParsedStreamConfig.from(info.path("config"));
        Reading reading = readIds(known, Math.max(start, known.lastSequence() + 1), end);
        List<String> ids = reading.ids();
        long fillers = minLastSequence - end - ids.size() > MAX_MESSAGES ? 0 : Math.max(0, minLastSequence - end);
        String longestId =
                ids.stream().max(Comparator.comparingInt(String::length)).orElse("0");
        boolean replacesPrevious = needsRollups(config, longestId);
        RawHeaders common = replacesPrevious ? ROLLUP : RawHeaders.NONE;

        if (!ids.isEmpty() || fillers > 0) {
            // A leader counts the messages that are not stored yet towards the limits too.
            long placeholders = replacesPrevious ? MAX_IN_FLIGHT + 1 : ids.size() + fillers;
            int size = PLACEHOLDER_OVERHEAD_BYTES + subject.getBytes(UTF_8).length + longestId.length();
            headroom.reserve(placeholders, placeholders * size);
        }
        end = Math.max(end, publish(ids.stream().map(id -> withId(common, id)).toList()));
        if (minLastSequence - end <= MAX_MESSAGES) {
            publish(Stream.generate(() -> common)
                    .limit(Math.max(0, minLastSequence - end))
                    .toList());
        }
        if (!reading.isComplete()) {
            return Optional.of(Messages.format(
                    "only %s of its IDs could be read within %s s", ids.size(), MAX_READING_TIME.toSeconds()));
        }
        return start > first && !ids.isEmpty()
                ? Optional.of(Messages.format("only the IDs of its last %s messages were registered", MAX_MESSAGES))
                : Optional.empty();
    }

    /**
     * In a stream with limits, each placeholder replaces the one before it, so that they need little room. The header for
     * that counts towards {@code max_msg_size}.
     */
    private static boolean needsRollups(ParsedStreamConfig config, String longestId) {
        long size = withId(ROLLUP, longestId).toBytes().length;
        return (config.maxMessages() > 0 || config.maxBytes() > 0 || config.discardsNew())
                && (config.maxMessageSize() == 0 || size <= config.maxMessageSize());
    }

    /** Without a space after the colon, the header is never longer than the one that {@code max_msg_size} has admitted. */
    private static RawHeaders withId(RawHeaders others, String id) {
        return new RawHeaders(Stream.concat(others.lines().stream(), Stream.of(ID_HEADER + ":" + id))
                .toList());
    }

    private Optional<Long> findStartOfWindow(JsonNode info) throws QueryFault {
        Instant serverTime = ApiValues.parseTime(info.path("ts").asText()).orElseThrow();
        Instant start = serverTime.minusNanos(
                info.path("config").path("duplicate_window").asLong());
        boolean hasRecentMessages = ApiValues.parseTime(
                        info.path("state").path("last_ts").asText())
                .filter(start::isBefore)
                .isPresent();
        return hasRecentMessages ? source.findSince(start).map(StoredMessage::sequence) : Optional.empty();
    }

    private record Reading(List<String> ids, boolean isComplete) {}

    private Reading readIds(RecentIds known, long start, long end)
            throws IOException, JetStreamApiException, QueryFault {
        if (start > end) {
            return new Reading(known.ids(), /* isComplete= */ true);
        }
        long last = source.findLastStored().map(StoredMessage::sequence).orElse(0L);
        var ids = new LinkedHashSet<>(known.ids());
        long deadline = System.nanoTime() + MAX_READING_TIME.toNanos();
        try (var scan = new MessageScan(account, source, start, last, concurrentStreams)) {
            for (Optional<MessageScan.Entry> message = scan.next(); message.isPresent(); message = scan.next()) {
                message.get().headers().find(ID_HEADER).ifPresent(ids::add);
                if (System.nanoTime() - deadline > 0) {
                    return new Reading(List.copyOf(ids), /* isComplete= */ false);
                }
            }
        }
        return new Reading(List.copyOf(ids), /* isComplete= */ true);
    }

    /** Returns the highest sequence that was acknowledged. */
    private long publish(List<RawHeaders> placeholders) throws IOException {
        var inFlight = new ArrayDeque<CompletableFuture<Message>>();
        long highest = 0;
        for (RawHeaders headers : placeholders) {
            inFlight.add(account.connection()
                    .requestWithTimeout(subject, new HeaderBlock(headers), new byte[0], ACK_TIMEOUT));
            if (inFlight.size() >= MAX_IN_FLIGHT) {
                highest = Math.max(highest, awaitSequence(inFlight.remove()));
            }
        }
        while (!inFlight.isEmpty()) {
            highest = Math.max(highest, awaitSequence(inFlight.remove()));
        }
        return highest;
    }

    private static long awaitSequence(CompletableFuture<Message> acknowledgement) throws IOException {
        return JetStreamClient.awaitSuccess(acknowledgement, ACK_TIMEOUT, "a placeholder")
                .path("seq")
                .asLong();
    }
}
