package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.HaltedStreamAdvice;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides what a plan means for the {@linkplain HaltedStream halted streams}, which it leaves as they are. Such a stream
 * gives no messages to a new replica, so the plan must keep one that has them all.
 */
record HaltedStreams(PlanningContext context, List<Step> steps) {

    /** Names each stream in the plan and at the end of {@code apply}, whose verification expects nothing of it. */
    void leaveToOwners(PlanFindings findings) {
        for (HaltedStream halted : HaltedStream.in(context.snapshot())) {
            findings.leaveToOwner(
                    StreamId.of(halted.stream()),
                    OwnerTask.State.UNAVAILABLE,
                    HaltedStreamAdvice.CAUSE
                            + " No plan can change the stream; `stretchc status` shows how to repair it.",
                    List.of());
        }
    }

    /** A halted stream is in no other part of the loss report, so this lists one that loses its quorum with the lost peers. */
    List<LossEntry> findLosses() {
        return HaltedStream.in(context.snapshot()).stream()
                .filter(this::losesQuorum)
                .map(HaltedStreams::describeLoss)
                .toList();
    }

    private boolean losesQuorum(HaltedStream halted) {
        return halted.hasOnlyMinorityLeft()
                && steps.stream()
                        .flatMap(step -> Stream.ofNullable(step.action().removedMetaPeer()))
                        .anyMatch(removed -> halted.unseenPeers().stream()
                                .anyMatch(peer -> peer.peer().equals(removed.id())));
    }

    private static LossEntry describeLoss(HaltedStream halted) {
        StreamState stream = halted.stream();
        List<ServerName> survivors =
                stream.live().replicas().stream().map(Replica::server).toList();
        Replica source = halted.source();
        return new LossEntry(
                stream.account(),
                stream.name(),
                LossEntry.Impact.of(survivors.size(), stream.members().size()),
                survivors,
                source.messages(),
                source.lastSequence(),
                Messages.format("""
                        If the lost servers acknowledged messages after sequence %s, those are lost. The others are at risk too:
                        the stream has halted on `%s`, and new peers start empty.""", source.lastSequence(), source.server()),
                null);
    }

    List<Refusal> findRefusals() {
        return HaltedStream.in(context.snapshot()).stream()
                .flatMap(halted -> refuseIfDiscarded(halted).stream())
                .toList();
    }

    private Optional<Refusal> refuseIfDiscarded(HaltedStream halted) {
        SortedSet<ServerName> discarded = findDiscardedReplicas(halted);
        if (!discarded.containsAll(halted.completeServers())
                && halted.stream().consumers().stream().noneMatch(consumer -> isOnlyOn(discarded, consumer))) {
            return Optional.empty();
        }
        var advice = new HaltedStreamAdvice(halted);
        String problem = advice.describe()
                + Messages.format(
                        " This plan would discard messages or consumer positions that only %s [has|have].", discarded);
        return Optional.of(new Refusal(Refusal.Reason.LAST_REPLICA_AT_RISK, problem, advice.remedy()));
    }

    private static boolean isOnlyOn(SortedSet<ServerName> servers, ConsumerState consumer) {
        return consumer.durable()
                && !consumer.members().isEmpty()
                && consumer.members().stream().allMatch(member -> member.isAnyOf(servers));
    }

    private SortedSet<ServerName> findDiscardedReplicas(HaltedStream halted) {
        var servers = new TreeSet<ServerName>();
        for (Step step : steps) {
            Action action = step.action();
            Stream.ofNullable(action.stoppedServer()).forEach(servers::add);
            Optional.ofNullable(action.removedMetaPeer()).map(Peer::name).ifPresent(servers::add);
            if (halted.stream().config().isMemoryStorage()) {
                servers.addAll(action.restartedServers());
            }
        }
        servers.removeIf(server -> halted.stream().replicaOn(server).isEmpty());
        return servers;
    }
}
