package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.SiteStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The settings in which a live stream of the primary differs from its declaration, because an application has sent a
 * configuration of its own. nats-server accepts a request to create an existing stream only if every setting is equal, so
 * the stream gets them again when it opens in either site.
 *
 * @param bySetting by the name of a setting, as in a {@link StreamSettingChange}
 */
public record SettingOverrides(SortedMap<String, Values> bySetting) {
    public static final SettingOverrides NONE = new SettingOverrides(Collections.emptySortedMap());

    private static final String METADATA = "metadata.";
    private static final String DUPLICATE_WINDOW = "duplicate_window";
    private static final String MAX_AGE = "max_age";
    private static final String MAX_PER_SUBJECT = "max_msgs_per_subject";
    private static final Set<String> LIMITS =
            Set.of(MAX_AGE, MAX_PER_SUBJECT, "max_msg_size", "max_msgs", "max_bytes", "max_consumers");

    /** Without these, a mirror rejects or misreads messages. */
    private static final Set<String> FLAGS = Set.of("allow_msg_ttl", "allow_rollup_hdrs");

    private static final JsonNode ABSENT = MissingNode.getInstance();

    /** The topology decides where a stream is, and what it copies. Another retention could discard messages. */
    private static final Set<String> NOT_CARRIED_OVER =
            Set.of("name", "num_replicas", "placement", "metadata", "sources", "mirror_direct", "retention");

    /** nats-server compares these literally, down to the order of the subjects. */
    private static final Set<String> LITERAL = Set.of("subjects", "subject_transform");

    /** The values of a setting when they were compared. A missing node stands for an absent one. */
    record Values(JsonNode declared, JsonNode live) {}

    /**
     * Compares a stream that accepts writes with its declaration.
     *
     * @param copy the stream that will take its place. Settings that only this one has are overridden too
     */
    public static SettingOverrides find(StreamSpec declaration, SiteStream origin, Optional<SiteStream> copy) {
        Map<String, JsonNode> declared = settingsOf(declaration);
        Map<String, JsonNode> live = settingsOf(origin);
        Map<String, JsonNode> copied = copy.map(SettingOverrides::settingsOf).orElse(live);
        var overrides = new TreeMap<String, Values>();
        Stream.of(declared, live, copied)
                .flatMap(settings -> settings.keySet().stream())
                .distinct()
                .filter(setting -> differ(setting, declared, live)
                        || (!StreamForms.ROLE_SETTINGS.contains(setting) && differ(setting, copied, live)))
                .forEach(setting -> overrides.put(
                        setting,
                        new Values(declared.getOrDefault(setting, ABSENT), live.getOrDefault(setting, ABSENT))));
        if (!declared.containsKey(DUPLICATE_WINDOW) && hasDefaultWindow(live)) {
            overrides.remove(DUPLICATE_WINDOW);
        }
        return new SettingOverrides(overrides);
    }

    private static boolean hasDefaultWindow(Map<String, JsonNode> live) {
        long maxAge = live.getOrDefault(MAX_AGE, ABSENT).asLong();
        long window = Math.min(StreamEdit.DEFAULT_DUPLICATE_WINDOW, maxAge > 0 ? maxAge : Long.MAX_VALUE);
        return live.getOrDefault(DUPLICATE_WINDOW, ABSENT).asLong() == window;
    }

    private static boolean differ(String setting, Map<String, JsonNode> first, Map<String, JsonNode> second) {
        return !areEqual(setting, first.getOrDefault(setting, ABSENT), second.getOrDefault(setting, ABSENT));
    }

    private static boolean areEqual(String setting, JsonNode first, JsonNode second) {
        boolean isLiteral = LITERAL.contains(setting) || setting.startsWith(METADATA);
        return isLiteral ? first.equals(second) : ApiValues.areEquivalent(setting, first, second);
    }

    private static Map<String, JsonNode> settingsOf(StreamSpec declared) {
        return settingsOf(StreamRequest.configuration(StreamForms.origin(declared), List.of()));
    }

    private static Map<String, JsonNode> settingsOf(SiteStream stream) {
        return settingsOf(JsonText.parseOrMissing(stream.config()));
    }

