package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;

/** Compares imported streams and consumers, field by field, with the requests that their declarations give. */
final class StreamFidelity {
    private final List<String> differences = new ArrayList<>();

    private StreamFidelity() {}

    /** Returns a sentence for each setting that the topology does not reproduce. */
    static List<String> findDifferences(List<StreamConf> streams, Topology topology) {
        Map<String, StreamSpec> declared = new HashMap<>();
        topology.streams().forEach(spec -> declared.put(spec.qualifiedName(), spec));
        var fidelity = new StreamFidelity();
        for (StreamConf stream : streams) {
            StreamSpec spec = declared.get(stream.path());
            if (spec == null) {
                fidelity.differences.add(Messages.format("Stream `%s` is missing.", stream.path()));
            } else {
                fidelity.compareStream(stream, spec, topology);
            }
        }
        return fidelity.differences;
    }

    private void compareStream(StreamConf stream, StreamSpec spec, Topology topology) {
        ObjectNode declared = StreamRequest.configuration(spec, topology.placementTags(spec));
        topology.placementCluster(spec)
                .ifPresent(cluster -> declared.withObjectProperty("placement").put("cluster", cluster));
        Function<String, JsonNode> defaults = name -> name.equals("duplicate_window")
                ? LongNode.valueOf(stream.defaultDuplicateWindow())
                : MissingNode.getInstance();
        compare("Stream " + Messages.quote(stream.path()), stream.config(), declared, defaults);
        for (JsonNode consumer : stream.consumers()) {
            String name = consumer.path(ConsumerSpec.DURABLE_NAME).asText();
            JsonNode request = spec.consumer(name)
                    .<JsonNode>map(ConsumerRequests::configuration)
                    .orElse(MissingNode.getInstance());
            compare(
                    Messages.format("Consumer `%s` of `%s`", name, stream.path()),
                    consumer,
                    request,
                    field -> SettingTable.CONSUMER
                            .find(field)
                            .map(stream.defaultsOf(consumer)::valueOf)
                            .orElse(MissingNode.getInstance()));
        }
    }

    private void compare(String subject, JsonNode original, JsonNode request, Function<String, JsonNode> defaults) {
        var fields = new TreeSet<String>();
        original.fieldNames().forEachRemaining(fields::add);
        request.fieldNames().forEachRemaining(fields::add);
        for (String field : fields) {
            JsonNode wanted = valueOrDefault(original, field, defaults);
            if (!ApiValues.areEquivalent(field, wanted, valueOrDefault(request, field, defaults))) {
                differences.add(subject + ": " + describe(field, wanted));
            }
        }
    }

    private static JsonNode valueOrDefault(JsonNode config, String field, Function<String, JsonNode> defaults) {
        return ApiValues.isSet(field, config.path(field)) ? config.path(field) : defaults.apply(field);
    }

    private static String describe(String field, JsonNode original) {
        ObjectNode holder = JsonNodeFactory.instance.objectNode().set(field, original.deepCopy());
        List<String> redacted = JsonRedaction.removePlaceholders(holder);
        if (redacted.isEmpty()) {
            return Messages.format(
                    "the topology cannot express `%s` as it is: `%s`.", field, JsonText.toLine(original));
        }
        List<String> names = redacted.stream()
                .map(key -> key.equals(field) ? field : field + "." + key)
                .toList();
        return Messages.format(
                "%s may be [a secret, and is|secrets, and are] left out. Plans keep the value on the server, but do not restore it.",
                names);
    }
}
