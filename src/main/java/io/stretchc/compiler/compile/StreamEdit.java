package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the values that must change for a stream to match its declaration. {@code plan}, {@code drift} and {@code diff}
 * all use it. It ignores the placement and the number of replicas.
 *
 * <p>A value that the topology states is always compared, even if it is the default. For an omitted key there are two
 * rules. Limits, policies, the description, the mirror, sources and their filters, {@code republish} and {@code
 * subject_transform} return to their defaults. Every other setting keeps the value that the server has, unless it was
 * {@linkplain #droppedSettings dropped} from the topology.
 */
public final class StreamEdit {
    private static final String DESCRIPTION = "description";
    private static final String SUBJECTS = "subjects";
    private static final String COMPRESSION = "compression";
    private static final String DUPLICATE_WINDOW = "duplicate_window";
    private static final String FIRST_SEQ = "first_seq";
    private static final String MIRROR_DIRECT = "mirror_direct";
    private static final String FILTER = "filter_subject";
    private static final String TRANSFORMS = "subject_transforms";
    private static final String EXTERNAL = "external";

    private static final List<String> RESET_IF_OMITTED = Stream.concat(
                    StreamSettings.LIMITS.stream(),
                    Stream.of("retention", "storage", "discard", "republish", "subject_transform"))
            .toList();

    private static final List<String> FLAGS = List.of(
            "allow_direct",
            "allow_rollup_hdrs",
            "deny_delete",
            "deny_purge",
            "discard_new_per_subject",
            MIRROR_DIRECT,
            "no_ack");

    private static final Pattern DOMAIN_API = Pattern.compile("\\$JS\\.[^.]+\\.API");
    private static final long DEFAULT_DUPLICATE_WINDOW = Duration.ofMinutes(2).toNanos();
    private static final JsonNode ABSENT = MissingNode.getInstance();

    private final StreamSpec spec;
    private final Collection<String> dropped;
    private final StreamSettings current;
    private final StreamSettings declared;
    private final StreamSettings target;
    private final List<String> stated;
    private final SortedSet<String> compared = new TreeSet<>();

    private StreamEdit(String config, StreamSpec spec, Collection<String> dropped) {
        this.spec = spec;
        this.dropped = dropped;
        current = new StreamSettings(config);
        target = new StreamSettings(config);
        declared = declaration(spec);
        stated = spec.config().statedKeys().stream().map(StreamRequest::apiName).toList();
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
        return changes(StreamRequest.of(before, List.of()), after, droppedSettings(before, after));
    }

    /**
     * Returns the settings that only the earlier declaration has, among those that an omitted key would leave
     * unchanged.
     */
    public static List<String> droppedSettings(StreamSpec before, StreamSpec after) {
        SortedSet<String> settings = optionalSettings(declaration(before));
        settings.removeAll(optionalSettings(declaration(after)));
        return List.copyOf(settings);
    }

    /** Returns the body of the {@code STREAM.UPDATE} that makes these changes and no others. */
    public static String apply(String config, List<StreamSettingChange> changes) {
        var settings = new StreamSettings(config);
        changes.forEach(change -> settings.set(change.setting(), change.newValue()));
        return settings.toJson();
    }

    private static StreamSettings declaration(StreamSpec spec) {
        return new StreamSettings(StreamRequest.of(spec, List.of()));
    }

    private static SortedSet<String> optionalSettings(StreamSettings declaration) {
        var settings = new TreeSet<>(declaration.metadataSettings());
        Stream.concat(FLAGS.stream(), Stream.of(SUBJECTS, COMPRESSION, DUPLICATE_WINDOW))
                .filter(declaration::has)
                .forEach(settings::add);
        Stream.concat(declaration.sourceSettings().stream(), Stream.of(StreamRequest.MIRROR))
                .forEach(origin -> Stream.of(TRANSFORMS, EXTERNAL)
                        .filter(field -> declaration.get(origin).findValue(field) != null)
                        .forEach(field -> settings.add(origin + "." + field)));
        return settings;
    }

    private List<StreamSettingChange> findChanges() {
        RESET_IF_OMITTED.forEach(setting -> setTarget(setting, declared.get(setting)));
        FLAGS.forEach(flag -> setTargetIfManaged(flag, BooleanNode.FALSE));
        setTargetIfManaged(COMPRESSION, TextNode.valueOf("none"));
        setTargetIfManaged(FIRST_SEQ, ABSENT);
        mergeDescription();
        mergeMetadata();
        mergeMirror();
        mergeSources();
        mergeSubjects();
        mergeDuplicateWindow();
        return compared.stream()
                .filter(setting -> !StreamSettings.areEquivalent(setting, current.get(setting), target.get(setting)))
                .map(setting -> StreamSettingChange.of(setting, current.get(setting), target.get(setting)))
                .toList();
    }

    private void setTarget(String setting, JsonNode value) {
        compared.add(setting);
        target.set(setting, value);
    }

    private void setTargetIfManaged(String setting, JsonNode defaultValue) {
        if (declared.has(setting)) {
            setTarget(setting, declared.get(setting));
        } else if (stated.contains(setting) || dropped.contains(setting)) {
            setTarget(setting, defaultValue);
        }
    }

    /** A topology must not contain a description that looks like a secret, so omitting it does not remove it. */
    private void mergeDescription() {
        String text = current.get(DESCRIPTION).asText();
        boolean undeclarable = Secrets.looksLikeSecret(text)
                || text.equals(JsonRedaction.PLACEHOLDER)
                || JsonRedaction.PLACEHOLDER.equals(spec.config().description());
        if (declared.has(DESCRIPTION) || !undeclarable) {
            setTarget(DESCRIPTION, declared.get(DESCRIPTION));
        }
    }

    private void mergeMetadata() {
        dropped.stream()
                .filter(setting -> StreamSettings.field(setting).equals(StreamSettings.METADATA))
                .forEach(setting -> setTarget(setting, ABSENT));
        declared.metadataSettings().forEach(setting -> setTarget(setting, declared.get(setting)));
    }

    private void mergeMirror() {
        JsonNode mirror = declared.get(StreamRequest.MIRROR);
        StreamSpec.Origin origin = spec.config().mirror();
        if (origin != null) {
            setTarget(
                    StreamRequest.MIRROR,
                    mergeOrigin(StreamRequest.MIRROR, current.get(StreamRequest.MIRROR), mirror, origin));
        } else if (current.has(StreamRequest.MIRROR)) {
            setTarget(StreamRequest.MIRROR, ABSENT);
            setTarget(MIRROR_DIRECT, BooleanNode.FALSE); // nats-server refuses it without a mirror
        }
    }

    private void mergeSources() {
        current.sourceSettings().stream()
                .filter(setting -> !declared.has(setting))
                .forEach(setting -> setTarget(setting, ABSENT));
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
        setTarget(setting, StreamSettings.asValue(merged));
    }

    /** Gives a mirror or source its declared fields, and keeps the others. */
    private JsonNode mergeOrigin(String setting, JsonNode existing, JsonNode request, StreamSpec.Origin origin) {
        if (!existing.isObject()) {
            return request;
        }
        ObjectNode merged = existing.deepCopy();
        var fields = new ArrayList<>(List.of("name", "opt_start_seq", "opt_start_time", FILTER));
        // nats-server refuses a filter together with transforms
        if (origin.subjectTransforms() != null || request.has(FILTER) || dropped.contains(setting + "." + TRANSFORMS)) {
            fields.add(TRANSFORMS);
        }
        if (managesExternal(setting, existing, request, origin)) {
            fields.add(EXTERNAL);
        }
        fields.stream()
                .filter(field -> !StreamSettings.areEquivalent(field, existing.path(field), request.path(field)))
                .forEach(field -> StreamSettings.setField(merged, field, request.path(field)));
        return merged;
    }

    /** {@code domain} declares only the API prefix, and omitting it removes only a prefix that names a domain. */
    private boolean managesExternal(String setting, JsonNode existing, JsonNode request, StreamSpec.Origin origin) {
        String api = existing.path(EXTERNAL).path("api").asText();
        if (origin.domain() != null) {
            return !api.equals(request.path(EXTERNAL).path("api").asText());
        }
        return origin.external() != null
                || DOMAIN_API.matcher(api).matches()
                || dropped.contains(setting + "." + EXTERNAL);
    }

    /** nats-server gives a stream without subjects, mirror and sources its name as the subject. */
    private void mergeSubjects() {
        setTargetIfManaged(SUBJECTS, ABSENT);
        boolean hadInput = current.has(SUBJECTS)
                || current.has(StreamRequest.MIRROR)
                || !current.sourceSettings().isEmpty();
        if (hadInput && !target.has(SUBJECTS) && spec.config().origins().isEmpty()) {
            setTarget(
                    SUBJECTS,
                    JsonNodeFactory.instance.arrayNode().add(spec.name().text()));
        }
    }

    /** nats-server rejects a duplicate window above {@code max_age}, so an undeclared window shrinks with it. */
    private void mergeDuplicateWindow() {
        if (declared.has(DUPLICATE_WINDOW)) {
            setTarget(DUPLICATE_WINDOW, declared.get(DUPLICATE_WINDOW));
            return;
        }
        boolean reset = stated.contains(DUPLICATE_WINDOW) || dropped.contains(DUPLICATE_WINDOW);
        if (reset && current.has(DUPLICATE_WINDOW)) {
            setTarget(DUPLICATE_WINDOW, LongNode.valueOf(DEFAULT_DUPLICATE_WINDOW));
        }
        if (target.has("max_age")
                && target.get(DUPLICATE_WINDOW).asLong() > target.get("max_age").asLong()) {
            setTarget(DUPLICATE_WINDOW, target.get("max_age"));
        }
    }
}
