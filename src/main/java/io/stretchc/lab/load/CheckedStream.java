package io.stretchc.lab.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.lab.ledger.ApplicationEntry;
import io.stretchc.language.jetstream.ImpliedSettings;
import java.util.List;
import java.util.stream.Stream;

/** The streams of the {@link CheckedApplications}. Each has one application. */
public enum CheckedStream {
    /** A consumer acknowledges its messages out of order, and processed ones are erased. */
    EVENTS(Type.STREAM),
    /** Batches are published and purged behind a few old messages, which a copy without the purges would discard. */
    MAX_MSGS(Type.STREAM),
    /** Batches are purged behind a few old messages, under a limit on the bytes. */
    MAX_BYTES(Type.STREAM),
    /** Messages are deleted under a limit for each subject, and some have a time to live. */
    PER_SUBJECT(Type.STREAM),
    /** Messages expire, and are now and then all purged. */
    MAX_AGE(Type.STREAM),
    /** Keys with a history are overwritten, compared and set, deleted and purged. */
    SETTINGS(Type.BUCKET),
    /** Keys expire, which leaves limit markers, and some of them are created again. */
    LOCKS(Type.BUCKET),
    /** Objects are replaced and removed. */
    FILES(Type.OBJECT_STORE);

    /** The streams for one cluster. The others need nats-server 2.11, or differ only in what a mirror does with them. */
    public static final List<CheckedStream> OF_ONE_CLUSTER = List.of(EVENTS, MAX_MSGS, MAX_AGE, SETTINGS, FILES);

    public static final String CONSUMER = "WORKER";
    public static final int PAYLOAD_BYTES = 200;

    private static final String PREFIX = "DRILL_";
    private static final int CAPACITY = 32;

    /** More than a payload takes in a store, with its subject and headers. */
    private static final int MAX_STORED_BYTES = 320;

    private final Type type;

    /** The API with which an application uses its stream. */
    public enum Type {
        STREAM,
        BUCKET,
        OBJECT_STORE
    }

    CheckedStream(Type type) {
        this.type = type;
    }

    public static boolean isChecked(String stream) {
        return Stream.of(values()).anyMatch(checked -> checked.streamName().equals(stream));
    }

    public Type type() {
        return type;
    }

    /** Returns the name of the stream, the bucket or the object store. */
    public String resourceName() {
        return PREFIX + name();
    }

    public String streamName() {
        return switch (type) {
            case STREAM -> resourceName();
            case BUCKET -> "KV_" + resourceName();
            case OBJECT_STORE -> "OBJ_" + resourceName();
        };
    }

    /** Returns what precedes the subjects of the application's calls. */
    public String subjectPrefix() {
        return switch (type) {
            case STREAM -> resourceName() + ".";
            case BUCKET -> "$KV." + resourceName() + ".";
            case OBJECT_STORE -> "$O." + resourceName() + ".";
        };
    }

    public boolean hasConsumer() {
        return this == EVENTS;
    }

    // The limits. Each is 0 if the stream does not have it.

    public int maxMessages() {
        return this == MAX_MSGS ? CAPACITY : 0;
    }

    public int maxBytes() {
        return switch (this) {
            case MAX_BYTES -> CAPACITY * MAX_STORED_BYTES;
            case FILES -> 1 << 20;
            default -> 0;
        };
    }

    public int maxPerSubject() {
        return switch (this) {
            case PER_SUBJECT -> 8;
            case SETTINGS -> 3;
            case LOCKS -> 1;
            default -> 0;
        };
    }

    public int maxAgeSeconds() {
        return this == MAX_AGE ? 6 : 0;
    }

    public int markerSeconds() {
        return this == LOCKS ? 20 : 0;
    }

    public boolean allowsTtl() {
        return this == PER_SUBJECT || this == LOCKS;
    }

    ApplicationEntry.Began beginAt(long time) {
        int capacity = this == MAX_MSGS || this == MAX_BYTES ? CAPACITY : 0;
        return new ApplicationEntry.Began(
                time, streamName(), capacity, maxPerSubject(), maxAgeSeconds(), type != Type.STREAM);
    }

    /** Returns the entry of a topology that has the settings which the application asks for. */
    public ObjectNode declare(String account, int replicas) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        switch (type) {
            case STREAM ->
                entry.put("name", resourceName()).putArray("subjects").add(subjectPrefix() + ">");
            case BUCKET -> entry.put("kv", resourceName());
            // nats-server compares subjects in their order, and that of jnats is not that of the key `object`.
            case OBJECT_STORE -> {
                entry.put("name", streamName()).setAll(ImpliedSettings.ofObjectStore());
                entry.putArray("subjects").add(subjectPrefix() + "M.>").add(subjectPrefix() + "C.>");
            }
        }
        entry.put("account", account).put("replicas", replicas);
        putIfSet(entry, "max_msgs", maxMessages());
        putIfSet(entry, "max_bytes", maxBytes());
        putIfSet(entry, "max_msgs_per_subject", maxPerSubject());
        if (maxAgeSeconds() > 0) {
            entry.put("max_age", maxAgeSeconds() + "s");
        }
        if (markerSeconds() > 0) {
            entry.put("subject_delete_marker_ttl", markerSeconds() + "s");
        }
        return allowsTtl() ? entry.put("allow_msg_ttl", true) : entry;
    }

    private static void putIfSet(ObjectNode entry, String key, int limit) {
        if (limit > 0) {
            entry.put(key, limit);
        }
    }
}
