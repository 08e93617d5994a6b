package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the streams and durable consumers that were only on lost servers, from a snapshot taken before the loss. No
 * surviving server lists them: only a meta leader knows them, and it tells only their own account.
 */
final class EarlierSnapshotLosses {
    private final PlanningContext context;
    private final List<StreamState> earlierStreams;

    /** The accounts whose streams the meta leader has listed. A stream that is missing there was deleted. */
    private final Set<String> listedAccounts;

    /** Finds nothing unless the scenario gives servers up and the input has an earlier snapshot. */
    EarlierSnapshotLosses(PlanningContext context, Scenario scenario) {
        this.context = context;
        ClusterSnapshot earlier = context.input().earlierSnapshot();
        earlierStreams = earlier == null || !scenario.recovers() ? List.of() : earlier.streams();
        listedAccounts = context.snapshot().streams().stream()
                .filter(stream -> Boolean.TRUE.equals(stream.live().listed()))
                .map(StreamState::account)
                .collect(Collectors.toSet());
    }

    /** Returns an entry for each lost stream that the snapshot of the plan lacks. */
    List<LossEntry> findStreams() {
        return earlierStreams.stream()
                .filter(this::isLostAndUnlisted)
                .map(stream -> LossEntry.withoutSurvivor(
                        StreamId.of(stream),
                        stream.members().size(),
                        Messages.format("""
                        All messages are lost unless there is a backup: no replica survives. The earlier snapshot
                        shows %s [message|messages]. The stream may come back EMPTY and accept writes.""", stream.maxOverReplicas(StreamState.Replica::messages))))
                .toList();
    }

    /** Returns an entry for the lost consumers of each stream, except those that the plan already reports. */
    List<ConsumerLoss> findConsumers(List<ConsumerLoss> reported) {
        var known = new HashMap<StreamId, Set<String>>();
        reported.forEach(
                loss -> known.computeIfAbsent(new StreamId(loss.account(), loss.stream()), id -> new HashSet<>())
                        .addAll(loss.consumers()));
        var losses = new ArrayList<ConsumerLoss>();
        for (StreamState stream : earlierStreams) {
            Set<String> seen = new HashSet<>(known.getOrDefault(StreamId.of(stream), Set.of()));
            Optional<StreamState> current = StreamId.of(stream).in(context.snapshot());
            current.ifPresent(state -> state.consumers().forEach(consumer -> seen.add(consumer.name())));
            List<String> lost = stream.consumers().stream()
                    .filter(consumer ->
                            consumer.durable() && !seen.contains(consumer.name()) && areAllLost(consumer.members()))
                    .map(ConsumerState::name)
                    .toList();
            if (!lost.isEmpty() && (current.isPresent() || isLostAndUnlisted(stream))) {
                losses.add(new ConsumerLoss(
                        stream.account(),
                        stream.name(),
                        lost,
                        ConsumerLoss.Outcome.LOST,
                        "No replica survives, so the consumer is reset to its deliver policy. The"
                                + " earlier snapshot has its position at that time."));
            }
        }
        return losses;
    }

    private boolean isLostAndUnlisted(StreamState stream) {
        return StreamId.of(stream).in(context.snapshot()).isEmpty()
                && !listedAccounts.contains(stream.account())
                && areAllLost(stream.members());
    }

    /** A group can still count peers that an earlier failover removed. Those have no replica to offer either. */
    private boolean areAllLost(List<Member> peers) {
        return peers.stream().anyMatch(peer -> peer.isAnyOf(context.allNamesInSite()))
                && peers.stream().allMatch(peer -> peer.isAnyOf(context.allNamesInSite()) || isGoneAlready(peer));
    }

    private boolean isGoneAlready(Member peer) {
        ClusterSnapshot earlier = Objects.requireNonNull(context.input().earlierSnapshot());
        return earlier.meta().live().leader() != null && !earlier.meta().hasMember(peer.peer());
    }
}
