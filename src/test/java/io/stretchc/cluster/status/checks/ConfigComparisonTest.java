package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.conf.Fingerprints.Part;
import io.stretchc.compiler.resolve.ServerModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConfigComparisonTest {
    private static final String OLD = "0".repeat(64);
    private static final String NEW = "1".repeat(64);
    private static final ServerModel SERVER =
            ClusterFixture.TOPOLOGY.backbone().servers().get(0);

    @Test
    void deployingOnlyOneOfTwoChangedFilesLooksLikeDeployingNone() {
        assertThat(describe(OLD, OLD)).isPresent().isEqualTo(describe(NEW, OLD)).isEqualTo(describe(OLD, NEW));
        assertThat(describe(NEW, NEW)).isEmpty();
    }

    private static Optional<String> describe(String server, String accounts) {
        ClusterFixture cluster = ClusterFixture.healthy();
        cluster.server(SERVER.name().text()).fingerprints = tags(server, accounts);
        var comparison = new ConfigComparison(
                new TreeMap<>(), Map.of(SERVER.configPath(), new Fingerprints(tags(NEW, NEW))), Map.of(), Set.of());
        return comparison.describeUnloadedFiles(
                SERVER, cluster.snapshot().server(SERVER.name()).orElseThrow());
    }

    private static List<String> tags(String server, String accounts) {
        return List.of(Part.SERVER.tagOf(server), Part.ACCOUNTS.tagOf(accounts));
    }
}
