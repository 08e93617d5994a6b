package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.PurgeOptions;
import io.stretchc.cluster.observe.MessageReader;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/**
 * The chunks of an object store that belong to no object. A client purges those of an object that it replaces or deletes,
 * but a mirror keeps them until the next checkpoint.
 *
 * @param reader that of a store to which no client writes
 */
public record UnreferencedChunks(JetStreamClient account, MessageReader reader, String bucket) {
    public void purge() throws QueryFault {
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
        for (String subject : unreferenced) {
            account.retry(
                    "Stream " + Messages.quote(reader.stream()),
                    Duration.ZERO,
                    () -> account.management().purgeStream(reader.stream(), PurgeOptions.subject(subject)));
        }
    }

    private Set<String> listSubjects(String filter) throws QueryFault {
        return reader.countBySubject(filter)
                .orElseThrow(() ->
                        QueryFault.lost(Messages.format("stream `%s` has too many subjects to list", reader.stream())))
                .keySet();
    }
}
