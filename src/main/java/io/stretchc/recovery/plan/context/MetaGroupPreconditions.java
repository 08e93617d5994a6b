package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.status.membership.ConnectedClusterAdvice;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanPreconditions.Purpose;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that the meta group has the leader and the members that a plan needs. Each method returns no refusal if its
 * check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class MetaGroupPreconditions {
    private final Purpose purpose;
    private final PlanningContext context;
    private final ReturningServers returningServers;

    MetaGroupPreconditions(Purpose purpose, PlanningContext context, ReturningServers returningServers) {
        this.purpose = purpose;
        this.context = context;
        this.returningServers = returningServers;
    }

    /** A member that disabled its JetStream was not removed, and its store still holds its replicas. */
    List<Refusal> checkJetStreamIsEnabled() {
        List<ServerName> disabled = context.snapshot().metaMembersWithJetStreamDisabled().stream()
                .filter(context.declaredVoters()::contains)
                .toList();
        if (disabled.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.JETSTREAM_DISABLED, """
                JetStream is disabled on %s. A full disk is a common cause: search the server log for
                `DISABLED`.

                Fix the cause and restart the server with its store. If the store is permanently lost, stop the
                server and run this command again.""", disabled));
    }

    List<Refusal> checkLostSiteIsDown() {
        List<ServerName> running = context.runningLostServers();
        if (running.isEmpty()) {
            return List.of();
        }
        // Without a quorum, the unreachable servers can be declared lost together, whatever their sites.
        List<ServerName> unreachable = context.filterUnreachable(context.declaredVoters());
        String alternative = "";
        if (!context.hasQuorum() && !unreachable.isEmpty()) {
            alternative = " To declare only " + Messages.quoteAll(unreachable) + " lost, run "
                    + SuggestedCommands.declareLost(unreachable) + ".";
        }
        return List.of(Refusal.of(Reason.LOST_SERVER_RUNNING, """
                Cannot fail over from %s: %s [is|are] up. If the outage is over, no failover is needed.

                To fail over anyway, stop and fence these servers first.%s""", context.describeScope(), running, alternative));
    }

    /** The servers of a site cannot return with their data once stand-ins have run under their names. */
    List<Refusal> checkSiteHasNoStandIns() {
        if (context.standInsForSite().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(
                Reason.TECHNIQUE,
                """
            A temporary failover is no longer possible: %s was declared lost, and stand-ins run for %s.

            Keep the lost servers stopped, and complete the failover: %s.""",
                context.describeScope(),
                context.standInsForSite(),
                SuggestedCommands.planForSite("--lost", context)));
    }

    /** The loss of an entire site needs a failover, not a fallback. */
    List<Refusal> checkNoEntireSiteIsDown() {
        return context.topology().sites().stream()
                .filter(this::isDown)
                .map(site -> Refusal.of(Reason.SITE_UNREACHABLE, """
                Site `%s` is unreachable. Moving single replicas cannot recover from the loss of a site.

                %s""", site.name(), describeFailoverOptions(site)))
                .toList();
    }

    private boolean isDown(Site site) {
        return !context.offlineClusters().servers().containsAll(context.declaredVoters(site))
                && context.reachableServers().keySet().stream()
                        .noneMatch(server -> context.failureScopeOf(server)
                                .equals(site.name().text()));
    }

    private String describeFailoverOptions(Site site) {
        List<SiteName> name = List.of(site.name());
        if (context.declaredVoters(site).stream().noneMatch(context::isPeerOfAnyGroup)) {
            return "The site was declared lost. Rebuild it first: "
                    + SuggestedCommands.rebuild(context, "--rebuild", name) + ".";
        }
        String ifTemporary = context.hasQuorum()
                ? "Start its servers"
                : "If the outage is temporary, run " + SuggestedCommands.plan("--unavailable", name);
        return ifTemporary + ". If the site is permanently lost, run " + SuggestedCommands.plan("--lost", name) + ".";
    }

    List<Refusal> checkSurvivorsExist() {
        if (!context.survivors().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SURVIVORS_MISSING, """
                No JetStream server is up apart from %s.

                Start the other servers, then run this command again.""", context.describeScope()));
    }

    List<Refusal> checkMembershipIsKnown() {
        if (context.isMembershipKnown() || context.survivors().isEmpty()) {
            return List.of();
        }
        String remedy = context.snapshot().meta().live().leader() != null
                ? "Remove the stale peers first: `stretchc plan --remove-stale-peers TOPOLOGY`."
                : "List every permanently lost server that had joined the cluster, but omit the servers and sites that"
                        + " an earlier failover has removed: `stretchc plan --lost NAME,NAME TOPOLOGY`. If the topology"
                        + " changed recently, use its previous revision (`git show REV:FILE`).";
        return List.of(Refusal.of(
                Reason.MEMBERS_UNCLEAR, """
                Cannot identify the peers of the meta group. It has %s, which does not match the topology or the
                reachable servers.

                %s""", context.snapshot().meta().size(), remedy));
    }

    List<Refusal> checkLeaderExists() {
        if (!context.cluster().hasMetaGroup()) {
            return List.of();
        }
        if (context.snapshot().hasNoMetaGroup()) {
            return List.of(Refusal.of(Reason.NO_LEADER, """
                There is no meta group yet, because no server has JetStream enabled.

                Start the servers manually with their compiled configurations, one at a time. `stretchc status
                TOPOLOGY` shows when they have elected a leader."""));
        }
        // The leader's claim can be checked against a quorum only if the members are known, and a purge accepts it
        // anyway.
        boolean verifiesQuorum = purpose != Purpose.PURGE && context.isMembershipKnown();
        ServerName leader = verifiesQuorum
                ? context.metaLeader()
                : context.snapshot().meta().live().leader();
        if (leader != null) {
            return List.of();
        }
        String remedy =
                purpose == Purpose.RESTORE && context.runningLostServers().isEmpty()
                        ? SuggestedCommands.failOverFirst(context)
                        : "Run `stretchc status TOPOLOGY` for the next step.";
        return List.of(Refusal.of(Reason.NO_LEADER, """
                The meta group has no leader or no quorum.

                %s""", remedy));
    }

    /** While servers rejoin or restart, the meta group needs all its other members. */
    List<Refusal> checkOtherMembersAreReachable() {
        SortedSet<ServerName> missing = requiredMembers();
        missing.removeIf(server -> context.isReachable(server)
                || context.isInSite(server)
                || returningServers.names().contains(server));
        if (purpose == Purpose.CONVERGE) {
            // The plan removes arbiters, and without restarts it does not need their votes.
            missing.removeIf(server -> context.roleOf(server) == Role.ARBITER);
        }
        if (missing.isEmpty()) {
            return List.of();
        }
        boolean mayBelongToOtherCluster =
                !context.connectedClusters().unobservedPeers().isEmpty()
                        && missing.stream()
                                .allMatch(server -> context.model(server).isEmpty());
        String remedy = mayBelongToOtherCluster
                ? ConnectedClusterAdvice.describeUnreachablePeers(context.connectedClusters())
                : Messages.format("Start %s with JetStream enabled, then run this command again.", missing);
        return List.of(Refusal.of(
                Reason.SURVIVORS_MISSING,
                """
                %s %s [is|are] unreachable. This plan needs all peers of the meta group to be up.%s

                %s""",
                missing.size() == 1 ? "Server" : "Servers",
                missing,
                describeImpactOf(missing),
                remedy));
    }

    /** Lists the consequences of unreachable servers, which get no refusals of their own. */
    private String describeImpactOf(Set<ServerName> unreachable) {
        List<StreamAssessment> affected = context.streams(
                        stream -> stream.peers().stream().anyMatch(unreachable::contains))
                .toList();
        String metaGroup = context.hasMetaLeader() ? "" : " The meta group has no leader.";
        return affected.isEmpty() ? metaGroup : metaGroup + " " + StreamPreconditions.describeUnderReplicated(affected);
    }

    /**
     * An upgrade or a shared meta group tolerates dead undeclared members, if a quorum is left while one more is down. A
     * change that stops no server needs only the quorum.
     */
    private SortedSet<ServerName> requiredMembers() {
        boolean stopsNoServer =
                purpose == Purpose.CONVERGE && context.census().undeclared().isEmpty();
        int votesLeft = context.countVotes(context.reachableMembers()) - (stopsNoServer ? 0 : 1);
        boolean keepsQuorum = Quorum.isReached(votesLeft, context.countVotes(context.metaMembers()));
        boolean toleratesUndeclared = purpose == Purpose.UPGRADE || context.sharesMetaGroup();
        var required = new TreeSet<>(
                toleratesUndeclared && keepsQuorum
                        ? Lists.without(context.declaredVoters(), context.absentServers())
                        : context.metaMembers());
        if (keepsQuorum || purpose == Purpose.RETURN) {
            context.offlineClusters().servers().forEach(required::remove);
        }
        return required;
    }

    List<Refusal> checkQuorumCanBeRestored() {
        return Stream.ofNullable(QuorumChoice.of(context).refusal()).toList();
    }

    List<Refusal> checkRunningServersAreMembers() {
        List<ServerName> outsiders = context.runningNonMembers();
        return outsiders.isEmpty() ? List.of() : List.of(NonMembers.refuse(outsiders));
    }
}
