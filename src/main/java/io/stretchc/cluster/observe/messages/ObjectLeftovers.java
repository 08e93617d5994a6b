package io.stretchc.cluster.observe.messages;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the messages of an object store that a client purges after it has changed an object. It takes a request for each object. */
public record ObjectLeftovers(MessageReader reader, String bucket) {
    /**
     * Returns the subjects of the chunks that belong to no object: those of replaced and deleted objects, and those of
     * uploads that have failed or are under way.
     */
    public Set<String> listUnreferencedChunks() throws QueryFault {
        var unreferenced = new TreeSet<>(listSubjects(chunkSubject("*")));
        listChunksByObject().values().forEach(unreferenced::remove);
        unreferenced.removeIf(Subjects::hasWildcard);
        return unreferenced;
    }

    /** Returns the subject of each object's chunks by that of its description. A deleted object has none. */
    public Map<String, String> listChunksByObject() throws QueryFault {
        var chunks = new HashMap<String, String>();
        for (String object : listObjects()) {
            JsonNode description = describe(object);
            if (!description.path("deleted").asBoolean()) {
                chunks.put(object, chunkSubject(description.path("nuid").asText()));
            }
        }
        return chunks;
    }

    private String chunkSubject(String upload) {
        return "$O." + bucket + ".C." + upload;
    }

    /** Returns the sequences of the descriptions whose chunks a later one has under another name. */
    public SequenceSet listFormerNames() throws QueryFault {
        var namesByUpload = new HashMap<String, List<String>>();
        for (String object : listObjects()) {
            findUpload(object)
                    .ifPresent(upload -> namesByUpload
                            .computeIfAbsent(upload, key -> new ArrayList<>())
                            .add(object));
        }
        namesByUpload.values().removeIf(names -> names.size() == 1);
        var former = new TreeSet<Long>();
        for (var upload : namesByUpload.entrySet()) {
            var sequences = new TreeSet<Long>();
            for (String object : upload.getValue()) {
                Optional<StoredMessage> description = reader.findLast(object);
                // A client may have stored another object under this name meanwhile.
                if (description.isPresent() && findUpload(object).equals(Optional.of(upload.getKey()))) {
                    sequences.add(description.get().sequence());
                }
            }
            sequences.pollLast();
            former.addAll(sequences);
        }
        return SequenceSet.of(former.stream().mapToLong(Long::longValue));
    }

    /** Returns the ID that the chunks of an object have in their subject; empty if the name is gone, or has none. */
    private Optional<String> findUpload(String object) throws QueryFault {
        return reader.findLastPayload(object)
                .map(text -> JsonText.parseOrMissing(text).path("nuid").asText())
                .filter(id -> !id.isEmpty());
    }

    private JsonNode describe(String object) throws QueryFault {
        JsonNode description =
                JsonText.parseOrMissing(reader.findLastPayload(object).orElse(""));
        if (!description.isObject()) {
            throw QueryFault.lost(Messages.format("cannot read which chunks belong to `%s`", object));
        }
        return description;
    }

    private Set<String> listObjects() throws QueryFault {
        return listSubjects("$O." + bucket + ".M.>");
    }

    private Set<String> listSubjects(String filter) throws QueryFault {
        return reader.countBySubject(filter)
                .orElseThrow(() ->
                        QueryFault.lost(Messages.format("stream `%s` has too many subjects to list", reader.stream())))
                .keySet();
    }
}
