package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.ConsumerWarning;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.StreamCondition.ReplicaHasSequence;
import io.stretchc.recovery.steps.StreamCondition.StreamLeaderAmong;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plans the repair of streams whose leader lacks messages that a follower has. A leader never takes messages from a
 * follower, so the lagging peers are stopped together and started empty. The server with the messages then wins the
 * election and replicates them (2.12.15, within 3 s).
 *
 * <ol>
 *   <li>Check that the other servers are reachable, and copy the stores that have all messages.
 *   <li>Move the meta leader to a server that keeps running.
 *   <li>Stop all lagging peers, because any that kept running would stay leader.
 *   <li>Start them with empty stores, and wait until the streams are fully replicated.
 *   <li>Move the streams' leaders to their preferred sites, and verify the cluster.
 * </ol>
 */
public final class RefillPlanner extends AbstractScenarioPlanner {
    private final List<StreamAssessment> streams;
    private final NavigableSet<ServerName> laggingServers = new TreeSet<>();

    public RefillPlanner(PlanningContext context, Scenario.Refill scenario) {
        super(context, scenario, context.hostTags());
        streams = context.streams(StreamAssessment::isLeaderBehind).toList();
        for (StreamAssessment stream : streams) {
            context.filterReachable(stream.peers()).stream()
                    .filter(peer -> lastSequenceOn(peer, stream) < stream.lastSequence())
                    .forEach(laggingServers::add);
        }
    }

    private static long lastSequenceOn(ServerName server, StreamAssessment stream) {
        return stream.state().replicaOn(server).map(Replica::lastSequence).orElse(0L);
    }

    @Override
    protected void decide() {
        if (!streams.isEmpty()) {
            checkMetaQuorumRemains();
            checkNoMessagesAreOnlyOnLaggingServers();
        }
    }

