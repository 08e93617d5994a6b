package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Observes a super-cluster in which no server has an outbound gateway to cluster {@code B} at first. */
final class ReconnectingGatewayTest {
    private static final String VERSION = "2.12.15";

    private static final class FakeServers implements Snapshots.Answers {
        private volatile boolean hasReconnected;

        @Override
        public List<Doorkeeper> doorkeepers() {
            return List.of(new Doorkeeper("Na", "a", "A", VERSION), new Doorkeeper("Nb", "b", "B", VERSION));
        }

        @Override
        public void pause(Duration time) {
            hasReconnected = true;
        }

        @Override
        public List<String> ping() {
            return doorkeepers().stream()
                    .filter(server -> hasReconnected || server.cluster().equals("A"))
                    .map(server -> """
                            {"server":{"name":"%s","id":"%s","cluster":"%s","ver":"%s"},"statsz":{"start":"2026-01-01T00:00:00Z"}}""".formatted(server.name(), server.id(), server.cluster(), VERSION))
                    .toList();
        }

        @Override
        public String answer(String server, String what, String payload) {
            return "";
        }
    }

    @Test
    void theClusterIsObservedOnceTheGatewayIsBack() throws QueryFault {
        var members = new ExpectedCluster.SuperCluster(List.of("A", "B"), List.of());

        ClusterSnapshot snapshot = Snapshots.observerOf(new FakeServers())
                .observe(new ExpectedCluster("WORLD", new TreeMap<>(), Map.of(), members));

        assertThat(snapshot.servers()).hasSize(2).noneMatch(ServerState::isGreetingOnly);
    }
}
