package io.stretchc.language.read;

import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a stream. A bucket becomes the stream that the {@code nats} CLI and the client libraries create for it. */
final class StreamSpecReader {
    private static final long DEFAULT_KV_HISTORY = 1;

    private enum Kind {
        STREAM,
        KEY_VALUE_BUCKET,
        OBJECT_BUCKET
    }

    private StreamSpecReader() {}

    static StreamSpec read(Fields fields) {
        Kind kind = readKind(fields);
        var name = new StreamName(
                switch (kind) {
                    case STREAM -> fields.getRequiredString("name");
                    case KEY_VALUE_BUCKET -> "KV_" + fields.getRequiredString("kv");
                    case OBJECT_BUCKET -> "OBJ_" + fields.getRequiredString("object");
                });
        return new StreamSpec(
                name,
                new AccountName(fields.getRequiredString("account")),
                fields.getInteger("replicas", 1),
                fields.getName("placement", PlacementName::new),
                readConfig(fields, kind, name));
    }

    private static Kind readKind(Fields fields) {
        if (fields.getString("kv") != null) {
            return Kind.KEY_VALUE_BUCKET;
        }
        return fields.getString("object") != null ? Kind.OBJECT_BUCKET : Kind.STREAM;
    }

    private static StreamSpec.Config readConfig(Fields fields, Kind kind, StreamName name) {
        boolean isBucket = kind != Kind.STREAM;
        return new StreamSpec.Config(
                fields.getString("description"),
                isBucket ? name.bucketSubjects() : fields.getStrings("subjects"),
                fields.getString("retention", "limits"),
                fields.getString("storage", "file"),
                fields.getString("discard", isBucket ? "new" : "old"),
                fields.isTrue("discard_new_per_subject"),
                fields.getLong("max_msgs"),
                fields.getBytes("max_bytes"),
                fields.getDuration(fields.has("max_age") ? "max_age" : "ttl"),
                readMaxMessagesPerSubject(fields, kind),
                fields.getBytes("max_msg_size"),
                fields.getLong("max_consumers"),
                fields.getDuration("duplicate_window"),
                fields.getString("compression", "none"),
                Objects.requireNonNullElse(fields.getBoolean("allow_direct"), isBucket),
                fields.isTrue("mirror_direct"),
                Objects.requireNonNullElse(fields.getBoolean("allow_rollup"), isBucket),
                Objects.requireNonNullElse(fields.getBoolean("deny_delete"), kind == Kind.KEY_VALUE_BUCKET),
                fields.isTrue("deny_purge"),
                fields.isTrue("no_ack"),
                fields.getLong("first_seq"),
                fields.getObject("mirror", StreamSpecReader::readOrigin),
                fields.getObjects("sources", StreamSpecReader::readOrigin),
                fields.getObject("republish", StreamSpecReader::readRewrite),
                fields.getObject("subject_transform", StreamSpecReader::readRewrite),
                fields.getStringMap("metadata"),
                fields.keys());
    }

    private static @Nullable Long readMaxMessagesPerSubject(Fields fields, Kind kind) {
        if (kind == Kind.KEY_VALUE_BUCKET) {
            return Objects.requireNonNullElse(fields.getLong("history"), DEFAULT_KV_HISTORY);
        }
        return fields.getLong("max_msgs_per_subject");
    }

    private static StreamSpec.Origin readOrigin(Fields fields) {
        return new StreamSpec.Origin(
                fields.getRequiredString("name"),
                fields.getLong("start_seq"),
                fields.getString("start_time"),
                fields.getString("filter_subject"),
                fields.getString("domain"),
                fields.has("subject_transforms")
                        ? fields.getObjects("subject_transforms", StreamSpecReader::readRewrite)
                        : null,
                fields.getObject("external", StreamSpecReader::readExternal));
    }

    private static StreamSpec.External readExternal(Fields fields) {
        return new StreamSpec.External(fields.getString("api"), fields.getString("deliver"));
    }

    private static StreamSpec.Rewrite readRewrite(Fields fields) {
        return new StreamSpec.Rewrite(
                fields.getString("src"), fields.getString("dest", ""), fields.isTrue("headers_only"));
    }
}
