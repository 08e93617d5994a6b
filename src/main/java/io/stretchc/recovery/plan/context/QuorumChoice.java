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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the meta group regains its quorum after the loss of a site. The first rule that applies decides:
 *
 * <ol>
 *   <li>If stand-ins already run for some of the lost members, the others get theirs too, provided that they have one.
 *   <li>If it has a leader or can elect one, no technique is needed.
 *   <li>If the unreachable members outside the site are a majority, there is no plan, because they may only be
 *       partitioned and forcing a quorum would cause split-brain.
 *   <li>The technique that the operator requested is used, or refused if a running version does not support it.
 *   <li>The technique that the topology declares is used if all running versions support it.
 *   <li>The best technique of the oldest version is used. Stand-ins replace new servers if too few are declared.
 * </ol>
 *
 * <p>The peers of an offline cluster are never removed, and get no stand-ins, which would bring its streams back empty.
 * If the others are no quorum, they need {@link #findStayingArbiters arbiters that stay}.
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
        var selector = new TechniqueSelector(context, context.version(), groupSize, reachableVotes);
        if (selector.areStandInsPartlyStarted()) {
            return selector.tryStandIns();
        }
        if (context.hasMetaLeader()) {
            return chosen(
                    null,
                    List.of(),
                    Messages.format("The meta group has a quorum, and its leader is `%s`.", context.metaLeader()));
        }
        if (context.hasQuorum()) {
            return chosen(null, List.of(), Messages.format("""
                %s/%s peers of the meta group are up. That is a quorum, so they elect a leader without help.""", reachableVotes, groupSize));
        }
        List<ServerName> unreachable = context.unreachableMembersOutsideSite();
        if (Quorum.isReached(unreachable.size(), groupSize)) {
            return refused(Refusal.of(
                    Reason.SURVIVORS_MISSING,
                    """
                A failover could cause split-brain. Apart from %s, a majority of the meta group is unreachable:
                %s. If these servers are only partitioned, both sides would accept writes.

                Start them, or run `stretchc status TOPOLOGY` from their side of the network. If they are permanently
                lost too, run %s.""",
                    context.describeScope(),
                    unreachable,
                    SuggestedCommands.declareLostToo(context, unreachable)));
        }
        return selector.select();
    }

    /** Returns whether a version can restore the quorum without stand-ins, which take the names of the absent servers. */
    public static boolean hasTemporaryFailover(ServerVersion version) {
        return Technique.bestOn(version) != Technique.STAND_INS;
    }

    /** Returns how many arbiters must join after the technique, so that the quorum lasts while offline peers stay. */
    public int countStayingArbiters(PlanningContext context) {
        if (context.keptMembers().isEmpty()) {
            return 0;
        }
        int size = context.countVotes(context.metaMembers())
                - context.lostMembers().size()
                + standbys.size();
        return Quorum.countMissingMembers(context.countVotes(context.reachableMembers()) + standbys.size(), size);
    }

    /** Returns the arbiters for {@link #countStayingArbiters}; fewer if the surviving sites do not have enough. */
    public List<ServerModel> findStayingArbiters(PlanningContext context) {
        return new TechniqueSelector(context, context.version(), 0, 0)
                .findStandbys(Role.ARBITER)
                .filter(arbiter -> !context.metaMembers().contains(arbiter.name()) && !standbys.contains(arbiter))
                .limit(countStayingArbiters(context))
                .toList();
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
                The technique `%s` is not supported on nats-server %s.

                Omit `--technique`, or pass `%s`.""", requested, version, best));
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

        boolean areStandInsPartlyStarted() {
            return !context.standInsForSite().isEmpty()
                    && !context.lostMembers().isEmpty()
                    && context.lostMembers().stream()
                            .allMatch(member -> findStandIn(member).isPresent());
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
            List<ServerModel> declared = findStandbys(Role.ARBITER)
                    .filter(arbiter -> !context.metaMembers().contains(arbiter.name()))
                    .toList();
            int removed = Math.min(declared.size(), countRemovedArbiters(technique));
            int reusable = ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(version) ? removed : 0;
            List<ServerModel> arbiters = Stream.concat(
                            declared.stream().skip(removed), declared.stream().limit(reusable))
                    .limit(needed)
                    .toList();
            int available = arbiters.size();
            if (available < needed && removed > reusable) {
                return refused(Refusal.ofLiteral(
                        Reason.STANDBYS_MISSING,
                        """
                Not enough arbiters to restore the quorum. An earlier failover may have removed %s, and nats-server
                %s does not admit a removed name again.

                Add %s with [a new name|new names] after the others under `arbiters` of a surviving site, and compile.""",
                        ServerModel.names(declared.subList(0, removed)),
                        version,
                        needed - available));
            }
            if (available < needed) {
                return refused(Refusal.ofLiteral(
                        Reason.STANDBYS_MISSING,
                        """
                Not enough arbiters to restore the quorum. With %s/%s peers up, nats-server %s needs %s, but the
                surviving sites declare %s.

                Add %s under `arbiters` of a surviving site. `stretchc arbiter TOPOLOGY --site %s --count %s`
                generates the configurations.""",
                        reachableVotes,
                        groupSize,
                        version,
                        needed,
                        available,
                        needed - available,
                        survivingSiteArgument(),
                        needed));
            }
            List<ServerName> names = ServerModel.names(arbiters);
            if (technique == Technique.ARBITER) {
                return chosen(
                        technique, arbiters, Messages.format("""
                The quorum is restored by starting %s as [an arbiter|arbiters]: %s/%s peers of the meta group
                are then up.""", names, reachableVotes + needed, groupSize + needed));
            }
            return chosen(technique, arbiters, Messages.format("""
                The quorum is restored by starting %s. From nats-server 2.12.0, empty servers can vote only if
                the voters equal the size of the meta group (%s), so they and all %s surviving peers must be up
                at the same time.""", names, groupSize, reachableVotes));
        }

        /** Returns how many arbiters the failover from the servers that are absent has needed. No server reports that. */
        private int countRemovedArbiters(Technique technique) {
            List<ServerName> absent = Lists.without(context.declaredVoters(), context.metaMembers());
            int sizeBefore = groupSize + context.filterUnreachable(absent).size();
            return Quorum.isReached(groupSize, sizeBefore)
                    ? 0
                    : technique.serversNeeded(version, sizeBefore, groupSize);
        }

        private boolean wasLostEarlier(@Nullable SiteName site) {
            List<ServerName> servers =
                    context.topology().site(site).map(context::declaredVoters).orElse(List.of());
            return !servers.isEmpty()
                    && servers.stream()
                            .allMatch(server -> context.isRunningStandIn(server)
                                    || (!context.isMetaMember(server)
                                            && !context.isRunning(server)
                                            && context.reachableReplacements(server)
                                                    .isEmpty()));
        }

        /** Returns the standbys outside lost sites, those of sites with survivors first. */
        private Stream<ServerModel> findStandbys(Role role) {
            return context.cluster().standbys(role).stream()
                    .filter(standby -> standby.role() != Role.ARBITER
                            || !context.offlineClusters().names().contains(standby.cluster()))
                    .filter(standby -> !context.isSite(standby.site()) && !wasLostEarlier(standby.site()))
                    .sorted(Comparator.comparing(standby -> !hasSurvivorIn(standby.site())));
        }

        /**
         * A site can be without survivors even if the plan is not about it: the operator may name all its servers as
         * lost.
         */
        private boolean hasSurvivorIn(@Nullable SiteName site) {
            return context.survivors().stream()
                    .anyMatch(server -> context.failureScopeOf(server).equals(String.valueOf(site)));
        }

        QuorumChoice tryStandIns() {
            if (!context.offlineClusters().isEmpty()) {
                return refused(Refusal.of(
                        Reason.TECHNIQUE,
                        """
                        The meta quorum cannot be restored without %s. nats-server %s would need stand-ins for its
                        servers, which bring its streams back empty. The streams of the other clusters keep working.
                        Start %s with [its store|their stores], on other machines if necessary. To prevent this, add a
                        third cluster, or upgrade to nats-server 2.15.""",
                        context.offlineClusters().describe(),
                        version,
                        context.offlineClusters().peers()));
            }
            List<ServerName> unreachable = context.unreachableMembersOutsideSite();
            if (!unreachable.isEmpty()) {
                return refused(Refusal.of(
                        Reason.SURVIVORS_MISSING,
                        """
                Cannot start stand-ins while %s [is|are] unreachable. The empty stand-ins could elect a stream
                leader without the server that has the data, which is then discarded.

                Start [it|them], then run this command again. If [it is|they are] permanently lost too, run %s.""",
                        unreachable,
                        SuggestedCommands.declareLostToo(context, unreachable)));
            }
            List<ServerName> lostMembers = context.lostMembers();
            List<ServerModel> standIns = lostMembers.stream()
                    .flatMap(member -> findStandIn(member).stream())
                    .toList();
            List<ServerName> uncovered = Lists.without(lostMembers, ServerModel.names(standIns));
            if (!uncovered.isEmpty()) {
                return refused(refuseForMissingStandIns(lostMembers, uncovered));
            }
            if (!context.standInsForSite().isEmpty()) {
                return chosen(
                        Technique.STAND_INS,
                        standIns,
                        Messages.format(
                                "Stand-ins already run for %s, and are still missing for %s.",
                                context.standInsForSite(), lostMembers));
            }
            String newNamesRemark =
                    ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(version) ? " Arbiters do not work on this version." : "";
            return chosen(
                    Technique.STAND_INS, standIns, Messages.format("""
                The quorum is restored with %s [stand-in|stand-ins]: an empty standby server takes the name of
                each lost peer. On nats-server %s, empty servers help to elect a leader only while all peers
                are up, so every stand-in must start.%s""", lostMembers.size(), version, newNamesRemark));
        }

        private Optional<ServerModel> findStandIn(ServerName lostMember) {
            return findStandbys(Role.STAND_IN)
                    .filter(standIn -> standIn.name().equals(lostMember))
                    .findFirst();
        }

        private Refusal refuseForMissingStandIns(List<ServerName> lostMembers, List<ServerName> uncovered) {
            boolean needsOlderTopology = uncovered.stream()
                    .flatMap(server -> context.model(server).stream())
                    .anyMatch(model -> !model.isDeclared());
            String remedy = needsOlderTopology
                    ? "Use the previous topology, which declares these servers and their stand-ins."
                    : "If the lost servers cannot be restarted, declare a stand-in for each under `stand_ins`"
                            + " of a surviving site, with free ports: "
                            + SuggestedCommands.standInDeclaration(uncovered.get(0))
                            + ". `stretchc arbiter TOPOLOGY --site " + survivingSiteArgument()
                            + "` generates the configurations.";
            Refusal refusal =
                    Refusal.ofLiteral(Reason.STANDBYS_MISSING, """
                No stand-in is declared for %s. To restore the quorum, nats-server %s needs one in a surviving
                site for each lost peer (%s in total).

                %s""", uncovered, version, lostMembers.size(), remedy);
            return needsOlderTopology ? refusal : refusal.withServersWithoutStandIn(uncovered);
        }

        private QuorumChoice tryRescue() {
            int votes = context.countVotes(context.votingMembers());
            if (votes == 0) {
                return refused(Refusal.of(Reason.SURVIVORS_MISSING, """
                No reachable peer of the meta group has its Raft log, which META.RESCUE needs.

                Start a server that still has its store, then run this command again."""));
            }
            return chosen(Technique.RESCUE, List.of(), Messages.format("""
                The quorum is restored with META.RESCUE, which lowers it to %s of %s peers for five minutes. No
                standby server is needed.""", votes, groupSize));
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
