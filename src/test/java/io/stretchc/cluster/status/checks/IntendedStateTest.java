package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.context.Lists;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which failures of {@code verify} count as the result of a drain or a failover. */
final class IntendedStateTest {
    private static final ServerName US_3 = new ServerName("us_3");

    @Test
    void theTagOfADrainIsExpectedInTheConfiguration() {
        assertThat(findUnexpected(drained(), List.of("server_tags"), List.of())).isEmpty();
    }

    @Test
    void anotherSettingOfADrainedServerIsNotExpected() {
        assertThat(findUnexpected(drained(), List.of("max_payload", "server_tags"), List.of()))
                .containsExactly(Invariant.IV108);
    }

    @Test
    void anotherTagOfADrainedServerIsNotExpected() {
        ClusterFixture world = drained();
        addTag(world, "ha:1");

        assertThat(findUnexpected(world, List.of("server_tags"), List.of()))
                .containsExactly(Invariant.IV108, Invariant.IV109);
    }

    @Test
    void theArbiterOfADrainIsExpected() {
        ServerModel arbiter = LostSite.RICH.backbone().standbys(Role.ARBITER).get(0);
        ClusterFixture world = drained().joined(arbiter.name().text());
        world.server(arbiter.name().text()).tags = arbiter.tags();

        assertThat(findUnexpected(world, List.of("server_tags"), List.of())).isEmpty();
    }

    @Test
    void aTemporaryTagIsExpectedWhileServersAreLost() {
        ClusterFixture world = ClusterFixture.healthy().killed("emea_3");
        addTag(world, "ha:1");

        assertThat(findUnexpected(world, List.of("server_tags"), List.of(new ServerName("emea_3"))))
                .doesNotContain(Invariant.IV108, Invariant.IV109);
        assertThat(findUnexpected(world, List.of("server_tags"), List.of())).contains(Invariant.IV108, Invariant.IV109);
    }

    @Test
    void anotherProblemOfAMovedStreamLeavesItsPlacementExpected() {
        ClusterFixture world = drained();
        var moved = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        moved.placement = List.of("dc:2");
        moved.enlargedGroups = List.of(new EnlargedGroup("", 4));
        world.with("foo", moved);

        assertThat(findUnexpected(world, List.of("server_tags"), List.of()))
                .contains(Invariant.IV105)
                .doesNotContain(Invariant.IV205, Invariant.IV207);
    }

    private static ClusterFixture drained() {
        ClusterFixture world = ClusterFixture.healthy();
        addTag(world, Tag.NO_STREAMS);
        return world;
    }

    private static void addTag(ClusterFixture world, String tag) {
        ClusterFixture.Server server = world.server(US_3.text());
        server.tags = Lists.concat(server.tags, List.of(tag));
    }

    private static List<Invariant> findUnexpected(
            ClusterFixture world, List<String> differingSettings, List<ServerName> removed) {
        var configurations = new ConfigComparison(new TreeMap<>(), Map.of(), Map.of(US_3, differingSettings), Set.of());
        var context = new CheckContext(LostSite.RICH, world.snapshot(), null, null, configurations);
        List<Finding> findings = HealthChecks.evaluateInvariants(context);
        Set<Finding> expected = StatusReader.findExpected(context, findings, removed);
        return findings.stream()
                .filter(finding -> finding.verdict() == Verdict.BROKEN && !expected.contains(finding))
                .map(Finding::invariant)
                .toList();
    }
}
