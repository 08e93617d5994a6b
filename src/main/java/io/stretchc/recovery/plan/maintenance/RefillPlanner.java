package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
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
        if (remainingVotes < Quorum.of(groupSize) || !context.hasMetaLeader()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                    %s must stop together, and without them %s of %s members of the meta group are left, which is no
                    majority.

                    Start the members that do not answer first.""", laggingServers, remainingVotes, groupSize);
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
                    %s must come back empty, and no other server has all messages of %s.

                    Save [it|them] with `stretchc backup`, delete [it|them], plan again, and restore afterwards with `stretchc
                    restore-stream`.""", laggingServers, atRisk);
        }
    }

    private static long highestSequence(StreamState stream, Predicate<ServerName> servers) {
        return stream.now().replicas().stream()
                .filter(replica -> servers.test(replica.server()))
                .mapToLong(Replica::lastSequence)
                .max()
                .orElse(0);
    }

    @Override
    protected PlanResult buildSteps() {
        if (streams.isEmpty()) {
            return new PlanResult.NothingToDo("No stream is led by a copy that lacks messages which another copy has.");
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
                .addWithReason("A server that is stopped must not lead.");
        stopLaggingServers(otherServers);
        startLaggingServersEmpty();
        awaitStreams(
                streams.stream(),
                "Its fullest copy leads again, and fills the others. The sequence is compared, since empty members"
                        + " answer as well.");
        for (StreamAssessment stream : streams) {
            if (!placements.inPreferredSite(stream.state(), stream.peers()).contains(stream.serverAheadOfLeader())) {
                moveLeaderToPreferredSite(stream);
            }
        }
        steps.cluster()
                .verify(null)
                .addWithReason("The invariants must hold in a cluster whose leaders have all messages.");

        streams.forEach(stream -> findings.addLoss(describeLoss(stream)));
        addCommonWarnings();
        findings.warn(
                WarningKind.WRITERS_MUST_STOP,
                """
                    Stop the writers of %s until the plan is done: what the present leader still acknowledges is discarded.""",
                streams.stream().map(StreamAssessment::name).toList());
        findings.warn(WarningKind.CONSUMERS_MAY_REDELIVER, """
                    Consumers may have lost their positions with the disks that came back empty. They then deliver messages again
                    that clients have acknowledged.""");
        String strategy = "A leader never takes messages from a follower. So " + Messages.quoteAll(laggingServers)
                + " stop together and come back empty, and only a server with the messages can lead.";
        return finish(new Strategy(null, strategy));
    }

    /** The emptiest server stops first, because no server with messages may stop while an empty replica runs. */
    private void stopLaggingServers(List<ServerName> otherServers) {
        var preconditions = new ArrayList<Condition>(List.of(
                new MetaLeaderElected(), new MetaLeaderAmong(otherServers), new JetStreamEnabled(otherServers)));
        streams.forEach(stream -> preconditions.add(
                new ReplicaHasSequence(stream.id(), stream.serverAheadOfLeader(), stream.lastSequence())));
        List<ServerName> emptiestFirst = laggingServers.stream()
                .sorted(Comparator.comparing(this::sumOfLastSequences).thenComparing(Comparator.naturalOrder()))
                .toList();
        for (ServerName server : emptiestFirst) {
            steps.servers()
                    .stopTemporarily(server, context.roleOf(server))
                    .requires(preconditions)
                    .addWithReason("It has less than another copy. All servers with such a copy must be stopped at the"
                            + " same time: one that runs on would go on leading. It starts again below.");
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
                    .start(runningModelOf(server), Store.EMPTY, Readiness.REACHABLE)
                    .requires(new MetaLeaderElected(), new Unreachable(stillStopped))
                    .requires(emptyPeersCanElect && !isFirst ? ledByCompleteReplicas : List.of())
                    .irreversible()
                    .addWithReason("It gets all its streams from the servers that went on.");
        }
    }

    /** Returns the declaration of the process that runs under a name, which may be a stand-in. */
    private ServerModel runningModelOf(ServerName server) {
        return context.cluster()
                .all()
                .filter(model -> model.name().equals(server) && model.role() == context.roleOf(server))
                .findFirst()
                .orElseThrow();
    }

    private static LossEntry describeLoss(StreamAssessment stream) {
        Replica leader = stream.state().replicaOn(stream.leader()).orElseThrow();
        String discarded = "The present leader has no message.";
        if (leader.messages() != 0) {
            discarded = Messages.format("""
                    What `%s` acknowledged since it leads is lost: it has %s messages up to sequence %s. Save them first with
                    `stretchc backup`.""", leader.server(), leader.messages(), leader.lastSequence());
        }
        List<ServerName> withMessages = stream.holders().stream()
                .filter(holder -> lastSequenceOn(holder, stream) > 0)
                .toList();
        String reason = Messages.quote(stream.serverAheadOfLeader()) + " has it up to sequence " + stream.lastSequence()
                + ", and all of that stays. " + discarded;
        return LossReport.entry(
                stream,
                LossEntry.Impact.of(
                        withMessages.size(), stream.state().members().size()),
                withMessages,
                reason);
    }
}
