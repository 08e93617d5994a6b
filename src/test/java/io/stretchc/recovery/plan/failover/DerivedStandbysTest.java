package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.ServerWarning;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover uses standby servers that the topology does not declare. */
class DerivedStandbysTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve("""
            format: 1
            cluster: { name: C }
            sites:
              - { name: a, servers: [{ name: n1, host: h1 }, { name: n2, host: h2 }, { name: n3, host: h3 }] }
              - { name: b, servers: [{ name: n4, host: h4 }, { name: n5, host: h5 }, { name: n6, host: h6 }] }
            accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: SYS } }] }]
            """);

    @ParameterizedTest
    @CsvSource({
        "2.10.27, a, n7",
        "2.12.8, a, n7 n8 n9",
        "2.12.15, a, n1 n2 n3",
        "2.12.15, 'n1,n2,n3', n1 n2 n3",
    })
    void failoverStartsDerivedStandbysAndNamesTheirAddresses(String version, String lost, String started) {
        var site = new SiteName(lost);
        ClusterFixture world = running(version).killed("n1", "n2", "n3").leaderless();
        var input = new PlanInput(TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:0", null);

        PlanResult result = Planner.plan(input.withFailureScope(site), new Scenario.Recover(site));
        Plan plan = LostSite.planned(result);

        assertThat(plan.steps().stream()
                        .flatMap(step -> Stream.ofNullable(step.action().startedServer())))
                .map(String::valueOf)
                .containsExactly(started.split(" "));
        assertThat(Warnings.only(result, ServerWarning.DerivedStandbys.class)).contains("h6:4223");
    }

    @Test
    void derivedArbitersOfDifferentSitesHaveDifferentNames() {
        var derived = new DerivedStandbys(TOPOLOGY, new ServerVersion(2, 10, 27));

        assertThat(ServerModel.names(derived.all())).map(String::valueOf).containsExactly("n7", "n8");
    }

    @Test
    void noStandbyIsDerivedWhenItsHostIsLostToo() {
        var derived = new DerivedStandbys(TOPOLOGY, new ServerVersion(2, 12, 15));

        assertThat(derived.forLossOf(new SiteName("n1,n2,n6"))).isEmpty();
    }

    @Test
    void runningStandInIsRecognizedButDrainedServerIsNot() {
        ClusterFixture world = running("2.12.15");
        world.server("n1").tags = List.of("unique:n1", "stand-in", "!jetstream");
        world.server("n2").tags = List.of("unique:n2", "!jetstream");

        List<ServerModel> standbys =
                RunningStandbys.addTo(TOPOLOGY, world.snapshot()).backbone().standbys();

        assertThat(ServerModel.names(standbys)).map(String::valueOf).containsExactly("n1");
    }

    private static ClusterFixture running(String version) {
        ClusterFixture world = ClusterFixture.of(TOPOLOGY);
        TOPOLOGY.backbone().servers().forEach(s -> world.server(s.name().text()).version = version);
        return world;
    }
}
