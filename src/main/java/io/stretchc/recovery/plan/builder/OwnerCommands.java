package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.context.OwnerEdits;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.List;

/** Records the repairs of a stream that a plan leaves to the owner of its account. */
public record OwnerCommands(PlanningContext context, StreamAssessment stream) {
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

    /** Leaves it to the owner to add peers to those that stay, which nats-server does only from 2.15 on. */
    public void leaveMissingPeers(PlanFindings findings, int stayingPeers) {
        findings.leaveToOwner(
                stream.id(),
                OwnerTask.State.UNDER_REPLICATED,
                "It has fewer peers than replicas. Scaling it down and up adds them, and needs the"
                        + " account's credentials.",
                edits().scaleDownAndUp(stayingPeers, stream.replicas()));
    }

    /** Leaves it to the owner to scale a stream without a quorum, in which no peer can be replaced. */
    public void leaveWithoutQuorum(PlanFindings findings, int possibleReplicas) {
        int holders = stream.holders().size();
        findings.leaveToOwner(
                stream.id(),
                OwnerTask.State.UNAVAILABLE,
                "Too few of its peers are left to elect a leader. Scaling it down to them needs the"
                        + " account's credentials.",
                possibleReplicas > holders
                        ? edits().scaleDownAndUp(holders, possibleReplicas)
                        : List.of(edits().scaleDown(holders)));
    }

    private OwnerEdits edits() {
        return new OwnerEdits(context, stream);
    }

    /** Records that no command can give the stream its replicas yet. */
    public void leaveUntilServersJoin(PlanFindings findings) {
        findings.leaveToOwner(
                stream.id(),
                OwnerTask.State.UNDER_REPLICATED,
                "Too few servers match the placement. It lacks replicas until more of them join.",
                List.of());
    }

    public String stepDown() {
        return CliCommands.forOwner("cluster step-down -f", List.of(), stream.name());
    }
}
