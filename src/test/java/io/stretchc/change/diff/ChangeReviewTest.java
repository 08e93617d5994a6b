package io.stretchc.change.diff;

import static io.stretchc.Topologies.STRETCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.language.schema.TopologySchema;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeReviewTest {
    private static final TopologySchema SCHEMA = Topologies.schema();
    private static final String FOO = "replicas: 3, placement: ha1";
    private static final String LIMITED = STRETCH.replace(FOO, FOO + ", max_age: 30d");
    private static final String LOWERED = LIMITED.replace("30d", "30s");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max_age: 30d  | max_age: 30s     | message-deletion
            replicas: 3   | replicas: 1      | stream-tolerance
            name: STRETCH | name: OTHER      | cluster-name
            name: SYS     | name: OTHER      | streams-at-risk
            name: foo     | name: bar        | refused
            name: us_3    | name: us_9       | refused
            max_age: 30d  | storage: memory  | refused
            """)
    void aCriticalChangeIsReportedOnItsLine(String from, String to, String idPrefix) {
        String after = LIMITED.replace(from, to);

        assertThat(review(LIMITED, after).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.id()).matches(idPrefix + "-[0-9a-f]{10}");
            assertThat(finding.lines()).extracting(ChangeReview.Line::number).containsExactly(lineOf(after, to));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max_age: 30d | max_age: 60d
            foo, account: APP, subjects: ["foo.>"] | bar, account: APP, subjects: [bar]
            name: emea_4 | name: emea_5
            """)
    void aHarmlessChangeIsNotCritical(String from, String to) {
        assertThat(review(LIMITED, LIMITED.replace(from, to)).findings()).isEmpty();
    }

    @Test
    void aKeyChangeThatNoPlanMakesIsCritical() {
        String encrypted = """
                format: 1
                cluster: { name: C, server_version: 2.15.4 }
                defaults:
                  extra: { jetstream: { key: { env: A } } }
                sites: [{ name: a, servers: [{ name: n1, host: h1 }] }]
                """;
        String after = encrypted.replace("env: A }", "env: B }");

        assertThat(review(encrypted, after).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.warning()).isInstanceOf(DataLoss.EncryptionKeyLost.class);
            assertThat(finding.lines())
                    .extracting(ChangeReview.Line::number)
                    .containsExactly(lineOf(after, "env: B }"));
        });
    }

    @Test
    void aNewStreamHasNoFaultToleranceToLose() {
        String after = STRETCH.replace("streams:\n", "streams:\n  - { name: single, account: APP, replicas: 1 }\n");

        assertThat(review(STRETCH, after).findings()).isEmpty();
    }

    @Test
    void aStreamThatLosesAReplicaNoLongerSurvivesAServer() {
        ChangeReview review = review(STRETCH, STRETCH.replace("replicas: 3", "replicas: 2"));

        assertThat(review.findings())
                .singleElement()
                .extracting(ChangeReview.Finding::warning)
                .isInstanceOfSatisfying(
                        ReducedTolerance.StreamToleranceLost.class,
                        cause -> assertThat(cause.losses())
                                .contains(
                                        new ToleranceLoss(
                                                new ToleranceLoss.OfSite(new SiteName("us")),
                                                GroupOutcome.NO_QUORUM,
                                                GroupOutcome.LOST),
                                        new ToleranceLoss(
                                                new ToleranceLoss.OfServers(1),
                                                GroupOutcome.SURVIVES,
                                                GroupOutcome.NO_QUORUM)));
    }

    @Test
    void aRemovedServerCanCostTheMetaGroupItsToleranceOfASite() {
        String before =
                STRETCH.replace("      - { name: us_3,", "      - { name: us_7, host: h7 }\n      - { name: us_3,");
        var loss = new ToleranceLoss(
                new ToleranceLoss.OfSite(new SiteName("emea")), GroupOutcome.SURVIVES, GroupOutcome.NO_QUORUM);

        assertThat(review(before, STRETCH).findings()).singleElement().satisfies(finding -> {
            assertThat(((ReducedTolerance.MetaToleranceLost) finding.warning()).losses())
                    .contains(loss);
            assertThat(finding.lines())
                    .extracting(ChangeReview.Line::number)
                    .containsExactly(lineOf(STRETCH, "servers:"));
        });
    }

    @Test
    void aSiteWhoseLossCanNoLongerBeRecoveredIsCritical() {
        String before = STRETCH.replace("  domain: hub\n", "  domain: hub\n  recovery: arbiter\n");

        assertThat(review(before, before.replace("2.10.27", "2.12.15")).findings())
                .extracting(finding -> ((ReducedTolerance.RecoveryLost) finding.warning())
                        .site()
                        .text())
                .containsExactly("us", "emea");
    }

    @Test
    void aNewServerThatTheArbitersCannotOutvoteIsCriticalOnItsLine() {
        String after =
                STRETCH.replace("      - { name: us_3,", "      - { name: us_7, host: h7 }\n      - { name: us_3,");

        assertThat(review(STRETCH, after).findings()).singleElement().satisfies(finding -> {
            assertThat(((ReducedTolerance.RecoveryLost) finding.warning()).site())
                    .isEqualTo(new SiteName("us"));
            assertThat(finding.lines()).extracting(ChangeReview.Line::number).containsExactly(lineOf(after, "us_7"));
        });
    }

    @Test
    void onlyAnEnforcedReviewWithoutTheAcknowledgementBlocks() {
        ChangeReview review = review(LIMITED, LOWERED);

        assertThat(review.blockingFindings()).isEmpty();
        assertThat(review.enforcedWith(List.of("all", "message-deletion")).blockingFindings())
                .hasSize(1);
        assertThat(review.enforcedWith(List.of(idOf(LIMITED, LOWERED))).blockingFindings())
                .isEmpty();
    }

    @Test
    void anIdCoversNeitherOtherValuesNorAnotherBase() {
        assertThat(idOf(LIMITED, LOWERED))
                .isNotEqualTo(idOf(LIMITED, LOWERED.replace("30s", "20s")))
                .isNotEqualTo(idOf(LIMITED.replace("foo.>", "bar.>"), LOWERED.replace("foo.>", "bar.>")));
    }

    @Test
    void anIdOutlastsUnrelatedEditsOfTheSameChange() {
        assertThat(idOf(LIMITED, "# A comment\n" + LOWERED.replace("foo.>", "bar.>")))
                .isEqualTo(idOf(LIMITED, LOWERED));
    }

    @Test
    void onlyVisibleLinesOfTheirOwnAcknowledge() {
        String description = """
                stretchc-acknowledge: plain-1\r
                  stretchc-acknowledge: with-reason-2 because the messages are archived
                `stretchc-acknowledge: code-3`
                Do not write stretchc-acknowledge: sentence-4
                > stretchc-acknowledge: quoted-5
                <!--
                stretchc-acknowledge: hidden-6
                -->
                stretchc-acknowledge: *
                <!-- never closed
                stretchc-acknowledge: hidden-7
                """;

        assertThat(Acknowledgements.parse(description)).containsExactly("plain-1", "with-reason-2", "code-3");
    }

    private static String idOf(String before, String after) {
        return review(before, after).findings().get(0).id();
    }

    private static ChangeReview review(String before, String after) {
        return ChangeReview.of(Diffs.of(before, after, null), check(before), check(after), UnaryOperator.identity());
    }

    private static CheckedTopology check(String text) {
        return CheckedTopology.of(() -> SCHEMA, "t.yaml", text, null);
    }

    private static int lineOf(String text, String part) {
        return text.substring(0, text.indexOf(part)).split("\n", -1).length;
    }
}
