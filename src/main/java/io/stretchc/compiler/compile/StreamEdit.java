package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.StreamSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Finds the values that must change for a stream to match its declaration. {@code plan}, {@code drift} and {@code diff}
 * all use it. It ignores the placement and the number of replicas.
 *
 * <p>A value that the topology states is always compared, even if it is the default. For an omitted key, the {@link
 * SettingTable} says whether the setting returns to its default or keeps the value that the server has, unless it was
 * {@linkplain #droppedSettings dropped} from the topology.
 */
public final class StreamEdit {
    private static final String SUBJECTS = "subjects";
    private static final String DUPLICATE_WINDOW = "duplicate_window";
    private static final String FILTER = "filter_subject";
    private static final String TRANSFORMS = "subject_transforms";
    private static final String EXTERNAL = "external";

    /** The duplicate window of a stream without origins and without a shorter {@code max_age}, in nanoseconds. */
    public static final long DEFAULT_DUPLICATE_WINDOW = Duration.ofMinutes(2).toNanos();

    private static final JsonNode ABSENT = MissingNode.getInstance();

    private final StreamSpec spec;
    private final SettingTargets targets;
    private final StreamSettings current;
    private final StreamSettings declared;

    private StreamEdit(String config, StreamSpec spec, Collection<String> dropped) {
        this.spec = spec;
        targets = new SettingTargets(config, spec.config().settings(), declaration(spec), dropped);
        current = targets.current();
        declared = targets.declared();
    }

    /**
     * Returns the changes, ordered by setting.
     *
     * @param config the current configuration of the stream, as JSON
     * @param dropped the result of {@link #droppedSettings}; empty if the previous topology is unknown
     */
    public static List<StreamSettingChange> changes(String config, StreamSpec spec, Collection<String> dropped) {
        return new StreamEdit(config, spec, dropped).findChanges();
    }

    /** Returns the changes between two declarations of a stream. */
    public static List<StreamSettingChange> between(StreamSpec before, StreamSpec after) {
        return changes(declaration(before).toJson(), after, droppedSettings(before, after));
    }

    /**
     * Returns the settings that only the earlier declaration has, among those that an omitted key would leave
     * unchanged.
     */
    public static List<String> droppedSettings(StreamSpec before, StreamSpec after) {
        SortedSet<String> settings = optionalSettings(before);
        settings.removeAll(optionalSettings(after));
        return List.copyOf(settings);
    }

    /** Returns the body of the {@code STREAM.UPDATE} that makes these changes and no others. */
    public static String apply(String config, List<StreamSettingChange> changes) {
        var settings = new StreamSettings(config);
        changes.forEach(change -> settings.set(change.setting(), change.newValue()));
        return settings.toJson();
    }

    /** Returns the change that seals a stream which was created from its declaration. */
    public static StreamSettingChange sealing() {
        return StreamSettingChange.of(StreamRequest.SEALED, BooleanNode.FALSE, BooleanNode.TRUE);
    }

    /** Returns the change with which an interest stream keeps all its messages. */
    public static StreamSettingChange toLimitsRetention() {
        return StreamSettingChange.of("retention", TextNode.valueOf("interest"), TextNode.valueOf("limits"));
    }

    /** Returns the reverse of {@link #toLimitsRetention}. */
    public static StreamSettingChange toInterestRetention() {
        return StreamSettingChange.of("retention", TextNode.valueOf("limits"), TextNode.valueOf("interest"));
    }

    private static StreamSettings declaration(StreamSpec spec) {
        return new StreamSettings(StreamRequest.configuration(spec, List.of()));
    }

    private static SortedSet<String> optionalSettings(StreamSpec spec) {
        StreamSettings declaration = declaration(spec);
        SortedSet<String> settings = SettingTargets.optionalSettings(
                SettingTable.STREAM, spec.config().settings(), declaration);
        settings.addAll(
                Stream.of(SUBJECTS, DUPLICATE_WINDOW).filter(declaration::has).toList());
        Stream.concat(declaration.sourceSettings().stream(), Stream.of(StreamRequest.MIRROR))
                .forEach(origin -> SettingTable.ORIGIN.namesResetIfDropped().stream()
                        .filter(field -> declaration.get(origin).findValue(field) != null)
                        .forEach(field -> settings.add(origin + "." + field)));
        return settings;
    }

    private List<StreamSettingChange> findChanges() {
        for (ApiSetting setting : SettingTable.STREAM.settings()) {
            String name = setting.name();
            if (setting.omitted() == ApiSetting.Omitted.RESET) {
                targets.set(name, declared.get(name));
            } else if (setting.omitted() == ApiSetting.Omitted.KEEP && targets.isManaged(name)) {
                targets.setDeclaredOr(name, setting.defaultValue());
            }
        }
        targets.setCommonTargets(SettingTable.STREAM);
        mergeMirror();
        mergeSources();
        mergeSubjects();
        mergeDuplicateWindow();
        return targets.changes();
    }

    private void mergeMirror() {
        JsonNode mirror = declared.get(StreamRequest.MIRROR);
        StreamSpec.Origin origin = spec.config().mirror();
        if (origin != null) {
            targets.set(
                    StreamRequest.MIRROR,
                    mergeOrigin(StreamRequest.MIRROR, current.get(StreamRequest.MIRROR), mirror, origin));
        } else if (current.has(StreamRequest.MIRROR)) {
            targets.set(StreamRequest.MIRROR, ABSENT);
            targets.set("mirror_direct", BooleanNode.FALSE); // nats-server refuses it without a mirror
        }
    }

    private void mergeSources() {
        current.sourceSettings().stream()
                .filter(setting -> !declared.has(setting))
                .forEach(setting -> targets.set(setting, ABSENT));
        declared.sourceSettings().forEach(this::mergeSourcesNamed);
    }

    /**
     * A stream can source another one several times. Entries that already match are paired first, the others in order.
     */
    private void mergeSourcesNamed(String setting) {
        String name = StreamSettings.key(setting);
        List<JsonNode> requests = declared.sources(name);
        List<StreamSpec.Origin> origins = spec.config().sources().stream()
                .filter(s -> s.name().equals(name))
                .toList();
        var unpaired = new ArrayList<>(current.sources(name));
        var merged = new ArrayList<JsonNode>();
        var changing = new ArrayList<Integer>();
        for (int i = 0; i < requests.size(); i++) {
            JsonNode request = requests.get(i);
            StreamSpec.Origin origin = origins.get(i);
            Optional<JsonNode> match = unpaired.stream()
                    .filter(source -> StreamSettings.areEquivalent(
                            setting, source, mergeOrigin(setting, source, request, origin)))
                    .findFirst();
            if (match.isPresent()) {
                unpaired.remove(match.get());
                merged.add(match.get());
            } else {
                changing.add(i);
            }
        }
        for (int i : changing) {
            JsonNode source = unpaired.isEmpty() ? ABSENT : unpaired.remove(0);
            merged.add(mergeOrigin(setting, source, requests.get(i), origins.get(i)));
        }
        targets.set(setting, StreamSettings.asValue(merged));
    }

    /** Gives a mirror or source its declared fields, and keeps the others. */
    private JsonNode mergeOrigin(String setting, JsonNode existing, JsonNode request, StreamSpec.Origin origin) {
        if (!existing.isObject()) {
            return request;
        }
        ObjectNode merged = existing.deepCopy();
        SettingTable.ORIGIN.settings().stream()
                .filter(field -> isManaged(setting, field, existing, origin))
                .map(ApiSetting::name)
                .filter(field -> !StreamSettings.areEquivalent(field, existing.path(field), request.path(field)))
                .forEach(field -> StreamSettings.setField(merged, field, request.path(field)));
        return merged;
    }

    /** Returns whether the topology decides on a field of an existing mirror or source. */
    private boolean isManaged(String setting, ApiSetting field, JsonNode existing, StreamSpec.Origin origin) {
        DeclaredSettings stated = origin.settings();
        boolean isStatedOrDropped = stated.isStated(field.name()) || targets.isDropped(setting + "." + field.name());
        return switch (field.name()) {
            // nats-server refuses a filter together with transforms
            case TRANSFORMS -> isStatedOrDropped || stated.isSet(FILTER);
            // `domain` declares only the API prefix, and omitting it removes only a prefix that names a domain
            case EXTERNAL -> {
                Optional<String> domain = JetStreamDomain.ofApiPrefix(
                        existing.path(EXTERNAL).path("api").asText());
                yield stated.isSet("domain")
                        ? !domain.equals(Optional.of(stated.text("domain")))
                        : isStatedOrDropped || domain.isPresent();
            }
            default -> isStatedOrDropped || field.omitted() == ApiSetting.Omitted.RESET;
        };
    }

    /** nats-server gives a stream without subjects, mirror and sources its name as the subject. */
    private void mergeSubjects() {
        if (targets.isManaged(SUBJECTS)) {
            targets.setDeclaredOr(SUBJECTS, ABSENT);
        }
        boolean hadInput =
                current.has(SUBJECTS) || current.has(StreamRequest.MIRROR) || current.has(StreamSettings.SOURCES);
        if (hadInput
                && !targets.target().has(SUBJECTS)
                && spec.config().origins().isEmpty()) {
            targets.set(
                    SUBJECTS,
                    JsonNodeFactory.instance.arrayNode().add(spec.name().text()));
        }
    }

    /**
     * nats-server rejects a duplicate window above {@code max_age}, so an undeclared window shrinks with it. A cluster
     * discards the window of a mirror, and a standalone server keeps it only until it restarts (2.10 to 2.15), so that
     * window is compared only while the server reports one.
     */
    private void mergeDuplicateWindow() {
        boolean isMirror = spec.config().mirror() != null;
        if (declared.has(DUPLICATE_WINDOW) && (!isMirror || current.has(DUPLICATE_WINDOW))) {
            targets.set(DUPLICATE_WINDOW, declared.get(DUPLICATE_WINDOW));
            return;
        }
        if (targets.isManaged(DUPLICATE_WINDOW) && current.has(DUPLICATE_WINDOW)) {
            targets.set(DUPLICATE_WINDOW, LongNode.valueOf(isMirror ? 0 : DEFAULT_DUPLICATE_WINDOW));
        }
        StreamSettings target = targets.target();
        if (target.has("max_age")
                && target.get(DUPLICATE_WINDOW).asLong() > target.get("max_age").asLong()) {
            targets.set(DUPLICATE_WINDOW, target.get("max_age"));
        }
    }
}
