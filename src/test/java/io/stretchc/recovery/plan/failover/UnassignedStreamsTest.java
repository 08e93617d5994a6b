package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.PlanVerifier;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The survivors of a power failure lack the assignment of {@code foo} (one replica left) or {@code em2} (two). */
final class UnassignedStreamsTest {
    private static final String RISK = "empty leader";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.14.10", "2.15.3"})
    void aFailoverIsProvenAlthoughThePeersOfAStreamAreUnknown(String version) {
        for (String stream : List.of("foo", "em2")) {
            assertThat(LostSite.ids(provenFailover(version, stream, List.of()))).contains("await-APP-" + stream);
            assertThat(provenFailover(version, stream, List.of("APP")).steps()).isNotEmpty();
        }
    }

    @Test
    void standInsThatAreAMajorityOfThePeersPutTheMessagesAtRisk() {
        Plan plan = provenFailover("2.12.15", "foo", List.of());

        assertThat(plan.losses())
                .filteredOn(loss -> loss.reason().contains(RISK))
                .extracting(loss -> loss.id().path())
                .containsExactly("APP/foo");
        assertThat(plan.warnings().toString()).contains("Stop the publishers of `APP/foo`");
    }

    @Test
    void survivorsThatAreAMajorityKeepTheMessages() {
        assertThat(provenFailover("2.12.15", "em2", List.of()).losses())
                .noneMatch(loss -> loss.reason().contains(RISK));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.3"})
    void otherTechniquesStartNoEmptyPeerOfTheStream(String version) {
        assertThat(provenFailover(version, "foo", List.of()).losses())
                .noneMatch(loss -> loss.reason().contains(RISK));
    }

    private static Plan provenFailover(String version, String unassigned, List<String> accountsWithoutCredentials) {
        ClusterSnapshot lost = LostSite.of(version).snapshot();
        List<StreamState> streams = lost.streams().stream()
                .map(stream -> stream.name().equals(unassigned) ? withoutAssignment(stream) : stream)
                .toList();
        var input = new PlanInput(
                        LostSite.RICH,
                        LostSite.SOURCE,
                        lost.with(lost.servers(), lost.meta(), streams),
                        "sha256:s",
                        null,
                        new TreeMap<>(),
                        List.of())
                .withoutCredentialsFor(new TreeSet<>(accountsWithoutCredentials));
        return LostSite.planned(
                new PlanVerifier().verify(input, Planner.plan(input, new Scenario.Recover(new SiteName("us")))));
    }

    private static StreamState withoutAssignment(StreamState stream) {
        return stream.with(
                stream.members().stream()
                        .filter(member -> stream.replicaOn(member.name()).isPresent())
                        .toList(),
                List.of(),
                new StreamState.Live(
                        null, null, stream.live().replicas(), null, List.of(), null, /* unassigned= */ true));
    }
}
