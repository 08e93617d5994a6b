package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of a stream that takes part in a replacement. The origin is parked, marked with its end, and sealed. Its
 * copy is a mirror, is promoted, and is opened. The marks in their metadata tell a later run how far an earlier one has come.
 * All forms derive from the live configuration, so that settings which no topology can express stay.
 *
 * @param json the configuration in the JetStream API
 */
public record ReplacementForm(String json) {
    /** The paused consumer that keeps the jobs of a work queue from being consumed by its copy. */
    public static final String KEEPER = "stretchc_keeper";

    private static final String TEMPORARY_PREFIX = "STRETCHC_REPLACING_";
    private static final String METADATA = "metadata";
    private static final String RETENTION = "retention";
    private static final String LIMITS = "limits";
    private static final String RETENTION_KEY = "stretchc.retention";
    private static final String SUBJECTS = "subjects";
    private static final String DUPLICATE_WINDOW = "duplicate_window";
    private static final String ORIGIN_KEY = "stretchc.replaces";
    private static final String INPUT_KEY = StreamForms.PARKED_INPUT_KEY;
    private static final String DIRECT_KEY = "stretchc.suspended_direct";
    private static final String ALLOW_DIRECT = "allow_direct";
    private static final String END_KEY = "stretchc.copied_up_to";

    /** A copy must accept every message and every removal, and must not answer reads, until it is opened. */
    private static final List<String> ONLY_WHEN_OPEN = Stream.concat(
                    StreamForms.ORIGIN_SETTINGS.stream().filter(setting -> !setting.equals(DUPLICATE_WINDOW)),
                    Stream.of("deny_delete", "discard", "discard_new_per_subject", ALLOW_DIRECT))
            .toList();

    /** Returns the name of the stream that takes the writes while a stream is replaced under its own name. */
    public static String temporaryName(String stream) {
        return TEMPORARY_PREFIX + stream;
    }

    /** Returns the name that clients know, for a temporary stream too. */
    static String nameInUse(String stream) {
        return stream.startsWith(TEMPORARY_PREFIX) ? stream.substring(TEMPORARY_PREFIX.length()) : stream;
    }

    /** Returns whether a consumer serves a mirror, a source or a replacement, and no application. */
    public static boolean isInternalConsumer(String name, String config) {
        return name.equals(KEEPER)
                || JsonText.parseOrMissing(config).path("sourcing").asBoolean();
    }

    public String name() {
        return tree().path("name").asText();
    }

    public boolean isMirror() {
        return tree().hasNonNull(StreamRequest.MIRROR);
    }

    public boolean isParked() {
        return subjects().equals(List.of(StreamForms.parkedSubject(name())));
    }

    List<String> subjects() {
        return JsonText.texts(tree().path(SUBJECTS));
    }

    ReplacementForm withSubject(String subject) {
        ObjectNode config = tree();
        config.putArray(SUBJECTS).add(subject);
        return of(config);
    }

    /** Returns whether it is a work queue, or stands for one. */
    public boolean isWorkQueue() {
        return retention().equals("workqueue");
    }

    /** Returns whether it removes acknowledged messages, or stands for a stream that does. */
    public boolean removesAcknowledged() {
        return !retention().equals(LIMITS);
    }

    private String retention() {
        return findMark(RETENTION_KEY).orElse(tree().path(RETENTION).asText(LIMITS));
    }

    public Duration duplicateWindow() {
        return Duration.ofNanos(tree().path(DUPLICATE_WINDOW).asLong());
    }

    /** Returns for how long its copy must have seen every message to know the IDs of those that it has removed. */
    public Duration observationOfIds() {
        return removesAcknowledged() ? duplicateWindow() : Duration.ZERO;
    }

    /** Returns whether clients can write to it. */
    public boolean isOpen() {
        return !isMirror() && !isParked();
    }

    /** Returns the stream of which this is an unfinished copy. */
    public Optional<String> findOrigin() {
        return findMark(ORIGIN_KEY);
    }

    public boolean isCopyOf(String origin) {
        return findOrigin().equals(Optional.of(origin));
    }

    /** Returns whether it is an origin that a replacement has parked. */
    public boolean isParkedOrigin() {
        return StreamForms.isParkedOrigin(
                name(),
                JsonText.texts(tree().path(SUBJECTS)),
                ParsedStreamConfig.parse(json).metadata().keySet());
    }

    /** Returns the sequence up to which a parked origin and its promoted copy were compared. */
    public Optional<Long> findCopiedEnd() {
        return findMark(END_KEY)
                .filter(end -> isParked() && end.matches("\\d{1,18}"))
                .map(Long::parseLong);
    }

    /** Returns the form in which publishers get no responders. */
    public ReplacementForm parked() {
        ObjectNode config = tree();
        String input = JsonText.toLine(tree().retain(StreamForms.PARKING_SETTINGS));
        config.withObjectProperty(METADATA).put(INPUT_KEY, input);
        return withParkedSubject(config.remove(StreamForms.PARKING_SETTINGS));
    }

