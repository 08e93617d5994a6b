package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.EditedSettings;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives the streams after a plan, for a {@link SnapshotForecast}. */
final class StreamForecast {
    private final PlanInput input;
    private final World start;
    private final World end;
    private final Set<ServerName> restarted;
    private final Map<StreamId, List<Action>> actions;
    private final Map<StreamId, List<ServerName>> keptReplicas = new HashMap<>();

    StreamForecast(PlanInput input, Plan plan, World start, World end, Set<ServerName> restarted) {
        this.input = input;
        this.start = start;
        this.end = end;
        this.restarted = restarted;
        actions = plan.steps().stream()
                .map(Step::action)
                .filter(action -> action.stream() != null)
                .collect(Collectors.groupingBy(action -> Objects.requireNonNull(action.stream())));
        for (LossEntry loss : plan.losses()) {
            LossEntry.ReplicaChoice choice = loss.choice();
            if (choice != null) {
                keptReplicas.put(loss.id(), choice.kept());
            }
        }
    }

    List<StreamState> streams() {
        var streams = new TreeMap<StreamId, StreamState>();
        input.snapshot().streams().forEach(stream -> streams.put(StreamId.of(stream), stream));
        streams.keySet().removeIf(id -> has(id, Trait.DELETES_STREAM) || has(id, Trait.RECREATES_STREAM));
        for (StreamSpec spec : input.topology().source().streams()) {
            StreamGroup group = end.stream(StreamId.of(spec));
            if (group != null && (has(group.id(), Trait.CREATES_STREAM) || has(group.id(), Trait.RECREATES_STREAM))) {
                streams.put(group.id(), create(spec, group));
            }
        }
        streams.replaceAll((id, stream) -> {
            StreamGroup group = end.stream(id);
            return group == null || isUntouched(stream, group) ? stream : update(edit(stream), group);
        });
        return List.copyOf(streams.values());
    }

    private List<Action> actionsOn(StreamId stream) {
        return actions.getOrDefault(stream, List.of());
    }

    private boolean has(StreamId stream, Trait trait) {
        return actionsOn(stream).stream().anyMatch(action -> action.is(trait));
    }

    private StreamState edit(StreamState stream) {
        StreamState edited = stream;
        for (Action action : actionsOn(StreamId.of(stream))) {
            edited = EditedSettings.after(edited, action);
        }
        return edited;
    }

    private boolean isUntouched(StreamState stream, StreamGroup group) {
        return group.equals(start.stream(group.id()))
                && actionsOn(group.id()).isEmpty()
                && restarted.stream().noneMatch(stream::hasMember);
    }

    private static StreamState create(StreamSpec spec, StreamGroup group) {
        var config = new StreamConfig(
                group.replicas(),
                group.cluster(),
                group.tags(),
                spec.storedSubjects(),
                spec.config().settings().text("storage"),
                spec.config().settings().text("retention"),
                StreamRequest.of(spec, group.tags(), group.cluster()));
        return new StreamState(
                group.id().account(),
                group.id().name(),
                config,
                List.of(),
                List.of(),
                new StreamState.Live(null, List.of()));
    }

    /** Every plan ends with current replicas, which all have what the kept one has. */
    private StreamState update(StreamState stream, StreamGroup group) {
        List<ServerName> peers = List.copyOf(group.peers().keySet());
        Set<ServerName> reachable = end.reachableServers();
        Optional<Replica> source = findSource(stream);
        List<Replica> replicas = peers.stream()
                .filter(reachable::contains)
                .map(server -> source.map(kept -> copy(kept, server)).orElseGet(() -> new Replica(server, 0, 0, 0, 0)))
                .toList();
        StreamState.Live live = stream.live();
        return new StreamState(
                stream.account(),
                stream.name(),
                toConfig(stream.config(), group),
                toMembers(peers),
                findConsumers(stream).stream()
                        .map(consumer -> place(consumer, group))
                        .toList(),
                new StreamState.Live(
                        live.listed(),
                        group.leader(),
                        replicas,
                        /* offlineReason= */ null,
                        live.origins(),
                        /* pendingChange= */ null,
                        /* unassigned= */ false,
                        live.latestCreation(),
                        live.raftGroup(),
                        live.flow(),
                        /* comparison= */ null));
    }

