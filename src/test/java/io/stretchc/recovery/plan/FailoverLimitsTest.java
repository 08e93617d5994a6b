package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover is planned whatever {@code max_ha_assets} is, and says what the limit keeps from it. */
final class FailoverLimitsTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void theLimitIsAnnouncedOnlyIfItIsTooLow(String version) {
        assertThat(Warnings.texts(recover(version, 3), UnderReplicatedWarning.class))
                .anyMatch(text -> text.contains("`max_ha_assets` is 3"));
        assertThat(Warnings.texts(recover(version, 100), UnderReplicatedWarning.class))
                .isEmpty();
    }

    @Test
    void aStandInThatCannotRunAllItsReplicasIsAnnounced() {
        assertThat(Warnings.texts(recover("2.12.15", 3), UnderReplicatedWarning.StepRejected.class))
                .anyMatch(text -> text.contains("`us_1` would have 4"));
    }

    static PlanResult recover(String version, int limit) {
        ClusterFixture world = LostSite.of(version);
        Stream.of("emea_1", "emea_2", "emea_3")
                .forEach(server -> world.server(server).limits = new ServerLimits(limit, 0, 0, 0, 0, 0));
        String topology = LostSite.TEXT.replace(
                "  sync_interval: always\n",
                "  sync_interval: always\n  extra: { jetstream: { limits: { max_ha_assets: " + limit + " } } }\n");
        return LostSite.result(world, Topologies.resolve(topology), new Scenario.Recover(new SiteName("us")), null);
    }
}
