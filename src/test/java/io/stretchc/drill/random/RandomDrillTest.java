package io.stretchc.drill.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RandomDrillTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(Topologies.STRETCH);
    private static final List<RandomDrill> MANY = LongStream.range(0, 500)
            .mapToObj(seed -> RandomDrill.of(TOPOLOGY, seed))
            .toList();

    @Test
    void theSameSeedIsTheSameNight() {
        assertThat(RandomDrill.of(TOPOLOGY, 7)).isEqualTo(MANY.get(7));
        assertThat(MANY).doesNotHaveDuplicates();
    }

    @Test
    void halfOfTheServersOrMoreSurvive() {
        assertThat(MANY).allSatisfy(night -> {
            List<ServerModel> voters =
                    FailureScope.in(TOPOLOGY, night.lost()).backbone().voters();
            long lost =
                    voters.stream().filter(v -> night.lost().equals(v.site())).count();
            assertThat(lost).isBetween(1L, voters.size() / 2L);
        });
    }

    @Test
    void onlyALostServerReturnsLateAndOnlySurvivorsFailLater() {
        assertThat(MANY).allSatisfy(night -> {
            List<String> lost = FailureScope.in(TOPOLOGY, night.lost()).backbone().voters().stream()
                    .filter(v -> night.lost().equals(v.site()))
                    .map(v -> v.name().text())
                    .toList();
            assertThat(night.troubles())
                    .allSatisfy(
                            t -> assertThat(lost.contains(t.target())).isEqualTo(t.kind() == Trouble.Kind.LATE_RETURN));
        });
    }

    @Test
    void aStreamThatIsDeletedWasThere() {
        assertThat(MANY)
                .allSatisfy(night -> assertThat(night.streams())
                        .extracting(RandomDrillStream::name)
                        .containsAll(night.troubles().stream()
                                .filter(t -> t.kind() == Trouble.Kind.DELETE_STREAM)
                                .map(Trouble::target)
                                .toList()));
    }

    @Test
    void everyKindOfLossStreamAndTroubleComesUp() {
        assertThat(MANY).extracting(RandomDrill::forGood).contains(true, false);
        assertThat(MANY).extracting(RandomDrill::wiped).contains(true, false);
        assertThat(MANY).extracting(n -> n.lost().text()).contains("us", "emea").anyMatch(l -> l.contains(","));
        assertThat(MANY)
                .flatExtracting(RandomDrill::streams)
                .extracting(RandomDrillStream::kind)
                .contains(RandomDrillStream.Kind.values());
        assertThat(MANY)
                .flatExtracting(RandomDrill::troubles)
                .extracting(Trouble::kind)
                .contains(Trouble.Kind.values());
    }

    @Test
    void disksAreWipedOnlyWhenTheirServersAreGivenUp() {
        assertThat(MANY).filteredOn(RandomDrill::wiped).allMatch(RandomDrill::forGood);
    }

    @Test
    void everyKindOfChangeComesUpAndASiteIsLostInTheMiddleOfSome() {
        List<RandomDrill> planned = MANY.stream().filter(RandomDrill::planned).toList();

        assertThat(planned)
                .flatExtracting(RandomDrill::changes)
                .extracting(RandomDrill.Change::kind)
                .contains(TopologyChange.values());
        assertThat(planned)
                .flatExtracting(RandomDrill::troubles)
                .filteredOn(t -> t.kind() == Trouble.Kind.LOSE_SITE)
                .extracting(t -> t.seconds() > 0)
                .contains(true, false);
    }

    @Test
    void aNightOfChangesBeginsWithAValidTopology() {
        ServerVersion version = Objects.requireNonNull(TOPOLOGY.backbone().version());
        SourceNode declared = Topologies.document(Topologies.STRETCH).root();

        assertThat(MANY)
                .filteredOn(RandomDrill::planned)
                .extracting(n -> {
                    var draft = new TopologyDraft(declared);
                    draft.declare(n.streams(), version);
                    return draft.toString();
                })
                .allSatisfy(text -> assertThat(Topologies.check(text)).noneMatch(d -> d.severity() == Severity.ERROR));
    }

    @Test
    void aKindOfTroubleCanBeLeftOut() {
        assertThat(MANY)
                .map(n -> n.without(Trouble.Kind.FULL_DISK))
                .flatExtracting(RandomDrill::troubles)
                .extracting(Trouble::kind)
                .contains(Trouble.Kind.PAUSE)
                .doesNotContain(Trouble.Kind.FULL_DISK);
    }
}
