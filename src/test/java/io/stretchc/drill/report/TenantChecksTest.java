package io.stretchc.drill.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.drill.random.TenantConsumer;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.drill.random.TenantStream.Tenant;
import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.drill.report.TenantChecks.Acknowledged;
import io.stretchc.drill.report.TenantChecks.Probe;
import io.stretchc.drill.report.TenantChecks.Reading;
import io.stretchc.drill.report.TenantReport.Event;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantChecksTest {
    private static final Tenant TENANT = new Tenant("shop", "AKEY", /* managed= */ false);
    private static final TenantStream STREAM =
            new TenantStream(TENANT, "ORDERS", TenantStream.Kind.LIMITS, 3, List.of(), /* inMemory= */ false, null);
    private static final TenantConsumer CONSUMER = new TenantConsumer(STREAM, "C", TenantConsumer.Kind.PULL, 1);
    private static final Probe HEALTHY = new Probe(Map.of(), List.of(STREAM));
    private static final Probe IN_ONE_SITE = new Probe(Map.of(), List.of());
    private static final Probe WITHOUT_QUORUM =
            new Probe(Map.of(STREAM, UnavailabilityCause.NO_QUORUM_WITHOUT_CREDENTIALS), List.of());
    private static final PlanForecast SILENT = new PlanForecast(List.of(), List.of(), Map.of());
    private static final PlanForecast STAYS_UNAVAILABLE =
            new PlanForecast(List.of(), List.of(), Map.of(STREAM.id(), OwnerTask.State.UNAVAILABLE));

    private final TenantChecks checks =
            new TenantChecks(new TenantWorkload(List.of(TENANT), List.of(STREAM), List.of(CONSUMER)));

    @BeforeEach
    void loseASite() {
        checks.record(Event.CREATED, "", HEALTHY);
        checks.record(Event.LOST, "us", WITHOUT_QUORUM);
    }

    @ParameterizedTest
    @CsvSource({"ONE_COPY_ALIVE, 6, 0", "ONE_COPY_ALIVE, 5, 1", "MAJORITY_ALIVE, 6, 1"})
    void aLostMessageMustFollowTheLastSequenceOfAStreamAtRisk(LossEntry.Impact impact, long sequence, int violations) {
        var entry = new LossEntry("AKEY", "ORDERS", impact, List.of(), 5, 5, "", null);
        var messages = new Reading<>(6, List.of(new Acknowledged(STREAM, sequence, "m", 0)), List.of());

        checks.recordAndCheck(
                Event.FAILED_OVER,
                "us",
                new PlanForecast(List.of(entry), List.of(), Map.of()),
                IN_ONE_SITE,
                messages,
                nothingLost());

        assertThat(checks.violations()).hasSize(violations);
        assertThat(lastStep().messages()).contains(new TenantReport.Losses(6, 1, violations, 0));
    }

    @ParameterizedTest
    @CsvSource({"LOST, C, 0", "LOST, OTHER, 1", "KEPT, C, 1"})
    void aLostPositionMustBeNamedAsLost(ConsumerLoss.Outcome outcome, String name, int violations) {
        var entry = new ConsumerLoss("AKEY", "ORDERS", List.of(name), outcome, "");
        var positions = new Reading<>(1, List.of(CONSUMER), List.of());

        checks.recordAndCheck(
                Event.FAILED_OVER,
                "us",
                new PlanForecast(List.of(), List.of(entry), Map.of()),
                IN_ONE_SITE,
                nothingLost(),
                positions);

        assertThat(checks.violations()).hasSize(violations);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void aPlanNamesOnlyMessagesThatWereAcknowledgedBeforeIt(int earlierPlans, int violations) {
        LossEntry entry = LossEntry.withoutSurvivor(STREAM.id(), 3, "");
        apply(Event.FAILED_OVER, new PlanForecast(List.of(entry), List.of(), Map.of()), IN_ONE_SITE);
        var messages = new Reading<>(1, List.of(new Acknowledged(STREAM, 1, "m", earlierPlans)), List.of());

        checks.recordAndCheck(Event.RESTORED, "us", SILENT, HEALTHY, messages, nothingLost());

        assertThat(checks.violations()).hasSize(violations);
    }

    @ParameterizedTest
    @CsvSource({"MAY_SKIP, 0", "KEPT, 1"})
    void unconsumedMessagesMayBeLostOnlyIfThePlanSaysSo(ConsumerLoss.Outcome outcome, int violations) {
        var entry = new ConsumerLoss("AKEY", "ORDERS", List.of("C"), outcome, "");
        var messages = new Reading<>(1, List.of(new Acknowledged(STREAM, 1, "m", 0)), List.of());

        checks.recordAndCheck(
                Event.FAILED_OVER,
                "us",
                new PlanForecast(List.of(), List.of(entry), Map.of()),
                IN_ONE_SITE,
                messages,
                nothingLost());

        assertThat(checks.violations()).hasSize(violations);
    }

    @Test
    void aPositionOnAWritableStreamMustBeReadable() {
        var positions = new Reading<>(1, List.of(), List.of(CONSUMER));

        checks.recordAndCheck(Event.FAILED_OVER, "us", SILENT, IN_ONE_SITE, nothingLost(), positions);

        assertThat(checks.violations()).singleElement().asString().contains("ORDERS/C");
    }

    @Test
    void aMessageOfAWritableStreamMustBeReadable() {
        var messages = new Reading<>(1, List.of(), List.of(new Acknowledged(STREAM, 1, "m", 0)));

        checks.recordAndCheck(Event.FAILED_OVER, "us", SILENT, IN_ONE_SITE, messages, nothingLost());

        assertThat(checks.violations()).hasSize(1);
    }

    @Test
    void anUnavailableStreamMustBeNamed() {
        apply(Event.FAILED_OVER, SILENT, WITHOUT_QUORUM);

        assertThat(checks.violations()).singleElement().asString().contains("shop/ORDERS");
    }

    @Test
    void aStreamThatIsNamedAsUnavailableMustBeSo() {
        apply(Event.FAILED_OVER, STAYS_UNAVAILABLE, IN_ONE_SITE);

        assertThat(checks.violations()).hasSize(1);
    }

    @Test
    void aNamedStreamNeedsNamingAgainOnlyAfterItHasRecovered() {
        apply(Event.FAILED_OVER, STAYS_UNAVAILABLE, WITHOUT_QUORUM);
        checks.record(Event.LOST, "emea", WITHOUT_QUORUM);
        apply(Event.FAILED_OVER, SILENT, WITHOUT_QUORUM);
        assertThat(checks.violations()).isEmpty();

        apply(Event.RESTORED, SILENT, HEALTHY);
        checks.record(Event.LOST, "us", WITHOUT_QUORUM);
        apply(Event.FAILED_OVER, SILENT, WITHOUT_QUORUM);
        assertThat(checks.violations()).hasSize(1);
    }

    @Test
    void aStreamMustSpanSitesAgainAfterTheRestore() {
        apply(Event.FAILED_OVER, SILENT, IN_ONE_SITE);
        assertThat(checks.violations()).isEmpty();

        apply(Event.RESTORED, SILENT, IN_ONE_SITE);
        assertThat(checks.violations()).hasSize(1);
        assertThat(lastStep().spread()).contains(new TenantReport.Spread(1, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"UNDER_REPLICATED, 1, 0", "STALLED, 0, 1"})
    void aStreamWhoseReplicasAreLeftToItsOwnerNeedNotSpanSites(OwnerTask.State state, int left, int violations) {
        apply(Event.RESTORED, new PlanForecast(List.of(), List.of(), Map.of(STREAM.id(), state)), IN_ONE_SITE);

        assertThat(checks.violations()).hasSize(violations);
        assertThat(lastStep().spread()).contains(new TenantReport.Spread(1, 0, left));
    }

    private void apply(Event event, PlanForecast forecast, Probe probe) {
        checks.recordAndCheck(event, "us", forecast, probe, nothingLost(), nothingLost());
    }

    private static <T> Reading<T> nothingLost() {
        return new Reading<>(1, List.of(), List.of());
    }

    private TenantReport.Step lastStep() {
        List<TenantReport.Step> steps = checks.report(1).steps();
        return steps.get(steps.size() - 1);
    }
}
