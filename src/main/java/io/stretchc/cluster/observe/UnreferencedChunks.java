package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.util.Set;
import java.util.TreeSet;

/**
 * The chunks of an object store that belong to no object: those of replaced and deleted objects that are not purged yet,
 * and those of uploads that have failed or are under way.
 */
public record UnreferencedChunks(MessageReader reader, String bucket) {
    /** Returns their subjects. It takes one request for each object. */
    public Set<String> list() throws QueryFault {
        String chunkPrefix = "$O." + bucket + ".C.";
        var unreferenced = new TreeSet<>(listSubjects(chunkPrefix + "*"));
        for (String object : listSubjects("$O." + bucket + ".M.>")) {
            JsonNode description =
                    JsonText.parseOrMissing(reader.findLastPayload(object).orElse(""));
            if (!description.isObject()) {
                throw QueryFault.lost(Messages.format("cannot read which chunks belong to `%s`", object));
            }
            if (!description.path("deleted").asBoolean()) {
                unreferenced.remove(chunkPrefix + description.path("nuid").asText());
            }
        }
        unreferenced.removeIf(Subjects::hasWildcard);
        return unreferenced;
    }

    private Set<String> listSubjects(String filter) throws QueryFault {
        return reader.countBySubject(filter)
                .orElseThrow(() ->
                        QueryFault.lost(Messages.format("stream `%s` has too many subjects to list", reader.stream())))
                .keySet();
    }
}
