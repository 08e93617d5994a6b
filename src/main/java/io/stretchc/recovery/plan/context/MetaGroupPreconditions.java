package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanPreconditions.Purpose;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.release.Quorum;
import java.util.List;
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
                    The meta group counts %s, but JetStream is off there, as with a full disk.

                    Look at the log (`DISABLED`) and the disk of the server, make room, and restart it with its store. If
                    the store is gone for good, stop the server, then plan again.""", disabled));
    }

    List<Refusal> checkLostSiteIsDown() {
        List<ServerName> namesInSite = context.allNamesInSite();
        List<ServerName> running = context.findRunning(server -> namesInSite.contains(server.name()));
        if (running.isEmpty()) {
            return List.of();
        }
        // Without a quorum, the unreachable servers can be declared lost together, whatever their sites.
        List<ServerName> unreachable = context.filterUnreachable(context.declaredVoters());
        String alternative = "";
        if (!context.hasQuorum() && !unreachable.isEmpty()) {
            alternative = " If only " + Messages.quoteAll(unreachable) + " should be given up: "
                    + SuggestedCommands.plan("--lost", List.of(FailureScope.encode(unreachable))) + ".";
        }
        return List.of(Refusal.of(Reason.LOST_SERVER_RUNNING, """
                    The site `%s` was called lost, but these servers answer: %s.

                    If the site is back, nothing needs to be forced: see `stretchc status TOPOLOGY`. If it is to be given up, stop its
                    servers first. If these are stand-ins of an unfinished plan, apply that plan again.%s""", context.failureScope(), running, alternative));
    }

    /** The loss of an entire site needs a failover, not a fallback. */
    List<Refusal> checkNoEntireSiteIsDown() {
        return context.topology().sites().stream()
                .filter(this::isDown)
                .map(site -> Refusal.of(Reason.SITE_UNREACHABLE, """
                    No server of the site `%s` answers, so this is the loss of a site.

                    %s""", site.name(), describeFailoverOptions(site)))
                .toList();
    }

    private boolean isDown(Site site) {
        return !context.declaredVoters(site).isEmpty()
                && context.reachableServers().keySet().stream()
                        .noneMatch(server -> context.failureScopeOf(server)
                                .equals(site.name().text()));
    }

    private String describeFailoverOptions(Site site) {
        List<SiteName> name = List.of(site.name());
        if (context.declaredVoters(site).stream().noneMatch(context::isPeerOfAnyGroup)) {
            return "It was given up. Bring it back first: " + SuggestedCommands.plan("restore --site", name) + ".";
        }
        String ifTemporary = context.hasQuorum()
                ? "Start its servers"
                : "If it is expected back with its data: " + SuggestedCommands.plan("--away", name);
        return ifTemporary + ". If it is gone for good: " + SuggestedCommands.plan("--lost", name) + ".";
    }

    List<Refusal> checkSurvivorsExist() {
        if (!context.survivors().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SURVIVORS_MISSING, """
                    No server outside the site `%s` answers with JetStream on.

                    Start the servers of the other sites first.""", context.failureScope()));
    }

    List<Refusal> checkMembershipIsKnown() {
        if (context.isMembershipKnown() || context.survivors().isEmpty()) {
            return List.of();
        }
        String remedy = context.snapshot().meta().now().leader() != null
                ? "Remove former members first: `stretchc plan purge TOPOLOGY`."
                : "Name every server that has joined the cluster and is gone for good: `stretchc plan --lost"
                        + " NAME,NAME TOPOLOGY`. Or use a topology that declares exactly the servers that have joined, such as the"
                        + " one before the last change: `git show REV:FILE` prints it.";
        return List.of(Refusal.of(
                Reason.MEMBERS_UNCLEAR, """
                    The meta group counts %s members, but neither the topology nor the answers of the servers show which they are.

                    %s""", context.snapshot().meta().size(), remedy));
    }

    List<Refusal> checkLeaderExists() {
        if (!context.cluster().hasMetaGroup()) {
            return List.of();
        }
        if (context.snapshot().hasNoMetaGroup()) {
            return List.of(Refusal.of(Reason.NO_LEADER, """
                    No server has JetStream yet, so there is no meta group that could wait for one of them.

                    Start the servers with their compiled configurations by hand, one after another. `stretchc status TOPOLOGY`
                    shows when they have a leader."""));
        }
        // The leader's claim can be checked against a quorum only if the members are known, and a purge accepts it
        // anyway.
        boolean verifiesQuorum = purpose != Purpose.PURGE && context.isMembershipKnown();
        ServerName leader = verifiesQuorum
                ? context.metaLeader()
                : context.snapshot().meta().now().leader();
        if (leader != null) {
            return List.of();
        }
        String remedy = purpose == Purpose.RESTORE
                ? SuggestedCommands.failOverFirst(context)
                : "`stretchc status TOPOLOGY` says what brings it back.";
        return List.of(Refusal.of(Reason.NO_LEADER, """
                    The meta group has no leader with enough followers.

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
        boolean mayBelongToOtherCluster = context.sharesMetaGroup()
                && missing.stream().allMatch(server -> context.model(server).isEmpty());
        String remedy = mayBelongToOtherCluster
                ? "The topology does not have what is missing: it belongs to a connected cluster, or left this one."
                        + " Start it there. If it is gone for good, plan with the topology of its own cluster. Only if no"
                        + " topology has it: `stretchc plan --lost "
                        + ShellWord.quote(FailureScope.encode(missing).text()) + " TOPOLOGY`."
                : "Start what is missing with JetStream on, or give it up first: `stretchc status TOPOLOGY` says how.";
        return List.of(Refusal.of(Reason.SURVIVORS_MISSING, """
                    There is no answer from %s, and this needs all members of the meta group.

                    %s""", missing, remedy));
    }

    /**
     * An upgrade or a shared meta group tolerates dead undeclared members, if a quorum is left while one more is down.
     */
    private SortedSet<ServerName> requiredMembers() {
        boolean hasSpareVote = context.reachableMembers().size()
                > Quorum.of(context.metaMembers().size());
        boolean toleratesUndeclared = purpose == Purpose.UPGRADE || context.sharesMetaGroup();
        return new TreeSet<>(toleratesUndeclared && hasSpareVote ? context.declaredVoters() : context.metaMembers());
    }

    List<Refusal> checkQuorumCanBeRestored() {
        return Stream.ofNullable(QuorumChoice.of(context).refusal()).toList();
    }
}
