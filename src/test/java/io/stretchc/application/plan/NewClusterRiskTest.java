package io.stretchc.application.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.SmallSuperCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gateways have host names, which 2.12.8 counts only if they resolve. */
class NewClusterRiskTest {
    @ParameterizedTest
    @CsvSource({"2.12.8, 1, true", "2.12.15, 1, false", "2.12.8, 0, false"})
    void onlyAPlanThatStartsAClusterWithThatRiskIsRefused(String version, int newServers, boolean isRefused) {
        SmallSuperCluster running = SmallSuperCluster.of(version, 3, 3);
        SmallSuperCluster wanted = SmallSuperCluster.of(version, 3, 3, newServers);
        List<ServerName> restarted = Stream.of("a", "b")
                .flatMap(site -> running.clusterServers(site).stream())
                .map(ServerName::new)
                .toList();
        ClusterSnapshot snapshot = running.observe(List.of())
                .withMemberClusters(wanted.sites().stream()
                        .map(SmallSuperCluster::clusterOf)
                        .toList());
        Plan plan = LostSite.planned(
                SmallSuperCluster.plan(wanted.topology(), snapshot, LostSite.change(List.of(), restarted)));

        assertThat(FirstDeployment.refuseSplitRisk(plan, SmallSuperCluster.input(wanted.topology(), snapshot))
                        .isPresent())
                .isEqualTo(isRefused);
    }
}
