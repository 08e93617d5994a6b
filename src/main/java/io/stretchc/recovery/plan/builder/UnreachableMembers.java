package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import java.util.List;

/**
 * The members of the meta group that are down, but not declared lost. A plan for the lost ones neither removes nor
 * starts them.
 */
public record UnreachableMembers(PlanningContext context, List<ServerName> lost) {
    /**
     * Warns of what stays unhealthy, and exempts it from the verification, which must be added afterwards.
     *
     * @param command what repairs the streams when these members are up
     */
    public void announce(ClusterSteps steps, PlanFindings findings, String command) {
        List<ServerName> members = Lists.without(
                        context.unreachableMembersOutsideSite(),
                        Lists.concat(lost, context.offlineClusters().servers()))
                .stream()
                .filter(member -> context.model(member).isPresent())
                .toList();
        if (members.isEmpty()) {
            return;
        }
        steps.allowUnreachable(members);
        findings.warn(new ObservationWarning.StreamsAwaitMembers(members, command));
        // Only the meta leader lists a stream without a reachable replica, and only to the stream's own account.
        if (!context.hasMetaLeader()
                || !context.input().accountsWithoutCredentials().isEmpty()) {
            findings.warn(new ObservationWarning.StreamsOnUnreachableMembersUnlisted(
                    members, /* mayBeOutvoted= */ lost.size() > 1));
        }
    }
}
