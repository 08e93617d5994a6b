package io.stretchc.recovery.codec;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.EXPIRES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_UNREACHABLE;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_META_LEADER;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.codec.FormatException;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.NatsCommand;
import io.stretchc.recovery.steps.RepairAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules that hold for every kind of action, condition and scenario, including future ones. */
class KindsTest {
    private static List<Action> actions() {
        return Samples.of(Action.class);
    }

    private static List<Condition> conditions() {
        return Samples.of(Condition.class);
    }

    @ParameterizedTest
    @ValueSource(classes = {Action.class, Condition.class, Scenario.class})
    void everyKindSurvivesARoundTripThroughItsStoredForm(Class<?> type) throws FormatException {
        for (JsonNode tree : Samples.treesOf(type)) {
            Object record = Samples.MAPPER.read(tree, type);

            assertThat(Samples.MAPPER.toTree(record)).hasToString(tree.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Action.class, Condition.class, Scenario.class})
    void everyKindIsInThePlanSchema(Class<?> type) throws IOException {
        String schema = Files.readString(Path.of("schema/plan.schema.json"));

        Samples.kindsOf(type).keySet().forEach(word -> {
            assertThat(schema.contains("\"const\": \"" + word + "\""))
                    .as("schema/plan.schema.json has the kind " + word
                            + " (SchemaTest rewrites it with -Dgolden=write)")
                    .isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {Action.class, Scenario.class})
    void everyKindHasAVisitorMethod(Class<?> type) throws ClassNotFoundException {
        Class<?> visitor = Class.forName(type.getName() + "$Visitor");

        // No plan has a repair action, so it is no stored kind.
        assertThat(visitor.getMethods())
                .filteredOn(m -> m.getParameterTypes()[0] != RepairAction.class)
                .extracting(m -> m.getParameterTypes()[0])
                .containsExactlyInAnyOrderElementsOf(Samples.kindsOf(type).values());
    }

    @ParameterizedTest
    @MethodSource("actions")
    void everyActionHasATitleAndAWellFormedHint(Action action) {
        assertThat(action.title()).matches("[A-Z].*[^.]").doesNotContain("null");
        assertThat(action.hint()).matches("|( [A-Z].*\\.)+");
    }

    @ParameterizedTest
    @MethodSource("conditions")
    void everyConditionHasADescription(Condition condition) {
        assertThat(condition.describe()).matches(".*\\w.*[^.]").doesNotContain("null");
    }

    @ParameterizedTest
    @MethodSource("actions")
    void waitingActionChangesNothing(Action action) {
        if (action.is(WAITS)) {
            assertThat(action.commands()).isSubsetOf(NatsCommand.LIST, NatsCommand.REPORT, NatsCommand.INFO);
            assertThat(changes(action)).isEmpty();
            assertThat(action.is(NEEDS_DRIVER)).isFalse();
            assertThat(Stream.of(OVERRIDES_UNREACHABLE, OVERRIDES_WITHOUT_META_LEADER, OVERRIDES_WITHOUT_STREAM_QUORUM))
                    .noneMatch(action::is);
            assertThat(action.is(CHANGES_MEMBERS)).isFalse();
            assertThat(action.is(PREVENTS_REJOIN)).isFalse();
            assertThat(action.is(DISTURBS_LEADERS)).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("actions")
    void everyActionMakesAtMostOneChange(Action action) {
        assertThat(changes(action)).hasSizeLessThanOrEqualTo(1);
        assertThat(action.is(MOVES_LEADER)).isEqualTo(!action.preferredLeaders().isEmpty());
        assertThat(action.phase() == Action.Phase.CLUSTER).isEqualTo(action.stream() == null);
    }

    @ParameterizedTest
    @MethodSource("actions")
    void actionThatNeedsADriverHasNoNatsCommand(Action action) {
        if (action.is(NEEDS_DRIVER)) {
            assertThat(action.commands()).isEmpty();
        }
        if (Stream.of(action.startedServer(), action.stoppedServer(), action.restartedServer(), action.retaggedServer())
                .anyMatch(Objects::nonNull)) {
            assertThat(action.is(NEEDS_DRIVER)).isTrue();
            assertThat(action.is(CHANGES_MEMBERS)).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("actions")
    void irreversibleActionPreventsTheLostSiteFromRejoining(Action action) {
        if (action.removedMetaPeer() != null || action.is(RECREATES_STREAM)) {
            assertThat(action.is(OVERRIDES_UNREACHABLE)).isTrue();
            assertThat(action.is(PREVENTS_REJOIN)).isTrue();
            assertThat(action.is(DISTURBS_LEADERS)).isTrue();
        }
        if (action.backup() != null) {
            assertThat(action.is(RECREATES_STREAM)).isTrue();
        }
    }

    private static List<Object> changes(Action action) {
        return Stream.of(
                        action.startedServer(),
                        action.stoppedServer(),
                        action.restartedServer(),
                        action.restartedServer() == null
                                ? action.retaggedServer()
                                : null, // a restart can bring new tags
                        action.removedMetaPeer(),
                        action.removedStreamPeer(),
                        action.is(RECREATES_STREAM) ? "anew" : null,
                        action.is(MOVES_LEADER) ? "leader" : null,
                        action.is(EXPIRES) ? "quorum" : null)
                .filter(Objects::nonNull)
                .<Object>map(c -> c)
                .toList();
    }
}
