package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.ConsumerLoss;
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
 * election and replicates them (2.12.15, within 3 s). This is also the last resort of {@link RebuildPlanner}.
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
    /**
     * A stream to refill.
     *
     * @param source the server whose replica is kept
     * @param lagging the servers that restart empty
     */
    public record Target(StreamAssessment stream, ServerName source, List<ServerName> lagging) {

        public static Target ofLeaderBehind(StreamAssessment stream, PlanningContext context) {
            List<ServerName> lagging = context.filterReachable(stream.peers()).stream()
                    .filter(peer -> lastSequenceOn(peer, stream) < stream.lastSequence())
                    .toList();
            return new Target(stream, stream.serverAheadOfLeader(), lagging);
        }

        static Target ofDamage(StreamAssessment stream, ReplicaDamage damage) {
            return new Target(stream, damage.completeServers().get(0), damage.damaged());
        }
    }

    private final List<Target> targets;
    private final List<StreamAssessment> streams;
    private final NavigableSet<ServerName> laggingServers = new TreeSet<>();

    public RefillPlanner(PlanningContext context, List<Target> targets) {
        super(context, new Scenario.Refill(), context.hostTags());
        this.targets = targets;
        streams = targets.stream().map(Target::stream).toList();
        targets.forEach(target -> laggingServers.addAll(target.lagging()));
    }

    private static long lastSequenceOn(ServerName server, StreamAssessment stream) {
        return stream.state().replicaOn(server).map(Replica::lastSequence).orElse(0L);
    }

    @Override
    protected void decide() {
        checkMetaQuorumRemains();
        checkNoMessagesAreOnlyOnLaggingServers();
        if (findings.hasRefusals()) {
            streams.stream()
                    .filter(stream -> !stream.isLeaderBehind() && !context.hasCredentialsFor(stream.id()))
                    .forEach(stream -> findings.refuse(
                            Reason.REPLICA_DAMAGED,
                            """
                        Stream `%s` has a damaged replica: %s. With credentials for its account, no server needs to stop.

                        Pass them with `--account-context`, and run this command again.""",
                            stream.id(),
                            stream.state().describeReplicas()));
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
        for (Target target : targets) {
            findings.refuse(
                    Reason.TOO_FEW_SERVERS, """
                    Stream `%s` cannot be repaired in place: %s must be stopped together, and a meta group of %s peers
                    has no quorum without them.

                    Stop its publishers, and extract its messages from a copy of the store of `%s` with `stretchc salvage`.
                    Then delete the stream, and run `stretchc restore-stream`. That needs no plan.""", target.stream().id(), laggingServers, groupSize, target.source());
        }
    }

    /** Emptying a store affects all its streams, not only those that are repaired. */
    private void checkNoMessagesAreOnlyOnLaggingServers() {
        List<String> atRisk = context.snapshot().streams().stream()
                .filter(this::needsLaggingServers)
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

    /** The followers of a busy stream are always some messages behind, and have them once the leader has stopped. */
    private boolean needsLaggingServers(StreamState stream) {
        boolean hasCompleteReplicaElsewhere = ReplicaDamage.find(context.snapshot(), stream)
                .map(damage -> !laggingServers.containsAll(damage.completeServers()))
                .orElse(true);
        boolean keepsQuorum = stream.findReplicaAheadOfLeader().isEmpty()
                && Quorum.isReachedAmong(
                        stream.members(),
                        member -> member.keepsUp()
                                && !member.isAnyOf(laggingServers)
                                && stream.replicaOn(member.name()).isPresent());
        boolean endsOnLaggingServer = highestSequence(stream, laggingServers::contains)
                > highestSequence(stream, server -> !laggingServers.contains(server));
        boolean isOnLaggingServer = laggingServers.stream().anyMatch(stream::hasMember);
        return isOnLaggingServer && (!hasCompleteReplicaElsewhere || (endsOnLaggingServer && !keepsQuorum));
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
        List<ServerName> otherServers = Lists.without(context.reachableServers().keySet(), laggingServers);
        steps.cluster().addPreflightCheck(otherServers);
        steps.cluster()
                .addStoreCopies(
                        targets.stream().map(Target::source).distinct().sorted().toList());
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
        for (Target target : targets) {
            StreamAssessment stream = target.stream();
            if (!placements.inPreferredSite(stream.state(), stream.peers()).contains(target.source())) {
                moveLeaderToPreferredSite(stream);
            }
        }
        steps.cluster().verify(null).addWithReason("Runs the checks of `stretchc verify`.");

        addCommonWarnings();
        context.snapshot().streams().forEach(this::reportConsumersOnLaggingServers);
        if (streams.stream().noneMatch(StreamAssessment::isLeaderBehind)) {
            return finish(new Strategy(null, Messages.format("""
                    No spare server can take the damaged replicas, and their streams cannot be scaled. %s must therefore
                    stop and restart empty, and then [copies|copy] all streams from the other servers.""", laggingServers)));
        }
        streams.forEach(stream -> findings.addLoss(describeLoss(stream)));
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

    private void reportConsumersOnLaggingServers(StreamState stream) {
        List<String> consumers = stream.consumers().stream()
                .filter(consumer -> consumer.durable() && !consumer.members().isEmpty())
                .filter(consumer -> consumer.members().stream().allMatch(member -> member.isAnyOf(laggingServers)))
                .map(ConsumerState::name)
                .toList();
        if (!consumers.isEmpty()) {
            findings.addLoss(new ConsumerLoss(
                    stream.account(),
                    stream.name(),
                    consumers,
                    ConsumerLoss.Outcome.LOST,
                    "Acknowledged messages may be redelivered: all replicas of the consumer are on servers that restart"
                            + " empty. To keep its position, first give it as many replicas as its stream has."));
        }
    }

    /** The emptiest server stops first, because no server with messages may stop while an empty replica runs. */
    private void stopLaggingServers(List<ServerName> otherServers) {
        var preconditions = new ArrayList<Condition>(List.of(
                new MetaLeaderElected(), new MetaLeaderAmong(otherServers), new JetStreamEnabled(otherServers)));
        targets.forEach(target -> preconditions.add(new ReplicaHasSequence(
                target.stream().id(), target.source(), target.stream().lastSequence())));
        // An empty server would otherwise take a recently created stream for a new one, and could become its leader.
        if (ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(context.version())) {
            preconditions.add(MetaSnapshotSaved.ofPresentEntries(
                    otherServers, context.snapshot(), context.cluster().findPostponingMetaSnapshots()));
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
        List<Condition> ledByCompleteReplicas = targets.stream()
                .<Condition>map(target -> new StreamLeaderAmong(target.stream().id(), possibleLeaders(target)))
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

    private List<ServerName> possibleLeaders(Target target) {
        return target.stream().isLeaderBehind()
                ? List.of(target.source())
                : Lists.without(target.stream().peers(), laggingServers);
    }

    private LossEntry describeLoss(StreamAssessment stream) {
        Replica leader = stream.state().replicaOn(stream.leader()).orElseThrow();
        String discarded = "No message is lost: the current leader is empty.";
        if (leader.messages() != 0) {
            // `stretchc backup` leaves out a stream whose leader lacks messages.
            String command = new CliCommands(context.cluster()).backUpStream(stream.id(), "DIR");
            discarded = Messages.format("""
                Messages acknowledged by the current leader `%s` are discarded (it has %s messages, up to
                sequence %s). Save them first with `%s`.""", leader.server(), leader.messages(), leader.lastSequence(), command);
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
