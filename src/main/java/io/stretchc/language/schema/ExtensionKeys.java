package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import java.util.ArrayList;

/**
 * Removes the keys that start with {@code x-}, which hold YAML anchors or the data of other tools, as in Compose files.
 * They stay in mappings whose keys the user chooses, such as {@code metadata}.
 */
public record ExtensionKeys(TopologySchema schema) {
    private static final String PREFIX = "x-";

    public SourceDocument removeFrom(SourceDocument document) {
        return new SourceDocument(document.file(), removeFrom(document.root(), schema.at("")));
    }

    private SourceNode removeFrom(SourceNode node, JsonNode expected) {
        if (expected.isMissingNode()) {
            return node;
        }
        if (node instanceof SourceNode.Sequence sequence) {
            JsonNode items = schema.items(expected);
            return new SourceNode.Sequence(
                    sequence.items().stream()
                            .map(item -> removeFrom(item, items))
                            .toList(),
                    sequence.span());
        }
        if (node instanceof SourceNode.Mapping mapping) {
            boolean hasFixedKeys = schema.flatten(expected).stream()
                    .anyMatch(part -> part.path("additionalProperties").equals(BooleanNode.FALSE));
            var entries = new ArrayList<SourceNode.Entry>();
            for (SourceNode.Entry entry : mapping.entries()) {
                String key = entry.key().text();
                if (!hasFixedKeys || !key.startsWith(PREFIX)) {
                    entries.add(new SourceNode.Entry(
                            entry.key(), removeFrom(entry.value(), schema.property(expected, key))));
                }
            }
            return new SourceNode.Mapping(entries, mapping.span());
        }
        return node;
    }
}
