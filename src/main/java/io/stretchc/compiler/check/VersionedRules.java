package io.stretchc.compiler.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingConstraint;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ApiLevel;
import io.stretchc.release.ServerFact;
import io.stretchc.release.SettingSupport;
import io.stretchc.release.SettingValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules for streams and consumers that differ between versions of nats-server. The compiler applies them to what a
 * topology declares, and plans to what a cluster has: a server checks each configuration again when it loads it.
 */
public record VersionedRules(ServerVersion version) {
    private static final List<String> SERVER_PREFIXES = List.of("$JS", "$JSC", "$NRG", "$SYS");

    private static final Pattern RESERVED_DESTINATION =
            Pattern.compile("(_R_|_GR_|\\$GR)\\..+|\\$JS\\.(API|ACK|FC|SNAPSHOT|EVENT|[^.]+\\.API)(\\..+)?");

    /** The constraints that are newer than their settings. The compiler demands them on every version. */
    private static final Map<SettingConstraint, ServerFact> LATER_CONSTRAINTS = Map.of(
            SettingConstraint.SCHEDULES_DISCARD_OLD, ServerFact.SCHEDULES_NEED_DISCARD_OLD,
            SettingConstraint.PRIORITIES_NEED_PULL, ServerFact.PRIORITIES_NEED_PULL,
            SettingConstraint.PRIORITY_GROUPS_NEED_POLICY, ServerFact.PRIORITY_SETTINGS_NEED_POLICY,
            SettingConstraint.PRIORITY_TIMEOUT_NEEDS_POLICY, ServerFact.PRIORITY_SETTINGS_NEED_POLICY);

    /**
     * A setting that the version rejects.
     *
     * @param clause the reason, such as "its filters overlap"
     * @param fix a sentence that says what to change
     */
    public record Violation(String setting, String clause, String fix) {}

    /** Checks the configuration of a stream, given in the JSON of the JetStream API. */
    public List<Violation> checkStream(String json) {
        DeclaredSettings settings = parse(json);
        var config = new StreamSpec.Config(settings);
        var violations = new ArrayList<>(checkSupport(SettingTable.STREAM, json));
        violations.addAll(checkLaterConstraints(SettingConstraint.OF_STREAMS, settings));
        config.subjects().forEach(subject -> checkSubject(subject, settings).ifPresent(violations::add));
        if (settings.isSet("subject_transform")) {
            checkTransform("subject_transform", settings.get("subject_transform"))
                    .ifPresent(violations::add);
        }
        if (settings.isSet("republish")) {
            JsonNode republish = settings.get("republish");
            checkRepublish(republish).ifPresent(violations::add);
            checkDestination("republish", republish.path("dest").asText()).ifPresent(violations::add);
        }
        config.origins().stream()
                .flatMap(origin -> origin.settings().get("subject_transforms").valueStream())
                .forEach(transform ->
                        checkTransform("subject_transforms", transform).ifPresent(violations::add));
        if (ServerFact.SOURCES_IDENTIFIED_BY_FILTER.isTrueFor(version)
                && !OriginRules.findRepeated(config.sources()).isEmpty()) {
            violations.add(new Violation("sources", "two of its sources copy the same messages", "Remove one."));
        }
        return violations;
    }

    /** Checks the configuration of a consumer, given in the JSON of the JetStream API. */
    public List<Violation> checkConsumer(String json) {
        DeclaredSettings settings = parse(json);
        var violations = new ArrayList<>(checkSupport(SettingTable.CONSUMER, json));
        violations.addAll(checkLaterConstraints(SettingConstraint.OF_CONSUMERS, settings));
        violations.addAll(checkConsumerValues(settings));
        checkDestination("deliver_subject", settings.text("deliver_subject")).ifPresent(violations::add);
        return violations;
    }

    private static DeclaredSettings parse(String json) {
        ObjectNode values = JsonText.parseOrMissing(json) instanceof ObjectNode object
                ? object
                : JsonNodeFactory.instance.objectNode();
        return new DeclaredSettings(values, Map.of());
    }

    /** The API level alone is not enough: neither the consumer of a source nor the policy `prioritized` raises it. */
    private List<Violation> checkSupport(SettingTable table, String json) {
        var unsupported = new ArrayList<>(SettingSupport.findUnsupported(table, json, version));
        SettingValue.findUnsupported(parse(json), version)
                .forEach(value -> unsupported.add(value.setting() + ": " + value.text()));
        int level = ApiLevel.requiredBy(json);
        if (unsupported.isEmpty() && !ApiLevel.isSupported(version, level)) {
            return List.of(new Violation("metadata", "it needs API level " + level, "Remove its newer settings."));
        }
        return unsupported.stream()
                .map(setting -> new Violation(
                        setting, Messages.format("that version does not support `%s`", setting), "Remove it."))
                .toList();
    }

    private List<Violation> checkLaterConstraints(List<SettingConstraint> constraints, DeclaredSettings settings) {
        return constraints.stream()
                .filter(constraint -> Optional.ofNullable(LATER_CONSTRAINTS.get(constraint))
                        .filter(fact -> fact.isTrueFor(version))
                        .isPresent())
                .filter(constraint -> constraint.isViolatedBy(settings::get))
                .map(constraint -> new Violation(constraint.first().setting(), constraint.describe(), "Remove one."))
                .toList();
    }

    private Optional<Violation> checkSubject(String subject, DeclaredSettings stream) {
        if (!stream.isSet("no_ack") && reservesSubject(subject)) {
            return Optional.of(new Violation(
                    "subjects",
                    Messages.format("its subject `%s` overlaps reserved subjects, and it lacks `no_ack`", subject),
                    "Narrow the subject."));
        }
        boolean isReplicated = stream.number("num_replicas") > 1;
        return subject.equals(">") && isReplicated && ServerFact.SERVER_SUBJECTS_NEED_NO_ACK.isTrueFor(version)
                ? Optional.of(new Violation("subjects", "the subject `>` allows only one replica", "Narrow it."))
                : Optional.empty();
    }

