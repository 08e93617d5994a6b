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
    private static final List<RandomDrill> DRILLS = LongStream.range(0, 500)
            .mapToObj(seed -> RandomDrill.of(TOPOLOGY, seed))
            .toList();

    @Test
    void sameSeedGivesTheSameDrill() {
        assertThat(RandomDrill.of(TOPOLOGY, 7)).isEqualTo(DRILLS.get(7));
        assertThat(DRILLS).doesNotHaveDuplicates();
    }

    @Test
    void atLeastHalfOfTheVotersSurvive() {
        assertThat(DRILLS).allSatisfy(drill -> {
            List<ServerModel> voters = FailureScope.regroupIfKnown(TOPOLOGY, drill.lostScope())
                    .backbone()
                    .voters();
            long lost = voters.stream()
                    .filter(v -> drill.lostScope().equals(v.site()))
                    .count();
            assertThat(lost).isBetween(1L, voters.size() / 2L);
        });
    }

    @Test
    void lateReturnTargetsLostServersAndOtherFaultsDoNot() {
        assertThat(DRILLS).allSatisfy(drill -> {
            List<String> lost = FailureScope.regroupIfKnown(TOPOLOGY, drill.lostScope()).backbone().voters().stream()
                    .filter(v -> drill.lostScope().equals(v.site()))
                    .map(v -> v.name().text())
                    .toList();
            assertThat(drill.faults())
                    .allSatisfy(t -> assertThat(lost.contains(t.target()))
                            .isEqualTo(t.kind() == InjectedFault.Kind.LATE_RETURN));
        });
    }

    @Test
    void streamDeletedByAFaultIsCreatedFirst() {
        assertThat(DRILLS)
                .allSatisfy(drill -> assertThat(drill.streams())
                        .extracting(RandomDrillStream::name)
                        .containsAll(drill.faults().stream()
                                .filter(t -> t.kind() == InjectedFault.Kind.DELETE_STREAM)
                                .map(InjectedFault::target)
                                .toList()));
    }

    @Test
    void everyKindOfLossStreamAndFaultOccurs() {
        assertThat(DRILLS).extracting(RandomDrill::permanentLoss).contains(true, false);
        assertThat(DRILLS).extracting(RandomDrill::disksWiped).contains(true, false);
        assertThat(DRILLS)
                .extracting(n -> n.lostScope().text())
                .contains("us", "emea")
                .anyMatch(l -> l.contains(","));
        assertThat(DRILLS)
                .flatExtracting(RandomDrill::streams)
                .extracting(RandomDrillStream::kind)
                .contains(RandomDrillStream.Kind.values());
        assertThat(DRILLS)
                .flatExtracting(RandomDrill::faults)
                .extracting(InjectedFault::kind)
                .contains(InjectedFault.Kind.values());
    }

    @Test
    void disksAreWipedOnlyInAPermanentLoss() {
        assertThat(DRILLS).filteredOn(RandomDrill::disksWiped).allMatch(RandomDrill::permanentLoss);
    }

    @Test
    void everyKindOfChangeOccursAndSomeLoseASite() {
        List<RandomDrill> planned =
                DRILLS.stream().filter(RandomDrill::plannedChange).toList();

        assertThat(planned)
                .flatExtracting(RandomDrill::changes)
                .extracting(RandomDrill.Change::kind)
                .contains(TopologyChange.values());
        assertThat(planned)
                .flatExtracting(RandomDrill::faults)
                .filteredOn(t -> t.kind() == InjectedFault.Kind.LOSE_SITE)
                .extracting(t -> t.durationSeconds() > 0)
                .contains(true, false);
    }

    @Test
    void plannedChangeDrillBeginsWithAValidTopology() {
        ServerVersion version = Objects.requireNonNull(TOPOLOGY.backbone().version());
        SourceNode declared = Topologies.document(Topologies.STRETCH).root();

        assertThat(DRILLS)
                .filteredOn(RandomDrill::plannedChange)
                .extracting(n -> {
                    var draft = new TopologyDraft(declared);
                    draft.declare(n.streams(), version);
                    return draft.toString();
                })
                .allSatisfy(text -> assertThat(Topologies.check(text)).noneMatch(d -> d.severity() == Severity.ERROR));
    }

    @Test
    void withoutRemovesOnlyTheGivenKindOfFault() {
        assertThat(DRILLS)
                .map(n -> n.without(InjectedFault.Kind.FULL_DISK))
                .flatExtracting(RandomDrill::faults)
                .extracting(InjectedFault::kind)
                .contains(InjectedFault.Kind.PAUSE)
                .doesNotContain(InjectedFault.Kind.FULL_DISK);
    }
}
