package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.ConsumerWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Predicts what a plan does to the positions of consumers.
 *
 * <p>A consumer can have fewer replicas than its stream, so it can lose its quorum or all its replicas while the stream
 * survives. When the stream gets other servers, a consumer without a surviving replica is reset to its deliver policy,
 * and one with a surviving replica keeps its position (2.10.27, 2.12.15 and 2.15.3).
 *
 * <p>A consumer with one replica can also be reset when the peers of its stream change. If a peer is removed, or a joining
 * server fills a gap, the meta leader assigns the consumer to all peers, and an empty one can win the election (2.10.27,
 * 2.12.15).
 */
final class ConsumerLosses {
    private final PlanningContext context;
    private final boolean isLossPermanent;
    private final Set<String> reachablePeerIds = new HashSet<>();

    // What the steps of the plan do
    private final Set<StreamId> streamsWithNewPeers = new HashSet<>();
    private final Set<StreamId> streamsLosingRunningPeer = new HashSet<>();
    private final Set<StreamId> scaledStreams = new HashSet<>();
    private final Set<StreamId> streamsMovedUnscaled = new HashSet<>();
    private final Set<StreamId> recreatedStreams = new HashSet<>();
    private final Set<StreamId> restoredStreams = new HashSet<>();
    private final Set<ServerName> removedServers = new HashSet<>();
    private final Set<Map.Entry<StreamId, String>> consumersScaledFirst = new HashSet<>();
    private boolean addsServers;

    ConsumerLosses(PlanningContext context, Scenario scenario, List<Step> steps) {
        this.context = context;
        isLossPermanent = scenario.recovers();
        context.reachableServers().values().forEach(server -> reachablePeerIds.add(server.peer()));
        steps.forEach(step -> recordEffects(step.action()));
    }

    private void recordEffects(Action action) {
        Peer removedMember = action.removedMetaPeer();
        if (removedMember != null && removedMember.name() != null) {
            removedServers.add(removedMember.name());
        }
        addsServers |= action.startedServer() != null;
        StreamId stream = action.stream();
        if (stream == null) {
            return;
        }
        action.consumerAction()
                .filter(edit -> !streamsWithNewPeers.contains(stream))
                .filter(edit -> edit.changes().contains(ConsumerEdit.scaling(1, ConsumerEdit.AS_MANY_AS_STREAM)))
                .ifPresent(edit -> consumersScaledFirst.add(Map.entry(stream, edit.consumer())));
        Peer removedPeer = action.removedStreamPeer();
        if (action.is(RECREATES_STREAM) && action.backup() != null) {
            restoredStreams.add(stream);
        } else if (action.is(RECREATES_STREAM)) {
            recreatedStreams.add(stream);
        } else if (action.is(CHANGES_REPLICAS) || removedPeer != null) {
            streamsWithNewPeers.add(stream);
        }
        if (action.configuredReplicas().isPresent()) {
            scaledStreams.add(stream);
        } else if (action.is(CHANGES_REPLICAS) && !scaledStreams.contains(stream)) {
            streamsMovedUnscaled.add(stream);
        }
        if (removedPeer != null && reachablePeerIds.contains(removedPeer.id())) {
            streamsLosingRunningPeer.add(stream);
        }
    }

    /** Returns the consumer part of the loss report, ordered by account and stream. */
    List<ConsumerLoss> find() {
        var losses = new ArrayList<ConsumerLoss>();
        for (StreamState stream : context.snapshot().streams()) {
            if (stream.members().stream().anyMatch(this::isReachable) || isRecreatedOrRestored(stream)) {
                findReassignedConsumers(stream).ifPresent(losses::add);
                findConsumersAtRiskInMove(stream).ifPresent(losses::add);
                losses.addAll(findUnavailableConsumers(stream));
            }
        }
        return losses;
    }

