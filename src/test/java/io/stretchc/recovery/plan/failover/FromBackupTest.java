package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.SafetyRule;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamCondition.StreamFullyReplicated;
import io.stretchc.recovery.steps.StreamCondition.StreamNeverWritten;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.PlanView;
import io.stretchc.render.TextPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the recovery of streams that have a backup but no surviving replica. */
final class FromBackupTest {
    private static final GoldenSections GOLDEN = new GoldenSections("backups");
    private static final Scenario RECOVER = new Scenario.Recover(new SiteName("us"));
    private static final Backup BACKUP = LostSite.BACKUP;

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.14.5", "2.15.1"})
    void lostStreamIsRestoredAndLossReportNamesBackup(String version) {
        Plan plan = LostSite.recoverFromBackup(version);

        Step step = step(plan);
        assertThat(step.action()).isEqualTo(new RestoreStream(new StreamId("APP", "usr3"), 3, List.of("dc:2"), BACKUP));
        assertThat(step.risk()).isEqualTo(Risk.IRREVERSIBLE);
        assertThat(step.before()).contains(new StreamNeverWritten(new StreamId("APP", "usr3")));
        assertThat(step.after()).contains(new StreamFullyReplicated(new StreamId("APP", "usr3"), 3, 44));
        LossEntry entry = plan.losses().stream()
                .filter(l -> l.stream().equals("usr3"))
                .findFirst()
                .orElseThrow();
        assertThat(entry.backup()).isEqualTo(BACKUP);
        GOLDEN.assertMatches("loss of a restored stream", entry.reason());
        Proof proof = prove(version, plan);
        assertThat(proof.violations()).isEmpty();
        var codec = new PlanCodec();
        assertThat(codec.yaml(plan)).contains("kind: restore_stream", "hash: \"sha256:aaaa");
    }

    /** A leader that lost its followers names itself for a while, and lists streams without their configuration. */
    @Test
    void backupSuppliesReplicasOfStreamWithoutConfiguration() {
        ClusterFixture lost = LostSite.of("2.10.27").claimedBy("emea_1");
        lost.stream("usr3").replicas = 0;
        lost.stream("usr3").members = List.of();
        lost.stream("usr3").placement = List.of();
        ClusterSnapshot seen = lost.snapshot();

        Plan plan = LostSite.planned(LostSite.recover(seen, Map.of(new StreamId("APP", "usr3"), BACKUP)));

        assertThat(plan.losses()).anyMatch(l -> BACKUP.equals(l.backup()) && l.impact() == LossEntry.Impact.NONE_ALIVE);
        assertThat(Simulator.prove(World.of(seen, LostSite.RICH), plan).violations())
                .isEmpty();
    }

    /** The removals would bring it back empty, and one write then keeps the backup out. */
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0"})
    void restorePrecedesFirstMemberRemoval(String version) {
        List<String> ids = LostSite.ids(LostSite.recoverFromBackup(version));

        assertThat(ids.indexOf("restore-APP-usr3")).isBetween(1, ids.indexOf("remove-us_1") - 1);
    }

    @Test
    void similarStreamsAreEachRestoredFromOwnBackup() {
        ClusterSnapshot seen = withUsr4();

        assertThat(Simulator.prove(World.of(seen, LostSite.RICH), both(seen)).violations())
                .isEmpty();
    }

    @Test
    void similarRestoresAreShownTogetherWithTheirOwnNumbers() {
        Plan plan = both(withUsr4());
        Plan restores = AlteredPlans.onlySteps(plan, step -> step.action().backup() != null);

        GOLDEN.assertMatches(
                "two similar restores",
                TextPlan.render(new PlanView(restores, "sha256:1", "")).strip());
    }

    private static ClusterSnapshot withUsr4() {
        var usr4 = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        usr4.placement = List.of("dc:1");
        usr4.leader = null;
        usr4.messages.clear();
        return LostSite.of("2.10.27").with("usr4", usr4).snapshot();
    }

    private static Plan both(ClusterSnapshot seen) {
        var other = new Backup("monday/APP/usr4", "b".repeat(64), "2026-01-02T03:04:05Z", 1000, 3, 6, 7);
        return LostSite.planned(LostSite.recover(
                seen, Map.of(new StreamId("APP", "usr3"), BACKUP, new StreamId("APP", "usr4"), other)));
    }

    /**
     * On 2.15, streams move after the removals, so a restore waits for them unless the removals would revive the
     * stream.
     */
    @Test
    void on215RestorePrecedesRemovalsOnlyIfTheyWouldReviveStream() {
        ClusterFixture any = LostSite.of("2.15.1");
        any.stream("usr3").placement = List.of();

        List<String> kept = LostSite.ids(LostSite.recoverFromBackup("2.15.1"));
        List<String> refilled = LostSite.ids(
                LostSite.planned(LostSite.recover(any.snapshot(), Map.of(new StreamId("APP", "usr3"), BACKUP))));

        assertThat(kept).containsSubsequence("remove-us_3", "move-APP-foo", "restore-APP-usr3");
        assertThat(refilled).containsSubsequence("restore-APP-usr3", "remove-us_1", "move-APP-foo");
    }