    private void checkMetaQuorumRemains() {
        int remainingVotes = context.countVotes(Lists.without(context.reachableMembers(), laggingServers));
        int groupSize = context.snapshot().meta().size();
        if (laggingServers.size() > Quorum.faultTolerance(groupSize)) {
            refuseForTooFewPeers(groupSize);
        } else if (!Quorum.isReached(remainingVotes, groupSize) || !context.hasMetaLeader()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                The repair would cost the meta group its quorum. %s must be stopped, which leaves %s/%s peers
                up.

                Start the unreachable peers, then run this command again. If they are permanently lost, complete their
                    failover first with `--lost`.""", laggingServers, remainingVotes, groupSize);
        }
    }

    /** No peer that comes back can help here, as after a failover that has left three servers. */
    private void refuseForTooFewPeers(int groupSize) {
        for (StreamAssessment stream : streams) {
            findings.refuse(
                    Reason.TOO_FEW_SERVERS, """
                    Stream `%s` cannot be repaired in place: %s must be stopped together, and a meta group of %s peers
                    has no quorum without them.

                    Stop its publishers, and extract its messages from a copy of the store of `%s` with `stretchc salvage`.
                    Then delete the stream, and run `stretchc restore-stream`. That needs no plan.""", stream.id(), laggingServers, groupSize, stream.serverAheadOfLeader());
        }
    }

    /** Emptying a store affects all its streams, not only those that are repaired. */
    private void checkNoMessagesAreOnlyOnLaggingServers() {
        List<String> atRisk = context.snapshot().streams().stream()
                .filter(stream -> highestSequence(stream, laggingServers::contains)
                        > highestSequence(stream, server -> !laggingServers.contains(server)))
                .map(stream -> StreamId.of(stream).path())
                .toList();
        if (!atRisk.isEmpty()) {
            findings.refuse(Reason.LAST_REPLICA_AT_RISK, """
                The repair would lose messages. %s must restart empty, but no other server has all messages of
                %s.

                Save [it|them] with `stretchc backup`, delete [it|them], and run this command again. Afterwards,
                run `stretchc restore-stream`.""", laggingServers, atRisk);
        }
    }

    private static long highestSequence(StreamState stream, Predicate<ServerName> servers) {
        return stream.live().replicas().stream()
                .filter(replica -> servers.test(replica.server()))
                .mapToLong(Replica::lastSequence)
                .max()
                .orElse(0);
    }

    @Override
    protected PlanResult buildSteps() {
        if (streams.isEmpty()) {
            return new PlanResult.NothingToDo("No stream leader is missing messages that a follower has.");
        }
        List<ServerName> otherServers = Lists.without(context.reachableServers().keySet(), laggingServers);
        steps.cluster().addPreflightCheck(otherServers);
        steps.cluster()
                .addStoreCopies(streams.stream()
                        .map(StreamAssessment::serverAheadOfLeader)
                        .distinct()
                        .sorted()
                        .toList());
        List<ServerName> otherMembers = Lists.without(context.reachableMembers(), laggingServers);
        steps.cluster()
                .moveMetaLeader(context.preferredLeaders(otherMembers), "lead-meta")
                .addWithReason("The meta leader must not be on a server that is about to stop.");
        stopLaggingServers(otherServers);
        startLaggingServersEmpty();
        awaitStreams(
                streams.stream(),
                "The most complete replica becomes the leader and refills the others. The step checks the"
                        + " last sequence, because an empty stream also reports as healthy.");
        for (StreamAssessment stream : streams) {
            if (!placements.inPreferredSite(stream.state(), stream.peers()).contains(stream.serverAheadOfLeader())) {
                moveLeaderToPreferredSite(stream);
            }
        }
        steps.cluster().verify(null).addWithReason("Runs the checks of `stretchc verify`.");

        streams.forEach(stream -> findings.addLoss(describeLoss(stream)));
        addCommonWarnings();
        findings.warn(new DataWarning.RefillDiscardsWrites(
                streams.stream().map(StreamAssessment::id).toList()));
        if (streams.stream().anyMatch(stream -> !stream.state().consumers().isEmpty())) {
            findings.warn(new ConsumerWarning.ConsumersMayRedeliver());
        }
        String strategy = Messages.format("""
                A leader never fetches messages from a follower. %s must therefore stop and restart empty, so
                that only a server with all messages can become the leader.""", laggingServers);
        return finish(new Strategy(null, strategy));
    }

    /** The emptiest server stops first, because no server with messages may stop while an empty replica runs. */
    private void stopLaggingServers(List<ServerName> otherServers) {
        var preconditions = new ArrayList<Condition>(List.of(
                new MetaLeaderElected(), new MetaLeaderAmong(otherServers), new JetStreamEnabled(otherServers)));
        streams.forEach(stream -> preconditions.add(
                new ReplicaHasSequence(stream.id(), stream.serverAheadOfLeader(), stream.lastSequence())));
        // An empty server would otherwise take a recently created stream for a new one, and could become its leader.
        if (ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(context.version())) {
            preconditions.add(MetaSnapshotSaved.ofPresentEntries(otherServers, context.snapshot()));
        }
        List<ServerName> emptiestFirst = laggingServers.stream()
                .sorted(Comparator.comparing(this::sumOfLastSequences).thenComparing(Comparator.naturalOrder()))
                .toList();
        for (ServerName server : emptiestFirst) {
            steps.servers()
                    .stopTemporarily(server, context.roleOf(server))
                    .requires(preconditions)
                    .addWithReason(
                            "This server is missing messages. All such servers must be down at the same time, or one"
                                    + " of them would stay the leader.");
        }
    }

    private long sumOfLastSequences(ServerName server) {
        return streams.stream()
                .mapToLong(stream -> lastSequenceOn(server, stream))
                .sum();
    }

    private void startLaggingServersEmpty() {
        // Up to 2.11, two empty peers can elect one of themselves, so the right leader must exist before the second
        // starts.
        boolean emptyPeersCanElect = !ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(context.version());
        List<Condition> ledByCompleteReplicas = streams.stream()
                .<Condition>map(stream -> new StreamLeaderAmong(stream.id(), List.of(stream.serverAheadOfLeader())))
                .toList();
        for (ServerName server : laggingServers) {
            List<ServerName> stillStopped = List.copyOf(laggingServers.tailSet(server));
            boolean isFirst = server.equals(laggingServers.first());
            steps.servers()
                    .start(context.runningModel(server).orElseThrow(), Store.EMPTY, Readiness.REACHABLE)
                    .requires(new MetaLeaderElected(), new Unreachable(stillStopped))
                    .requires(emptyPeersCanElect && !isFirst ? ledByCompleteReplicas : List.of())
                    .irreversible()
                    .addWithReason("The server replicates all its streams from the other peers.");
        }
    }

    private static LossEntry describeLoss(StreamAssessment stream) {
        Replica leader = stream.state().replicaOn(stream.leader()).orElseThrow();
        String discarded = "No message is lost: the current leader is empty.";
        if (leader.messages() != 0) {
            discarded = Messages.format("""
                Messages acknowledged by the current leader `%s` are discarded (it has %s messages, up to
                sequence %s). Save them first with `stretchc backup`.""", leader.server(), leader.messages(), leader.lastSequence());
        }
        List<ServerName> withMessages = stream.holders().stream()
                .filter(holder -> lastSequenceOn(holder, stream) > 0)
                .toList();
        String reason = Messages.format(
                "%s The replica on `%s` is kept, up to sequence %s.",
                discarded, stream.serverAheadOfLeader(), stream.lastSequence());
        return LossReport.entry(
                stream,
                LossEntry.Impact.of(
                        withMessages.size(), stream.state().members().size()),
                withMessages,
                reason);
    }
}
