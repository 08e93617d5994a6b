package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.topology.ServerName;
import java.util.List;

/**
 * What nats-server tells the sources of a stream apart by. It keeps a position for each identity, so a source whose
 * identity changes starts again.
 *
 * @param origin the name of the origin, with the hashes of its API prefix and its durable consumer, if it has them
 * @param filters in the order of the configuration; empty in a message from 2.9, which does not record them
 * @param destinations what each filter is transformed to
 */
public record SourceIdentity(String origin, List<String> filters, List<String> destinations) {
    /** Reads the configuration of a mirror, or of one source. */
    public static SourceIdentity of(JsonNode source) {
        String origin = source.path("name").asText();
        if (source.hasNonNull("external")) {
            origin += ":"
                    + ServerName.shortHash(source.path("external").path("api").asText());
        }
        if (source.hasNonNull("consumer")) {
            origin += ":C="
                    + ServerName.shortHash(source.path("consumer").path("name").asText());
        }
        JsonNode transforms = source.path("subject_transforms");
        if (transforms.isEmpty()) {
            return new SourceIdentity(origin, List.of(orAllSubjects(source.path("filter_subject"))), List.of(">"));
        }
        return new SourceIdentity(
                origin,
                transforms
                        .valueStream()
                        .map(transform -> orAllSubjects(transform.path("src")))
                        .toList(),
                transforms
                        .valueStream()
                        .map(transform -> orAllSubjects(transform.path("dest")))
                        .toList());
    }

    private static String orAllSubjects(JsonNode subject) {
        return subject.asText().isEmpty() ? ">" : subject.asText();
    }

    /** Returns whether a source with this identity continues after a message that records the other one. */
    public boolean continues(SourceIdentity recorded) {
        return recorded.filters.isEmpty() ? origin.equals(recorded.origin) : equals(recorded);
    }
}