    /** Returns whether only a stream with {@code no_ack} may have a subject. */
    boolean reservesSubject(String subject) {
        String[] tokens = subject.split("\\.", -1);
        if (tokens.length > 1 && (tokens[0].equals("*") || tokens[0].equals("$NRG"))) {
            return ServerFact.LEADING_WILDCARDS_NEED_NO_ACK.isTrueFor(version);
        }
        boolean hasServerPrefix = SERVER_PREFIXES.contains(tokens[0]) && tokens.length > 1;
        boolean storable = subject.startsWith("$JS.EVENT.") || subject.startsWith("$SYS.ACCOUNT.");
        return ServerFact.SERVER_SUBJECTS_NEED_NO_ACK.isTrueFor(version)
                && (subject.equals(">") || (hasServerPrefix && !storable));
    }

    /** Checks a block with {@code src} and {@code dest}. Without a destination, it only filters. */
    Optional<Violation> checkTransform(String setting, JsonNode transform) {
        boolean areNamesChecked = ServerFact.STREAM_TRANSFORMS_VALIDATED.isTrueFor(version);
        return transformOf(transform)
                .flatMap(parsed -> (areNamesChecked
                                ? parsed.findMappingError(version)
                                : parsed.findEvaluationError(version))
                        .map(error -> describe(setting, parsed, error)));
    }

    /** No version checks the names of these functions against its list. */
    Optional<Violation> checkRepublish(JsonNode republish) {
        return transformOf(republish)
                .flatMap(parsed ->
                        parsed.findEvaluationError(version).map(error -> describe("republish", parsed, error)));
    }

    private static Optional<SubjectTransform> transformOf(JsonNode block) {
        String source = block.path("src").asText();
        return Optional.of(new SubjectTransform(
                        source.isEmpty() ? ">" : source, block.path("dest").asText()))
                .filter(transform -> !transform.destination().isEmpty());
    }

    private static Violation describe(String setting, SubjectTransform transform, String error) {
        return new Violation(
                setting,
                Messages.format(
                        "`%s` cannot be transformed to `%s`, because %s",
                        transform.source(), transform.destination(), error),
                "Use `{{wildcard(1)}}` for the token that matches the first `*`. End both subjects with `>`, or neither.");
    }

    /** Checks the subject to which a setting makes nats-server send messages. */
    Optional<Violation> checkDestination(String setting, String destination) {
        if (!ServerFact.RESERVED_DESTINATIONS.isTrueFor(version)
                || !RESERVED_DESTINATION.matcher(destination).matches()) {
            return Optional.empty();
        }
        return Optional.of(new Violation(
                setting,
                Messages.format("its `%s` sends messages to the reserved subject `%s`", setting, destination),
                Messages.format("Use a subject of your application in `%s`.", setting)));
    }

    List<Violation> checkConsumerValues(DeclaredSettings consumer) {
        return Stream.of(checkFilters(consumer), checkBackoff(consumer), checkWaits(consumer), checkHeartbeat(consumer))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Violation> checkFilters(DeclaredSettings consumer) {
        BiPredicate<String, String> conflicts =
                ServerFact.CONSUMER_FILTERS_OVERLAP.isTrueFor(version) ? Subjects::covers : Subjects::overlap;
        return Subjects.findPair(JsonText.texts(consumer.get("filter_subjects")), conflicts)
                .map(pair -> new Violation(
                        "filter_subjects",
                        Messages.format("its filters `%s` and `%s` overlap", pair.get(0), pair.get(1)),
                        "Let each subject match only one filter."));
    }

    private Optional<Violation> checkBackoff(DeclaredSettings consumer) {
        int delays = consumer.get("backoff").size();
        long allowed =
                consumer.number("max_deliver") - (ServerFact.DELAY_FOR_EVERY_DELIVERY.isTrueFor(version) ? 0 : 1);
        return consumer.isSet("max_deliver") && delays > allowed
                ? Optional.of(new Violation(
                        "backoff", "it has more delays than `max_deliver` allows deliveries", "Raise `max_deliver`."))
                : Optional.empty();
    }

    private Optional<Violation> checkWaits(DeclaredSettings consumer) {
        if (!ServerFact.NEGATIVE_WAITS_REFUSED.isTrueFor(version)) {
            return Optional.empty();
        }
        if (consumer.get("backoff").valueStream().anyMatch(delay -> delay.asLong() < 0)) {
            return Optional.of(new Violation("backoff", "a delay of its `backoff` is negative", "Remove that delay."));
        }
        return consumer.number("ack_wait") < 0
                ? Optional.of(new Violation("ack_wait", "its `ack_wait` is negative", "Use a positive duration."))
                : Optional.empty();
    }

    private Optional<Violation> checkHeartbeat(DeclaredSettings consumer) {
        Duration heartbeat = Duration.ofNanos(consumer.number("idle_heartbeat"));
        Duration longest = ServerFact.FLOW_CONTROL_HEARTBEAT_VARIES.isTrueFor(version)
                ? Duration.ofMinutes(1)
                : Duration.ofSeconds(1);
        boolean isAllowed = heartbeat.toSeconds() >= 1 && heartbeat.compareTo(longest) <= 0;
        return consumer.text("ack_policy").equals("flow_control") && !isAllowed
                ? Optional.of(new Violation(
                        "idle_heartbeat",
                        "this version does not allow that heartbeat with `ack_policy: flow_control`",
                        "Remove `idle_heartbeat`, which then is `1s`."))
                : Optional.empty();
    }
}
