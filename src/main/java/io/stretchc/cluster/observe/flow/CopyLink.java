package io.stretchc.cluster.observe.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.SourceIdentity;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import java.time.Instant;
import java.util.List;

/** The {@code mirror} of a stream, or one of its {@code sources}. */
record CopyLink(JsonNode settings, boolean isMirror) {
    static List<CopyLink> of(StreamState stream) {
        JsonNode config = JsonText.parseOrMissing(stream.config().json());
        if (config.hasNonNull("mirror")) {
            return List.of(new CopyLink(config.path("mirror"), /* isMirror= */ true));
        }
        return config.path("sources")
                .valueStream()
                .map(source -> new CopyLink(source, /* isMirror= */ false))
                .toList();
    }

    String originName() {
        return settings.path("name").asText();
    }

    String apiPrefix() {
        String prefix = settings.at("/external/api").asText().replaceFirst("\\.$", "");
        return prefix.isEmpty() ? MessageReader.LOCAL_API : prefix;
    }

    SourceIdentity identity() {
        return SourceIdentity.of(settings);
    }

    List<String> filters() {
        return identity().filters();
    }

    long startSequence() {
        return settings.path("opt_start_seq").asLong();
    }

    Instant startTime() {
        return StreamReading.parseTime(settings.path("opt_start_time")).orElse(Instant.EPOCH);
    }

    boolean selectsAllSubjectsOf(StreamReading origin) {
        return Subjects.findUncovered(origin.storedSubjects(), filters()).isEmpty();
    }

    /** Returns the sequence that a message of the copying stream had in the origin; 0 if it came another way. */
    long originSequenceOf(StoredMessage message) {
        if (isMirror) {
            return message.sequence();
        }
        StoredMessage.Provenance provenance = message.provenance();
        return provenance != null && identity().continues(provenance.source()) ? provenance.sequence() : 0;
    }

    /** Returns what the copying stream reports about this link. Its settings stand for a link that it omits. */
    JsonNode findReport(StreamReading copy) {
        if (isMirror) {
            return copy.info().hasNonNull("mirror") ? copy.info().path("mirror") : settings;
        }
        List<JsonNode> sameOrigin = copy.info()
                .path("sources")
                .valueStream()
                .filter(report -> report.path("name").equals(settings.path("name"))
                        && report.at("/external/api").equals(settings.at("/external/api")))
                .toList();
        return sameOrigin.stream()
                .filter(report -> SourceIdentity.of(report).filters().equals(filters()))
                .findFirst()
                .or(() -> sameOrigin.stream().findFirst()) // 2.9 reports no filters
                .orElse(settings);
    }
}
