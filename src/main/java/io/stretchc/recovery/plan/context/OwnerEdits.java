package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.recovery.manual.CliCommands;
import java.util.List;

/** Formats the commands with which the owner of an account scales or moves one of its streams. */
public record OwnerEdits(PlanningContext context, StreamAssessment stream) {
    public String scale(int replicas) {
        return edit(List.of("--replicas=" + replicas), stream.tags(), replicas);
    }

    public String move(List<String> tags) {
        return edit(tags.isEmpty() ? List.of("--tag=") : CliCommands.tagOptions(tags), tags, stream.replicas());
    }

    private String edit(List<String> options, List<String> newTags, int newReplicas) {
        String config = stream.state().config().json();
        ManualUpdate update = OriginalPlacement.isRecorded(context.hasDeclaredPlacement(stream), context.version())
                ? ManualUpdate.recordingHome(config, newTags, newReplicas)
                : ManualUpdate.preserving(config);
        return CliCommands.forOwner("edit -f", Lists.concat(options, update.options()), stream.name());
    }
}
