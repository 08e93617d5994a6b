package io.stretchc.recovery.mirroring.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the standby knows of the moment at which the consumer positions of an account were last saved. The positions
 * themselves are those of its paused consumers.
 *
 * @param time when the primary was observed. It stays that of the earlier checkpoint if some positions were skipped
 * @param lastSequences for each stream, by name, the sequence up to which the primary had messages. A failover loses at
 *     least what its mirror lacks of that
 */
public record Checkpoint(long epoch, Instant time, SortedMap<String, Long> lastSequences) {

    public String toJson() {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("epoch", epoch).put("time", time.toString());
        lastSequences.forEach(json.putObject("last_sequences")::put);
        return JsonText.toLine(json);
    }

    /** Parses the result of {@link #toJson}; empty for any other text. */
    public static Optional<Checkpoint> parse(String text) {
        JsonNode json = JsonText.parseOrMissing(text);
        var sequences = new TreeMap<String, Long>();
        json.path("last_sequences")
                .properties()
                .forEach(entry -> sequences.put(entry.getKey(), entry.getValue().asLong()));
        return ApiValues.parseTime(json.path("time").asText())
                .map(time -> new Checkpoint(json.path("epoch").asLong(), time, sequences));
    }
}
