package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What must happen to a declared consumer. {@code plan}, {@code drift} and {@code diff} all use it.
 *
 * @param changes the settings that differ, for an update or a recreation
 */
public record ConsumerDifference(ConsumerSpec declared, Kind kind, List<StreamSettingChange> changes) {

    /** The kinds of difference, in the order in which a plan resolves them. */
    public enum Kind {
        @JsonProperty("delete")
        DELETE,
        @JsonProperty("update")
        UPDATE,
        /** No update can make the changes. */
        @JsonProperty("recreate")
        RECREATE,
        @JsonProperty("create")
        CREATE,
        /** The consumer exists, but no reachable server reports its settings. */
        @JsonProperty("unknown")
        UNKNOWN;

        public boolean losesPosition() {
            return this == DELETE || this == RECREATE;
        }
    }

    public String name() {
        return declared.name();
    }

    /** Returns whether an update takes subjects from the consumer. An interest stream then deletes their messages. */
    public boolean narrowsFilter() {
        return kind == Kind.UPDATE && narrowsFilter(changes);
    }

    /** Returns whether these changes take subjects from a consumer. */
    public static boolean narrowsFilter(List<StreamSettingChange> changes) {
        List<String> before = findFilters(changes, StreamSettingChange::before);
        List<String> after = findFilters(changes, StreamSettingChange::after);
        return !after.isEmpty()
                && !Subjects.findUncovered(before.isEmpty() ? List.of(">") : before, after)
                        .isEmpty();
    }

    private static List<String> findFilters(
            List<StreamSettingChange> changes, Function<StreamSettingChange, String> json) {
        Map<String, String> values = changes.stream().collect(Collectors.toMap(StreamSettingChange::setting, json));
        return ConsumerSpec.filtersOf(setting -> JsonText.parseOrMissing(values.getOrDefault(setting, "")));
    }

    /** Returns this update with only some of its changes. */
    public ConsumerDifference withChanges(Predicate<StreamSettingChange> isKept) {
        return new ConsumerDifference(
                declared, kind, changes.stream().filter(isKept).toList());
    }

    /**
     * Compares the consumers of a running stream with their declarations. It ignores undeclared consumers.
     *
     * @param dropped the settings that only the previous topology declared
     */
    public static List<ConsumerDifference> findAll(StreamState state, StreamSpec stream, List<String> dropped) {
        return stream.consumers().stream()
                .flatMap(consumer -> find(state, stream, consumer, dropped).stream())
                .toList();
    }

    private static Optional<ConsumerDifference> find(
            StreamState state, StreamSpec stream, ConsumerSpec consumer, List<String> dropped) {
        ConsumerState running = state.consumer(consumer.name()).orElse(null);
        if (running == null) {
            return ofMissing(consumer);
        }
        if (consumer.presence() == Presence.ABSENT) {
            return ofKind(consumer, Kind.DELETE);
        }
        return running.isListedOnly()
                ? ofKind(consumer, Kind.UNKNOWN)
                : ofChanges(consumer, ConsumerEdit.changes(running.json(), stream, consumer, dropped));
    }

    /** Compares the consumers of two declarations of a stream. */
    public static List<ConsumerDifference> between(StreamSpec before, StreamSpec after) {
        List<String> dropped = ConsumerEdit.droppedSettings(before, after);
        return after.consumers().stream()
                .flatMap(consumer -> find(before, after, consumer, dropped).stream())
                .toList();
    }

    /** A consumer that was not declared before may exist all the same, so declaring it absent is a deletion. */
    private static Optional<ConsumerDifference> find(
            StreamSpec before, StreamSpec after, ConsumerSpec consumer, List<String> dropped) {
        ConsumerSpec earlier = before.consumer(consumer.name()).orElse(null);
        if (consumer.presence() == Presence.ABSENT) {
            return earlier != null && earlier.presence() == Presence.ABSENT
                    ? Optional.empty()
                    : ofKind(consumer, Kind.DELETE);
        }
        return earlier == null || earlier.presence() == Presence.ABSENT
                ? ofMissing(consumer)
                : ofChanges(consumer, ConsumerEdit.between(earlier, after, consumer, dropped));
    }

    /** Returns the creations of the consumers of a new stream. */
    public static List<ConsumerDifference> ofNewStream(StreamSpec stream) {
        return stream.consumers().stream()
                .flatMap(consumer -> ofMissing(consumer).stream())
                .toList();
    }

    private static Optional<ConsumerDifference> ofMissing(ConsumerSpec consumer) {
        return consumer.presence() == Presence.PRESENT ? ofKind(consumer, Kind.CREATE) : Optional.empty();
    }

    private static Optional<ConsumerDifference> ofChanges(ConsumerSpec consumer, List<StreamSettingChange> changes) {
        Kind kind = ConsumerEdit.findImmutable(changes).isEmpty() ? Kind.UPDATE : Kind.RECREATE;
        return changes.isEmpty() ? Optional.empty() : Optional.of(new ConsumerDifference(consumer, kind, changes));
    }

    private static Optional<ConsumerDifference> ofKind(ConsumerSpec consumer, Kind kind) {
        return Optional.of(new ConsumerDifference(consumer, kind, List.of()));
    }
}
