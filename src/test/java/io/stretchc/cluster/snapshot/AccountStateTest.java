package io.stretchc.cluster.snapshot;

import static io.stretchc.cluster.snapshot.AccountTier.ANY_REPLICAS;
import static io.stretchc.cluster.snapshot.AccountTier.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccountStateTest {
    private static final StreamState SINGLE = stream(1, 100, 0);

    @Test
    void tiersAllowOnlyTheirReplicaCounts() {
        AccountState account = account("A", "SHOP", tier(1, UNLIMITED, UNLIMITED));

        assertThat(account.allowsReplicas(1)).isTrue();
        assertThat(account.allowsReplicas(3)).isFalse();
        assertThat(account.explainExcessOfScaling(List.of(SINGLE), 3)).contains("it has no tier R3, only R1");
    }

    @Test
    void limitsWithoutTiersChargeEveryReplica() {
        AccountState account = account("A", "SHOP", tier(ANY_REPLICAS, 1, 250)).withUsageOf(List.of(SINGLE));

        assertThat(account.explainExcessOfScaling(List.of(SINGLE), 2)).isEmpty();
        assertThat(account.explainExcessOfScaling(List.of(SINGLE), 3))
                .contains("it would need 300 bytes of file storage, and the limit is 250");
        assertThat(account.explainExcessOfNewStreams(1, 1, "file", 0))
                .contains("it would need 2 streams, and the limit is 1");
    }

    @Test
    void tierChargesAStreamOnceAndOnlyIfItHasThatReplicaCount() {
        AccountState account = account("A", "SHOP", tier(1, UNLIMITED, UNLIMITED), tier(3, 2, 250))
                .withUsageOf(List.of(SINGLE, stream(3, 100, 0)));

        assertThat(account.explainExcessOfScaling(List.of(SINGLE), 3)).isEmpty();
        assertThat(account.explainExcessOfScaling(List.of(SINGLE, SINGLE), 3))
                .contains("its tier R3 would need 3 streams, and the limit is 2");
        assertThat(account.explainExcessOfScaling(List.of(stream(1, 0, 251)), 3))
                .contains("its tier R3 would need 251 reserved bytes of file storage, and the limit is 250");
    }

    @Test
    void accountAboveItsLimitCanStillScaleDown() {
        StreamState large = stream(3, 1000, 0);
        AccountState account =
                account("A", "SHOP", tier(ANY_REPLICAS, UNLIMITED, 250)).withUsageOf(List.of(large));

        assertThat(account.explainExcessOfScaling(List.of(large), 1)).isEmpty();
    }

    @Test
    void displayedNameIsUniqueAndFallsBackToTheId() {
        ClusterSnapshot snapshot = ClusterFixture.healthy()
                .snapshot()
                .withAccounts(List.of(
                        account("AAAAAAAAAA", "SHOP"),
                        account("ABBBBBBBBB", "SHOP"),
                        account("AC", "BILLING"),
                        account("AD", "")));

        assertThat(List.of("AAAAAAAAAA", "AC", "AD", "APP").stream().map(snapshot::accountName))
                .containsExactly("SHOP (AAAAAAAA)", "BILLING", "AD", "APP");
    }

    @Test
    void accountsAreStoredButDoNotChangeTheFingerprint() throws IOException {
        var codec = new SnapshotCodec();
        ClusterSnapshot without = ClusterFixture.healthy().snapshot();
        var deleted = new AccountState(
                "B",
                "OLD",
                AccountState.Status.DELETED,
                Instant.parse("2027-01-01T00:00:00Z"),
                List.of(),
                List.of("S"));
        ClusterSnapshot with = without.withAccounts(List.of(account("A", "SHOP", tier(3, 2, 0)), deleted));
        var file = new ByteArrayOutputStream();

        codec.write(with, file);

        assertThat(codec.read(new ByteArrayInputStream(file.toByteArray()), file.size() + 1L))
                .isEqualTo(new SnapshotCodec.Reading.Good(with, codec.fingerprint(without)));
    }

    private static AccountState account(String id, String name, AccountTier... tiers) {
        return new AccountState(id, name, AccountState.Status.ACTIVE, null, List.of(tiers), List.of());
    }

    private static AccountTier tier(int replicas, long maxStreams, long maxFile) {
        return new AccountTier(replicas, maxStreams, 0, maxFile, AccountUsage.NONE, /* assetLimits= */ null);
    }

    private static StreamState stream(int replicas, long bytes, long maxBytes) {
        var config = new StreamConfig(
                replicas, null, List.of(), List.of(), "file", "limits", "{\"max_bytes\":" + maxBytes + "}");
        var server = new ServerName("n1");
        var live = new StreamState.Live(server, List.of(new StreamState.Replica(server, 1, bytes, 1, 1)));
        return new StreamState("A", "S", config, List.of(), List.of(), live);
    }
}
