package io.stretchc.application.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BackupRunTest {
    @Test
    void aLeaderThatLacksTheLastMessagesOfAFollowerWritesNoArchive() {
        ClusterFixture cluster = ClusterFixture.healthy();
        assertThat(findObstacle(cluster.snapshot())).isEmpty();

        cluster.stream("foo").messages.put("emea_1", 2L);
        assertThat(findObstacle(cluster.snapshot())).get().asString().contains("its leader `emea_1` lacks messages");
    }

    @Test
    void norDoesALeaderThatMayHaveMissedADeletion() {
        ClusterFixture cluster = ClusterFixture.healthy().damaged("foo", "us_1", 1);
        assertThat(findObstacle(cluster.snapshot())).isEmpty();

        cluster.damaged("foo", "us_2", 1);
        assertThat(findObstacle(cluster.snapshot())).get().asString().contains("its leader `emea_1` differs");
    }

    private static Optional<String> findObstacle(ClusterSnapshot snapshot) {
        return BackupRun.findIncompleteLeader(snapshot.stream("APP", "foo").orElseThrow(), snapshot);
    }
}
