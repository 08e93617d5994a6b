package io.stretchc.lab.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.ObjectStoreConfiguration;
import io.nats.client.api.Placement;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The start-up code of a checked application, and the configuration that it sends. */
record CheckedSetup(CheckedStream stream, Deployment deployment) {

    private static final Duration ACK_WAIT = Duration.ofSeconds(2);
    private static final int NO_LIMIT = -1;

    /** What the plans for one cluster change in the streams of applications. */
    private static final List<String> OPERATOR_SETTINGS = List.of("num_replicas", "placement", "metadata");

    /** Where the streams are. */
    record Deployment(int replicas, List<String> tags, boolean isMirrored) {}

    /**
     * Creates the stream, which succeeds if it exists with the same configuration, and then updates it. In one cluster, an
     * existing stream is left as it is: an update would undo the replicas and the placement that a plan has given it.
     */
    void run(JetStreamManagement management) throws IOException, JetStreamApiException {
        try {
            create(management);
        } catch (JetStreamApiException e) {
            if (deployment.isMirrored() || e.getApiErrorCode() != ErrorCode.STREAM_NAME_IN_USE.number()) {
                throw e;
            }
        }
        if (deployment.isMirrored()) {
            update(management);
        }
        if (stream.hasConsumer()) {
            management.addOrUpdateConsumer(stream.streamName(), consumer());
        }
    }

    private void create(JetStreamManagement management) throws IOException, JetStreamApiException {
        switch (stream.type()) {
            case STREAM -> management.addStream(configuration());
            case BUCKET -> management.keyValueManagement().create(bucket());
            case OBJECT_STORE -> management.objectStoreManagement().create(objectStore());
        }
    }

    private void update(JetStreamManagement management) throws IOException, JetStreamApiException {
        switch (stream.type()) {
            case STREAM, OBJECT_STORE -> management.updateStream(configuration());
            case BUCKET -> management.keyValueManagement().update(bucket());
        }
    }

    /** Returns whether a configuration is that of a stream to which the application can write. */
    boolean isOpen(StreamConfiguration live) {
        return live.getMirror() == null
                && live.getSubjects().containsAll(configuration().getSubjects());
    }

    /** Selects the settings that must never change. An upgrade of one cluster adds others. */
    SortedMap<String, String> selectSettings(JsonNode streamConfig, JsonNode consumerConfig) {
        var settings = new TreeMap<String, String>();
        select("", streamConfig, configuration().toJson(), settings);
        select("consumer.", consumerConfig, consumer().toJson(), settings);
        return settings;
    }

    private void select(String prefix, JsonNode live, String requested, Map<String, String> settings) {
        JsonNode own = JsonText.parseOrMissing(requested);
        for (Map.Entry<String, JsonNode> setting : live.properties()) {
            String name = setting.getKey();
            if (!deployment.isMirrored() && (!own.has(name) || OPERATOR_SETTINGS.contains(name))) {
                continue;
            }
            if (name.equals("metadata")) {
                setting.getValue().properties().stream()
                        .filter(entry -> !entry.getKey().startsWith("_nats."))
                        .forEach(entry -> settings.put(
                                prefix + "metadata." + entry.getKey(),
                                entry.getValue().asText()));
            } else {
                settings.put(prefix + name, setting.getValue().toString());
            }
        }
    }

    private StreamConfiguration configuration() {
        return switch (stream.type()) {
            case STREAM ->
                StreamConfiguration.builder()
                        .name(stream.streamName())
                        .subjects(stream.subjectPrefix() + ">")
                        .replicas(deployment.replicas())
                        .placement(placement())
                        .maxMessages(limit(stream.maxMessages()))
                        .maxBytes(limit(stream.maxBytes()))
                        .maxMessagesPerSubject(limit(stream.maxPerSubject()))
                        .maxAge(Duration.ofSeconds(stream.maxAgeSeconds()))
                        .allowMessageTtl(stream.allowsTtl())
                        .build();
            case BUCKET -> bucket().getBackingConfig();
            case OBJECT_STORE -> objectStore().getBackingConfig();
        };
    }

    private KeyValueConfiguration bucket() {
        KeyValueConfiguration.Builder bucket = KeyValueConfiguration.builder()
                .name(stream.resourceName())
                .replicas(deployment.replicas())
                .placement(placement())
                .maxHistoryPerKey(stream.maxPerSubject());
        if (stream.markerSeconds() > 0) {
            bucket.limitMarker(Duration.ofSeconds(stream.markerSeconds()));
        }
        return bucket.build();
    }

    private ObjectStoreConfiguration objectStore() {
        return ObjectStoreConfiguration.builder()
                .name(stream.resourceName())
                .replicas(deployment.replicas())
                .placement(placement())
                .maxBucketSize(stream.maxBytes())
                .build();
    }

    private static ConsumerConfiguration consumer() {
        return ConsumerConfiguration.builder()
                .durable(CheckedStream.CONSUMER)
                .ackPolicy(AckPolicy.Explicit)
                .ackWait(ACK_WAIT)
                .build();
    }

    private @Nullable Placement placement() {
        return deployment.tags().isEmpty()
                ? null
                : Placement.builder().tags(deployment.tags()).build();
    }

    private static int limit(int value) {
        return value == 0 ? NO_LIMIT : value;
    }
}
