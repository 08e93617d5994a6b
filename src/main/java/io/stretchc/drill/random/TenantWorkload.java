package io.stretchc.drill.random;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.random.TenantStream.Kind;
import io.stretchc.drill.random.TenantStream.Tenant;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The streams and consumers of the applications in a drill with tenants. Every origin precedes its copies. */
public record TenantWorkload(List<Tenant> tenants, List<TenantStream> streams, List<TenantConsumer> consumers) {
    /** How many messages each stream gets before its consumers start. No consumer acknowledges all of them. */
    public static final int INITIAL_MESSAGES = 3;

    private static final List<Integer> REPLICAS_WITHOUT_PLACEMENT = List.of(1, 2, 3, 3, 3, 5);
    private static final List<Integer> REPLICAS_ACROSS_SITES = List.of(2, 3);
    private static final List<Integer> REPLICAS_IN_ONE_SITE = List.of(1, 3);
    private static final int MEMORY_SHARE = 4;

    /** The size of a workload, and the seed that decides everything else. */
    public record Settings(int tenants, int streams, int consumers, long seed) {}

    private record Layout(int replicas, List<String> tags) {}

    /** Generates a workload. The same arguments give the same one. */
    public static TenantWorkload generate(ResolvedTopology topology, List<Tenant> tenants, Settings settings) {
        var choices = new SeededChoices(settings.seed());
        List<TenantStream> streams = generateStreams(layoutsOf(topology), tenants, settings.streams(), choices);
        return new TenantWorkload(tenants, streams, generateConsumers(streams, settings.consumers(), choices));
    }

    /** Returns the layouts for which the topology has enough servers. */
    private static List<Layout> layoutsOf(ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        var layouts = new ArrayList<Layout>();
        REPLICAS_WITHOUT_PLACEMENT.forEach(replicas -> layouts.add(new Layout(replicas, List.of())));
        for (Placement placement : topology.source().placements()) {
            if (cluster.votersMatching(placement.tags()).stream()
                            .map(ServerModel::site)
                            .distinct()
                            .count()
                    > 1) {
                REPLICAS_ACROSS_SITES.forEach(replicas -> layouts.add(new Layout(replicas, placement.tags())));
            }
        }
        for (Site site : topology.source().sites()) {
            SiteTags.findExclusive(cluster, ServerModel.names(cluster.serversIn(site.name())))
                    .ifPresent(tag ->
                            REPLICAS_IN_ONE_SITE.forEach(replicas -> layouts.add(new Layout(replicas, List.of(tag)))));
        }
        return layouts.stream()
                .filter(layout -> layout.replicas()
                        <= cluster.votersMatching(layout.tags()).size())
                .toList();
    }

    /**
     * The tenants take turns. The first stream of each is an ordinary one, so that mirrors and sources have an origin.
     */
    private static List<TenantStream> generateStreams(
            List<Layout> allLayouts, List<Tenant> tenants, int count, SeededChoices choices) {
        var layouts = new SeededDeck<>(choices, "layout", allLayouts);
        var kinds = new SeededDeck<>(choices, "stream kind", List.of(Kind.values()));
        var storage = new SeededDeck<>(
                choices, "storage", IntStream.range(0, MEMORY_SHARE).boxed().toList());
        var streams = new ArrayList<TenantStream>();
        for (int i = 0; i < count; i++) {
            Tenant tenant = tenants.get(i % tenants.size());
            Kind kind = i < tenants.size() ? Kind.LIMITS : kinds.deal();
            String name = kind.name() + "_" + (i + 1);
            String origin = null;
            if (kind == Kind.MIRROR || kind == Kind.SOURCING) {
                List<TenantStream> origins = streams.stream()
                        .filter(stream -> stream.tenant().equals(tenant) && stream.kind() == Kind.LIMITS)
                        .toList();
                origin = choices.oneOf(origins, "origin of " + name).name();
            }
            Layout layout = layouts.deal();
            streams.add(new TenantStream(
                    tenant, name, kind, layout.replicas(), layout.tags(), storage.deal() == 0, origin));
        }
        return streams;
    }

    /**
     * Interest streams and work queues get one durable consumer each, and get it first: the former keep no message
     * without one, and the latter allow no second one for the same subjects. Their consumers must have as many replicas
     * as they have.
     */
    private static List<TenantConsumer> generateConsumers(
            List<TenantStream> streams, int count, SeededChoices choices) {
        List<TenantStream> queues = streams.stream()
                .filter(stream -> stream.kind().removesAcknowledged())
                .toList();
        var others = new SeededDeck<>(
                choices,
                "consumed stream",
                streams.stream()
                        .filter(stream -> !stream.kind().removesAcknowledged())
                        .toList());
        var queueKinds = new SeededDeck<>(
                choices, "queue consumer kind", List.of(TenantConsumer.Kind.PULL, TenantConsumer.Kind.PUSH));
        var kinds = new SeededDeck<>(choices, "consumer kind", List.of(TenantConsumer.Kind.values()));
        var consumers = new ArrayList<TenantConsumer>();
        for (int i = 0; i < count; i++) {
            boolean isOnQueue = i < queues.size();
            TenantConsumer.Kind kind = isOnQueue ? queueKinds.deal() : kinds.deal();
            String name = kind.name() + "_" + (i + 1);
            int acknowledgements = choices.between(1, INITIAL_MESSAGES - 1, "acknowledgements of " + name);
            consumers.add(new TenantConsumer(isOnQueue ? queues.get(i) : others.deal(), name, kind, acknowledgements));
        }
        return consumers;
    }

    /**
     * Returns whether a stream keeps a message until it is consumed. An interest stream without a consumer does not.
     */
    public boolean retainsMessages(TenantStream stream) {
        return stream.kind() != Kind.INTEREST
                || consumers.stream().anyMatch(consumer -> consumer.stream().equals(stream));
    }
}
