package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.MetaCondition.QuorumWithout;
import io.stretchc.recovery.steps.ServerCondition.JetStreamDisabled;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Plans how removed servers become members again under their own names. {@link Readmission} classifies them.
 *
 * <p>Every member keeps removed names in memory: indefinitely up to 2.10.27 and 2.11.1, later for five minutes. Only
 * the leader's memory counts, so a restarted follower that becomes leader admits the names at once (2.10.27, 2.11.17,
 * 2.12.15, 2.15.1). The only proof is the leader's list of members: a refused server still runs and shows the leader.
 *
 * <ol>
 *   <li>Check which servers are reachable.
 *   <li>Move streams that only stand-ins hold to survivors, because the originals come back empty.
 *   <li>Start the members that are stopped, which adds votes for the following steps.
 *   <li>Stop removed servers that run, restart a follower and make it leader, and start the removed servers.
 *   <li>Replace the stand-ins with their originals one at a time. Both are the same peer, so no admission is needed.
 *   <li>Move the streams home and remove the arbiters (see {@link StreamFailbackPlanner}).
 * </ol>
 */
public final class ReadmitPlanner extends StreamFailbackPlanner {
    private final Readmission readmission;

    public ReadmitPlanner(PlanningContext context, Scenario scenario, Readmission readmission) {
        super(context, scenario, readmission.returningServers());
        this.readmission = readmission;
    }

    @Override
    protected boolean stopsStandInsFirst() {
        return true;
    }

    @Override
    protected void decide() {
        int peers = context.snapshot().meta().size();
        if (!readmission.replacedByStandIn().isEmpty() && !Quorum.isReached(peers - 1, peers)) {
            findings.refuse(
                    Reason.STANDBYS_MISSING,
                    """
                The meta group would lose its quorum while a stand-in stops, because it has only %s peers.

                Rebuild the server under a new name: set `replacements` for its site, compile, and run %s.""",
                    peers,
                    SuggestedCommands.rebuildUnderNewNames(readmission.requestedServers()));
        }
        super.decide();
    }

    @Override
    protected PlanResult buildSteps() {
        List<ServerName> currentMembers =
                Lists.without(context.filterReachable(finalHosts()), readmission.removedServers());
        steps.cluster().addPreflightCheck(currentMembers, readmission.stoppedServers());
        moveStreamsOffStandIns();
        readmission.stoppedMembers().forEach(member -> startMember(member, readmission.removedServers()));
        if (readmission.needsAdmission()) {
            admitRemovedServers(currentMembers);
            awaitStreamsOnStandIns();
        }
        readmission.replacedByStandIn().forEach(this::replaceStandIn);
        String awaitMembersReason =
                "Only the meta leader's peer list confirms that a server has rejoined. Streams move after"
                        + " all servers are current.";
        String nothingToDoReason =
                Messages.quoteAllWithSuffix(readmission.requestedServers(), " is a current peer", " are current peers")
                        + " of the meta group, and all streams and leaders are in their preferred placement.";
        return finishFailback(awaitMembersReason, describeStrategy(), nothingToDoReason);
    }

    private void replaceStandIn(ServerModel original) {
        ServerName name = original.name();
        List<ServerName> others = Lists.without(finalHosts(), List.of(name));
        steps.cluster()
                .moveMetaLeader(context.preferredLeaders(others), "lead-meta-off-" + name)
                .addWithReason("The meta leader must not be on a server that is about to stop.");
        steps.servers()
                .stopTemporarily(name, Role.STAND_IN)
                .requires(
                        new MetaLeaderElected(),
                        new JetStreamEnabled(others),
                        new MetaCurrent(others),
                        new QuorumWithout(name))
                .requires(conditionsForEmptyStart(others))
                .addWithReason(
                        "A stand-in and its original have the same name, so they must never run at the same time."
                                + " The peer stays in the meta group.");
        startMember(original, List.of());
    }

