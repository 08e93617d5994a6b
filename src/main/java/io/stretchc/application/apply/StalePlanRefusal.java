package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;

import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the error for a plan that has not begun and does not match the cluster. An unreachable server explains many
 * differences at once, so it is reported instead of them.
 *
 * @param commandArguments what suggested commands end with: the topology file and the connection options
 */
record StalePlanRefusal(Plan plan, ClusterSnapshot snapshot, String commandArguments) {
    private static final int MAX_LISTED_STREAMS = 8;

    /** For a plan that the planner would now create differently. */
    ApplyFailure ofDifferences(List<String> differences) {
        return findUnreachableServers().orElseGet(() -> ApplyFailure.stale(Reason.PLAN_STALE, differences));
    }

    /** For a plan that the planner would now refuse. Only the first remedy is given; it may resolve the others. */
    ApplyFailure ofRefusals(List<Refusal> refusals) {
        return findUnreachableServers()
                .orElseGet(() -> ApplyFailure.refused(
                        Reason.PLAN_NO_LONGER_POSSIBLE,
                        """
                    the plan is stale: the current state of the cluster does not allow it

                    No changes were made. Problems:%s

                    %s""",
                        ApplyFailure.formatList(
                                refusals.stream().map(Refusal::problem).toList()),
                        refusals.get(0).suggestedRemedy().render(commandArguments)));
    }

    private Optional<ApplyFailure> findUnreachableServers() {
        List<ServerName> required = requiredServers();
        List<ServerName> unreachable = required.stream()
                .filter(server -> snapshot.server(server).isEmpty())
                .toList();
        if (unreachable.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ApplyFailure.refused(
                Reason.REQUIRED_SERVER_UNREACHABLE,
                """
                    cannot apply the plan: %s %s unreachable

                    The plan needs %s [server|servers] to be up. No changes were made.%s

                    Start %s, then run this command again.%s""",
                StepLabels.servers(unreachable),
                unreachable.size() == 1 ? "is" : "are",
                required.size(),
                describeUnderReplicatedStreams(unreachable),
                unreachable,
                mayHaveStopped(unreachable)
                        ? "\nTo resume an interrupted apply, pass its journal: --journal FILE"
                        : ""));
    }

    private List<ServerName> requiredServers() {
        return plan.steps().stream()
                .filter(step -> step.action().is(CHECKS_REACHABILITY))
                .flatMap(step -> step.after().stream())
                .flatMap(condition -> condition.reachableServers().stream())
                .distinct()
                .toList();
    }

    /** Returns whether an interrupted run of this plan could have left one of the servers down. */
    private boolean mayHaveStopped(List<ServerName> servers) {
        return plan.steps().stream()
                .map(Step::action)
                .flatMap(action ->
                        Stream.concat(action.restartedServers().stream(), Stream.ofNullable(action.stoppedServer())))
                .anyMatch(servers::contains);
    }

    private String describeUnderReplicatedStreams(List<ServerName> unreachable) {
        var safety = new RestartSafety(snapshot, List.of());
        List<String> streams = snapshot.streams().stream()
                .filter(stream -> unreachable.stream().anyMatch(stream::hasMember))
                .map(stream -> Messages.format(
                        "`%s` (%s/%s)",
                        StreamId.of(stream).path(),
                        safety.impactOn(stream).reachablePeers(),
                        stream.members().size()))
                .toList();
        return streams.isEmpty()
                ? ""
                : "\nUnder-replicated streams: "
                        + Messages.joinAbbreviated(streams, MAX_LISTED_STREAMS, MAX_LISTED_STREAMS);
    }
}
