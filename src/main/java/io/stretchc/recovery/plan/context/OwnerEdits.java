package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.release.ScaleUp;
import java.util.ArrayList;
import java.util.List;

/** Formats the commands with which the owner of an account scales or moves one of its streams. */
public record OwnerEdits(PlanningContext context, StreamAssessment stream) {
    /** Returns the commands that take the stream from its configured number of replicas to another. */
    public List<String> scale(int replicas) {
        return scale(stream.replicas(), replicas);
    }

    public List<String> scale(int oldReplicas, int newReplicas) {
        return new ScaleCommands(context.version(), stream.state()).scale(oldReplicas, newReplicas, this::setReplicas);
    }

    /** Returns the commands that scale the stream down to its peers, and then up. */
    public List<String> scaleDownAndUp(int peers, int replicas) {
        return Lists.concat(List.of(scaleDown(peers)), scale(peers, replicas));
    }

    public String scaleDown(int replicas) {
        return setReplicas(Math.min(replicas, stream.replicas()));
    }

    private String setReplicas(int replicas) {
        return edit(List.of("--replicas=" + replicas), stream.tags(), replicas);
    }

    public String move(List<String> tags) {
        return move(tags, stream.replicas());
    }

    private String move(List<String> tags, int replicas) {
        return edit(tags.isEmpty() ? List.of("--tag=") : CliCommands.tagOptions(tags), tags, replicas);
    }

    /** Returns the commands that give a stream its second replica, move it once that is current, and add the others. */
    public List<String> growAndMove(List<String> tags, int replicas) {
        var scaling = new ScaleCommands(context.version(), stream.state());
        var commands = new ArrayList<>(scale(1, ScaleUp.INTERIM_REPLICAS));
        if (scaling.needsApply(1, ScaleUp.INTERIM_REPLICAS)) {
            return commands;
        }
        commands.add(scaling.awaitSecondReplicas());
        commands.add(move(tags, ScaleUp.INTERIM_REPLICAS));
        if (replicas > ScaleUp.INTERIM_REPLICAS) {
            commands.add(edit(List.of("--replicas=" + replicas), tags, replicas));
        }
        return commands;
    }

    private String edit(List<String> options, List<String> newTags, int newReplicas) {
        String config = stream.state().config().json();
        ManualUpdate update = OriginalPlacement.isRecorded(context.hasDeclaredPlacement(stream), context.version())
                ? ManualUpdate.recordingHome(config, newTags, newReplicas)
                : ManualUpdate.preserving(config);
        return CliCommands.forOwner("edit -f", Lists.concat(options, update.options()), stream.name());
    }
}
