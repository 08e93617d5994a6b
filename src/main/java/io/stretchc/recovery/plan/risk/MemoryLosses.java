package io.stretchc.recovery.plan.risk;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What stopping or restarting servers discards, because only they have it, and only in memory: the messages of memory
 * streams, and the positions of durable consumers. Ephemeral consumers come and go with their clients.
 */
public record MemoryLosses(List<LossEntry> streams, List<ConsumerLoss> consumers) {

    /** Returns the servers whose processes an action ends. */
    public static List<ServerName> findStoppedServers(Action action) {
        return Stream.concat(action.restartedServers().stream(), Stream.ofNullable(action.stoppedServer()))
                .toList();
    }

    /** Returns what an action would discard if it ran now. */
    public static MemoryLosses of(Action action, ClusterSnapshot snapshot) {
        return of(findStoppedServers(action), Set.of(), snapshot.streams().stream(), snapshot);
    }

    /**
     * Returns the losses of each step that has any. A stream is left out once a step has given it other replicas, or
     * deleted it; {@code apply} checks it where it then is.
     */
    public static Map<StepId, MemoryLosses> ofSteps(List<Step> steps, ClusterSnapshot snapshot) {
        var losses = new LinkedHashMap<StepId, MemoryLosses>();
        var relocated = new HashSet<StreamId>();
        var removed = new HashSet<ServerName>();
        var down = new HashSet<ServerName>();
        for (Step step : steps) {
            Action action = step.action();
            List<ServerName> stopping = Lists.without(findStoppedServers(action), removed);
            MemoryLosses found = of(
                    stopping,
                    down,
                    snapshot.streams().stream().filter(stream -> !relocated.contains(StreamId.of(stream))),
                    snapshot);
            if (!found.isEmpty()) {
                losses.put(step.id(), found);
            }
            if (replacesReplicas(action)) {
                relocated.add(action.stream());
            }
            Optional.ofNullable(action.removedMetaPeer()).map(Peer::name).ifPresent(removed::add);
            Optional.ofNullable(action.stoppedServer()).ifPresent(down::add);
            Optional.ofNullable(action.startedServer()).ifPresent(down::remove);
        }
        return losses;
    }

    private static boolean replacesReplicas(Action action) {
        return ConsumerResets.changesPeers(action)
                || action.is(Trait.DELETES_STREAM)
                || action.is(Trait.RECREATES_STREAM);
    }

    private static MemoryLosses of(
            List<ServerName> stopping, Set<ServerName> down, Stream<StreamState> candidates, ClusterSnapshot snapshot) {
        if (stopping.isEmpty()) {
            return new MemoryLosses(List.of(), List.of());
        }
        Predicate<List<ServerName>> areLastToStop = holders -> {
            List<ServerName> running = Lists.without(holders, down);
            return !running.isEmpty() && stopping.containsAll(running);
        };
        var streams = new ArrayList<LossEntry>();
        var consumers = new ArrayList<ConsumerLoss>();
        candidates.filter(MemoryLosses::wasEverWritten).forEach(stream -> {
            if (stream.config().isMemoryStorage() && areLastToStop.test(findHolders(stream))) {
                streams.add(describeMessages(stream, Lists.without(findHolders(stream), down), snapshot));
            }
            List<String> names = stream.consumers().stream()
                    .filter(consumer -> consumer.durable() && areLastToStop.test(findHolders(consumer, snapshot)))
                    .filter(consumer -> stream.config().isMemoryStorage()
                            || consumer.parsedConfig().hasMemoryStorage())
                    .map(ConsumerState::name)
                    .toList();
            if (!names.isEmpty()) {
                consumers.add(describePositions(stream, names, stopping, snapshot));
            }
        });
        return new MemoryLosses(streams, consumers);
    }

    /** A stream that is in use counts even while it is empty, as a work queue often is. */
    private static boolean wasEverWritten(StreamState stream) {
        return stream.maxOverReplicas(Replica::lastSequence) > 0;
    }

    /** A replica without messages protects nothing, unless no replica has any. */
    private static List<ServerName> findHolders(StreamState stream) {
        boolean isEmpty = stream.maxOverReplicas(Replica::messages) == 0;
        return stream.live().replicas().stream()
                .filter(replica -> isEmpty || replica.messages() > 0)
                .map(Replica::server)
                .toList();
    }

    /** An unreachable peer has probably lost its memory already. */
    private static List<ServerName> findHolders(ConsumerState consumer, ClusterSnapshot snapshot) {
        return consumer.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.name()))
                .filter(server -> snapshot.server(server).isPresent())
                .toList();
    }

    private static LossEntry describeMessages(StreamState stream, List<ServerName> holders, ClusterSnapshot snapshot) {
        long messages = stream.maxOverReplicas(Replica::messages);
        String reason = Messages.format(
                """
                The messages are only in memory on %s, which this plan restarts or stops. That deletes %s, and
                whatever is published until then. To keep them, first give the stream three replicas on different hosts.%s""",
                holders,
                Messages.formatCount(messages, "message"),
                ScaleCommands.of(snapshot, stream).describeStages());
        return new LossEntry(
                stream.account(),
                stream.name(),
                LossEntry.Impact.MEMORY_EMPTIED,
                holders,
                messages,
                stream.maxOverReplicas(Replica::lastSequence),
                reason,
                null,
                new LossEntry.Deletion(messages, /* upperBound= */ false));
    }

    private static ConsumerLoss describePositions(
            StreamState stream, List<String> names, List<ServerName> stopping, ClusterSnapshot snapshot) {
        String reason = Messages.format(
                """
                Messages may be redelivered or skipped: the position is only in memory on %s, which this plan restarts
                or stops. To keep it, first give the consumer three replicas on different hosts.%s""", stopping, ScaleCommands.of(snapshot, stream).describeStages());
        return new ConsumerLoss(stream.account(), stream.name(), names, ConsumerLoss.Outcome.LOST, reason);
    }

    public boolean isEmpty() {
        return streams.isEmpty() && consumers.isEmpty();
    }
}
