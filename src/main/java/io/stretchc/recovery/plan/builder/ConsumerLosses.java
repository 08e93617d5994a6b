package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.risk.ConsumerResets;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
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
 * {@link ConsumerResets} has the risks to healthy consumers.
 */
final class ConsumerLosses {
    private final PlanningContext context;
    private final boolean isLossPermanent;

    /** Whether a step removes a lost server, or starts one in its place. */
    private final boolean givesUpServers;

    private final Set<String> reachablePeerIds = new HashSet<>();

    private final ConsumerResets resets;
    private final Set<StreamId> recreatedStreams = new HashSet<>();
    private final Set<StreamId> restoredStreams = new HashSet<>();

    ConsumerLosses(PlanningContext context, Scenario scenario, List<Step> steps) {
        this.context = context;
        isLossPermanent = scenario.recovers();
        givesUpServers = steps.stream()
                .map(Step::action)
                .anyMatch(action ->
                        isLossPermanent && (action.removedMetaPeer() != null || action.startedServer() != null));
        resets = new ConsumerResets(context.version(), steps);
        context.reachableServers().values().forEach(server -> reachablePeerIds.add(server.peer()));
        steps.stream()
                .map(Step::action)
                .filter(action -> action.is(RECREATES_STREAM))
                .forEach(action -> (action.backup() == null ? recreatedStreams : restoredStreams).add(action.stream()));
    }

    /** Returns the consumer part of the loss report, ordered by account and stream. */
    List<ConsumerLoss> find() {
        var losses = new ArrayList<ConsumerLoss>();
        for (StreamState stream : context.snapshot().streams()) {
            if (stream.members().stream().anyMatch(this::isReachable) || isRecreatedOrRestored(stream)) {
                losses.addAll(resets.find(stream, context.snapshot()));
                findUnseenDeclaredConsumers(stream).ifPresent(losses::add);
                losses.addAll(findUnavailableConsumers(stream));
            }
        }
        findUnlistedConsumers().ifPresent(losses::add);
        return losses;
    }

    /** Consumers that exist only on unreachable servers cannot be named if their account was not listed. */
    private Optional<ConsumerLoss> findUnlistedConsumers() {
        List<StreamId> streams = context.streams(stream -> stream.isDegraded() && !stream.hasNoSurvivor())
                .filter(stream -> givesUpServers || resets.changesPeersOf(stream.id()))
                .filter(stream ->
                        context.snapshot().gaps().stream().anyMatch(gap -> gap.isAboutAccount(stream.account())))
                .map(StreamAssessment::id)
                .toList();
        return streams.isEmpty() ? Optional.empty() : Optional.of(ConsumerLoss.ofUnlisted(streams));
    }

    /** A declared consumer with fewer replicas than its stream may have been only on the lost servers. */
    private Optional<ConsumerLoss> findUnseenDeclaredConsumers(StreamState stream) {
        if (!isLossPermanent || stream.members().stream().allMatch(this::isReachable)) {
            return Optional.empty();
        }
        List<String> names = context.declaredStreams().find(stream.account(), stream.name()).stream()
                .flatMap(spec -> spec.presentConsumers().stream())
                .filter(consumer -> hasFewerReplicas(consumer, stream))
                .map(ConsumerSpec::name)
                .filter(name -> stream.consumer(name).isEmpty())
                .toList();
        String reason =
                "If the consumer existed, it is reset to its deliver policy. It is declared in the topology, but"
                        + " no reachable server has a replica.";
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new ConsumerLoss(stream.account(), stream.name(), names, ConsumerLoss.Outcome.LOST, reason));
    }

    private static boolean hasFewerReplicas(ConsumerSpec consumer, StreamState stream) {
        long replicas = consumer.settings().number(StreamRequest.REPLICAS);
        return replicas > 0 && replicas < stream.config().replicas();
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
                losses.add(ConsumerLoss.of(stream, consumers, outcome, explain(stream, consumers, outcome))));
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
                || resets.changesPeersOf(id)
                || unreachablePeers(stream, consumer).stream().anyMatch(resets::removes);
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
            case DELETED, MAY_SKIP, MAY_RESET ->
                throw new IllegalArgumentException(outcome + " is no result of an outage");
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
}
