package io.stretchc.language.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.ImpliedSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import org.jspecify.annotations.Nullable;

/** Reads a stream. A bucket becomes the stream that the {@code nats} CLI and the client libraries create for it. */
final class StreamSpecReader {
    private enum Kind {
        STREAM,
        KEY_VALUE_BUCKET,
        OBJECT_BUCKET
    }

    private StreamSpecReader() {}

    static StreamSpec read(Fields fields) {
        Kind kind = readKind(fields);
        String prefix = switch (kind) {
            case STREAM -> "";
            case KEY_VALUE_BUCKET -> "KV_";
            case OBJECT_BUCKET -> "OBJ_";
        };
        var name = new StreamName(prefix
                + switch (kind) {
                    case STREAM -> fields.getRequiredString("name");
                    case KEY_VALUE_BUCKET -> fields.getRequiredString("kv");
                    case OBJECT_BUCKET -> fields.getRequiredString("object");
                });
        DeclaredSettings settings =
                ApiSettingReader.read(fields, SettingTable.STREAM, written -> implied(kind, name, written));
        return new StreamSpec(
                name,
                new AccountName(fields.getRequiredString("account")),
                readPresence(fields),
                fields.getInteger(fields.has("num_replicas") ? "num_replicas" : "replicas", 1),
                fields.getName("placement", PlacementName::new),
                new StreamSpec.Config(settings),
                fields.getObjects("consumers", StreamSpecReader::readConsumer),
                fields.isNotFalse("mirroring"),
                readFormerName(fields, prefix));
    }

    /** Returns the name of the stream, with its account only if that is another one. */
    private static @Nullable String readFormerName(Fields fields, String prefix) {
        String written = fields.getString("renamed_from");
        if (written == null) {
            return null;
        }
        int start = written.lastIndexOf('/') + 1;
        String account = written.substring(0, start);
        return (account.equals(fields.getRequiredString("account") + "/") ? "" : account)
                + prefix
                + written.substring(start);
    }

    private static Kind readKind(Fields fields) {
        if (fields.getString("kv") != null) {
            return Kind.KEY_VALUE_BUCKET;
        }
        return fields.getString("object") != null ? Kind.OBJECT_BUCKET : Kind.STREAM;
    }

    /** A bucket that mirrors another one has no subjects. */
    private static ObjectNode implied(Kind kind, StreamName name, ObjectNode written) {
        ObjectNode implied = switch (kind) {
            case STREAM -> written.objectNode();
            case KEY_VALUE_BUCKET -> ImpliedSettings.ofKeyValueBucket();
            case OBJECT_BUCKET -> ImpliedSettings.ofObjectStore();
        };
        if (kind != Kind.STREAM && !written.has("mirror")) {
            name.bucketSubjects().forEach(implied.putArray("subjects")::add);
        }
        return implied.setAll(ImpliedSettings.ofStream(written));
    }

    private static ConsumerSpec readConsumer(Fields fields) {
        return new ConsumerSpec(
                readPresence(fields),
                ApiSettingReader.read(fields, SettingTable.CONSUMER, ImpliedSettings::ofConsumer));
    }

    private static Presence readPresence(Fields fields) {
        return "absent".equals(fields.getString("state")) ? Presence.ABSENT : Presence.PRESENT;
    }
}
