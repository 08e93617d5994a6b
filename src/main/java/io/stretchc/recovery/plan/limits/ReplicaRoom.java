package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that enough servers have room for the replicas that steps add: storage, and {@code max_ha_assets}. The meta
 * leader chooses among the servers, so this refuses only what no choice allows. A stream that an earlier step changes
 * therefore counts only where its new replicas must be.
 */
final class ReplicaRoom {

    /**
     * What one replica of a stream needs.
     *
     * @param bytes the stream's {@code max_bytes}, or its size if that is more
     * @param haAssets the stream and its replicated consumers; 0 for a stream with one replica
     */
    private record Need(String storage, long bytes, int haAssets) {}

    /** A stream after the steps so far. {@code holders} are the servers that certainly have a replica. */
    private record Placed(List<String> tags, int replicas, Need need, List<ServerName> holders) {}

    private record Store(ServerName server, String storage) {}

    private final PlanningContext context;
    private final Map<StreamId, String> movedTo = new HashMap<>();
    private final ProjectedLimits servers;
    private final Map<StreamId, Placed> streams = new HashMap<>();
    private final Map<Store, Long> usedBytes = new HashMap<>();
    private final HaAssets haAssets;

    ReplicaRoom(PlanningContext context, ProjectedLimits servers) {
        this.context = context;
        this.servers = servers;
        haAssets = new HaAssets(context, servers);
        for (StreamAssessment stream : context.streams()) {
            var placed = new Placed(
                    stream.tags(), stream.replicas(), needOf(stream.state(), stream.replicas()), stream.holders());
            streams.put(stream.id(), placed);
            stream.holders().forEach(holder -> addBytes(holder, placed.need(), 1));
        }
    }

    private static Need needOf(StreamState stream, int replicas) {
        return new Need(
                stream.config().storage(),
                Math.max(stream.bytes(), stream.config().parsed().maxBytes()),
                JetStreamLimits.countHaAssets(stream, replicas));
    }

    /** Checks the next step. */
    Optional<Refusal> check(Action action) {
        StreamId id = action.stream();
        if (id == null) {
            return checkStart(action);
        }
        Placed before = streams.get(id);
        if (before == null) {
            return action.is(Trait.CREATES_STREAM) ? create(id, action) : Optional.empty();
        }
        if (action.consumerAction().isPresent()) {
            return replicateConsumer(action.consumerAction().orElseThrow(), before);
        }
        if (!action.settingChanges().isEmpty()) {
            return reserveMore(id, before, action);
        }
        return action.is(Trait.CHANGES_REPLICAS) || action.removedStreamPeer() != null
                ? change(id, before, action)
                : Optional.empty();
    }

    /** A stand-in gets all replicas of the server whose name it has. {@link RestartLoads} checks restarts. */
    private Optional<Refusal> checkStart(Action action) {
        if (ServerFact.HA_ASSETS_LIMIT_ONLY_REQUESTS.isTrueFor(context.version())) {
            return Optional.empty();
        }
        return Stream.ofNullable(action.startedServer())
                .flatMap(server -> haAssets.explainShortage(server, 0).stream())
                .findFirst()
                .map(shortage -> Refusal.of(Reason.SERVER_LIMIT, """
                        A server would start without some of its replicas: %s.

                        Raise that limit in the topology, or delete unused streams and consumers.""", shortage));
    }

    private Optional<Refusal> create(StreamId id, Action action) {
        return context.declaredStreams().find(id.account(), id.name()).flatMap(spec -> {
            int replicas = action.configuredReplicas().orElse(spec.replicas());
            var need = new Need(spec.config().storage(), spec.config().maxBytes(), replicas > 1 ? 1 : 0);
            List<String> tags = context.topology().placementTags(spec);
            return place(
                    id,
                    new Placed(tags, replicas, need, List.of()),
                    candidates(tags, action.destinationCluster().orElse(null)));
        });
    }

    private Optional<Refusal> change(StreamId id, Placed before, Action action) {
        before.holders().forEach(holder -> add(holder, before.need(), -1));
        int replicas = action.configuredReplicas().orElse(before.replicas());
        List<String> tags = action.destinationTags().orElse(before.tags());
        Need need =
                id.in(context.snapshot()).map(state -> needOf(state, replicas)).orElse(before.need());
        if (replicas < before.replicas()) {
            streams.put(id, new Placed(tags, replicas, need, List.of()));
            return Optional.empty();
        }
        String cluster = action.destinationCluster()
                .or(() -> Optional.ofNullable(movedTo.get(id)))
                .or(() -> id.in(context.snapshot()).map(context.streamClusters()::of))
                .orElse(null);
        action.destinationCluster().ifPresent(destination -> movedTo.put(id, destination));
        List<ServerName> candidates = candidates(tags, cluster);
        // Servers that have a replica keep it. StreamMoves avoids the check that a new placement makes of them.
        List<ServerName> staying =
                before.holders().stream().filter(candidates::contains).toList();
        boolean replacesOne =
                replicas == before.replicas() && action.destinationTags().isEmpty();
        if (replacesOne) {
            streams.put(id, new Placed(tags, replicas, need, List.of()));
            return refuseUnlessRoom(id, need, Lists.without(candidates, before.holders()), 1);
        }
        return place(id, new Placed(tags, replicas, need, staying), candidates);
    }

