package io.stretchc.recovery.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MetaSnapshotSavedTest {
    private static final List<ServerName> SERVERS = List.of(new ServerName("us_1"), new ServerName("us_2"));

    @Test
    void entriesThatApplicationsAddAfterPlanningNeedNoSnapshot() {
        MetaSnapshotSaved condition = MetaSnapshotSaved.ofPresentEntries(SERVERS, withLog(100, 20));

        assertThat(condition.holds(withLog(130, 50))).isFalse();
        assertThat(condition.holds(withLog(130, 31))).isFalse();
        assertThat(condition.holds(withLog(130, 30))).isTrue();
    }

    /** A busy cluster has no unsaved entries either, for a moment in every minute. */
    @Test
    void laterEntriesNeedNoSnapshotIfThePlanWasCreatedJustAfterOne() {
        MetaSnapshotSaved condition = MetaSnapshotSaved.ofPresentEntries(SERVERS, withLog(100, 0));

        assertThat(condition.holds(withLog(130, 30))).isTrue();
    }

    @Test
    void withoutAnIndexAllEntriesAreRequired() {
        var condition = new MetaSnapshotSaved(SERVERS);

        assertThat(condition.holds(withLog(101, 1))).isFalse();
        assertThat(condition.holds(withLog(101, 0))).isTrue();
    }

    private static ClusterSnapshot withLog(long lastIndex, long entriesSinceSnapshot) {
        ClusterSnapshot healthy = ClusterFixture.healthy().snapshot();
        var view = new ServerState.MetaView(
                healthy.meta().live().leader(),
                healthy.meta().size(),
                0,
                /* rescue= */ false,
                new ServerState.MetaLog(lastIndex, entriesSinceSnapshot));
        List<ServerState> servers = healthy.servers().stream()
                .map(server -> server.with(server.jetstream(), server.live().with(view)))
                .toList();
        return healthy.with(servers, healthy.meta(), healthy.streams());
    }
}
