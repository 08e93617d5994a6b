package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.LiveMatch.Verdict;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ObservedConfiguration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A server whose reported settings match the plan's topology, and that had the digest {@code old} in the plan. */
class ConfigurationDriftTest {
    private static final ServerName SERVER = new ServerName("us_1");

    @Test
    void anUnchangedDigestIsNoDrift() {
        assertThat(drift("old", Verdict.UNCONFIRMED, Set.of())).isEmpty();
    }

    @Test
    void theDigestOfTheTargetIsNoDrift() {
        assertThat(drift("new", Verdict.CONFIRMED, Set.of())).isEmpty();
    }

    @Test
    void anotherDigestIsDriftEvenIfTheTargetCannotBeComputed() {
        assertThat(drift("other", Verdict.UNCONFIRMED, Set.of()))
                .singleElement()
                .asString()
                .contains("`us_1`");
    }

    @Test
    void anotherDigestIsAcceptedIfLaterStepsShowThatThePlanCausedIt() {
        assertThat(drift("other", Verdict.UNCONFIRMED, Set.of(SERVER))).isEmpty();
    }

    private static List<String> drift(String digest, Verdict verdict, Set<ServerName> configuredEarlier) {
        ClusterFixture cluster = ClusterFixture.healthy();
        cluster.server(SERVER.text()).digest = digest;
        var unchanged = new ServerChange(SERVER, "STRETCH", ServerChange.Effect.NONE, List.of(), List.of(), null);
        return new ConfigurationDrift(
                        cluster.snapshot(), Map.of(SERVER, new LiveMatch(verdict, unchanged)), configuredEarlier)
                .findChanges(List.of(new ObservedConfiguration(SERVER, "old", List.of())));
    }
}
