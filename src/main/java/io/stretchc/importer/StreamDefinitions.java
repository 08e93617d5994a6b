package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.YamlText;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects streams and consumers from documents: the JSON that the {@code nats} CLI prints and reads, and the resources
 * of NACK. A consumer may come before its stream, and in another file.
 */
public final class StreamDefinitions {
    /** Fields of which a stream configuration has at least one besides its name, and a server configuration none. */
    private static final List<String> STREAM_FIELDS = List.of(
            "subjects", "retention", "storage", StreamRequest.REPLICAS, "mirror", "sources", "max_msgs", "max_age");

    private static final List<String> CONSUMER_FIELDS =
            List.of(ConsumerSpec.DURABLE_NAME, "ack_policy", "deliver_policy");

    private static final Pattern SIGN_OF_DEFINITION =
            Pattern.compile("apiVersion:\\W*jetstream\\.nats\\.io/|\"(retention|durable_name)\"\\s*:");

    /**
     * A consumer and the file that has it.
     *
     * @param stream the name of its stream; empty if the document does not say
     */
    private record ConsumerDefinition(String file, String stream, JsonNode config) {}

    private final Map<String, JsonNode> streams = new LinkedHashMap<>();
    private final List<ConsumerDefinition> consumers = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();

    /**
     * The streams with their consumers.
     *
     * @param omissions a sentence for everything in the documents that is not imported
     */
    public record Result(List<StreamConf> streams, List<String> omissions) {
        /** Returns the omissions, followed by the settings that a topology with these streams does not reproduce. */
        public List<String> findDifferences(Topology topology) {
            return Stream.concat(omissions.stream(), StreamFidelity.findDifferences(streams, topology).stream())
                    .toList();
        }
    }

    /** Adds the definitions in a document or in a list of them, and returns whether it has nothing else. */
    public boolean add(String file, JsonNode document) {
        JsonNode items = document.path("kind").asText().endsWith("List") ? document.path("items") : document;
        if (items.isArray()) {
            List<Boolean> added =
                    items.valueStream().map(item -> add(file, item)).toList();
            return !added.isEmpty() && !added.contains(false);
        }
        if (NackResource.isOne(document)) {
            addResource(file, new NackResource(document, omission -> omit(file, omission)));
            return true;
        }
        JsonNode config = document.path("config").isObject() ? document.path("config") : document;
        if (CONSUMER_FIELDS.stream().anyMatch(config::has)) {
            consumers.add(
                    new ConsumerDefinition(file, document.path("stream_name").asText(), config));
            return true;
        }
        boolean isStream =
                config.path("name").isTextual() && STREAM_FIELDS.stream().anyMatch(config::has);
        if (isStream) {
            addStream(file, config);
        }
        return isStream;
    }

    /** Records a file that cannot be parsed, if it seems to define a stream or a consumer. */
    public void addUnparsable(String file, String text) {
        if (SIGN_OF_DEFINITION.matcher(text).find()) {
            omit(file, "it is not valid JSON or YAML. If it is a template, render it first");
        }
    }

    private void addResource(String file, NackResource resource) {
        switch (resource.kind()) {
            case "Stream" -> addStream(file, resource.toStream());
            case "KeyValue" -> addStream(file, resource.toKeyValueBucket());
            case "ObjectStore" -> addStream(file, resource.toObjectStore());
            case "Consumer" ->
                consumers.add(new ConsumerDefinition(file, resource.streamName(), resource.toConsumer()));
            case "Account" -> {} // It only says how the controller connects.
            default -> omit(file, Messages.format("a resource of kind `%s` cannot be declared", resource.kind()));
        }
    }

    private void addStream(String file, JsonNode config) {
        String name = config.path("name").asText();
        JsonNode earlier = streams.putIfAbsent(name, config);
        if (earlier != null && !earlier.equals(config)) {
            omit(
                    file,
                    Messages.format(
                            "stream `%s` has an earlier, different definition. Import each account separately", name));
        }
    }

    private void omit(String file, String clause) {
        omissions.add(Messages.sanitizeSentence(file) + ": " + clause + ".");
    }

    public boolean isEmpty() {
        return streams.isEmpty() && consumers.isEmpty() && omissions.isEmpty();
    }

    /** Joins the consumers with their streams, which all belong to one account. Call it once. */
    public Result toStreams(String account) {
        Map<String, List<JsonNode>> consumersByStream = new HashMap<>();
        for (ConsumerDefinition consumer : consumers) {
            findStreamOf(consumer)
                    .ifPresent(stream -> consumersByStream
                            .computeIfAbsent(stream, name -> new ArrayList<>())
                            .add(consumer.config()));
        }
        List<StreamConf> result = streams.entrySet().stream()
                .map(stream -> new StreamConf(
                        account, stream.getValue(), consumersByStream.getOrDefault(stream.getKey(), List.of()), null))
                .toList();
        return new Result(result, List.copyOf(omissions));
    }

    private Optional<String> findStreamOf(ConsumerDefinition consumer) {
        String name = consumer.config().path(ConsumerSpec.DURABLE_NAME).asText();
        String stream = consumer.stream().isEmpty() && streams.size() == 1
                ? streams.keySet().iterator().next()
                : consumer.stream();
        if (name.isEmpty()) {
            omit(consumer.file(), "a consumer without a durable name cannot be declared");
        } else if (stream.isEmpty()) {
            omit(
                    consumer.file(),
                    Messages.format(
                            "consumer `%s` does not name its stream. Import it with only that stream, or use the output of `nats consumer info --json`",
                            name));
        } else if (!streams.containsKey(stream)) {
            omit(
                    consumer.file(),
                    Messages.format(
                            "consumer `%s` needs the definition of stream `%s`. Import both together", name, stream));
        } else {
            return Optional.of(stream);
        }
        return Optional.empty();
    }

    /** Returns the part of a topology that declares streams, with their placements. */
    public static String toTopologyFragment(List<StreamConf> streams) {
        var importer = new StreamImporter(server -> null);
        List<YamlMap> imported = importer.importStreams(streams);
        return YamlText.of(
                new YamlMap().add("placements", importer.placements()).add("streams", imported));
    }
}
