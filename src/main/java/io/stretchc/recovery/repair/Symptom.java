package io.stretchc.recovery.repair;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.checks.KnownDefect;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.steps.RepairAction;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/**
 * An occurrence of a {@link Defect} that {@code status} and {@code verify} report. It must be equal in consecutive
 * examinations for as long as the defect lasts.
 *
 * @param consumer empty if it concerns the stream itself
 * @param text a sentence with the impact and the cause
 * @param remedy the actions with which {@code apply} would repair it; empty if there are none
 */
public record Symptom(StreamId stream, String consumer, Invariant invariant, String text, List<RepairAction> remedy) {
    /** Returns the symptom with the commands that perform its actions. */
    public KnownDefect toKnownDefect(CliCommands cli, ClusterSnapshot snapshot) {
        List<String> commands = stream.in(snapshot).stream()
                .flatMap(state -> remedy.stream().flatMap(action -> action.manualCommands(cli, state).stream()))
                .toList();
        return new KnownDefect(stream.account(), stream.name(), consumer, invariant, text, commands);
    }
}
