package io.stretchc.recovery.stages;

import io.stretchc.compiler.resolve.IntermediateConfiguration;
import java.util.List;
import java.util.Optional;

/**
 * The two stages between which streams are hidden from clients.
 *
 * @param canEndEarly whether the second only makes them available, so that it may also follow a replacement that has failed
 */
public record HidingStages(Stage hide, Stage reveal, boolean canEndEarly) {
    /** Returns those around the stage of a replacement; empty if no stream is hidden then. */
    public static Optional<HidingStages> around(StagedPlan plan, Stage replacing) {
        List<Stage> stages = plan.stages();
        int position = stages.indexOf(replacing);
        Optional<Stage> before = stages.subList(0, position).stream()
                .filter(stage -> stage.plan() != null)
                .reduce((earlier, later) -> later);
        Optional<Stage> after = stages.stream()
                .skip(position)
                .filter(stage -> stage.plan() != null)
                .findFirst();
        return before.map(Stage::plan)
                .map(configuring -> configuring.topology().intermediate())
                .filter(configuration -> !configuration.hiddenStreams().isEmpty())
                .map(configuration -> new HidingStages(
                        before.orElseThrow(),
                        after.orElseThrow(),
                        configuration.equals(IntermediateConfiguration.hiding(configuration.hiddenStreams()))));
    }
}
