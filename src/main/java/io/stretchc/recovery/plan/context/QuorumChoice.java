package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the meta group regains its quorum after the loss of a site. The first rule that applies decides:
 *
 * <ol>
 *   <li>If it has a leader or can elect one, no technique is needed.
 *   <li>If the unreachable members outside the site are a majority, there is no plan, because they may only be
 *       partitioned and forcing a quorum would cause split-brain.
 *   <li>The technique that the operator requested is used, or refused if a running version does not support it.
 *   <li>The technique that the topology declares is used if all running versions support it.
 *   <li>The best technique of the oldest version is used. Stand-ins replace new servers if too few are declared.
 * </ol>
 *
 * @param standbys the servers that the technique starts
 * @param refusal why no technique works; if it is set, the other components have no meaning
 */
public record QuorumChoice(
        Strategy strategy,
        List<ServerModel> standbys,
        @Nullable Refusal refusal) {
    public static QuorumChoice of(PlanningContext context) {
        int reachableVotes = context.countVotes(context.reachableMembers());
        int groupSize = context.snapshot().meta().size();
        if (context.hasMetaLeader()) {
            return chosen(
                    null,
                    List.of(),
                    Messages.format(
                            "The meta group has a leader, `%s`: no quorum needs to be forced.", context.metaLeader()));
        }
        if (context.hasQuorum()) {
            return chosen(null, List.of(), Messages.format("""
                    %s of %s members answer, which is a majority: they elect a leader by themselves.""", reachableVotes, groupSize));
        }
        List<ServerName> unreachable = context.unreachableMembersOutsideSite();
        if (unreachable.size() >= Quorum.of(groupSize)) {
            return refused(Refusal.of(Reason.SURVIVORS_MISSING, """
                    %s outside the site `%s` do not answer, and they are a majority. If they are only cut off, they go on
                    without the servers that answer, and both sides would acknowledge messages.

                    Start them, or run `stretchc status TOPOLOGY` where they are.""", unreachable, context.failureScope()));
        }
        return new TechniqueSelector(context, context.version(), groupSize, reachableVotes).select();
    }

    public boolean uses(Technique technique) {
        return strategy.technique() == technique;
    }

    private static QuorumChoice chosen(@Nullable Technique technique, List<ServerModel> standbys, String reason) {
        return new QuorumChoice(new Strategy(technique, reason), standbys, null);
    }

    private static QuorumChoice refused(Refusal refusal) {
        return new QuorumChoice(new Strategy(null, ""), List.of(), refusal);
    }

    private record TechniqueSelector(
            PlanningContext context, ServerVersion version, int groupSize, int reachableVotes) {
        QuorumChoice select() {
            Technique requested = context.input().technique();
            Technique best = Technique.bestOn(version);
            if (requested != null && !worksOnAllServers(requested)) {
                return refused(Refusal.of(Reason.TECHNIQUE, """
                    The technique `%s` does not work on nats-server %s.

                    Leave `--technique` out, or give `%s`.""", requested.title(), version, best.title()));
            }
            if (requested != null) {
                return tryTechnique(requested);
            }
            Technique declared = Technique.of(context.topology().cluster().recovery());
            Technique preferred = declared != null && worksOnAllServers(declared) ? declared : best;
            QuorumChoice choice = tryTechnique(preferred);
            if (preferred == Technique.NEW_SERVERS && choice.refusal() != null) {
                QuorumChoice alternative = tryStandIns();
                return alternative.refusal() == null ? alternative : choice;
            }
            return choice;
        }

        private boolean worksOnAllServers(Technique technique) {
            return context.census().versions().stream().allMatch(technique::worksOn);
        }

        private QuorumChoice tryTechnique(Technique technique) {
            return switch (technique) {
                case ARBITER, NEW_SERVERS -> tryArbiters(technique);
                case STAND_INS -> tryStandIns();
                case RESCUE -> tryRescue();
            };
        }

        /** Both techniques start empty servers with new names. They differ in how many are needed. */
        private QuorumChoice tryArbiters(Technique technique) {
            int needed = technique.serversNeeded(version, groupSize, reachableVotes);
            List<ServerModel> arbiters = context.cluster().standbys(Role.ARBITER).stream()
                    .filter(arbiter -> !context.isSite(arbiter.site()))
                    .filter(arbiter -> !context.reachableMembers().contains(arbiter.name()))
                    .sorted(Comparator.comparing(arbiter -> !hasSurvivorIn(arbiter.site())))
                    .limit(needed)
                    .toList();
            int available = arbiters.size();
            if (available < needed) {
                return refused(Refusal.ofLiteral(
                        Reason.STANDBYS_MISSING,
                        """
                    nats-server %s needs %s empty [server with a new name|servers with new names] for a quorum of %s of %s
                    members; outside the lost site the topology declares %s [arbiter|arbiters].

                    Declare %s more under `arbiters` of a surviving site; `stretchc arbiter TOPOLOGY --site %s --count %s`
                    shows their configurations.""",
                        version,
                        needed,
                        reachableVotes,
                        groupSize,
                        available,
                        needed - available,
                        survivingSiteArgument(),
                        needed));
            }
            List<ServerName> names = ServerModel.names(arbiters);
            if (technique == Technique.ARBITER) {
                return chosen(
                        technique, arbiters, Messages.format("""
                    Up to nats-server 2.11 the vote of an empty server with a new name counts like any other: with %s, %s of
                    %s members vote.""", names, reachableVotes + needed, groupSize + needed));
            }
            return chosen(technique, arbiters, Messages.format("""
                    From nats-server 2.12.0 on, votes of empty servers count only if as many servers vote as the group has
                    members: %s survivors and %s make up for all %s members. All of them must run at the same
                    time.""", reachableVotes, names, groupSize));
        }

        /**
         * A site can be without survivors even if the plan is not about it: the operator may name all its servers as
         * lost.
         */
        private boolean hasSurvivorIn(@Nullable SiteName site) {
            return context.survivors().stream()
                    .anyMatch(server -> context.failureScopeOf(server).equals(String.valueOf(site)));
        }

        private QuorumChoice tryStandIns() {
            List<ServerName> unreachable = context.unreachableMembersOutsideSite();
            if (!unreachable.isEmpty()) {
                return refused(Refusal.of(Reason.SURVIVORS_MISSING, """
                    Stand-ins are empty servers with the names of lost ones, and %s [does|do] not answer: two stand-ins can elect
                    an empty leader while the only holder of a stream's data is down, and the data is then discarded.

                    Start [it|them] first.""", unreachable));
            }
            List<ServerName> lostMembers = context.metaMembersInSite();
            List<ServerModel> standIns = lostMembers.stream()
                    .flatMap(member -> findStandIn(member).stream())
                    .toList();
            List<ServerName> uncovered = Lists.without(lostMembers, ServerModel.names(standIns));
            if (!uncovered.isEmpty()) {
                return refused(refuseForMissingStandIns(lostMembers, uncovered));
            }
            String newNamesRemark =
                    ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(version) ? ", and ignores servers with new names" : "";
            return chosen(
                    Technique.STAND_INS, standIns, Messages.format("""
                    nats-server %s counts the vote of an empty server only if every member votes%s, so each of the %s lost members
                    needs a stand-in.""", version, newNamesRemark, lostMembers.size()));
        }

        private Optional<ServerModel> findStandIn(ServerName lostMember) {
            return context.cluster().standbys(Role.STAND_IN).stream()
                    .filter(standIn -> standIn.name().equals(lostMember) && !context.isSite(standIn.site()))
                    .findFirst();
        }

        private Refusal refuseForMissingStandIns(List<ServerName> lostMembers, List<ServerName> uncovered) {
            boolean needsOlderTopology = uncovered.stream()
                    .flatMap(server -> context.model(server).stream())
                    .anyMatch(model -> !model.isDeclared());
            String remedy = needsOlderTopology
                    ? "Plan with the topology from before, which has these servers and their stand-ins."
                    : "If the lost servers can start, start them: then there is a quorum again. Otherwise, declare the"
                            + " stand-ins under `stand_ins` of a surviving site, each with free ports: "
                            + SuggestedCommands.standInDeclaration(uncovered.get(0))
                            + ". For servers, `stretchc arbiter TOPOLOGY --site " + survivingSiteArgument()
                            + "` shows their configurations.";
            Refusal refusal =
                    Refusal.ofLiteral(Reason.STANDBYS_MISSING, """
                    nats-server %s counts the vote of an empty server only if every member votes, so each of the %s lost members
                    needs a stand-in; outside the lost site, the topology declares none for %s.

                    %s""", version, lostMembers.size(), uncovered, remedy);
            return needsOlderTopology ? refusal : refusal.withServersWithoutStandIn(uncovered);
        }

        private QuorumChoice tryRescue() {
            int votes = context.countVotes(context.votingMembers());
            if (votes < 2) {
                return refused(Refusal.of(Reason.SURVIVORS_MISSING, """
                    Only one member answers, and a rescue with a quorum of 1 was never tested.

                    Start another surviving member first."""));
            }
            return chosen(Technique.RESCUE, List.of(), Messages.format("""
                    nats-server 2.15 and later can lower the quorum for five minutes, here to %s of %s members. No further server is
                    needed.""", votes, groupSize));
        }

        /** Returns the name of a surviving site for a suggested command, or a placeholder. */
        private String survivingSiteArgument() {
            return context.survivors().stream()
                    .flatMap(server -> context.model(server).stream())
                    .findFirst()
                    .map(model -> ShellWord.quote(String.valueOf(model.site())))
                    .orElse("SITE");
        }
    }
}
