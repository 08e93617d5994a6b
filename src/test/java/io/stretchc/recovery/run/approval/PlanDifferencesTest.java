package io.stretchc.recovery.run.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.approval.PlanDifferences.Difference;
import io.stretchc.recovery.run.approval.PlanDifferences.Kind;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The differences that are reported between an approved plan and the plan that would be created now. */
class PlanDifferencesTest {
    private static final ClusterSnapshot NOW = LostSite.of("2.10.27").snapshot();
    private static final String[] ALL = {"emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3"};

    private static Plan plan(ClusterFixture world) {
        return LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    @Test
    void newMessagesDoNotMakeAPlanStale() {
        ClusterFixture later = LostSite.of("2.10.27");
        later.stream("em2").messages.replaceAll((server, n) -> n + 100);

        assertThat(PlanDifferences.find(LostSite.recover("2.10.27"), plan(later), later.snapshot()))
                .isEmpty();
    }

    @Test
    void aStepDoneManuallyDoesNotMakeAPlanStale() {
        ClusterFixture later =
                LostSite.of("2.10.27").withMetaMembers(6, ALL).joined("emea_4").claimedBy("emea_1");
        Plan now = plan(later);

        assertThat(now.steps()).noneMatch(s -> s.id().text().equals("start-emea_4"));
        assertThat(PlanDifferences.find(LostSite.recover("2.10.27"), now, later.snapshot()))
                .isEmpty();
        assertThat(PlanDifferences.find(LostSite.recover("2.10.27"), now, NOW))
                .extracting(Difference::kind, Difference::subject)
                .contains(tuple(Kind.STEP_GONE, "start-emea_4"));
    }

    @Test
    void anAddedOrRemovedStreamIsADifference() {
        ClusterFixture later = LostSite.of("2.10.27");
        var more = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        more.leader = null;
        more.messages.remove("us_1");
        more.messages.remove("us_2");
        later.with("more", more);

        assertThat(PlanDifferences.find(LostSite.recover("2.10.27"), plan(later), later.snapshot()))
                .extracting(Difference::kind, Difference::subject)
                .contains(tuple(Kind.NEW_LOSS, "APP/more"), tuple(Kind.NEW_STEP, "move-APP-more"));
        assertThat(PlanDifferences.find(plan(later), LostSite.recover("2.10.27"), NOW))
                .extracting(Difference::kind, Difference::subject)
                .contains(tuple(Kind.LOSS_GONE, "APP/more"), tuple(Kind.STEP_GONE, "move-APP-more"));
    }

    @Test
    void aLostReplicaIsADifference() {
        ClusterFixture later = LostSite.of("2.10.27");
        later.stream("em2").messages.remove("emea_3");

        assertThat(PlanDifferences.find(LostSite.recover("2.10.27"), plan(later), later.snapshot()))
                .anySatisfy(difference ->
                        assertDifference(difference, Kind.OTHER_SURVIVORS, "APP/em2", "emea_2", "emea_3"));
    }

    /** Only a meta leader lists such a stream, including one that has lost its followers and has not noticed yet. */
    @Test
    void aStreamWithoutReplicasThatIsNoLongerListedIsNoDifference() {
        ClusterFixture early = LostSite.of("2.10.27");
        ClusterFixture.Stream gone = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        gone.leader = null;
        gone.messages.clear();
        early.with("gone", gone);

        assertThat(PlanDifferences.find(plan(early), LostSite.recover("2.10.27"), NOW))
                .noneMatch(difference -> difference.kind() == Kind.LOSS_GONE);
    }

    @Test
    void aGreaterRiskThanApprovedIsADifference() {
        Plan plan = LostSite.recover("2.10.27");
        var steps = plan.steps().stream()
                .map(s -> s.risk() == Risk.IRREVERSIBLE
                        ? new Step(
                                s.id(),
                                s.action(),
                                s.before(),
                                s.after(),
                                s.within(),
                                Risk.DISRUPTIVE,
                                s.undo(),
                                s.byHand(),
                                s.reason())
                        : s)
                .toList();
        var edited = new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                plan.consumers(),
                null,
                plan.warnings(),
                steps);

        assertThat(PlanDifferences.find(edited, plan, NOW))
                .anySatisfy(difference ->
                        assertDifference(difference, Kind.RISK, "remove-us_1", "irreversible", "disruptive"));
    }

    @Test
    void anotherServerVersionIsADifference() {
        assertThat(PlanDifferences.find(LostSite.recover("2.10.27"), LostSite.recover("2.15.1"), NOW))
                .anySatisfy(difference -> assertDifference(difference, Kind.VERSION, "2.15.1", "2.15.1", "2.10.27"));
    }

    static List<String> scenarios() {
        return PlannedScenario.WORDS;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aPlanSavedWithOtherWordingIsNotStale(String scenario) throws FormatException {
        Plan current = PlannedScenario.of(scenario, "2.10.27").plan();
        var mapper = new RecordMapper(KeyPolicy.EXPLICIT);
        Plan saved = mapper.read(reworded(mapper.toTree(current)), Plan.class);

        assertThat(saved.steps()).isNotEqualTo(current.steps());
        assertThat(PlanDifferences.find(saved, current, NOW)).isEmpty();
    }

    /** Changes every text of several words, wherever a plan stores it. */
    private static JsonNode reworded(JsonNode node) {
        if (node instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            object.fieldNames().forEachRemaining(key -> copy.set(key, reworded(object.get(key))));
            return copy;
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = array.arrayNode();
            array.forEach(element -> copy.add(reworded(element)));
            return copy;
        }
        return node.isTextual() && node.asText().contains(" ") ? TextNode.valueOf(node.asText() + " reworded") : node;
    }

    private static void assertDifference(Difference difference, Kind kind, String subject, String... namedValues) {
        assertThat(difference.kind()).isEqualTo(kind);
        assertThat(difference.subject()).isEqualTo(subject);
        assertThat(difference.text()).contains(namedValues);
    }
}
