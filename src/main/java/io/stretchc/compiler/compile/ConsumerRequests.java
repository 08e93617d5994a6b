package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.json.JsonText;

/** Builds the requests that create and update a durable consumer. Both are {@code CONSUMER.CREATE}. */
public final class ConsumerRequests {
    private ConsumerRequests() {}

    /** Returns the configuration that a declaration stands for. */
    public static ObjectNode configuration(ConsumerSpec consumer) {
        return RequestFields.of(consumer.settings().toTree(), SettingTable.CONSUMER);
    }

    public static String subject(String stream, String consumer) {
        return "$JS.API.CONSUMER.CREATE." + stream + "." + consumer;
    }

    /** Returns the body that creates a consumer. From 2.10 on, it fails if one with other settings exists. */
    public static String creating(String stream, String config) {
        return body(stream, config, "create");
    }

    /** Returns the body that replaces the configuration of a consumer. From 2.10 on, it fails if there is none. */
    public static String updating(String stream, String config) {
        return body(stream, config, "update");
    }

    /** Returns the body of the {@code CONSUMER.PAUSE} that gives a consumer the pause of a configuration, or none. */
    public static String pausing(String config) {
        return JsonText.toLine(StreamRequest.parse(config).retain(ConsumerEdit.PAUSE_UNTIL));
    }

    /** Returns the body of the {@code CONSUMER.RESET} after which a consumer has this ack floor. */
    public static String resetting(long ackFloor) {
        return JsonText.toLine(JsonNodeFactory.instance.objectNode().put("seq", ackFloor + 1));
    }

    private static String body(String stream, String config, String action) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("stream_name", stream);
        body.set("config", StreamRequest.parse(config));
        return JsonText.toLine(body.put("action", action));
    }

    /** Returns a configuration that may be saved: without secrets, and without the metadata that servers maintain. */
    public static String toSavable(String config) {
        ObjectNode savable = StreamRequest.parse(JsonRedaction.redact(config));
        JsonRedaction.removePlaceholders(savable);
        if (savable.path(StreamSettings.METADATA) instanceof ObjectNode metadata) {
            metadata.properties().removeIf(entry -> OriginalPlacement.isReservedKey(entry.getKey()));
        }
        return JsonText.toLine(savable);
    }
}
