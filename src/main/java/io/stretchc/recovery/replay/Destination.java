package io.stretchc.recovery.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The stream in the primary that receives the saved messages, as it was when the replay was prepared. */
final class Destination {
    /** What nats-server allows for the headers of a stored message. */
    private static final int MAX_HEADER_BYTES = 65_535;

    /** Room for the header that makes a publication depend on a last sequence. */
    private static final int CONDITION_BYTES = 64;

    private final RawStream stream;
    private final JsonNode info;
    private final ParsedStreamConfig config;
    private final InverseTransform transform;
    private final Clock clock;
    private final Duration clockOffset;

    Destination(RawStream stream, Clock clock) throws QueryFault {
        this.stream = stream;
        this.info = stream.readInfo();
        this.config = ParsedStreamConfig.from(info.path("config"));
        this.transform = new InverseTransform(info.path("config"));
        this.clock = clock;
        Instant local = clock.now();
        this.clockOffset = Duration.between(
                local, ApiValues.parseTime(info.path("ts").asText()).orElse(local));
    }

    static long lastSequenceIn(JsonNode info) {
        return info.path("state").path("last_seq").asLong();
    }

    RawStream stream() {
        return stream;
    }

    String name() {
        return info.path("config").path("name").asText();
    }

    ParsedStreamConfig config() {
        return config;
    }

    long lastSequence() {
        return lastSequenceIn(info);
    }

    /** Returns the time of the servers, by which messages expire. */
    Instant now() {
        return clock.now().plus(clockOffset);
    }

    Optional<MessageOutline> findLast(String subject) throws QueryFault {
        return stream.findLast(subject).map(MessageOutline::of);
    }

    Optional<String> findInputSubject(String stored) {
        return transform.findInput(stored);
    }

    boolean isObjectStore() {
        return name().startsWith("OBJ_") && hasBucketSubjects();
    }

    boolean isKeyValueBucket() {
        return name().startsWith("KV_") && hasBucketSubjects();
    }

    private boolean hasBucketSubjects() {
        return JsonText.texts(info.path("config").path("subjects"))
                .containsAll(new StreamName(name()).bucketSubjects());
    }

    /** Returns whether storing a message removes all earlier ones on its subject. */
    boolean removesPredecessors(MessageOutline message) {
        return message.rollsUpSubject() || limitPerSubject() == 1;
    }

    /** Returns whether a message becomes the value of its subject, as opposed to an entry in a log. */
    boolean isValue(MessageOutline message) {
        return isKeyValueBucket() || removesPredecessors(message);
    }

    private long limitPerSubject() {
        return info.path("config").path("max_msgs_per_subject").asLong();
    }

    boolean fits(RawHeaders headers, int payloadSize) {
        return fits(headers.toBytes().length, payloadSize);
    }

    /** Returns whether a message fits with a condition added to these headers. */
    boolean fitsWithCondition(RawHeaders headers, int payloadSize) {
        return fits(headers.toBytes().length + CONDITION_BYTES, payloadSize);
    }

    private boolean fits(long headerSize, long payloadSize) {
        long size = headerSize + payloadSize;
        return headerSize <= MAX_HEADER_BYTES
                && size <= stream.maxPayload()
                && (config.maxMessageSize() <= 0 || size <= config.maxMessageSize());
    }

    /** Returns the limits that these further messages would exceed. Values that they replace are not deducted. */
    List<String> findExceededLimits(long messages, long bytes) {
        JsonNode state = info.path("state");
        var limits = new ArrayList<String>();
        if (config.maxMessages() > 0 && state.path("messages").asLong() + messages > config.maxMessages()) {
            limits.add("max_msgs");
        }
        if (config.maxBytes() > 0 && state.path("bytes").asLong() + bytes > config.maxBytes()) {
            limits.add("max_bytes");
        }
        return limits;
    }

    /** Returns whether a log would exceed {@code max_msgs_per_subject} with further messages on a subject. */
    boolean exceedsLimitPerSubject(String subject, long messages) throws QueryFault {
        return limitPerSubject() > 1 && !isKeyValueBucket() && stream.count(subject) + messages > limitPerSubject();
    }
}
