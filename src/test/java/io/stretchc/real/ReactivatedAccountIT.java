package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account is usable again, but its streams accept writes only when their servers have restarted. */
final class ReactivatedAccountIT {
    private static final int FIRST_PORT = 21_790;

    @TempDir
    Path home;

    @Test
    @Tag("long")
    void theReplicatedStreamOfARenewedAccountIsNamed() throws Exception {
        try (var cluster = new TenantCluster("2.10.27", home, FIRST_PORT)) {
            cluster.push("SHOP", Map.of());
            cluster.createStream("SHOP", "ORDERS", 1);
            String leader = findLeader(cluster);

            cluster.push("SHOP", Map.of("exp", Instant.now().plusSeconds(3).getEpochSecond()));
            await().until(() -> !isSubscribed(cluster, leader));
            cluster.push("SHOP", Map.of());

            assertNamedUntilRestart(cluster, "`n1`, `n2`, `n3`");
        }
    }

    @Test
    @Tag("long")
    void theSingleReplicaOfARestoredAccountIsNamed() throws Exception {
        try (var cluster = new TenantCluster("2.15.4", home, FIRST_PORT)) {
            cluster.push("SHOP", Map.of());
            cluster.request("SHOP", "$JS.API.STREAM.CREATE.ORDERS", "{\"name\":\"ORDERS\",\"num_replicas\":1}");
            cluster.request("SHOP", "ORDERS", "");
            String leader = findLeader(cluster);

            cluster.delete("SHOP");
            await().until(() -> !isSubscribed(cluster, leader));
            cluster.push("SHOP", Map.of());

            assertNamedUntilRestart(cluster, "`" + leader + "`");
        }
    }

    private static void assertNamedUntilRestart(TenantCluster cluster, String servers) throws Exception {
        cluster.request("SHOP", "$JS.API.INFO", "");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.stretchc("status").unwrappedOut())
                        .contains(
                                "1 of 1 stream rejects writes",
                                "is not subscribed to its subjects",
                                "renewed or restored",
                                "streams on " + servers));
        assertThat(cluster.stretchc("verify").code()).isNotZero();

        cluster.restartAll();

        assertThat(cluster.request("SHOP", "ORDERS", "").path("seq").asInt()).isEqualTo(2);
        await().untilAsserted(() -> StreamCluster.assertSucceeds(cluster.stretchc("verify")));
    }

    private static String findLeader(TenantCluster cluster) throws Exception {
        return cluster.request("SHOP", "$JS.API.STREAM.INFO.ORDERS", "")
                .at("/cluster/leader")
                .asText();
    }

    private static boolean isSubscribed(TenantCluster cluster, String server) throws Exception {
        String options = "{\"server_name\":\"%s\",\"subscriptions\":true,\"test\":\"ORDERS\"}".formatted(server);
        return cluster.request("SYS", "$SYS.REQ.SERVER.PING.SUBSZ", options)
                .findValuesAsText("subject")
                .contains("ORDERS");
    }
}