    private static Map<String, JsonNode> settingsOf(JsonNode config) {
        var settings = new HashMap<String, JsonNode>();
        config.properties().stream()
                .filter(field -> !NOT_CARRIED_OVER.contains(field.getKey())
                        && !isUpdated(field.getKey(), ApiSetting.Update.NEVER))
                .forEach(field -> settings.put(field.getKey(), field.getValue()));
        config.path("metadata").properties().stream()
                .filter(entry -> !entry.getKey().startsWith("_nats."))
                .forEach(entry -> settings.put(METADATA + entry.getKey(), entry.getValue()));
        settings.keySet().removeAll(RoleChanges.RECORD_SETTINGS);
        return settings;
    }

    private static boolean isUpdated(String setting, ApiSetting.Update update) {
        return SettingTable.STREAM
                .find(setting)
                .filter(known -> known.update() == update)
                .isPresent();
    }

    public boolean isEmpty() {
        return bySetting.isEmpty();
    }

    public List<String> settings() {
        return List.copyOf(bySetting.keySet());
    }

    private SettingOverrides only(Predicate<String> isKept) {
        var kept = new TreeMap<>(bySetting);
        kept.keySet().removeIf(isKept.negate());
        return new SettingOverrides(kept);
    }

    /** Returns those that a promotion sets. Another {@code max_age} may not allow the duplicate window yet. */
    public SettingOverrides forPromotion() {
        return only(setting -> setting.equals(MAX_PER_SUBJECT)
                || (setting.equals(DUPLICATE_WINDOW) && !bySetting.containsKey(MAX_AGE)));
    }

    /** Returns those without which a mirror cannot keep the same messages as its origin. None makes it discard any. */
    public SettingOverrides neededBy(SiteStream mirror) {
        JsonNode config = JsonText.parseOrMissing(mirror.config());
        return only(setting -> {
            JsonNode live = Objects.requireNonNull(bySetting.get(setting)).live();
            long limit = config.path(setting).asLong();
            if (FLAGS.contains(setting)) {
                return live.asBoolean() && !config.path(setting).asBoolean();
            }
            return LIMITS.contains(setting) && limit > 0 && (live.asLong() <= 0 || live.asLong() > limit);
        });
    }

    /** Returns those that decide which messages a stream keeps. */
    public SettingOverrides ofLimits() {
        return only(setting -> LIMITS.contains(setting) || FLAGS.contains(setting));
    }

    /** Leaves out the settings whose declarations have changed since, and the flags that the stream cannot give up. */
    public SettingOverrides applicableTo(StreamSpec declaration, Optional<SiteStream> stream) {
        Map<String, JsonNode> declared = settingsOf(declaration);
        Map<String, JsonNode> current = stream.map(SettingOverrides::settingsOf).orElse(Map.of());
        return only(setting -> {
            Values values = Objects.requireNonNull(bySetting.get(setting));
            boolean isPermanent = isUpdated(setting, ApiSetting.Update.ENABLE)
                    && current.getOrDefault(setting, ABSENT).asBoolean();
            return !isPermanent && areEqual(setting, values.declared(), declared.getOrDefault(setting, ABSENT));
        });
    }

    /** Returns the declaration with the live values. */
    public StreamSpec applyTo(StreamSpec declared) {
        return declared.withSettings(declared.config()
                .settings()
                .edit(settings -> bySetting.forEach((setting, values) -> set(settings, setting, values.live()))));
    }

    private static void set(ObjectNode settings, String setting, JsonNode value) {
        if (setting.startsWith(METADATA)) {
            setField(settings.withObjectProperty("metadata"), setting.substring(METADATA.length()), value);
        } else if (SettingTable.STREAM.find(setting).isPresent()) {
            setField(settings, setting, value);
        } else {
            setField(settings.withObjectProperty(DeclaredSettings.EXTRA), setting, value);
        }
    }

    private static void setField(ObjectNode object, String field, JsonNode value) {
        if (value.isMissingNode()) {
            object.remove(field);
        } else {
            object.set(field, value);
        }
    }

    public String toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        bySetting.forEach((setting, values) -> {
            ObjectNode entry = json.putObject(setting);
            setField(entry, "declared", values.declared());
            setField(entry, "live", values.live());
        });
        return JsonText.toLine(json);
    }

    /** Parses the result of {@link #toJson}. */
    public static SettingOverrides parse(String text) {
        var overrides = new TreeMap<String, Values>();
        JsonText.parseOrMissing(text)
                .properties()
                .forEach(entry -> overrides.put(
                        entry.getKey(),
                        new Values(
                                entry.getValue().path("declared"),
                                entry.getValue().path("live"))));
        return new SettingOverrides(overrides);
    }
}
