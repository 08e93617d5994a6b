package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanPreconditions.Purpose;
import io.stretchc.recovery.steps.StreamId;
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

    private static final Set<Purpose> BLOCKED_BY_STAND_INS =
            Set.of(Purpose.READMIT, Purpose.FALLBACK, Purpose.HOME, Purpose.REBALANCE);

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
                %s [is not a peer|are not peers] of the meta group. All other servers must be peers before a
                site can rejoin.

                Rejoin [it|them] first: %s.""", removed, SuggestedCommands.plan("--rejoin", removed)));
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
                ? "Rejoin the meta group first: " + SuggestedCommands.plan("--rejoin", removed) + "."
                : "Stop the server, and increase `replacements` of its site so that it can rejoin under a"
                        + " new name.";
        return List.of(Refusal.of(Reason.REMOVED_WHILE_RUNNING, """
                %s [is|are] up with JetStream disabled. This happens when a running server is removed from the
                meta group.

                %s""", removed, remedy));
    }

    /** A stand-in and its original are the same Raft peer, so they must never run at the same time. */
    List<Refusal> checkNoStandbysRun() {
        var standbys = new TreeSet<ServerName>(
                BLOCKED_BY_STAND_INS.contains(purpose) ? context.runningStandIns() : context.standInsForSite());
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
        String remedy = "Complete the failback first. `stretchc status TOPOLOGY` shows the next step.";
        if (purpose == Purpose.RETURN || purpose == Purpose.READMIT) {
            List<String> sites =
                    standbys.stream().map(context::failureScopeOf).distinct().toList();
            reason = Reason.TECHNIQUE;
            remedy = "Keep the lost servers stopped, and rebuild their site: "
                    + SuggestedCommands.rebuild(context, "--rebuild", sites) + ".";
        }
        return List.of(Refusal.of(reason, """
                A failover is still active. Standby servers are running: %s.

                %s""", standbys, remedy));
    }

    /** Empty peers that join a stream without a quorum can elect a leader among themselves, which discards the data. */
    List<Refusal> checkFailoverIsComplete() {
        boolean isRestore = purpose == Purpose.RESTORE;
        boolean startsServers = isRestore
                || readmission().needsAdmission()
                || !readmission().stoppedMembers().isEmpty();
        List<ServerName> deadMembers = isRestore ? findDeadMembersOfSite() : List.of();
        List<StreamId> withoutQuorum = context.streamIds(this::needsFailover);
        if (!context.hasMetaLeader() || !startsServers || (deadMembers.isEmpty() && withoutQuorum.isEmpty())) {
            return List.of();
        }
        String problem = deadMembers.isEmpty()
                ? "Streams have no quorum: " + Messages.quoteAll(withoutQuorum)
                : "The meta group still has unreachable peers: " + Messages.quoteAll(deadMembers);
        List<ServerName> deadPeers = context.streams(this::needsFailover)
                .flatMap(stream -> context.filterUnreachable(stream.peers()).stream())
                .toList();
        String remedy = isRestore && context.runningLostServers().isEmpty()
                ? SuggestedCommands.failOverFirst(context)
                : "Fail over from the unreachable servers first: "
                        + SuggestedCommands.declareLost(Lists.concat(deadMembers, deadPeers)) + ".";
        return List.of(Refusal.of(Reason.UNFINISHED, """
                    %s.

                    %s""", problem, remedy));
    }

    private boolean needsFailover(StreamAssessment stream) {
        return stream.hasOnlyMinorityLeft() && !isBackEmpty(stream) && context.hasCredentialsFor(stream.id());
    }

    /** Returns whether a stream had all its peers in the site, and only servers that have rejoined empty report it. */
    private boolean isBackEmpty(StreamAssessment stream) {
        return stream.lastSequence() == 0 && stream.peers().stream().allMatch(context::isInSite);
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
        String alternative = SuggestedCommands.planForSite("--same-names --rebuild", context);
        return List.of(Refusal.of(Reason.STANDBYS_MISSING, """
                No replacement is declared for %s. A removed server needs one to rejoin under a new name.

                Set `replacements: 1` or higher for the site, and compile. To reuse the original names instead,
                run %s.""", returningServers.withoutReplacement(), alternative));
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
        if (stillMembers) {
            // Without a meta leader, `--unavailable` asks for a failover, which running servers rule out.
            String remedy = context.hasMetaLeader()
                    ? "To rejoin after a temporary outage, run "
                            + SuggestedCommands.planForSite("--unavailable", context) + "."
                    : "Restore the quorum of the meta group instead.";
            return List.of(Refusal.of(Reason.SITE_NOT_GIVEN_UP, """
                There is nothing to rebuild: %s was not declared lost, and %s [is|are] up.

                %s""", context.describeScope(), originals, remedy));
        }
        return List.of(Refusal.of(Reason.FORMER_NAME_RUNNING, """
                %s [is|are] running, although %s was declared lost.

                Check with `stretchc status TOPOLOGY` that no stream has its only replica there. Then stop these
                servers, and run this command again.""", originals, context.describeScope()));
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
        if (context.sharesMetaGroup()) {
            return List.of(Refusal.of(Reason.CONFIGURATION_UNKNOWN, """
                    No configuration is known for %s. [It is a peer|They are peers] of the meta group outside this
                    topology, and may belong to a connected cluster.

                    Start [it|them] with the existing store and configuration. This cluster needs no plan for that.""", undeclared));
        }
        return List.of(Refusal.of(Reason.CONFIGURATION_UNKNOWN, """
                No configuration is known for %s. [It is a peer|They are peers] of the meta group, but no longer
                in the topology.

                Start [it|them] manually with the previous store and configuration, then run this command again.""", undeclared));
    }

    List<Refusal> checkSiteWasNotRemoved() {
        List<ServerName> returning = returningServers.names();
        List<ServerName> removed = Lists.without(returning, context.metaMembers());
        if (!context.hasMetaLeader() || removed.isEmpty()) {
            return List.of();
        }
        String cause = "A permanent failover has started";
        String remedy;
        if (removed.size() == returning.size()) {
            cause = "The site was declared lost";
            remedy = "Keep the old servers stopped, and rebuild the site: "
                    + SuggestedCommands.rebuild(context, "--rebuild", List.of(context.failureScope()));
        } else if (returning.stream().noneMatch(context::isReachable)) {
            remedy = "Keep the site stopped, and complete the failover: "
                    + SuggestedCommands.planForSite("--lost", context);
        } else {
            remedy = "Rejoin the removed servers: " + SuggestedCommands.plan("--rejoin", removed);
        }
        return List.of(Refusal.of(Reason.NOT_READY_TO_REJOIN, """
                %s [was|were] removed from the meta group. %s.

                %s.""", removed, cause, remedy));
    }

    List<Refusal> checkSiteRestoresQuorum() {
        var voters = new TreeSet<>(returningServers.names());
        voters.addAll(context.reachableMembers());
        voters.retainAll(context.metaMembers());
        int groupSize = context.snapshot().meta().size();
        int votes = context.countVotes(voters);
        if (!context.isMembershipKnown() || Quorum.isReached(votes, groupSize)) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SURVIVORS_MISSING, """
                The meta group would still have no quorum. Only %s/%s peers would be up after the rejoin.

                Start the other servers, then run this command again.""", votes, groupSize));
    }

    // Readmission under the old names

    List<Refusal> checkRequestedServersAreDeclared() {
        List<ServerName> unknown = Lists.without(readmission().requestedServers(), context.declaredVoters());
        if (unknown.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.UNKNOWN_SERVER, """
                The topology has no server %s.

                Pass one of %s.""", unknown, context.declaredVoters()));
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
                `%s` has already replaced `%s` in the meta group.

                Set `generation: %s` for `%s` in the topology, and keep `%s` stopped.""", replacement.get(), server, generation, server, server));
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
                %s [is|are] unreachable, but still in the meta group.

                Start [it|them] with the existing store. If a store is permanently lost, first remove its server
                with `nats server raft peer-remove`.""", stopped));
    }

    /** While the holder of a stream is stopped, its empty peers could elect a leader and discard the messages. */
    List<Refusal> checkNoNeededHolderStops() {
        var refusals = new ArrayList<Refusal>();
        for (ServerName server : readmission().serversToStop()) {
            List<StreamId> atRisk =
                    context.streamIds(stream -> stream.holders().contains(server) && stream.hasEmptyPeer(context));
            if (!atRisk.isEmpty()) {
                refusals.add(Refusal.of(Reason.HOLDER_STILL_NEEDED, """
                Server `%s` cannot be stopped yet. It has messages of %s that another peer has not received.

                Wait until `stretchc status TOPOLOGY` shows all replicas as current, then run this command
                again.""", server, atRisk));
            }
        }
        return refusals;
    }

    List<Refusal> checkFollowerCanRestart() {
        boolean needsRestart = readmission().needsAdmission() && !readmission().removedNamesExpire();
        if (!needsRestart || readmission().followerToRestart() != null) {
            return List.of();
        }
        return List.of(Refusal.of(
                Reason.NO_FOLLOWER_CAN_RESTART,
                """
                No follower can be restarted without losing a quorum. nats-server %s accepts a removed name only
                after a restarted follower becomes the meta leader.

                Start the unreachable peers and wait until all streams are fully replicated. Alternatively, set
                `replacements` for the site, compile, and rebuild under new names: %s.""",
                context.version(),
                SuggestedCommands.rebuildUnderNewNames(readmission().requestedServers())));
    }

    private Readmission readmission() {
        return Objects.requireNonNull(readmission);
    }
}
