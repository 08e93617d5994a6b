package io.stretchc.recovery.run.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.simulate.BarePlans;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ParallelGroupTest {
    @Test
    void aStreamAndItsMirrorsShareAChain() {
        assertThat(chains(move("copy"), move("origin"), move("other"), resume("origin", "copy")))
                .containsExactly(List.of("copy", "origin", "origin"), List.of("other"));
    }

    @Test
    void streamsThatSourceFromEachOtherInACycleShareAChain() {
        assertThat(chains(move("a"), move("b"), resume("a", "b"), resume("b", "a")))
                .containsExactly(List.of("a", "b", "a", "b"));
    }

    @Test
    void aStageCreatesAStreamAgainWithoutWaitingForOtherDeletions() {
        List<Step> steps = BarePlans.steps(List.of(
                new DeleteStream(id("a"), List.of()),
                new DeleteStream(id("b"), List.of()),
                new StreamAction.CreateStream(id("a"), 1, List.of()),
                new StreamAction.RestoreStream(id("b"), 1, List.of(), new Backup("APP/b", "", "", 1, 1, 1, 1))));

        assertThat(ParallelGroup.partition(steps, Engine.ConsumerOrder.INDEPENDENT))
                .map(group -> names(group.chains()))
                .containsExactly(List.of(List.of("a", "a"), List.of("b", "b")));
        assertThat(ParallelGroup.partition(steps)).hasSize(3);
    }

    private static StreamId id(String stream) {
        return new StreamId("APP", stream);
    }

    private static Action move(String stream) {
        return new MoveStream(id(stream), List.of("ha:1"));
    }

    private static Action resume(String stream, String copying) {
        return new ResumeSourcing(id(stream), List.of(copying));
    }

    private static List<List<String>> chains(Action... actions) {
        return names(group(actions).chains());
    }

    private static ParallelGroup group(Action... actions) {
        return ParallelGroup.partition(BarePlans.steps(List.of(actions))).get(0);
    }

    /** The streams of each chain. */
    private static List<List<String>> names(List<List<Step>> chains) {
        return chains.stream()
                .map(c -> c.stream()
                        .map(s -> Objects.requireNonNull(s.action().stream()).name())
                        .toList())
                .toList();
    }
}
