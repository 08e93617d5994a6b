package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanPreconditions.Purpose;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that servers can rejoin, and that no earlier failover is half done. Each method returns no refusal if its
 * check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class RejoinPreconditions {
    private static final Set<Purpose> BLOCKED_BY_ARBITERS = Set.of(Purpose.REPLACE, Purpose.FALLBACK, Purpose.HOME);

    private final Purpose purpose;
    private final PlanningContext context;
    private final ReturningServers returningServers;

    /** Set exactly if the purpose is {@link Purpose#READMIT}. */
    private final @Nullable Readmission readmission;

    RejoinPreconditions(
            Purpose purpose,
            PlanningContext context,
            ReturningServers returningServers,
            @Nullable Readmission readmission) {
        this.purpose = purpose;
        this.context = context;
        this.returningServers = returningServers;
        this.readmission = readmission;
    }

    // Checks for several kinds of plans

    List<Refusal> checkOtherSitesAreMembers() {
        List<ServerName> removed = context.filterReachable(context.declaredVoters()).stream()
                .filter(server -> !context.isInSite(server) && !context.isMetaMember(server))
                .toList();
        if (!context.isMembershipKnown() || removed.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SURVIVORS_MISSING, """
                    The meta group does not count %s. A site can come back only to a cluster that is whole without it.

                    First make them members again: %s.""", removed, SuggestedCommands.plan("readmit", removed)));
    }

    /** A server that was removed while it ran still replies, but holds nothing until it is a member again. */
    List<Refusal> checkNoneWasRemovedWhileRunning() {
        List<ServerName> expected = purpose == Purpose.FALLBACK ? context.declaredVoters() : returningServers.names();
        List<ServerName> removed = context.findRunning(
                server -> server.jetstream() == ServerState.JetStream.DISABLED && expected.contains(server.name()));
        if (removed.isEmpty()) {
            return List.of();
        }
        String remedy = purpose == Purpose.FALLBACK
                ? "Make it a member again: " + SuggestedCommands.plan("readmit", removed)
                        + ". Or stop it, then plan again."
                : "Stop it, and bring it back under a new name: raise `replacements` of the site.";
        return List.of(Refusal.of(Reason.REMOVED_WHILE_RUNNING, """
                    %s answers with its JetStream off, like a server that was removed.

                    %s""", removed, remedy));
    }

    /** A stand-in and its original are the same Raft peer, so they must never run at the same time. */
    List<Refusal> checkNoStandbysRun() {
        var standbys = new TreeSet<>(context.runningStandIns());
        if (BLOCKED_BY_ARBITERS.contains(purpose)) {
            standbys.addAll(context.runningArbiters());
        }
        // Only the readmission of an entire site replaces stand-ins; one of single servers may leave them alone.
        boolean tolerated = purpose == Purpose.READMIT
                && (context.hasSite() || readmission().replacedByStandIn().isEmpty());
        if (standbys.isEmpty() || tolerated) {
            return List.of();
        }
        Reason reason = Reason.UNFINISHED;
        String remedy = "Bring that site back first; `stretchc status TOPOLOGY` says how.";
        if (purpose == Purpose.RETURN || purpose == Purpose.READMIT) {
            List<String> sites =
                    standbys.stream().map(context::failureScopeOf).distinct().toList();
            reason = Reason.TECHNIQUE;
            remedy = "Keep the lost servers stopped, and bring their site back under new names: "
                    + SuggestedCommands.plan("restore --site", sites) + ".";
        }
        return List.of(Refusal.of(reason, """
                    Reserves stand in for a site that was lost: %s.

                    %s""", standbys, remedy));
    }

    /** Empty peers that join a stream without a quorum can elect a leader among themselves, which discards the data. */
    List<Refusal> checkFailoverIsComplete() {
        boolean isRestore = purpose == Purpose.RESTORE;
        boolean startsServers = isRestore
                || readmission().needsAdmission()
                || !readmission().stoppedMembers().isEmpty();
        List<ServerName> deadMembers = isRestore ? findDeadMembersOfSite() : List.of();
        List<String> withoutQuorum = context.streamNames(StreamAssessment::hasOnlyMinorityLeft);
        if (!context.hasMetaLeader() || !startsServers || (deadMembers.isEmpty() && withoutQuorum.isEmpty())) {
            return List.of();
        }
        String problem = deadMembers.isEmpty()
                ? "The majority of " + Messages.quoteAll(withoutQuorum) + " does not answer"
                : "The meta group still counts " + Messages.quoteAll(deadMembers) + ", without an answer";
        String remedy = isRestore
                ? SuggestedCommands.failOverFirst(context)
                : "Give it a majority first, with `stretchc plan --lost SERVER,SERVER TOPOLOGY`, or another placement.";
        return List.of(Refusal.of(Reason.UNFINISHED, """
                    %s.

                    %s""", problem, remedy));
    }

    /** Returns the unreachable members of the site that a restore would neither start nor remove. */
    private List<ServerName> findDeadMembersOfSite() {
        List<ServerName> handled = Lists.concat(returningServers.names(), returningServers.stoppedStandIns(context));
        return Lists.without(context.filterUnreachable(context.metaMembersInSite()), handled);
    }

    // Restore under new names

    List<Refusal> checkReplacementsAreDeclared() {
        if (returningServers.withoutReplacement().isEmpty()) {
            return List.of();
        }
        String alternative = SuggestedCommands.planForSite("restore --same-names --site", context);
        return List.of(Refusal.of(Reason.STANDBYS_MISSING, """
                    The topology declares no replacement for %s, and a removed name is not admitted again.

                    Give the site `replacements: 1` or more in the topology, and compile; or bring the servers back under their
                    old names: %s.""", returningServers.withoutReplacement(), alternative));
    }

    /** Only a stand-in may run under a former name of the site. */
    List<Refusal> checkFormerNamesAreDown() {
        List<ServerName> originals =
                context.findRunning(server -> returningServers.formerNames().contains(server.name())
                        && !returningServers.standIns().contains(server.name()));
        if (originals.isEmpty()) {
            return List.of();
        }
        boolean stillMembers = originals.stream().anyMatch(context.reachableMembers()::contains);
        String verb = stillMembers ? "was not" : "was";
        String stopAdvice = stillMembers ? "" : "Stop them. ";
        return List.of(Refusal.of(
                stillMembers ? Reason.SITE_NOT_GIVEN_UP : Reason.FORMER_NAME_RUNNING,
                """
                    The site `%s` %s given up, and these servers answer: %s.

                    %sIf the site was only away: %s. Do not stop a server that holds the only copy of something; see `stretchc
                    status TOPOLOGY`.""",
                context.failureScope(),
                verb,
                originals,
                stopAdvice,
                SuggestedCommands.planForSite("--away", context)));
    }

    // Return with the data

    /** A plan cannot start a member that the topology no longer declares, because it has no configuration for it. */
    List<Refusal> checkReturningServersAreDeclared() {
        List<ServerName> undeclared = returningServers.servers().stream()
                .filter(model -> !model.isDeclared())
                .map(ServerModel::name)
                .toList();
        if (undeclared.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.CONFIGURATION_UNKNOWN, """
                    %s [is a member|are members] that the topology no longer has, so no plan knows the configuration.

                    Start [it|them] with the store and the configuration of before, then plan again.""", undeclared));
    }

    List<Refusal> checkSiteWasNotRemoved() {
        List<ServerName> returning = returningServers.names();
        List<ServerName> removed = Lists.without(returning, context.metaMembers());
        if (!context.hasMetaLeader() || removed.isEmpty()) {
            return List.of();
        }
        String cause = "a recovery was begun";
        String remedy;
        if (removed.size() == returning.size()) {
            cause = "the site was given up";
            remedy = "Keep them stopped, and bring the site back under new names: "
                    + SuggestedCommands.planForSite("restore --site", context);
        } else if (returning.stream().noneMatch(context::isReachable)) {
            remedy = "Keep the site stopped, and finish the recovery: "
                    + SuggestedCommands.planForSite("--lost", context);
        } else {
            remedy = "Make them members again: " + SuggestedCommands.plan("readmit", removed);
        }
        return List.of(Refusal.of(Reason.NOT_READY_TO_REJOIN, """
                    The meta group no longer counts %s: %s.

                    %s.""", removed, cause, remedy));
    }

    List<Refusal> checkSiteRestoresQuorum() {
        var voters = new TreeSet<>(returningServers.names());
        voters.addAll(context.reachableMembers());
        voters.retainAll(context.metaMembers());
        int groupSize = context.snapshot().meta().size();
        int votes = context.countVotes(voters);
        if (!context.isMembershipKnown() || votes >= Quorum.of(groupSize)) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SURVIVORS_MISSING, """
                    With the site back, only %s of %s members answer, which is no majority.

                    Start the other servers first.""", votes, groupSize));
    }

    // Readmission under the old names

    List<Refusal> checkRequestedServersAreDeclared() {
        List<ServerName> unknown = Lists.without(readmission().requestedServers(), context.declaredVoters());
        if (unknown.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.UNKNOWN_SERVER, """
                    The topology has no server %s.

                    Name one of %s.""", unknown, context.declaredVoters()));
    }

    /** A server cannot rejoin if its replacement is a member, because both would have the same role. */
    List<Refusal> checkNoneWasReplaced() {
        var refusals = new ArrayList<Refusal>();
        for (ServerName server : readmission().removedServers()) {
            Optional<ServerName> replacement = context.reachableReplacements(server).stream()
                    .filter(context::isMetaMember)
                    .findFirst();
            if (replacement.isPresent()) {
                String name = replacement.get().text();
                String generation = name.substring(name.lastIndexOf('.') + 1);
                refusals.add(Refusal.of(Reason.TECHNIQUE, """
                    `%s` has replaced `%s` and is a member in its place.

                    Keep it: set `generation: %s` at `%s` in the topology, and stop `%s`.""", replacement.get(), server, generation, server, server));
            }
        }
        return refusals;
    }

    List<Refusal> checkAdmissionIsNeeded() {
        List<ServerName> stopped = ServerModel.names(readmission().stoppedMembers());
        if (stopped.isEmpty() || readmission().needsAdmission() || readmission().membersStartEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.NOT_READY_TO_REJOIN, """
                    The meta group still counts %s, which do not answer: members need no readmission.

                    Start them with their stores; or, if a store is gone for good, remove the server first: `nats server
                    raft peer-remove`.""", stopped));
    }

    /** While the holder of a stream is stopped, its empty peers could elect a leader and discard the messages. */
    List<Refusal> checkNoNeededHolderStops() {
        var refusals = new ArrayList<Refusal>();
        for (ServerName server : readmission().serversToStop()) {
            List<String> atRisk =
                    context.streamNames(stream -> stream.holders().contains(server) && stream.hasEmptyPeer(context));
            if (!atRisk.isEmpty()) {
                refusals.add(Refusal.of(Reason.HOLDER_STILL_NEEDED, """
                    `%s` must stop, but holds a copy of %s, of which another member that answers has none.

                    Wait until the other members have their copies: `stretchc status TOPOLOGY` shows it.""", server, atRisk));
            }
        }
        return refusals;
    }

    List<Refusal> checkFollowerCanRestart() {
        boolean needsRestart = readmission().needsAdmission() && !readmission().removedNamesExpire();
        if (!needsRestart || readmission().followerToRestart() != null) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.NO_FOLLOWER_CAN_RESTART, """
                    nats-server %s admits a removed name only after a follower was restarted and became leader, and each
                    one is needed for the majority of the meta group or of a stream.

                    Start the members that are away, and wait until streams are whole; or bring the server back under a
                    new name (`replacements` of its site).""", context.version()));
    }

    private Readmission readmission() {
        return Objects.requireNonNull(readmission);
    }
}
