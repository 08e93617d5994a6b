package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies {@link ReplyWithholding} in operator mode, where further requests show the state of each account. */
@Tag("long")
@Tag("settings")
final class WithheldAccountRepliesIT {
    private static final int FIRST_PORT = 25_021;

    @Test
    void noExpiredOrDeletedAccountPassesForLackOfAReply(@TempDir Path home) throws Exception {
        try (var cluster = new TenantCluster("2.15.4", home, FIRST_PORT)) {
            cluster.push("SHOP", Map.of());
            cluster.createStream("SHOP", "ORDERS", 1);
            cluster.createStream("OWN", "EVENTS", 1);
            String shop = cluster.id("SHOP");
            try (CheckedCluster checked = cluster.connect()) {
                var withholding = new ReplyWithholding<>(checked);
                withholding.withholdEach(
                        (request, reply) -> {},
                        snapshot -> checked.findPassing(snapshot, snapshot).containsAll(List.of("IV409", "status")));

                cluster.push("SHOP", Map.of("exp", Instant.now().plusSeconds(10).getEpochSecond()));
                assertThat(withholding
                                .withholdEach((request, reply) -> {}, has(shop, AccountState.Status.EXPIRED))
                                .passing())
                        .doesNotContain("IV409", "status");

                cluster.push("SHOP", Map.of());
                cluster.delete("SHOP");
                assertThat(withholding
                                .withholdEach((request, reply) -> {}, has(shop, AccountState.Status.DELETED))
                                .passing())
                        .doesNotContain("IV409", "status");
            }
        }
    }

    private static Predicate<ClusterSnapshot> has(String account, AccountState.Status status) {
        return snapshot -> snapshot.account(account)
                .filter(state -> state.status() == status)
                .isPresent();
    }
}
