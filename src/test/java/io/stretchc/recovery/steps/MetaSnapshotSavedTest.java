package io.stretchc.recovery.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MetaSnapshotSavedTest {
    private static final List<ServerName> SERVERS = List.of(new ServerName("us_1"), new ServerName("us_2"));

    @Test
    void entriesThatApplicationsAddAfterPlanningNeedNoSnapshot() {
        MetaSnapshotSaved condition = MetaSnapshotSaved.ofPresentEntries(SERVERS, withLog(100, 20), List.of());

        assertThat(condition.holds(withLog(130, 50))).isFalse();
        assertThat(condition.holds(withLog(130, 31))).isFalse();
        assertThat(condition.holds(withLog(130, 30))).isTrue();
    }

    /** A busy cluster has no unsaved entries either, for a moment in every minute. */
    @Test
    void laterEntriesNeedNoSnapshotIfThePlanWasCreatedJustAfterOne() {
        MetaSnapshotSaved condition = MetaSnapshotSaved.ofPresentEntries(SERVERS, withLog(100, 0), List.of());

        assertThat(condition.holds(withLog(130, 30))).isTrue();
    }

    /** With a meta leader, a server whose JSZ response shows no unsaved entries is not asked for its log. */
    @Test
    void aPreconditionWithoutAnIndexCoversTheEntriesThatExistWhenItsStepBegins() {
        MetaSnapshotSaved planned = MetaSnapshotSaved.ofPresentEntries(
                SERVERS, ClusterFixture.healthy().snapshot(), List.of());
        assertThat(planned.throughIndex()).isZero();

        Condition awaited = planned.asPreconditionAt(withLog(110, 10));

        assertThat(awaited.holds(withLog(130, 21))).isFalse();
        assertThat(awaited.holds(withLog(130, 20))).isTrue();
        assertThat(planned.asPreconditionAt(withLog(110, 0)).holds(withLog(130, 20)))
                .isTrue();
    }

    /** That is what a restart saves of a log that has stopped growing. */
    @Test
    void theLastEntryCanBeExempted() {
        MetaSnapshotSaved all = new MetaSnapshotSaved(SERVERS).startingAt(withLog(20, 20));

        assertThat(all.holds(withLog(20, 1))).isFalse();
        assertThat(all.withoutLastEntry().holds(withLog(20, 1))).isTrue();
        assertThat(all.withoutLastEntry().holds(withLog(20, 2))).isFalse();
    }

    @Test
    void aPreconditionKeepsTheIndexOfItsPlan() {
        var planned = new MetaSnapshotSaved(SERVERS, 100);

        assertThat(planned.asPreconditionAt(withLog(130, 30))).isEqualTo(planned);
    }

    @Test
    void withoutAnIndexAllEntriesAreRequired() {
        var condition = new MetaSnapshotSaved(SERVERS);

        assertThat(condition.holds(withLog(101, 1))).isFalse();
        assertThat(condition.holds(withLog(101, 0))).isTrue();
    }

    @Test
    void aStepAwaitsOnlyTheEntriesThatExistWhenItBegins() {
        Condition awaited = new MetaSnapshotSaved(SERVERS).startingAt(withLog(100, 20));

        assertThat(awaited.holds(withLog(130, 31))).isFalse();
        assertThat(awaited.holds(withLog(130, 30))).isTrue();
    }

    @Test
    void aStepWaitsForOneSnapshotIntervalWhereServersDoNotReportTheirLog() {
        Condition awaited = new MetaSnapshotSaved(SERVERS).startingAt(at("12:00:00", "2.10.27", null));

        assertThat(awaited.holds(at("12:01:15", "2.10.27", null))).isFalse();
        assertThat(awaited.holds(at("12:01:16", "2.10.27", null))).isTrue();
    }

    @Test
    void aServerThatDoesNotRespondWhenTheStepBeginsIsAwaitedToo() {
        ClusterSnapshot start = at("12:00:00", "2.10.27", null);
        List<ServerName> silent = SERVERS.subList(0, 1);
        List<ServerState> others = start.servers().stream()
                .filter(server -> !silent.contains(server.name()))
                .toList();

        Condition awaited = new MetaSnapshotSaved(silent).startingAt(start.with(others, start.meta(), start.streams()));

        assertThat(awaited.holds(at("12:01:15", "2.10.27", null))).isFalse();
        assertThat(awaited.holds(at("12:01:16", "2.10.27", null))).isTrue();
    }

    @Test
    void aLogThatWasNotReportedIsUnknown() {
        var condition = new MetaSnapshotSaved(SERVERS);
        ClusterSnapshot snapshot = at("12:00:00", "2.12.15", null);

        assertThat(condition.evaluate(snapshot)).isInstanceOf(CheckResult.Unknown.class);
        assertThat(condition.explainUnmet(snapshot)).contains("RAFTZ");
        assertThat(condition.holds(at("12:00:00", "2.11.17", null))).isTrue();
    }

    @Test
    void aPlanThatGotNoReportWaitsForOneSnapshotIntervalAndSaysSo() {
        var condition = MetaSnapshotSaved.ofPresentEntries(SERVERS, at("12:00:00", "2.12.15", null), List.of());

        assertThat(condition.describeAssumption()).isPresent();
        assertThat(condition.holds(at("12:01:00", "2.12.15", null))).isFalse();
        assertThat(condition.holds(at("12:01:16", "2.12.15", null))).isTrue();
        assertThat(condition.holds(at("12:01:16", "2.12.15", new ServerState.MetaLog(9, 1))))
                .isFalse();
    }

    @Test
    void aPlanThatGotAReportNeverAssumesOne() {
        var condition = MetaSnapshotSaved.ofPresentEntries(
                SERVERS, at("12:00:00", "2.12.15", new ServerState.MetaLog(9, 1)), List.of());

        assertThat(condition.describeAssumption()).isEmpty();
        assertThat(condition.holds(at("13:00:00", "2.12.15", null))).isFalse();
    }

    @Test
    void withAMetaLeaderOnlyANewerSnapshotCountsForAServerThatReportsItsSnapshots() {
        ClusterSnapshot start = savedAt("11:59:30", at("12:00:00", "2.12.15", null));
        Condition awaited = new MetaSnapshotSaved(SERVERS).startingAt(start);

        assertThat(awaited.describeAssumption()).isEmpty();
        assertThat(awaited.holds(savedAt("11:59:30", at("13:00:00", "2.12.15", null))))
                .isFalse();
        assertThat(awaited.holds(savedAt("12:00:30", at("12:00:31", "2.12.15", null))))
                .isTrue();
    }

    @Test
    void timeNeverSufficesForAServerThatPostponesItsSnapshots() {
        var condition = MetaSnapshotSaved.ofPresentEntries(SERVERS, at("12:00:00", "2.12.15", null), SERVERS);

        assertThat(condition.holds(at("13:00:00", "2.12.15", null))).isFalse();
        assertThat(condition.holds(savedAt("12:30:00", at("13:00:00", "2.12.15", null))))
                .isTrue();
    }

    private static ClusterSnapshot savedAt(String time, ClusterSnapshot snapshot) {
        long second = Instant.parse("2026-01-01T" + time + "Z").getEpochSecond();
        return withView(
                snapshot,
                new ServerState.MetaView(
                        snapshot.meta().live().leader(),
                        snapshot.meta().size(),
                        0,
                        /* rescue= */ false,
                        null,
                        /* isLogSaved= */ false,
                        second));
    }

    private static ClusterSnapshot at(String time, String version, ServerState.@Nullable MetaLog log) {
        ClusterFixture cluster = ClusterFixture.healthy();
        for (ServerName name : SERVERS) {
            cluster.server(name.text()).version = version;
            cluster.server(name.text()).links =
                    new ServerState.Links("2026-01-01T" + time + "Z", List.of(), List.of(), null, null, 0, List.of());
        }
        return withLog(cluster.snapshot(), log);
    }

    private static ClusterSnapshot withLog(long lastIndex, long entriesSinceSnapshot) {
        return withLog(ClusterFixture.healthy().snapshot(), new ServerState.MetaLog(lastIndex, entriesSinceSnapshot));
    }

    private static ClusterSnapshot withLog(ClusterSnapshot healthy, ServerState.@Nullable MetaLog log) {
        var view = new ServerState.MetaView(
                healthy.meta().live().leader(),
                healthy.meta().size(),
                0,
                /* rescue= */ false,
                log,
                /* isLogSaved= */ false,
                /* lastSavedSecond= */ null);
        return withView(healthy, view);
    }

    private static ClusterSnapshot withView(ClusterSnapshot healthy, ServerState.MetaView view) {
        List<ServerState> servers = healthy.servers().stream()
                .map(server -> server.with(server.jetstream(), server.live().with(view)))
                .toList();
        return healthy.with(servers, healthy.meta(), healthy.streams());
    }
}
