package io.stretchc.recovery.mirroring.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.AssetIdentity;
import java.time.Instant;
import java.util.Optional;

/**
 * The record of a promoted stream. The {@link ControlBucket} of its site has it from before the stream accepts writes,
 * until the site is the standby again.
 *
 * @param identity that of the stream. The record does not hold for one that has replaced it
 * @param originEnd the last sequence of its former origin; that of the opening if this is unknown
 */
public record Promotion(long epoch, AssetIdentity identity, Fork fork, long originEnd) {
    public static final String ALL_KEYS = keyOf("*");

    public static String keyOf(String stream) {
        return "promotion." + stream;
    }

    /** Returns sequences that no message of a client has had, because the registration of IDs has used them up. */
    SequenceSet placeholders() {
        return SequenceSet.between(Math.max(originEnd, fork.sequence()) + 1, fork.openedAfter());
    }

    public String toJson() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("epoch", epoch)
                .put("created", identity.created().toString())
                .put("group", identity.raftGroup())
                .put("sequence", fork.sequence())
                .put("time", fork.time().toString())
                .put("opened_after", fork.openedAfter())
                .put("origin_end", originEnd);
        return JsonText.toLine(json);
    }

    /** Parses the result of {@link #toJson}; empty for any other text. */
    static Optional<Promotion> parse(String text) {
        JsonNode json = JsonText.parseOrMissing(text);
        Optional<Instant> created = ApiValues.parseTime(json.path("created").asText());
        Optional<Instant> time = ApiValues.parseTime(json.path("time").asText());
        if (created.isEmpty() || time.isEmpty()) {
            return Optional.empty();
        }
        long openedAfter = json.path("opened_after").asLong();
        return Optional.of(new Promotion(
                json.path("epoch").asLong(),
                new AssetIdentity(created.get(), json.path("group").textValue()),
                new Fork(json.path("sequence").asLong(), time.get(), openedAfter),
                json.path("origin_end").asLong(openedAfter)));
    }
}
