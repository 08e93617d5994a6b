package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.UnsettledGroups;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ObservedCertificate;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.Expectation;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.ServerCondition.Reconfigured;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What was not observed neither passes nor raises an alarm. {@code WithheldRepliesIT} does this for every reply. */
final class UnknownResultsTest {
    private static final Gap FAILED_LISTING = Gap.ofFailedListing("APP", "its streams: request timed out");
    private static final ServerState.Links LINKS =
            new ServerState.Links("2026-01-01T12:00:00Z", List.of(), List.of(), List.of(), null, 0, List.of());

    private final ClusterFixture cluster = ClusterFixture.healthy();

    @Test
    void aFailedListingMakesTheStatusUnclear() {
        cluster.gap(FAILED_LISTING.subject(), FAILED_LISTING.reason());

        assertThat(cluster.status().state()).isEqualTo(ClusterState.UNCLEAR);
        assertThat(findingOf(Invariant.IV201, cluster.snapshot()).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void anAccountWithoutCredentialsIsNamedAsNotChecked() {
        Gap gap = Gap.ofMissingCredentials("APP", "so it was not listed");
        cluster.gap(gap.subject(), gap.reason());

        Finding finding = findingOf(Invariant.IV201, cluster.snapshot());

        assertThat(cluster.status().state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(finding.verdict()).isEqualTo(Verdict.HOLDS);
        assertThat(finding.notChecked()).singleElement().asString().contains("`APP`");
    }

    @Test
    void anInterestStreamThatKeepsAcknowledgedMessagesIsNamed() {
        Instant now = Instant.parse(LINKS.serverTime());
        ClusterFixture.Stream stream = cluster.withClock("us_1", now).stream("foo");
        stream.retention = "interest";
        stream.firstMessageTime = now.minusSeconds(30);
        Supplier<String> notChecked = () ->
                String.join(" ", findingOf(Invariant.IV209, cluster.snapshot()).notChecked());
        assertThat(notChecked.get()).as("the consumer needs them").doesNotContain("APP/foo");

        stream.ackPending = 0;
        assertThat(notChecked.get()).contains("acknowledged messages that stream APP/foo still has");

        stream.firstMessageTime = now.minusSeconds(1);
        assertThat(notChecked.get()).as("it has just arrived").doesNotContain("APP/foo");
    }

    @Test
    void acknowledgedMessagesOfAnInterestStreamFailOnlyIfTheyHaveOutlastedACleanup() {
        Instant now = Instant.parse(LINKS.serverTime());
        ClusterFixture.Stream stream = cluster.withClock("us_1", now).stream("foo");
        stream.retention = "interest";
        stream.comparison = new ComparedReplicas(
                List.of(new ComparedReplicas.Difference(
                        new ServerName("us_1"),
                        new ServerName("us_2"),
                        /* acknowledged= */ true,
                        /* truncated= */ false,
                        /* bySize= */ false)),
                List.of());

        stream.firstMessageTime = now.minusSeconds(179);
        Finding pending = findingOf(Invariant.IV209, cluster.snapshot());
        assertThat(pending.verdict()).isEqualTo(Verdict.HOLDS);
        assertThat(pending.notChecked()).anyMatch(text -> text.endsWith("stream APP/foo still has on `us_2`"));

        stream.firstMessageTime = now.minusSeconds(180);
        assertThat(findingOf(Invariant.IV209, cluster.snapshot()).verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aVerificationDoesNotPassWhileAServerHasNotReported() {
        assertThat(Expectation.CHANGING.describeViolations(contextOf(cluster.snapshot())))
                .isEmpty();
        assertThat(Expectation.CHANGING.describeViolations(
                        contextOf(cluster.withoutJszReply("us_3").snapshot())))
                .singleElement()
                .asString()
                .contains("`us_3`");
    }

    @Test
    void aCertificateThatNobodyReportsIsUnknownUntilItIsRead() {
        assertThat(certificateVerdict(List.of())).isEqualTo(Verdict.UNKNOWN);
        assertThat(certificateVerdict(List.of(presentedUntil("2026-01-02")))).isEqualTo(Verdict.BROKEN);
        assertThat(certificateVerdict(List.of(presentedUntil("2027-01-01")))).isEqualTo(Verdict.HOLDS);
    }

    @Test
    void aConsumerThatIsListedOnlyForAMomentRaisesNoAlarm() throws QueryFault {
        ClusterSnapshot without = cluster.snapshot();
        cluster.stream("foo").unseen.add("ephemeral");
        ClusterSnapshot listed = cluster.snapshot();

        assertThat(consumerVerdict(listed, without)).isEqualTo(Verdict.HOLDS);
        assertThat(consumerVerdict(listed, without.withGaps(List.of(FAILED_LISTING))))
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(consumerVerdict(listed, listed, listed)).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aReloadIsNotTakenForDoneBecauseTheEarlierLoadTimeIsUnknown() {
        ClusterFixture.Server server = cluster.server("us_1");
        server.links = LINKS;
        server.configured = null;
        Reconfigured reloaded = Reconfigured.since(
                cluster.snapshot().server(new ServerName("us_1")).orElseThrow());

        server.configured = "2026-01-01T11:00:00Z";
        assertThat(reloaded.holds(cluster.snapshot())).isFalse();
        server.configured = "2026-01-01T12:00:01Z";
        assertThat(reloaded.holds(cluster.snapshot())).isTrue();
    }

    private static Verdict consumerVerdict(ClusterSnapshot... observations) throws QueryFault {
        var remaining = new ArrayDeque<>(List.of(observations));
        return findingOf(Invariant.IV210, UnsettledGroups.observeAndConfirm(pause -> {}, remaining::remove))
                .verdict();
    }

    private Verdict certificateVerdict(List<ObservedCertificate> certificates) {
        for (ServerState state : cluster.snapshot().servers()) {
            ClusterFixture.Server server = cluster.server(state.name().text());
            server.settings = "{\"cluster\":{\"listen\":\"127.0.0.1:6222\",\"tls\":{\"verify\":true}}}";
            server.links = LINKS.withCertificates(certificates);
        }
        return findingOf(Invariant.IV403, cluster.snapshot()).verdict();
    }

    private static ObservedCertificate presentedUntil(String date) {
        return new ObservedCertificate(
                "cluster", ObservedCertificate.Source.HANDSHAKE, Instant.parse(date + "T00:00:00Z"));
    }

    private static Finding findingOf(Invariant invariant, ClusterSnapshot snapshot) {
        return HealthChecks.evaluateInvariants(contextOf(snapshot)).stream()
                .filter(finding -> finding.invariant() == invariant)
                .findFirst()
                .orElseThrow();
    }

    private static CheckContext contextOf(ClusterSnapshot snapshot) {
        return new CheckContext(ClusterFixture.TOPOLOGY, snapshot, null, null, ConfigComparison.UNKNOWN);
    }
}
