package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The forms that a declared stream takes in a site. A switchover turns the origin into a parked stream and then into a
 * mirror, and the mirror into a promoted stream and then into the origin, which is the stream as declared.
 */
public final class StreamForms {
    private static final String SUBJECTS = "subjects";
    private static final String ROLLUPS = "allow_rollup_hdrs";
    private static final String DENY_PURGE = "deny_purge";

    /** The settings that parking changes. */
    public static final List<String> INPUT_SETTINGS = List.of(SUBJECTS, "republish", "subject_transform");

    /**
     * The settings that a mirror does not get. nats-server refuses most of them there, and a cluster discards the
     * duplicate window. A promotion must be able to purge, and no update removes {@code deny_purge}.
     */
    public static final List<String> ORIGIN_SETTINGS = Stream.concat(
                    INPUT_SETTINGS.stream(),
                    Stream.of(
                            "duplicate_window",
                            "subject_delete_marker_ttl",
                            "allow_atomic",
                            "allow_batched",
                            DENY_PURGE))
            .toList();

    /** All settings in which the forms differ. */
    public static final List<String> ROLE_SETTINGS = Stream.concat(
                    ORIGIN_SETTINGS.stream(), Stream.of("mirror", "mirror_direct", ROLLUPS))
            .toList();

    private StreamForms() {}

    /** Returns the only subject of a parked stream. No client publishes to it. */
    public static String parkedSubject(String stream) {
        return "_stretchc.parked." + stream;
    }

    /** Returns the stream with its subjects stated, so that an update restores them. */
    public static StreamSpec origin(StreamSpec declared) {
        return edit(declared, settings -> declared.storedSubjects().forEach(settings.putArray(SUBJECTS)::add));
    }

    /** Returns the stream in a form in which publishers get no responders. */
    public static StreamSpec parked(StreamSpec declared) {
        return edit(
                declared,
                settings -> settings.remove(INPUT_SETTINGS)
                        .putArray(SUBJECTS)
                        .add(parkedSubject(declared.name().text())));
    }

    /** Returns the parked form of a mirror that no longer follows its origin, and whose message IDs can be registered. */
    public static StreamSpec promoted(StreamSpec declared) {
        return edit(parked(declared), settings -> settings.put(ROLLUPS, true).remove(DENY_PURGE));
    }

    /** Returns the mirror of the stream in another site. Its consumers are copied from the live origin. */
    public static StreamSpec mirror(StreamSpec declared, SiteName originSite) {
        return edit(
                declared.withoutConsumers(),
                settings -> settings.remove(ORIGIN_SETTINGS)
                        .putObject("mirror")
                        .put("name", declared.name().text())
                        .put("domain", originSite.text()));
    }

    /** Returns the stream with further metadata. */
    public static StreamSpec withMetadata(StreamSpec stream, Map<String, String> metadata) {
        return edit(stream, settings -> new TreeMap<>(metadata).forEach(settings.withObjectProperty("metadata")::put));
    }

    private static StreamSpec edit(StreamSpec stream, Consumer<ObjectNode> editor) {
        return stream.withSettings(stream.config().settings().edit(editor));
    }
}
