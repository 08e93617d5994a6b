package io.stretchc.recovery.plan.builder;

import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.List;

/** Formats the commands with which the owner of an account changes one of its streams after a plan. */
public record OwnerCommands(PlanningContext context, StreamAssessment stream) {
    public String scale(int replicas) {
        return edit(List.of("--replicas=" + replicas), stream.tags(), replicas);
    }

    public String move(List<String> tags) {
        return edit(tags.isEmpty() ? List.of("--tag=") : CliCommands.tagOptions(tags), tags, stream.replicas());
    }

    /** Leaves it to the owner to replace peers that are not members of the meta group. */
    public void leaveStalePeers(PlanFindings findings, List<ServerName> stalePeers) {
        List<String> commands = stalePeers.stream()
                .map(peer -> CliCommands.forOwner("cluster peer-remove -f", List.of(), stream.name(), peer.text()))
                .toList();
        findings.leaveToOwner(
                stream.id(),
                stream.hasQuorum() ? OwnerTask.State.UNDER_REPLICATED : OwnerTask.State.UNAVAILABLE,
                "Removed servers are still among its peers. Replacing them needs the account's"
                        + " credentials; wait for each new replica.",
                commands);
    }

    /** Leaves it to the owner to add the peers that the stream lacks, which nats-server does only from 2.15 on. */
    public void leaveMissingPeers(PlanFindings findings) {
        findings.leaveToOwner(
                stream.id(),
                OwnerTask.State.UNDER_REPLICATED,
                "It has fewer peers than replicas. Scaling it down and up adds them, and needs the"
                        + " account's credentials.",
                List.of(scale(stream.peers().size()), scale(stream.replicas())));
    }

    public String stepDown() {
        return CliCommands.forOwner("cluster step-down -f", List.of(), stream.name());
    }

    private String edit(List<String> options, List<String> newTags, int newReplicas) {
        String config = stream.state().config().json();
        ManualUpdate update = OriginalPlacement.isRecorded(context.hasDeclaredPlacement(stream), context.version())
                ? ManualUpdate.recordingHome(config, newTags, newReplicas)
                : ManualUpdate.preserving(config);
        return CliCommands.forOwner("edit -f", Lists.concat(options, update.options()), stream.name());
    }
}
