package io.stretchc.language.jetstream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row of a {@link SettingTable}: one setting of a stream, of a consumer, or of a block within them.
 *
 * @param name its name in the JetStream API
 * @param blockName the table of its fields, if it is a block or a list of blocks; otherwise empty
 * @param defaultText the text that means the same to nats-server as an absent field
 * @param since the first minor version of nats-server that has it, such as {@code 2.10}
 * @param aliases its other keys in a topology
 */
public record ApiSetting(
        String name,
        Type type,
        String blockName,
        String defaultText,
        String since,
        Update update,
        Omitted omitted,
        Effect effect,
        StandbyRule mirroring,
        List<String> aliases) {

    /** The type of a value. The API has sizes in bytes, and durations in nanoseconds. */
    public enum Type {
        TEXT,
        TEXTS,
        FLAG,
        /** An integer for which only 0 means "not set". */
        NUMBER,
        /** An integer for which both 0 and -1 mean "no limit". */
        LIMIT,
        /** A limit in bytes. */
        SIZE,
        DURATION,
        /** Durations whose order matters. */
        DURATIONS,
        /** A time in the format of RFC 3339. */
        TIME,
        /** A text such as {@code 50} or {@code 50%}. */
        PERCENTAGE,
        /** Texts under keys that the user chooses. */
        MAP,
        BLOCK,
        BLOCKS
    }

    /** Whether the newest nats-server lets an update change the setting. */
    public enum Update {
        ALWAYS,
        /** The flag can be switched on, but never off again. */
        ENABLE,
        NEVER
    }

    /** What happens to the value on the server if the topology omits the setting. */
    public enum Omitted {
        /** It returns to its default. */
        RESET,
        /** It stays, unless the previous topology declared it. */
        KEEP,
        /** That depends on the value, or on other settings. */
        MERGE
    }

    /** What a change of a source's or consumer's setting does to stored messages. {@code SettingEffectsIT} measures it. */
    public enum Effect {
        /** Nothing, or the setting is not one of a source or consumer. */
        NONE,
        /** Messages can wait, but all are delivered. */
        DELAYS,
        /** Nothing is delivered until the consumer gets a new leader. */
        STALLS,
        /** The source or consumer loses its position, and starts again. */
        RESTARTS,
        /** The source keeps its position, so an earlier start copies nothing. */
        IGNORED,
        /** The new filter applies from the position of the consumer on. */
        FILTERS,
        /** Unacknowledged messages can be delivered again at once. */
        REDELIVERS,
        /** Unacknowledged messages may not be delivered again. */
        ABANDONS,
        /** Messages are delivered without their payloads. */
        STRIPS,
        /** An idle consumer is deleted. */
        EXPIRES
    }

    /** Returns the table of the fields of this block, or of each block in this list. */
    public SettingTable fields() {
        return SettingTable.named(blockName);
    }

    /** Returns the value that an update sends to reset the setting; a missing node to leave the field out. */
    public JsonNode defaultValue() {
        if (type == Type.FLAG) {
            return BooleanNode.FALSE;
        }
        return defaultText.isEmpty() ? MissingNode.getInstance() : TextNode.valueOf(defaultText);
    }

    /** Returns whether mirrored clusters support a value. The fields of a block have rules of their own. */
    public boolean isSupportedByMirroring(JsonNode value) {
        return !ApiValues.isSet(name, value) || mirroring.supports(value);
    }

    /** Returns the keys under which a topology may state the setting. */
    public List<String> keys() {
        return Stream.concat(Stream.of(name), aliases.stream()).toList();
    }
}