    private Optional<Replica> findSource(StreamState stream) {
        List<ServerName> kept = keptReplicas.getOrDefault(StreamId.of(stream), List.of());
        return stream.live().replicas().stream()
                .max(Comparator.comparing((Replica replica) -> kept.contains(replica.server()))
                        .thenComparingLong(Replica::lastSequence)
                        .thenComparingLong(Replica::messages));
    }

    private static Replica copy(Replica source, ServerName server) {
        return new Replica(
                server,
                source.messages(),
                source.bytes(),
                source.firstSequence(),
                source.lastSequence(),
                /* renumbered= */ false,
                source.firstTime());
    }

    private StreamConfig toConfig(StreamConfig config, StreamGroup group) {
        StreamGroup earlier = start.stream(group.id());
        if (earlier == null) {
            return config;
        }
        boolean isMoved = !earlier.tags().equals(group.tags());
        boolean changesCluster = !Objects.equals(earlier.cluster(), group.cluster());
        String json = config.json();
        if (isMoved) {
            json = StreamRequest.withPlacement(json, group.tags(), /* recordOriginal= */ true);
        }
        if (changesCluster) {
            json = StreamRequest.withCluster(json, group.cluster());
        }
        if (earlier.replicas() != group.replicas()) {
            json = StreamRequest.withReplicas(json, group.replicas(), /* recordOriginal= */ true);
        }
        return new StreamConfig(
                group.replicas(),
                changesCluster ? group.cluster() : config.placementCluster(),
                isMoved ? group.tags() : config.placementTags(),
                config.subjects(),
                config.storage(),
                config.retention(),
                config.isKnown() ? json : config.json());
    }

    private List<Member> toMembers(List<ServerName> peers) {
        Set<ServerName> reachable = end.reachableServers();
        return peers.stream()
                .map(peer -> UnnamedPeers.toMember(peer, Member.Live.withoutLag(reachable.contains(peer))))
                .toList();
    }

    private List<ConsumerState> findConsumers(StreamState stream) {
        var consumers = new ArrayList<>(stream.consumers());
        for (Action action : actionsOn(StreamId.of(stream))) {
            ConsumerAction change = action.consumerAction().orElse(null);
            if (change != null
                    && (change.deletesConsumer() || change.createdConfig().isPresent())) {
                consumers.removeIf(consumer -> consumer.name().equals(change.consumer()));
                change.createdConfig()
                        .ifPresent(json -> consumers.add(
                                new ConsumerState(change.consumer(), /* durable= */ true, 0, json, List.of(), null)));
            }
        }
        return consumers;
    }

    /** A consumer follows its stream, and stays on its servers as far as the stream does. */
    private ConsumerState place(ConsumerState consumer, StreamGroup group) {
        int inherited = consumer.durable() ? group.replicas() : 1;
        List<ServerName> peers = group.peers().keySet().stream()
                .sorted(Comparator.comparing(peer -> consumer.members().stream().noneMatch(member -> member.is(peer))))
                .limit(consumer.replicas() == 0 ? inherited : consumer.replicas())
                .toList();
        if (peers.isEmpty()) {
            return consumer;
        }
        ConsumerState.Live position = consumer.live();
        if (position == null) {
            position = new ConsumerState.Live(peers.get(0), 0, 0, 0, 0, 0, 0);
        } else if (!peers.contains(position.leader())) {
            position = position.withLeader(peers.get(0));
        }
        return consumer.with(toMembers(peers), position).withReplicaPositions(List.of());
    }
}
