package io.stretchc.recovery.plan.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.ApiValues;
import java.time.Instant;

/** A place in a stream, given as the sequence of the next message. It is known only to lie between two bounds. */
record Position(long earliest, long latest) {
    static final Position START = at(1);

    /** After every message, including future ones. */
    static final Position END = at(Long.MAX_VALUE);

    static final Position UNKNOWN = START.orUpTo(END);

    static Position at(long sequence) {
        return new Position(sequence, sequence);
    }

    static Position after(long sequence) {
        return at(sequence + 1);
    }

    /** Returns where a mirror, source or consumer starts according to its start sequence or start time. */
    static Position declaredBy(JsonNode config, StreamContents stream) {
        long sequence = config.path("opt_start_seq").asLong();
        if (sequence > 0) {
            return at(sequence);
        }
        return ApiValues.parseTime(config.path("opt_start_time").asText())
                .map(time -> ofTime(time, stream))
                .orElse(START);
    }

    static Position ofTime(Instant time, StreamContents stream) {
        return stream.findSequenceAt(time).map(Position::at).orElse(UNKNOWN);
    }

    /** Returns a position that may be this one, or as late as the other. */
    Position orUpTo(Position other) {
        return new Position(earliest, Math.max(latest, other.latest));
    }

    Position notBefore(Position other) {
        return new Position(Math.max(earliest, other.earliest), Math.max(latest, other.latest));
    }
}
