package io.stretchc.compiler.compile;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One value of a stream or consumer that an update changes.
 *
 * @param setting a field of the JetStream API, {@code metadata.KEY} or {@code sources.NAME}
 * @param before the old value as JSON, redacted if it looks like a secret; empty if the setting is absent
 * @param after the new value as JSON; empty if the setting is removed
 */
public record StreamSettingChange(
        @JsonProperty("setting") String setting,
        @JsonProperty("before") @Stored(mayBeEmpty = true) String before,
        @JsonProperty("after") @Stored(mayBeEmpty = true) String after) {

    /** Begins the only subject of a stream that has given up all of its own, and is yet to get others. */
    private static final String PLACEHOLDER = "_stretchc.exchanging.";

    static StreamSettingChange of(String setting, JsonNode before, JsonNode after) {
        return new StreamSettingChange(setting, json(redacted(setting, before)), json(after));
    }

    /** Returns the changes that turn one live configuration into another. The metadata of nats-server is left out. */
    public static List<StreamSettingChange> between(String before, String after) {
        var current = new StreamSettings(before);
        var wanted = new StreamSettings(after);
        var settings = new TreeSet<String>();
        Stream.of(before, after)
                .forEach(config -> StreamRequest.parse(config).fieldNames().forEachRemaining(settings::add));
        settings.remove(StreamSettings.METADATA);
        Stream.concat(current.metadataSettings().stream(), wanted.metadataSettings().stream())
                .filter(setting -> !OriginalPlacement.isReservedKey(StreamSettings.key(setting)))
                .forEach(settings::add);
        return settings.stream()
                .filter(setting -> !StreamSettings.areEquivalent(setting, current.get(setting), wanted.get(setting)))
                .map(setting -> of(setting, current.get(setting), wanted.get(setting)))
                .toList();
    }

    /** The field of the JetStream API that holds the setting. */
    public String field() {
        return StreamSettings.field(setting);
    }

    /** The new value; a missing node if the setting is removed. */
    JsonNode newValue() {
        return JsonText.parseOrMissing(after);
    }

    /** Returns a new value that is a number; 0 if the setting is removed. */
    public int newNumber() {
        return newValue().asInt();
    }

    /** Returns the items of a new value that is a list of strings, such as the subjects. */
    public List<String> newTexts() {
        return JsonText.texts(newValue());
    }

    /** The old value; a missing node if the setting was absent. */
    public JsonNode oldValue() {
        return JsonText.parseOrMissing(before);
    }

    /** Returns the subjects that a change of {@code subjects} no longer covers completely; none for other settings. */
    public List<String> droppedSubjects() {
        List<String> old = setting.equals("subjects") ? JsonText.texts(oldValue()) : List.of();
        return Subjects.findUncovered(old, newTexts()).stream()
                .filter(subject -> !subject.startsWith(PLACEHOLDER))
                .toList();
    }

    /**
     * Returns the part of a change of {@code subjects} that needs nothing from other streams.
     *
     * @param taken the new subjects that overlap those of other streams
     */
    public StreamSettingChange withoutTaking(List<String> taken, String stream) {
        ArrayNode subjects = JsonNodeFactory.instance.arrayNode();
        newTexts().stream().filter(subject -> !taken.contains(subject)).forEach(subjects::add);
        JsonText.texts(oldValue()).stream()
                .filter(old -> taken.stream().anyMatch(subject -> Subjects.covers(subject, old)))
                .forEach(subjects::add);
        if (subjects.isEmpty()) {
            subjects.add(PLACEHOLDER + stream); // Without any, a stream gets its name as its subject.
        }
        return new StreamSettingChange(setting, before, json(subjects));
    }

    /** Returns what is left of this change after another one. */
    public StreamSettingChange following(StreamSettingChange earlier) {
        return earlier.setting.equals(setting) ? new StreamSettingChange(setting, earlier.after, after) : this;
    }

    /** Returns whether a configuration has the new value. */
    public boolean isAppliedIn(String config) {
        return StreamSettings.areEquivalent(setting, new StreamSettings(config).get(setting), newValue());
    }

    /**
     * Describes the current value if it is neither the old nor the new one; empty otherwise. A redacted old value
     * matches every value that would be redacted.
     */
    public Optional<String> conflictIn(String config) {
        JsonNode current = redacted(setting, new StreamSettings(config).get(setting));
        JsonNode expected = oldValue();
        if (isAppliedIn(config) || StreamSettings.areEquivalent(setting, current, expected)) {
            return Optional.empty();
        }
        return Optional.of(Messages.quote(setting) + " is " + quoted(current) + ", but the plan changes it from "
                + quoted(expected) + " to " + quoted(newValue()));
    }

    /** Describes the old value, as in {@code `max_age` is `1h`}. */
    public String describeOldValue() {
        return Messages.quote(setting) + " is " + quoted(oldValue());
    }

    /**
     * Returns the change as {@code diff} reports it: one entry for each field that differs within a source or another
     * block.
     */
    public List<SettingChange> details() {
        JsonNode old = oldValue();
        JsonNode wanted = newValue();
        String kind = field().equals(StreamSettings.SOURCES) ? StreamSettings.SOURCES + ".*" : setting;
        // Each consumer limit stands by itself, whereas another block is added or removed as a whole.
        if (!setting.equals(ConsumerLimits.SETTING) && (!old.isObject() || !wanted.isObject())) {
            return List.of(detail(setting, kind, old, wanted));
        }
        var names = new TreeSet<String>();
        old.fieldNames().forEachRemaining(names::add);
        wanted.fieldNames().forEachRemaining(names::add);
        return names.stream()
                .filter(name -> !StreamSettings.areEquivalent(name, old.path(name), wanted.path(name)))
                .map(name -> detail(setting + "." + name, kind + "." + name, old.path(name), wanted.path(name)))
                .toList();
    }

    private static SettingChange detail(String name, String kind, JsonNode old, JsonNode wanted) {
        boolean isOrdered = SettingTable.findInAny(name)
                .filter(known -> known.type() == ApiSetting.Type.DURATIONS)
                .isPresent();
        if (old.isArray() && wanted.isArray() && !isOrdered) {
            return new SettingChange(name, kind, How.CHANGED, itemsOnlyIn(old, wanted), itemsOnlyIn(wanted, old));
        }
        return new SettingChange(name, kind, classify(old, wanted), text(old), text(wanted));
    }

    private static How classify(JsonNode old, JsonNode wanted) {
        if (old.isMissingNode()) {
            return How.ADDED;
        }
        if (wanted.isMissingNode()) {
            return How.REMOVED;
        }
        if (old.isNumber() && wanted.isNumber()) {
            return wanted.asLong() > old.asLong() ? How.RAISED : How.LOWERED;
        }
        return How.CHANGED;
    }

    private static String itemsOnlyIn(JsonNode list, JsonNode other) {
        return list.valueStream()
                .filter(item -> other.valueStream().noneMatch(o -> StreamSettings.areEquivalent("", item, o)))
                .map(StreamSettingChange::text)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private String quoted(JsonNode value) {
        return value.isMissingNode()
                ? "not set"
                : Messages.quote(SettingChange.changed(setting, "", "").formatValue(text(value)));
    }

    private static String text(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(StreamSettingChange::text).collect(Collectors.joining(", "));
        }
        return value.isObject() ? json(value) : value.asText();
    }

    private static JsonNode redacted(String setting, JsonNode value) {
        return JsonRedaction.redact(StreamSettings.key(setting), value);
    }

    private static String json(JsonNode value) {
        return value.isMissingNode() ? "" : JsonText.toLine(value);
    }
}