    /** Starts a server whose name is still a member, and waits until it has its replicas. */
    private void startMember(ServerModel server, Collection<ServerName> notYetAdmitted) {
        ServerName name = server.name();
        Store store = readmission.membersStartEmpty() ? Store.EMPTY : Store.KEPT;
        StepDraft start = steps.servers()
                .start(server, store, Readiness.CURRENT_MEMBER)
                .requires(new MetaLeaderElected(), new Unreachable(List.of(name)));
        if (readmission.rebuildsMembers()) {
            List<ServerName> others = List.copyOf(context.reachableMembers());
            start.requires(new JetStreamEnabled(others), new MetaCurrent(others), new QuorumWithout(name))
                    .requires(conditionsForEmptyStart(others))
                    .irreversible()
                    .addWithReason("The server is still a peer, so it starts empty and replicates from the others.");
        } else if (store == Store.EMPTY) {
            start.irreversible()
                    .addWithReason(
                            "The server is still a peer, so it rejoins immediately. Its old data is outdated after"
                                    + " the failover, so it starts empty and replicates from the others.");
        } else {
            start.addWithReason("The server is still a peer, so it starts with its existing store and catches up.");
        }
        String reason = "The replica on " + Messages.quote(name) + " must be current before the next server stops.";
        unmovedStreamsOn(name)
                .forEach(stream -> awaitPresentPeers(stream, notYetAdmitted).addWithReason(reason));
    }

    private void awaitStreamsOnStandIns() {
        List<ServerName> standIns = ServerModel.names(readmission.replacedByStandIn());
        context.streams(stream -> stream.leader() != null
                        && stream.peers().stream().anyMatch(standIns::contains)
                        && stream.lacksPeerSinceRemoval(context))
                .forEach(stream -> awaitPresentPeers(stream, List.of())
                        .addWithReason(
                                "A replica on a server that has rejoined must be current before a stand-in stops."));
    }

    /** A stream that lacks peers may get them only later, from its owner. */
    private StepDraft awaitPresentPeers(StreamAssessment stream, Collection<ServerName> notYetAdmitted) {
        int peers = (int) Lists.without(stream.peers(), notYetAdmitted).stream()
                .filter(peer -> context.isMetaMember(peer) || finalHosts().contains(peer))
                .count();
        return peers < stream.replicas()
                ? steps.streams().awaitReplicas(stream, peers, List.of())
                : steps.streams().awaitReplication(stream);
    }

    private void admitRemovedServers(List<ServerName> currentMembers) {
        for (ServerName server : readmission.serversToStop()) {
            steps.servers()
                    .stopTemporarily(server, Role.SERVER)
                    .requires(context.isMetaMember(server) ? new JetStreamDisabled(server) : new NotMetaMember(server))
                    .addWithReason(
                            "The server was rejected or removed while running. It must restart with the correct store.");
        }
        var leaderAdmits = new ArrayList<Condition>(List.of(new MetaLeaderElected()));
        ServerName follower = readmission.followerToRestart();
        if (follower != null) {
            restartAndMakeLeader(follower, currentMembers);
            leaderAdmits.add(new MetaLeaderAmong(List.of(follower)));
        }
        // Only the first start needs these conditions: the later log entries are admissions, which no stream depends
        // on.
        List<Condition> beforeFirstStart =
                readmission.keepsStores() ? List.of() : conditionsForEmptyStart(currentMembers);
        for (ServerModel server : returningServers.servers()) {
            if (readmission.removedServers().contains(server.name())
                    && !readmission.isAwaitingAdmission(server.name())) {
                startRemovedServer(server, Lists.concat(leaderAdmits, beforeFirstStart));
                beforeFirstStart = List.of();
            }
        }
    }

    private void restartAndMakeLeader(ServerName follower, List<ServerName> currentMembers) {
        String duration = readmission.removedNamesExpire() ? "for five minutes" : "until it restarts";
        steps.servers()
                .restart(follower, Lists.without(currentMembers, List.of(follower)))
                .addWithReason("The meta leader rejects a removed name " + duration
                        + ". A restart clears that list on this follower, chosen because it affects the fewest"
                        + " streams. Streams with three or more replicas keep their quorum.");
        steps.cluster()
                .moveMetaLeader(List.of(follower), "lead-meta-" + follower)
                .addWithReason("This server has just restarted, so as the meta leader it accepts the removed names.");
    }

