package io.stretchc.recovery.steps;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;

/** Derives the settings of a stream and of its existing consumers after an action. */
public final class EditedSettings {
    private EditedSettings() {}

    /** Returns the stream after an action on it. Its replicas and its placement stay as they are. */
    public static StreamState after(StreamState stream, Action action) {
        Optional<ConsumerAction> onConsumer = action.consumerAction();
        if (onConsumer.isPresent()) {
            List<ConsumerState> consumers = stream.consumers().stream()
                    .flatMap(consumer -> after(consumer, onConsumer.get()).stream())
                    .toList();
            return stream.with(stream.members(), consumers, stream.live());
        }
        if (action.settingChanges().isEmpty() || !stream.config().isKnown()) {
            return stream;
        }
        StreamConfig config = stream.config();
        String json = StreamEdit.apply(config.json(), action.settingChanges());
        JsonNode settings = JsonText.parseOrMissing(json);
        var edited = new StreamConfig(
                config.replicas(),
                config.placementCluster(),
                config.placementTags(),
                settings.has("subjects") ? JsonText.texts(settings.get("subjects")) : config.subjects(),
                config.storage(),
                settings.path("retention").asText(config.retention()),
                json);
        return new StreamState(
                stream.account(), stream.name(), edited, stream.members(), stream.consumers(), stream.live());
    }

    private static Optional<ConsumerState> after(ConsumerState consumer, ConsumerAction action) {
        if (!consumer.name().equals(action.consumer())) {
            return Optional.of(consumer);
        }
        return action.deletesConsumer()
                ? Optional.empty()
                : Optional.of(consumer.withJson(
                        action.createdConfig().orElseGet(() -> StreamEdit.apply(consumer.json(), action.changes()))));
    }
}