    @Test
    void unusableBackupCausesWarning() {
        var input = new PlanInput(
                LostSite.RICH,
                LostSite.SOURCE,
                LostSite.of("2.10.27").snapshot(),
                "sha256:s",
                null,
                new TreeMap<>(),
                List.of("The backup in `monday` is cut off."));

        assertThat(Warnings.only(Planner.plan(input, RECOVER), DataWarning.BackupUnusable.class))
                .contains(input.unusableBackupReasons());
    }

    @ParameterizedTest
    @CsvSource({"2.14.5, false", "2.15.1, true"})
    void sourcingStreamThatCopiesRestoredMessagesAgainIsReported(String version, boolean isReported) {
        ClusterFixture lost = LostSite.of(version);
        lost.stream("foo").more =
                ",\"sources\":[{\"name\":\"usr\",\"subject_transforms\":[{\"src\":\">\"}]},{\"name\":\"usr3\"}]";

        Plan plan = LostSite.planned(LostSite.recover(lost.snapshot(), Map.of(new StreamId("APP", "usr3"), BACKUP)));

        assertThat(plan.losses())
                .filteredOn(l -> l.backup() != null)
                .singleElement()
                .satisfies(l -> assertThat(l.reason().contains(version)).isEqualTo(isReported))
                .satisfies(l -> GOLDEN.assertMatches("loss of a restored source on " + version, l.reason()));
    }

    /** The backup ends at 44. */
    @ParameterizedTest
    @CsvSource({"44, false", "45, true"})
    void mirrorAheadOfBackupIsReported(long last, boolean named) {
        ClusterFixture lost = LostSite.of("2.14.5");
        lost.stream("r1em").more = ",\"mirror\":{\"name\":\"usr3\"}";
        lost.stream("r1em").subjects = List.of();
        lost.stream("r1em").messages.put("emea_2", last);

        Plan plan = LostSite.planned(LostSite.recover(lost.snapshot(), Map.of(new StreamId("APP", "usr3"), BACKUP)));

        assertThat(plan.losses())
                .filteredOn(l -> l.backup() != null)
                .singleElement()
                .satisfies(l -> assertThat(l.reason().contains("`nats stream copy r1em r1em_2`"))
                        .isEqualTo(named))
                .satisfies(l ->
                        GOLDEN.assertMatches("loss of a restored origin whose mirror ends at " + last, l.reason()));
    }

    @Test
    void survivingStreamIsNotRestoredFromBackup() {
        var kept = Map.of(new StreamId("APP", "foo"), BACKUP, new StreamId("OTHER", "usr3"), BACKUP);

        assertThat(LostSite.planned(LostSite.recover("2.10.27", kept)).steps())
                .noneMatch(s -> s.action().backup() != null && new StreamId("APP", "foo").equals(s.action().stream()));
    }

    @Test
    void verifierRejectsLossReportThatOmitsBackup() {
        Plan plan = LostSite.recoverFromBackup("2.10.27");
        var quiet = new ArrayList<LossEntry>();
        plan.losses()
                .forEach(l -> quiet.add(new LossEntry(
                        l.account(),
                        l.stream(),
                        l.impact(),
                        l.survivors(),
                        l.messages(),
                        l.lastSequence(),
                        l.reason(),
                        null)));

        assertViolates(SafetyRule.LOSS_REPORT, "the loss report omits the backup", AlteredPlans.losses(plan, quiet));
    }

    @Test
    void verifierRejectsLossReportThatOmitsRestoredStream() {
        Plan plan = LostSite.recoverFromBackup("2.10.27");
        var fewer = new ArrayList<>(plan.losses());
        fewer.removeIf(l -> l.backup() != null);

        assertViolates(SafetyRule.LOSS_REPORT, "the loss report omits the stream", AlteredPlans.losses(plan, fewer));
    }

    @Test
    void verifierRejectsLossReportWithBackupThatNoStepRestores() {
        Plan plan = LostSite.recoverFromBackup("2.10.27");

        assertViolates(SafetyRule.LOSS_REPORT, "no step restores the backup", AlteredPlans.without(plan, step(plan)));
    }

    @Test
    void backupNeverReplacesSurvivingReplica() {
        Plan plan = LostSite.recoverFromBackup("2.10.27");
        var foo = new RestoreStream(new StreamId("APP", "foo"), 3, List.of("dc:2"), BACKUP);
        Plan wrong = AlteredPlans.steps(plan, s -> s.action().backup() != null ? AlteredPlans.action(s, foo) : s);

        assertViolates(SafetyRule.WORKS, "a backup replaces a surviving replica", wrong);
    }

    private static void assertViolates(SafetyRule rule, String fault, Plan plan) {
        List<String> sentences = prove("2.10.27", plan).violations().stream()
                .filter(violation -> violation.rule() == rule)
                .map(Violation::sentence)
                .toList();

        assertThat(sentences).isNotEmpty();
        GOLDEN.assertMatches("violation if " + fault, String.join("\n", sentences));
    }

    private static Proof prove(String version, Plan plan) {
        return Simulator.prove(LostSite.world(version), plan);
    }

    private static Step step(Plan plan) {
        return plan.steps().stream()
                .filter(s -> s.action().backup() != null)
                .findFirst()
                .orElseThrow();
    }
}