    /**
     * The members must have snapshotted the meta log before one starts empty. It would otherwise replay the creation of
     * a stream as new, and elect its leader with other empty peers (2.12.15). Up to 2.11, empty peers do that in any
     * case.
     */
    private List<Condition> conditionsForEmptyStart(List<ServerName> members) {
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(context.version())
                ? List.of(MetaSnapshotSaved.ofPresentEntries(
                        members, context.snapshot(), context.cluster().findPostponingMetaSnapshots()))
                : List.of();
    }

    private void startRemovedServer(ServerModel server, List<Condition> preconditions) {
        String delay = readmission.followerToRestart() == null ? " It can rejoin five minutes after its removal." : "";
        if (readmission.keepsStores()) {
            steps.servers()
                    .start(server, Store.KEPT, Readiness.CURRENT_MEMBER)
                    .requires(preconditions)
                    .addWithReason(
                            "The server keeps its store, as requested. Newer data from the other peers overwrites it."
                                    + delay);
        } else {
            steps.servers()
                    .start(server, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(preconditions)
                    .irreversible()
                    .addWithReason(
                            "The server starts with an empty store, because it would otherwise vote with outdated"
                                    + " state. The other peers would overwrite its old data anyway." + delay);
        }
    }

    private String describeStrategy() {
        if (readmission.rebuildsMembers()) {
            return "The servers start with empty stores, one at a time. They keep their names, so the peers of the"
                    + " meta group and of the streams do not change.";
        }
        if (!readmission.needsAdmission() && readmission.replacedByStandIn().isEmpty()) {
            return "These servers are already current peers, so none is stopped or emptied. Only streams and"
                    + " leaders move to their preferred placement.";
        }
        if (!readmission.needsAdmission()) {
            return "The original servers replace their stand-ins one at a time. They have the same names, so"
                    + " the peers of the meta group do not change.";
        }
        ServerName follower = readmission.followerToRestart();
        if (follower == null) {
            return "nats-server " + context.version()
                    + " accepts a removed name after five minutes, and the plan waits for that. Restarting a"
                    + " follower would be faster, but would cost the meta group or a stream its quorum.";
        }
        String duration = readmission.removedNamesExpire() ? "for five minutes" : "until the meta leader restarts";
        return Messages.format("""
                nats-server %s rejects removed names %s. Follower `%s` is therefore restarted and made the meta
                leader, which accepts them immediately.""", context.version(), duration, follower);
    }

    @Override
    protected void addScenarioWarnings() {
        if (readmission.needsAdmission() && !readmission.healthyMembers().isEmpty()) {
            findings.warn(new ServerWarning.AlreadyMembers(readmission.healthyMembers()));
        }
        if (!readmission.keepsStores()) {
            warnAboutEmptiedStores();
        } else if (readmission.needsAdmission()) {
            findings.warn(new DataWarning.OldStoresKept());
        }
        ServerName follower = readmission.followerToRestart();
        if (follower != null && !readmission.streamsInterruptedBy(follower).isEmpty()) {
            findings.warn(new AvailabilityWarning.RestartInterruptsStreams(
                    follower, readmission.streamsInterruptedBy(follower)));
        }
    }

    private void warnAboutEmptiedStores() {
        var emptied = new TreeSet<>(readmission.removedServers());
        emptied.addAll(returningServers.formerNames());
        if (readmission.membersStartEmpty()) {
            emptied.addAll(ServerModel.names(readmission.stoppedMembers()));
        }
        warnAboutOldStores(emptied);
        if (!streamsWithoutSurvivor().isEmpty()) {
            findings.warn(new DataWarning.LastReplicaMayBeEmptied(streamsWithoutSurvivor()));
        }
    }
}
