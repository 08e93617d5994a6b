package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The forms that a declared stream takes in a site. A switchover turns the origin into a parked stream and then into a
 * mirror, and the mirror into a promoted stream and then into the origin, which is the stream as declared.
 */
public final class StreamForms {
    private static final String SUBJECTS = "subjects";
    private static final String RETENTION = "retention";
    private static final String ROLLUPS = "allow_rollup_hdrs";
    private static final String DENY_PURGE = "deny_purge";

    private static final String MAX_MESSAGES = "max_msgs";
    private static final String MAX_BYTES = "max_bytes";
    private static final String MAX_PER_SUBJECT = "max_msgs_per_subject";
    private static final String DISCARD = "discard";
    private static final String DISCARD_PER_SUBJECT = "discard_new_per_subject";

    /**
     * The settings that parking changes. With expiry markers, a stream stores messages without any client. Each replica
     * transforms and republishes a message when it stores it, so those settings stay for the messages that are under way.
     */
    public static final List<String> PARKING_SETTINGS = List.of(SUBJECTS, "subject_delete_marker_ttl");

    /** The settings with which a stream takes in messages, and passes them on. */
    public static final List<String> INPUT_SETTINGS =
            List.of(SUBJECTS, "republish", "subject_transform", "subject_delete_marker_ttl");

    /**
     * The settings that a mirror does not get. nats-server refuses most of them there, and a cluster discards the
     * duplicate window. A checkpoint must be able to purge, and no update removes {@code deny_purge}. With {@code
     * consumer_limits}, the copies of consumers would expire.
     */
    public static final List<String> ORIGIN_SETTINGS = Stream.concat(
                    INPUT_SETTINGS.stream(),
                    Stream.of("duplicate_window", "allow_atomic", "allow_batched", "consumer_limits", DENY_PURGE))
            .toList();

    /** The settings that a mirror gets only where they cannot evict or reject a message that its origin has. */
    public static final List<String> LIMIT_SETTINGS =
            List.of(MAX_MESSAGES, MAX_BYTES, MAX_PER_SUBJECT, DISCARD, DISCARD_PER_SUBJECT);

    /** All settings in which the forms differ. */
    public static final List<String> ROLE_SETTINGS = Stream.of(
                    ORIGIN_SETTINGS, LIMIT_SETTINGS, List.of("mirror", "mirror_direct", ROLLUPS, RETENTION))
            .flatMap(List::stream)
            .toList();

    /** The key in the metadata of a stream that a replacement has parked. It has the settings that open the stream again. */
    public static final String PARKED_INPUT_KEY = "stretchc.parked_input";

    /**
     * The key in the metadata of a closed stream that an application has created. It has the {@link #ROLE_SETTINGS} of the
     * open stream, so that any of its forms can stand in for a declaration.
     */
    public static final String OPEN_SETTINGS_KEY = "stretchc.open_settings";

    private StreamForms() {}

    /** Returns whether a stream is not declared, but was created by an application in an account that mirrors all. */
    public static boolean isOfApplication(StreamSpec stream) {
        return stream.config().settings().get("metadata").has(OPEN_SETTINGS_KEY);
    }

    /** Returns the only subject of a parked stream. No client publishes to it. */
    public static String parkedSubject(String stream) {
        return "_stretchc.parked." + stream;
    }

    /** Returns whether a replacement has parked a stream with these subjects and keys of metadata. */
    public static boolean isParkedOrigin(String stream, List<String> subjects, Set<String> metadata) {
        return subjects.equals(List.of(parkedSubject(stream))) && metadata.contains(PARKED_INPUT_KEY);
    }

    /** Returns the stream with its subjects stated, so that an update restores them. */
    public static StreamSpec origin(StreamSpec declared) {
        return edit(declared, settings -> {
            declared.storedSubjects().forEach(settings.putArray(SUBJECTS)::add);
            if (settings.get("metadata") instanceof ObjectNode metadata) {
                metadata.remove(OPEN_SETTINGS_KEY);
            }
        });
    }

    /** Returns the stream in a form in which publishers get no responders. */
    public static StreamSpec parked(StreamSpec declared) {
        return edit(
                declared,
                settings -> settings.remove(INPUT_SETTINGS)
                        .putArray(SUBJECTS)
                        .add(parkedSubject(declared.name().text())));
    }

    /** Returns the parked form of a former primary's stream, which keeps its messages while they are compared and saved. */
    public static StreamSpec frozen(StreamSpec declared) {
        return edit(parked(declared), settings -> settings.remove(RETENTION));
    }

    /**
     * Returns the parked form of a promoted mirror, in which its message IDs can be registered. Of the limits, it has
     * only that for each subject, which must apply first: the others would count what it removes.
     */
    public static StreamSpec promoted(StreamSpec declared) {
        return edit(
                parked(declared),
                settings -> settings.put(ROLLUPS, true)
                        .remove(List.of(DENY_PURGE, RETENTION, MAX_MESSAGES, MAX_BYTES, DISCARD, DISCARD_PER_SUBJECT)));
    }

    /** Returns the mirror of the stream in another site. Its consumers are copied from the live origin. */
    public static StreamSpec mirror(StreamSpec declared, SiteName originSite) {
        return edit(declared.withoutConsumers(), settings -> {
            relaxLimits(settings, declared);
            // With interest retention, it would discard the messages of consumers that have no copy yet.
            settings.remove(RETENTION);
            ObjectNode origin = settings.remove(ORIGIN_SETTINGS)
                    .putObject("mirror")
                    .put("name", declared.name().text())
                    .put("domain", originSite.text());
            if (MirrorFeed.isNeededBy(declared)) {
                origin.putObject("consumer")
                        .put("name", MirrorFeed.name(originSite))
                        .put("deliver_subject", MirrorFeed.deliverSubject(declared, originSite));
            }
        });
    }

    /**
     * Until the next checkpoint, a mirror has the messages that its origin has deleted. A limit that counts them would
     * evict others, which the origin still has.
     */
    private static void relaxLimits(ObjectNode mirror, StreamSpec declared) {
        DeclaredSettings settings = declared.config().settings();
        // A purge removes the oldest messages of a subject, as its limit does.
        boolean removesOldestOfSubject = settings.isSet("deny_delete") && !settings.isSet("allow_msg_ttl");
        if (removesOldestOfSubject && settings.isSet(DENY_PURGE)) {
            return;
        }
        if (!removesOldestOfSubject && settings.number(MAX_PER_SUBJECT) > 1) {
            mirror.remove(MAX_PER_SUBJECT);
        }
        if (settings.isSet(DISCARD_PER_SUBJECT)) {
            mirror.put(DISCARD_PER_SUBJECT, false);
        }
        mirror.remove(MAX_MESSAGES);
        if (declared.config().maxBytes() > 0 && declared.replicas() > 1) {
            // Such a mirror reserves the storage, but neither evicts nor rejects a message (2.14.11, 2.15.4).
            mirror.put(DISCARD, "new");
        } else {
            mirror.remove(MAX_BYTES);
        }
    }

    /** Returns the stream with further metadata. */
    public static StreamSpec withMetadata(StreamSpec stream, Map<String, String> metadata) {
        return edit(stream, settings -> new TreeMap<>(metadata).forEach(settings.withObjectProperty("metadata")::put));
    }

    private static StreamSpec edit(StreamSpec stream, Consumer<ObjectNode> editor) {
        return stream.withSettings(stream.config().settings().edit(editor));
    }
}