    /**
     * Warns of consumers that exist only on unreachable servers. They cannot be named if their account was not listed.
     */
    Optional<PlanWarning> describeUnlistedConsumers() {
        List<StreamId> streams = context.streams(stream -> stream.isDegraded() && !stream.hasNoSurvivor())
                .filter(stream -> isLossPermanent || streamsWithNewPeers.contains(stream.id()))
                .filter(stream ->
                        context.snapshot().gaps().stream().anyMatch(gap -> gap.isAboutAccount(stream.account())))
                .map(StreamAssessment::id)
                .toList();
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ConsumerWarning.ConsumersUnlisted(streams));
    }

    /** Finds the healthy single-replica consumers that are at risk because the peers of their stream change. */
    private Optional<ConsumerLoss> findReassignedConsumers(StreamState stream) {
        int replicas = stream.config().replicas();
        if (replicas < 2 || !reassignsConsumers(stream)) {
            return Optional.empty();
        }
        List<ConsumerState> consumers = stream.consumers().stream()
                .filter(consumer ->
                        consumer.durable() && consumer.replicas() == 1 && !consumer.hasLostQuorum(this::isReachable))
                .filter(consumer -> !consumersScaledFirst.contains(Map.entry(StreamId.of(stream), consumer.name())))
                .toList();
        if (consumers.isEmpty()) {
            return Optional.empty();
        }
        String reason =
                "Acknowledged messages may be redelivered: a consumer with one replica can be reset when a server"
                        + " leaves or joins its stream.";
        if (context.hasMetaLeader()
                && stream.members().stream().allMatch(this::isReachable)
                && stream.members().size() >= replicas) {
            reason += Messages.format(
                    " To keep its position, first run `nats consumer edit --replicas=%s %s`.",
                    replicas,
                    ShellWord.joinQuoted(stream.name(), consumers.get(0).name()));
        }
        return Optional.of(entry(stream, consumers, ConsumerLoss.Outcome.LOST, reason));
    }

    private boolean reassignsConsumers(StreamState stream) {
        StreamId id = StreamId.of(stream);
        if (streamsLosingRunningPeer.contains(id)) {
            return true;
        }
        if (streamsWithNewPeers.contains(id)) {
            return context.isMoveUnreliable(1);
        }
        boolean losesPeer = stream.members().stream().anyMatch(peer -> peer.isAnyOf(removedServers));
        boolean gainsPeer =
                addsServers && stream.members().size() < stream.config().replicas();
        return (losesPeer || gainsPeer) && !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(context.version());
    }

    private Optional<ConsumerLoss> findConsumersAtRiskInMove(StreamState stream) {
        List<ConsumerState> durable =
                stream.consumers().stream().filter(ConsumerState::durable).toList();
        if (durable.isEmpty()
                || !streamsMovedUnscaled.contains(StreamId.of(stream))
                || !context.isMoveUnreliable(stream.config().replicas())) {
            return Optional.empty();
        }
        String reason = Messages.format("""
                Acknowledged messages may be redelivered: nats-server %s can reset consumers when it moves a stream
                with one replica. To keep their positions, first scale the stream to three replicas.""", context.version());
        return Optional.of(entry(stream, durable, ConsumerLoss.Outcome.LOST, reason));
    }

    /** Finds the consumers that have no quorum or whose stream is replaced, with one entry for each outcome. */
    private List<ConsumerLoss> findUnavailableConsumers(StreamState stream) {
        var byOutcome = new EnumMap<ConsumerLoss.Outcome, List<ConsumerState>>(ConsumerLoss.Outcome.class);
        for (ConsumerState consumer : stream.consumers()) {
            if (consumer.mayBeDurable()
                    && (isRecreatedOrRestored(stream) || consumer.hasLostQuorum(this::isReachable))) {
                byOutcome
                        .computeIfAbsent(predictOutcome(stream, consumer), outcome -> new ArrayList<>())
                        .add(consumer);
            }
        }
        var losses = new ArrayList<ConsumerLoss>();
        byOutcome.forEach((outcome, consumers) ->
                losses.add(entry(stream, consumers, outcome, explain(stream, consumers, outcome))));
        return losses;
    }

    private ConsumerLoss.Outcome predictOutcome(StreamState stream, ConsumerState consumer) {
        StreamId id = StreamId.of(stream);
        if (restoredStreams.contains(id)) {
            return ConsumerLoss.Outcome.GOES_BACK;
        }
        if (recreatedStreams.contains(id)) {
            return ConsumerLoss.Outcome.LOST;
        }
        boolean losesUnreachablePeers = isLossPermanent
                || streamsWithNewPeers.contains(id)
                || unreachablePeers(stream, consumer).stream().anyMatch(removedServers::contains);
        if (!losesUnreachablePeers) {
            return ConsumerLoss.Outcome.WAITS;
        }
        return consumer.members().stream().anyMatch(this::isReachable)
                ? ConsumerLoss.Outcome.KEPT
                : ConsumerLoss.Outcome.LOST;
    }

    private String explain(StreamState stream, List<ConsumerState> consumers, ConsumerLoss.Outcome outcome) {
        var unreachable = new TreeSet<ServerName>();
        consumers.forEach(consumer -> unreachable.addAll(unreachablePeers(stream, consumer)));
        return switch (outcome) {
            case LOST -> explainReset(stream, unreachable);
            case KEPT ->
                "Some messages may be redelivered. The consumer has lost its quorum, but its surviving"
                        + " replica moves with the stream and keeps its position.";
            case GOES_BACK ->
                "Messages acknowledged after the backup may be redelivered, because consumers are"
                        + " restored at their positions in the backup. Consumers created after the backup are lost.";
            case DELETED -> throw new IllegalArgumentException("the planner that deletes a consumer explains that");
            case MAY_SKIP -> InterestStreams.REASON;
            case WAITS -> Messages.format("""
                Delivery pauses until %s [is|are] back, then resumes from the same position.""", namesOrPlaceholder(unreachable));
        };
    }

    private String explainReset(StreamState stream, Set<ServerName> unreachable) {
        if (isRecreatedOrRestored(stream)) {
            return "The consumers are deleted when the stream is recreated. This plan creates the declared ones again, and applications must create the others.";
        }
        String holders = unreachable.isEmpty() ? "" : " (unreachable: " + Messages.quoteAll(unreachable) + ")";
        String alternative = "";
        if (!isLossPermanent) {
            alternative = Messages.format("""
                To keep the position, start %s instead of applying this plan.""", namesOrPlaceholder(unreachable));
        }
        String explanation = Messages.format("""
                Acknowledged messages may be redelivered. No replica survives%s, so the consumer is reset to its
                deliver policy. %s""", holders, alternative);
        return explanation.strip();
    }

    /** Returns a value for {@link Messages#format}, which needs the collection itself to choose singular or plural. */
    private static Object namesOrPlaceholder(Set<ServerName> servers) {
        return servers.isEmpty() ? "the unreachable servers" : servers;
    }

    /** Returns the unreachable peers of a consumer, or those of its stream if no server reports the consumer. */
    private List<ServerName> unreachablePeers(StreamState stream, ConsumerState consumer) {
        List<Member> peers = consumer.isListedOnly() ? stream.members() : consumer.members();
        return peers.stream()
                .filter(peer -> !isReachable(peer))
                .flatMap(peer -> Stream.ofNullable(peer.name()))
                .toList();
    }

    private boolean isReachable(Member peer) {
        return reachablePeerIds.contains(peer.peer());
    }

    private boolean isRecreatedOrRestored(StreamState stream) {
        StreamId id = StreamId.of(stream);
        return recreatedStreams.contains(id) || restoredStreams.contains(id);
    }

    private static ConsumerLoss entry(
            StreamState stream, List<ConsumerState> consumers, ConsumerLoss.Outcome outcome, String reason) {
        List<String> names = consumers.stream().map(ConsumerState::name).toList();
        return new ConsumerLoss(stream.account(), stream.name(), names, outcome, reason);
    }
}