    private List<ServerName> candidates(List<String> tags, @Nullable String cluster) {
        return servers.candidates(tags).stream()
                .filter(server -> context.streamClusters().isIn(server, cluster))
                .toList();
    }

    private Optional<Refusal> place(StreamId id, Placed stream, List<ServerName> candidates) {
        List<ServerName> others = Lists.without(candidates, stream.holders());
        int missing = stream.replicas() - stream.holders().size();
        Optional<Refusal> refusal = refuseUnlessRoom(id, stream.need(), others, missing);
        List<ServerName> withRoom = others.stream()
                .filter(server -> explainShortage(server, stream.need()).isEmpty())
                .toList();
        List<ServerName> certain =
                withRoom.size() == missing ? Lists.concat(stream.holders(), withRoom) : stream.holders();
        certain.forEach(server -> add(server, stream.need(), 1));
        streams.put(id, new Placed(stream.tags(), stream.replicas(), stream.need(), certain));
        return refusal;
    }

    private Optional<Refusal> reserveMore(StreamId id, Placed stream, Action edit) {
        long maxBytes = ParsedStreamConfig.parse(StreamEdit.apply("{}", edit.settingChanges()))
                .maxBytes();
        if (maxBytes == 0) {
            return Optional.empty();
        }
        Need before = stream.need();
        var further = new Need(before.storage(), maxBytes - before.bytes(), 0);
        Optional<Refusal> refusal =
                refuseUnlessRoom(id, further, stream.holders(), stream.holders().size());
        stream.holders().forEach(holder -> add(holder, further, 1));
        var need = new Need(before.storage(), maxBytes, before.haAssets());
        streams.put(id, new Placed(stream.tags(), stream.replicas(), need, stream.holders()));
        return refusal;
    }

    /** Checks a consumer that is created with several replicas, or scaled up from one. */
    private Optional<Refusal> replicateConsumer(ConsumerAction action, Placed stream) {
        Optional<String> before = action.stream()
                .in(context.snapshot())
                .flatMap(state -> state.consumer(action.consumer()))
                .map(ConsumerState::json);
        Optional<String> after =
                action.createdConfig().or(() -> before.map(config -> StreamEdit.apply(config, action.changes())));
        int replicas = countReplicas(after, stream);
        if (replicas < 2 || countReplicas(before, stream) > 1) {
            return Optional.empty();
        }
        var need = new Need(stream.need().storage(), 0, 1);
        Optional<Refusal> refusal = refuseUnlessRoom(action.stream(), need, stream.holders(), replicas);
        if (replicas == stream.holders().size()) {
            stream.holders().forEach(holder -> add(holder, need, 1));
        }
        return refusal;
    }

    private static int countReplicas(Optional<String> consumerConfig, Placed stream) {
        return consumerConfig
                .map(config -> ParsedConsumerConfig.parse(config).replicas())
                .map(configured -> configured == 0 ? stream.replicas() : configured)
                .orElse(0);
    }

    /** That too few servers match a placement at all is for the planners to say. */
    private Optional<Refusal> refuseUnlessRoom(StreamId id, Need need, List<ServerName> candidates, int wanted) {
        List<String> shortages = candidates.stream()
                .flatMap(server -> explainShortage(server, need).stream())
                .toList();
        if (candidates.size() < wanted || candidates.size() - shortages.size() >= wanted) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Reason.SERVER_LIMIT, """
                A change of stream `%s` would be rejected, because too few servers have room for it: %s.

                Raise these limits in the topology, or add servers, and run plain `plan`. Or delete unused streams and
                consumers.""", id, String.join("; ", shortages)));
    }

    private Optional<String> explainShortage(ServerName server, Need need) {
        Optional<String> ofAssets =
                need.haAssets() > 0 ? haAssets.explainShortage(server, need.haAssets()) : Optional.empty();
        if (ofAssets.isPresent()) {
            return ofAssets;
        }
        long maxBytes = servers.storage(server, need.storage());
        long bytes = usedBytes.getOrDefault(new Store(server, need.storage()), 0L) + need.bytes();
        return need.bytes() > 0 && maxBytes > 0 && bytes > maxBytes
                ? Optional.of(Messages.format(
                        "`%s` would need %s bytes, and `max_%s_store` is %s", server, bytes, need.storage(), maxBytes))
                : Optional.empty();
    }

    private void add(ServerName server, Need need, int replicas) {
        addBytes(server, need, replicas);
        haAssets.add(server, replicas * need.haAssets());
    }

    private void addBytes(ServerName server, Need need, int replicas) {
        usedBytes.merge(new Store(server, need.storage()), replicas * need.bytes(), Long::sum);
    }
}