    public boolean allowsDirect() {
        return tree().path(ALLOW_DIRECT).asBoolean();
    }

    /** Returns the form of an origin whose new mirror does not inherit {@code mirror_direct}. */
    public ReplacementForm withSuspendedDirect() {
        ObjectNode config = tree().put(ALLOW_DIRECT, false);
        config.withObjectProperty(METADATA).put(DIRECT_KEY, "true");
        return of(config);
    }

    /** Returns the form that an origin had before the replacement; any other stream stays as it is. */
    public ReplacementForm restored() {
        ObjectNode config = tree();
        if (isParkedOrigin()) {
            config.setAll(new ReplacementForm(findMark(INPUT_KEY).orElseThrow()).tree());
        } else if (findMark(DIRECT_KEY).isPresent()) {
            config.put(ALLOW_DIRECT, true);
        } else {
            return this;
        }
        config.withObjectProperty(METADATA).remove(List.of(INPUT_KEY, END_KEY, DIRECT_KEY));
        return of(config);
    }

    public ReplacementForm copiedUpTo(long end) {
        ObjectNode config = tree();
        config.withObjectProperty(METADATA).put(END_KEY, Long.toString(end));
        return of(config);
    }

    /** Returns the form in which nobody can delete a message, or open the stream again. */
    public ReplacementForm sealed() {
        return new ReplacementForm(StreamEdit.apply(json, List.of(StreamEdit.sealing())));
    }

    /**
     * Returns the open form of a copy of this stream. A temporary stream keeps its messages until they are copied back, and an
     * interest stream until it has its consumers.
     */
    public ReplacementForm copyAs(String copy, List<StreamSettingChange> changes) {
        var changed = new ReplacementForm(StreamEdit.apply(restored().withOwnRetention().json, changes));
        ObjectNode config = changed.tree();
        config.withObjectProperty(METADATA).put(ORIGIN_KEY, name()).remove(List.of(INPUT_KEY, END_KEY));
        if (changed.removesAcknowledged() && (copy.startsWith(TEMPORARY_PREFIX) || !changed.isWorkQueue())) {
            config.put(RETENTION, LIMITS).withObjectProperty(METADATA).put(RETENTION_KEY, changed.retention());
        }
        BucketRename.between(name(), copy)
                .ifPresent(rename -> config.putArray(SUBJECTS).add(rename.newSubjects()));
        return of(config.put("name", copy));
    }

    /** Returns the form with the retention that it stands for. */
    public ReplacementForm withOwnRetention() {
        if (findMark(RETENTION_KEY).isEmpty()) {
            return this;
        }
        ObjectNode config = tree().put(RETENTION, retention());
        config.withObjectProperty(METADATA).remove(RETENTION_KEY);
        return of(config);
    }

    /**
     * Returns the form in which an open copy begins. It has the messages that its origin has removed meanwhile, so it does not
     * count them.
     *
     * @param filters the subjects that it reads; none for all
     */
    public ReplacementForm asMirror(ReplacementForm origin, List<String> filters) {
        ObjectNode config = tree().remove(ONLY_WHEN_OPEN).without(DUPLICATE_WINDOW);
        if (origin.removesAcknowledged()) {
            config.remove(List.of("max_msgs", "max_msgs_per_subject"));
        }
        ObjectNode mirror = config.putObject(StreamRequest.MIRROR).put("name", origin.name());
        filters.forEach(filter -> addTransform(mirror, filter, ""));
        BucketRename.between(origin.name(), name())
                .ifPresent(rename -> addTransform(mirror, rename.formerSubjects(), rename.newSubjects()));
        return of(config);
    }

    private static void addTransform(ObjectNode mirror, String source, String destination) {
        mirror.withArrayProperty("subject_transforms")
                .addObject()
                .put("src", source)
                .put("dest", destination);
    }

    /** Returns the parked form of an open copy, in which its message IDs can be registered. */
    public ReplacementForm asPromoted() {
        ObjectNode config = tree().remove(ONLY_WHEN_OPEN);
        return withParkedSubject(config.put("allow_rollup_hdrs", true).without("max_msgs"));
    }

    /** Returns the form of a copy whose replacement is complete. */
    public ReplacementForm finished() {
        ObjectNode config = withOwnRetention().tree();
        config.withObjectProperty(METADATA).remove(ORIGIN_KEY);
        return of(config);
    }

    private ReplacementForm withParkedSubject(ObjectNode config) {
        config.putArray(SUBJECTS).add(StreamForms.parkedSubject(name()));
        return of(config);
    }

    private Optional<String> findMark(String key) {
        return Optional.ofNullable(tree().path(METADATA).path(key).textValue());
    }

    private ObjectNode tree() {
        return JsonText.parseOrMissing(json) instanceof ObjectNode config
                ? config
                : JsonNodeFactory.instance.objectNode();
    }

    private static ReplacementForm of(ObjectNode config) {
        return new ReplacementForm(JsonText.toLine(config));
    }
}
