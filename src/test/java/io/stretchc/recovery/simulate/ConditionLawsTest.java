package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Altered;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.StreamCondition.CopyHeld;
import io.stretchc.recovery.steps.StreamCondition.StreamLed;
import io.stretchc.recovery.steps.StreamCondition.StreamOff;
import io.stretchc.recovery.steps.StreamCondition.StreamWhole;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each of these plans breaks no other law than the one that it is about. */
class ConditionLawsTest {
    private static final PlannedScenario RECOVERY = PlannedScenario.of("recover", "2.10.27");
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final ServerName EMEA_1 = new ServerName("emea_1");
    private static final ServerName US_1 = new ServerName("us_1");

    @Test
    void aConditionBeforeAStepThatNeverHolds() {
        broken(
                before(RECOVERY, "move-APP-foo", new MetaLed(), new CopyHeld(FOO, EMEA_1, 6)),
                SafetyRule.BEFORE,
                "can never begin, because this never becomes true: `emea_1` holds the stream `foo` up to sequence 6");
    }

    @Test
    void aConditionBeforeARemovalThatTheRemovalEnds() {
        broken(
                before(RECOVERY, "remove-emea_4", new MetaLed(), new MetaCurrent(List.of(new ServerName("emea_4")))),
                SafetyRule.BEFORE,
                "can never begin again after an interruption");
    }

    @Test
    void aStepWhoseResultIsSeenWaitsForNothing() {
        assertThat(before(RECOVERY, "lead-meta", new CopyHeld(FOO, EMEA_1, 6))).isEmpty();
    }

    @Test
    void aConditionAfterAStepThatNeverHolds() {
        broken(
                after(RECOVERY, "await-APP-foo", new StreamWhole(FOO, 3, 6)),
                SafetyRule.AFTER,
                "never ends, because this never becomes true: the stream `foo` has a leader and 3 replicas");
    }

    @Test
    void aStepThatNothingShows() {
        broken(
                after(RECOVERY, "remove-us_1"),
                SafetyRule.EFFECT,
                "nothing shows that the step `Remove us_1 from the meta group` had its effect");
    }

    @Test
    void aStepThatWouldBeSkipped() {
        broken(after(RECOVERY, "move-APP-foo", new MetaLed()), SafetyRule.EFFECT, "would be skipped");
    }

    /** For minutes, the meta leader counts a member that was stopped as current. */
    @Test
    void aStartThatOnlyTheMetaLeaderShows() {
        broken(
                after(
                        PlannedScenario.of("restore-same-names", "2.12.15"),
                        "start-us_1",
                        new MetaCurrent(List.of(US_1))),
                SafetyRule.EFFECT,
                "would be skipped");
    }

    @Test
    void aLeaderThatIsNotSeen() {
        broken(after(RECOVERY, "lead-meta", new MetaLed()), SafetyRule.EFFECT, "they also hold if emea_4 leads");
    }

    @Test
    void aLeaderOfAStreamThatIsNotSeen() {
        broken(
                after(PlannedScenario.of("restore", "2.10.27"), "lead-APP-foo", new MetaLed()),
                SafetyRule.EFFECT,
                "they also hold if us_1.1 leads");
    }

    @Test
    void aStreamThatHasALeaderIsNotWhole() {
        List<Violation> found =
                after(RECOVERY, "await-APP-foo", new StreamLed(FOO, Worlds.names("emea_1 emea_2 emea_3 us_1 us_2")));

        broken(found, SafetyRule.EFFECT, "would be skipped");
        broken(found, SafetyRule.EFFECT, "they also hold if emea_2 has no message");
    }

    @Test
    void aStreamWithoutALeader() {
        broken(
                after(RECOVERY, "await-APP-foo", new StreamOff(FOO, Worlds.names("us_1 us_2"))),
                SafetyRule.EFFECT,
                "they also hold if the stream has no leader");
    }

    @Test
    void aStreamThatIsWholeWithoutItsMessages() {
        List<Violation> found = after(RECOVERY, "await-APP-foo", new StreamWhole(FOO, 3, 0));

        assertThat(found)
                .singleElement()
                .satisfies(v -> assertThat(v.sentence()).endsWith("they also hold if all messages are lost"));
    }

    @Test
    void aStreamThatIsRestoredWithoutItsMessages() {
        broken(
                after(
                        PlannedScenario.of("recover-backup", "2.10.27"),
                        "restore-APP-usr3",
                        new StreamWhole(new StreamId("APP", "usr3"), 3, 0)),
                SafetyRule.EFFECT,
                "they also hold if all messages are lost");
    }

    @Test
    void aMemberThatIsNotWaitedFor() {
        broken(
                after(
                        PlannedScenario.of("return", "2.10.27"),
                        "await-members",
                        new MetaLed(),
                        new MetaCurrent(Worlds.names("emea_1 emea_2 emea_3 emea_4 us_2 us_3"))),
                SafetyRule.EFFECT,
                "they also hold if us_1 does not answer");
    }

    @Test
    void aCensusThatDoesNotAskForTheLostServers() {
        broken(
                after(RECOVERY, "census", new Answering(Worlds.names("emea_1 emea_2 emea_3"))),
                SafetyRule.EFFECT,
                "they also hold if us_1 of site us answers");
    }

    /** The conditions belong to what makes streams alike, so that one that differs only there is looked at. */
    @Test
    void aConditionOnOneOfManyStreams() {
        var lost = LostSite.of("2.10.27");
        for (String name : List.of("foo2", "foo3")) {
            var stream = new io.stretchc.cluster.status.World.Stream("emea_1", "us_1", "us_2");
            stream.leader = null;
            stream.messages.keySet().removeIf(n -> n.startsWith("us"));
            lost.with(name, stream);
        }
        Plan plan = LostSite.planned(
                LostSite.result(lost, LostSite.RICH, RECOVERY.plan().scenario(), null));
        var scenario = new PlannedScenario("", World.of(lost.look(), LostSite.RICH), LostSite.RICH, plan);

        assertThat(Simulator.prove(scenario.start(), plan).violations()).isEmpty();
        broken(
                after(scenario, "await-APP-foo3", new StreamWhole(new StreamId("APP", "foo3"), 3, 6)),
                SafetyRule.AFTER,
                "stream `foo3`");
    }

    private static List<Violation> before(PlannedScenario scenario, String step, Condition... conditions) {
        return found(
                scenario,
                Altered.steps(
                        scenario.plan(), s -> s.id().text().equals(step) ? Altered.before(s, List.of(conditions)) : s));
    }

    private static List<Violation> after(PlannedScenario scenario, String step, Condition... conditions) {
        return found(
                scenario,
                Altered.steps(
                        scenario.plan(), s -> s.id().text().equals(step) ? Altered.after(s, List.of(conditions)) : s));
    }

    private static List<Violation> found(PlannedScenario scenario, Plan altered) {
        assertThat(altered).isNotEqualTo(scenario.plan());
        return Simulator.prove(scenario.start(), altered).violations();
    }

    private static void broken(List<Violation> found, SafetyRule law, String words) {
        assertThat(found).extracting(Violation::law).containsOnly(law);
        assertThat(found).anyMatch(v -> v.sentence().contains(words));
    }
}
