package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.builder.ServerSteps;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderClaim;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.StandInCondition;
import io.stretchc.recovery.steps.YoungGroups;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.stream.Stream;

/** Starts the stand-ins of a failover so that they elect no empty leader, and later lets them campaign. */
final class StandInStarts {
    private final PlanningContext context;
    private final List<ServerModel> starting;
    private final List<ServerName> all;
    private final List<String> bannedGroups;

    StandInStarts(PlanningContext context, QuorumChoice choice) {
        this.context = context;
        starting = choice.uses(Technique.STAND_INS) ? choice.standbys() : List.of();
        all = Lists.concat(context.standInsForSite(), ServerModel.names(starting));
        bannedGroups = starting.isEmpty() || context.hasMetaLeader() || !canBan()
                ? List.of()
                : YoungGroups.findEndangered(context.snapshot(), all, postponesSnapshots()).stream()
                        .flatMap(group -> Stream.ofNullable(group.name()))
                        .sorted()
                        .toList();
    }

    /** The ban must not turn a step into a manual one, or replace the topology's own route permissions. */
    private boolean canBan() {
        Lifecycle lifecycle = context.topology().lifecycle();
        return (lifecycle.kind() != Lifecycle.Kind.COMMAND
                        || !lifecycle.reload().isEmpty())
                && starting.stream()
                        .noneMatch(standIn -> standIn.extra().block("cluster").get("permissions") != null);
    }

    private boolean postponesSnapshots() {
        return !context.cluster().findPostponingMetaSnapshots().isEmpty();
    }

    void addStarts(ServerSteps steps) {
        for (ServerModel standIn : starting) {
            steps.startStandIn(standIn, bannedGroups)
                    .requires(new JetStreamEnabled(context.survivors()), new Unreachable(List.of(standIn.name())))
                    .requires(findSafeguards(standIn))
                    .irreversible()
                    .addWithReason(
                            "The stand-in takes the name and the vote of the lost server. All surviving servers must"
                                    + " be up first, or empty stand-ins could elect a stream leader and discard its data.");
        }
    }

    private List<Condition> findSafeguards(ServerModel standIn) {
        boolean isFirst = standIn.equals(starting.get(0));
        if (context.hasMetaLeader()) {
            // The log keeps growing, so its tail at the start of a stand-in is unknown.
            return isFirst
                    ? List.of(MetaSnapshotSaved.ofPresentEntries(
                            context.survivors(),
                            context.snapshot(),
                            context.cluster().findPostponingMetaSnapshots()))
                    : List.of();
        }
        var protection = new StandInCondition.YoungGroupsProtected(all, bannedGroups, postponesSnapshots());
        // Stand-ins that start before a leader has noticed its loss can leave streams without a leader (2.12.15).
        return isFirst && context.standInsForSite().isEmpty()
                ? List.of(new NoMetaLeaderClaim(), protection)
                : List.of(protection);
    }

    /** Returns the stand-ins that have a ban after the starts, also from an earlier plan. */
    List<ServerModel> findBanned() {
        Stream<ServerModel> running = context.cluster().standbys(Role.STAND_IN).stream()
                .filter(standIn -> context.standInsForSite().contains(standIn.name()))
                .filter(standIn -> context.snapshot()
                        .server(standIn.name())
                        .filter(state -> state.live().loadedFiles().showsAnyBan())
                        .isPresent());
        return Stream.concat(running, bannedGroups.isEmpty() ? Stream.empty() : starting.stream())
                .toList();
    }

    void addLiftingOfBans(ServerSteps steps) {
        findBanned()
                .forEach(standIn -> steps.liftCampaignBan(standIn)
                        .addWithReason(
                                "The streams and consumers that were created just before the loss have leaders, so"
                                        + " the stand-in can no longer replace their data."));
    }
}
