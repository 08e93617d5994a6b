package io.stretchc.recovery.plan.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a step does to the mirror or the sources of a stream.
 *
 * @param state null if the step creates the stream
 * @param config the configuration after the step
 * @param changes what the step changes in an existing stream
 * @param changedConsumers those that earlier steps create, or give their declared filters
 */
record CopyingChange(
        StreamSpec spec,
        @Nullable StreamState state,
        JsonNode config,
        List<StreamSettingChange> changes,
        List<String> changedConsumers) {
    static CopyingChange ofCreation(StreamSpec spec, Action creation) {
        String config = StreamEdit.apply(
                StreamRequest.of(spec, List.of()),
                creation.suspendsRetention() ? List.of(StreamEdit.toLimitsRetention()) : List.of());
        return new CopyingChange(spec, null, JsonText.parseOrMissing(config), List.of(), List.of());
    }

    static CopyingChange ofEdit(
            StreamSpec spec, StreamState state, List<StreamSettingChange> changes, List<String> changedConsumers) {
        return new CopyingChange(
                spec,
                state,
                JsonText.parseOrMissing(StreamEdit.apply(state.config().json(), changes)),
                changes,
                changedConsumers);
    }

    StreamId stream() {
        return StreamId.of(spec);
    }

    List<Source> before() {
        return state == null
                ? List.of()
                : Source.listOf(JsonText.parseOrMissing(state.config().json()));
    }

    List<Source> after() {
        return Source.listOf(config);
    }

    /** Returns the sources that the step adds, and those that it changes as they are afterwards. */
    List<Source> added() {
        return without(after(), before());
    }

    /** Returns the sources that the step removes, and those that it changes as they are now. */
    List<Source> removed() {
        return without(before(), after());
    }

    private static List<Source> without(List<Source> sources, List<Source> others) {
        return sources.stream()
                .filter(source -> others.stream().noneMatch(source::selectsSameMessages))
                .toList();
    }

    /** Returns whether the stream can get a message from elsewhere before an added source has started. */
    boolean hasOtherInput() {
        return !config.path("subjects").isEmpty() || after().size() > 1 || !before().isEmpty();
    }

    /** Returns whether new limits may delete the first message of the stream. */
    boolean mayDeleteMessages() {
        StreamState existing = state;
        return existing != null
                && changes.stream()
                        .flatMap(change -> change.details().stream())
                        .anyMatch(change -> StreamUpdateRules.mayDeleteMessages(
                                change, existing.maxOverReplicas(StreamState.Replica::messages), existing.bytes()));
    }

    /** Returns whether the leader is in contact with an origin, and reports no lag. */
    boolean reportsNoLag(Source source) {
        List<StreamState.Origin> reports = state == null
                ? List.of()
                : state.live().origins().stream()
                        .filter(origin -> origin.name().equals(source.name()))
                        .toList();
        return !reports.isEmpty() && reports.stream().allMatch(origin -> origin.lag() == 0 && !origin.isDisconnected());
    }

    /** Returns whether the stream retains only what a consumer matches, and later steps add to that. */
    boolean lacksInterest() {
        List<ConsumerState> consumers = state == null ? List.of() : state.consumers();
        List<String> matched = Stream.concat(
                        consumers.stream().map(consumer -> JsonText.parseOrMissing(consumer.json())),
                        spec.presentConsumers().stream()
                                .filter(consumer -> changedConsumers.contains(consumer.name()))
                                .map(consumer -> consumer.settings().toTree()))
                .flatMap(consumer -> ConsumerEffects.filtersOf(consumer).stream())
                .toList();
        List<String> declared = spec.presentConsumers().stream()
                .flatMap(consumer ->
                        ConsumerEffects.filtersOf(consumer.settings().toTree()).stream())
                .toList();
        return config.path("retention").asText().equals("interest")
                && !Subjects.findUncovered(declared, matched).isEmpty();
    }
}
