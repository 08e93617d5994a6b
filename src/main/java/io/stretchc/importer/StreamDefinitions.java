package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.YamlText;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private static final int MAX_LISTED = 5;
    private static final String UNKNOWN_CLUSTER = "";

    private static final Pattern SIGN_OF_DEFINITION =
            Pattern.compile("apiVersion:\\W*jetstream\\.nats\\.io/|\"(retention|durable_name)\"\\s*:");

    /**
     * A consumer and the file that has it.
     *
     * @param stream the name of its stream; empty if the document does not say
     * @param cluster the cluster in which it ran; empty if the document does not say
     */
    private record ConsumerDefinition(String file, String stream, String cluster, JsonNode config) {
        String name() {
            return config.path(ConsumerSpec.DURABLE_NAME).asText();
        }
    }

    private record StreamDefinition(String file, String cluster, JsonNode config) {
        String name() {
            return config.path("name").asText();
        }
    }

    private final List<StreamDefinition> definitions = new ArrayList<>();
    private final List<ConsumerDefinition> consumers = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();

    /** The first NACK resource with each way to connect. */
    private final Map<Map<String, JsonNode>, String> resourcesByConnection = new LinkedHashMap<>();

    private boolean hasDroppedStreams;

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
        JsonNode items = unwrapList(document);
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
        String cluster = document.path("cluster").path("name").asText("");
        if (CONSUMER_FIELDS.stream().anyMatch(config::has)) {
            addConsumer(file, document.path("stream_name").asText(), cluster, config);
            return true;
        }
        boolean isStream =
                config.path("name").isTextual() && STREAM_FIELDS.stream().anyMatch(config::has);
        if (isStream) {
            addStream(file, cluster, config);
        } else if (hasNestedDefinition(document)) {
            omit(
                    file,
                    "it has streams or consumers in a form that is not imported. Save each with `nats stream info --json` or `nats consumer info --json`");
        }
        return isStream;
    }

    /** Returns the items of a Kubernetes list or of a list response of the JetStream API, or else the document. */
    private static JsonNode unwrapList(JsonNode document) {
        if (document.path("kind").asText().endsWith("List")) {
            return document.path("items");
        }
        return switch (document.path("type").asText()) {
            case "io.nats.jetstream.api.v1.stream_list_response" -> document.path("streams");
            case "io.nats.jetstream.api.v1.consumer_list_response" -> document.path("consumers");
            default -> document;
        };
    }

    private static boolean hasNestedDefinition(JsonNode document) {
        return document.findParents("retention").stream().anyMatch(parent -> parent.has(StreamRequest.REPLICAS))
                || document.findParents(ConsumerSpec.DURABLE_NAME).stream()
                        .anyMatch(parent -> parent.has("ack_policy"));
    }

    /** Records a file that cannot be parsed, if it seems to define a stream or a consumer. */
    public void addUnparsable(String file, String text) {
        if (SIGN_OF_DEFINITION.matcher(text).find()) {
            omit(file, "it is not valid JSON or YAML. If it is a template, render it first");
        }
    }

    private void addResource(String file, NackResource resource) {
        if (resource.kind().equals("Account")) {
            return; // It only says how the controller connects.
        }
        resourcesByConnection.putIfAbsent(resource.connection(), resource.describe());
        switch (resource.kind()) {
            case "Stream" -> addStream(file, UNKNOWN_CLUSTER, resource.toStream());
            case "KeyValue" -> addStream(file, UNKNOWN_CLUSTER, resource.toKeyValueBucket());
            case "ObjectStore" -> addStream(file, UNKNOWN_CLUSTER, resource.toObjectStore());
            case "Consumer" -> addConsumer(file, resource.streamName(), UNKNOWN_CLUSTER, resource.toConsumer());
            default -> omit(file, Messages.format("a resource of kind `%s` cannot be declared", resource.kind()));
        }
    }

    private void addConsumer(String file, String stream, String cluster, JsonNode definition) {
        String subject = "consumer "
                + Messages.quote(definition.path(ConsumerSpec.DURABLE_NAME).asText());
        consumers.add(new ConsumerDefinition(
                file, stream, cluster, numbersOf(file, subject).convert(definition, SettingTable.CONSUMER)));
    }

    private ApiNumbers numbersOf(String file, String subject) {
        return new ApiNumbers(value -> omit(
                file,
                Messages.format(
                        "the value `%s` of %s is invalid",
                        value.isValueNode() ? value.asText() : JsonText.toLine(value), subject)));
    }

    private void addStream(String file, String cluster, JsonNode definition) {
        String name = definition.path("name").asText();
        JsonNode config = numbersOf(file, "stream " + Messages.quote(name)).convert(definition, SettingTable.STREAM);
        definitions.add(new StreamDefinition(file, cluster, config));
    }

    /** Drops the streams of other clusters with their consumers, and returns notes about the choice. */
    public List<String> retain(ClusterSelection selection) {
        var notes = new ArrayList<String>();
        var retained = new ArrayList<StreamDefinition>();
        var dropped = new HashSet<String>();
        for (StreamDefinition stream : definitions) {
            String cluster = selection.clusterOf(stream.config(), stream.cluster());
            if (selection.excludes(cluster)) {
                dropped.add(stream.name());
                // Without a choice by the user, nothing shows that the stream is unwanted.
                List<String> report = selection.requested() == null ? omissions : notes;
                report.add(Messages.format("Skipped stream `%s`: it belongs to cluster `%s`.", stream.name(), cluster));
                continue;
            }
            retained.add(new StreamDefinition(
                    stream.file(), stream.cluster(), selection.placeIn(stream.cluster(), stream.config())));
            if (cluster.isEmpty() && selection.hasOtherClusters()) {
                notes.add(Messages.format(
                        "Warning: the files do not show the cluster of stream `%s`. Keep it in only one topology.",
                        stream.name()));
            }
        }
        retained.forEach(stream -> dropped.remove(stream.name()));
        consumers.removeIf(
                consumer -> dropped.contains(consumer.stream()) || selection.excludesReported(consumer.cluster()));
        hasDroppedStreams = retained.size() < definitions.size();
        definitions.clear();
        definitions.addAll(retained);
        return notes;
    }

    /** Returns the first configuration of each stream, by name. */
    private Map<String, JsonNode> groupStreams() {
        var streams = new LinkedHashMap<String, JsonNode>();
        for (StreamDefinition stream : definitions) {
            JsonNode earlier = streams.putIfAbsent(stream.name(), stream.config());
            if (earlier != null && !earlier.equals(stream.config())) {
                omit(
                        stream.file(),
                        Messages.format(
                                "stream `%s` has an earlier, different definition. Import each account separately",
                                stream.name()));
            }
        }
        return streams;
    }

    private void omit(String file, String clause) {
        omissions.add(Messages.sanitizeSentence(file) + ": " + clause + ".");
    }

    public boolean isEmpty() {
        return definitions.isEmpty() && consumers.isEmpty() && omissions.isEmpty();
    }

    /** Joins the consumers with their streams, which all belong to one account. Call it once. */
    public Result toStreams(String account) {
        Map<String, JsonNode> streams = groupStreams();
        if (resourcesByConnection.size() > 1) {
            omissions.add(Messages.format(
                    """
        All streams are declared in account `%s`, but these resources differ in their account, credentials or
        servers: %s. Import each account separately.""", account, Messages.joinAbbreviated(resourcesByConnection.values(), MAX_LISTED, MAX_LISTED)));
        }
        Map<String, Map<String, JsonNode>> consumersByStream = groupConsumers(streams.keySet());
        List<StreamConf> result = streams.entrySet().stream()
                .map(stream -> new StreamConf(
                        account,
                        stream.getValue(),
                        List.copyOf(consumersByStream
                                .getOrDefault(stream.getKey(), Map.of())
                                .values()),
                        null))
                .toList();
        return new Result(result, List.copyOf(omissions));
    }

    /** Returns the configurations of the consumers, by stream and by name. */
    private Map<String, Map<String, JsonNode>> groupConsumers(Set<String> streams) {
        Map<String, Map<String, JsonNode>> consumersByStream = new HashMap<>();
        for (ConsumerDefinition consumer : consumers) {
            findStreamOf(consumer, streams).ifPresent(stream -> {
                JsonNode earlier = consumersByStream
                        .computeIfAbsent(stream, name -> new LinkedHashMap<>())
                        .putIfAbsent(consumer.name(), consumer.config());
                if (earlier != null && !earlier.equals(consumer.config())) {
                    omit(
                            consumer.file(),
                            Messages.format(
                                    "consumer `%s` of stream `%s` has an earlier, different definition",
                                    consumer.name(), stream));
                }
            });
        }
        return consumersByStream;
    }

    private Optional<String> findStreamOf(ConsumerDefinition consumer, Set<String> streams) {
        String name = consumer.name();
        String stream = consumer.stream().isEmpty() && streams.size() == 1 && !hasDroppedStreams
                ? streams.iterator().next()
                : consumer.stream();
        if (name.isEmpty()) {
            omit(consumer.file(), "a consumer without a durable name cannot be declared");
        } else if (stream.isEmpty()) {
            omit(
                    consumer.file(),
                    Messages.format(
                            "consumer `%s` does not name its stream. Import it with only that stream, or use the output of `nats consumer info --json`",
                            name));
        } else if (!streams.contains(stream)) {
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
        var importer = new StreamImporter(server -> null, Map.of());
        List<YamlMap> imported = importer.importStreams(streams);
        return YamlText.of(
                new YamlMap().add("placements", importer.placements()).add("streams", imported));
    }
}
