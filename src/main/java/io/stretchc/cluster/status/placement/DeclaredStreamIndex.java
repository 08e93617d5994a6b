package io.stretchc.cluster.status.placement;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The streams that a topology declares, with their placements. */
public final class DeclaredStreamIndex {
    /** Keyed and ordered by account and name. */
    private final Map<List<String>, StreamSpec> streams = new LinkedHashMap<>();

    private final Topology topology;
    private final ClusterModel cluster;

    public DeclaredStreamIndex(ResolvedTopology topology) {
        this.topology = topology.source();
        cluster = topology.backbone();
        this.topology.streams().stream()
                .sorted(Comparator.comparing((StreamSpec s) -> s.account().text())
                        .thenComparing(s -> s.name().text()))
                .forEach(s -> streams.put(List.of(s.account().text(), s.name().text()), s));
    }

    public List<StreamSpec> all() {
        return List.copyOf(streams.values());
    }

    /** Finds the declaration of an observed stream. */
    public Optional<StreamSpec> find(StreamState stream) {
        return find(stream.account(), stream.name());
    }

    public Optional<StreamSpec> find(String account, String name) {
        return Optional.ofNullable(streams.get(List.of(account, name)));
    }

    /** Returns the normalised tags of a stream's declared placement. */
    public List<String> placementTags(StreamSpec stream) {
        return Tag.normalizeAll(topology.placementTags(stream));
    }

    /** Returns the name of the stream that a declared one mirrors. */
    public static Optional<String> mirrorName(StreamSpec stream) {
        return Optional.ofNullable(stream.config().mirror()).map(StreamSpec.Origin::name);
    }

    /** Returns the preferred site of a stream's leader. */
    public Optional<SiteName> preferredSite(StreamSpec stream) {
        return topology.placement(stream.placement()).map(Placement::preferredSite);
    }

    /** Finds the fallback placement of a stream that has the given tags. */
    public Optional<Placement> findFallback(StreamSpec stream, List<String> tags) {
        return topology.fallbacks(stream.placement()).stream()
                .filter(p -> Tag.areEquivalent(p.tags(), tags))
                .findFirst();
    }

    /** Returns the tags of the first placement that has enough servers for the replicas, but not within one site. */
    public Optional<List<String>> findSpreadingTags(int replicas) {
        return topology.placements().stream()
                .filter(p -> spreadsOverSites(p, replicas))
                .min(Comparator.comparing(p -> p.name().text()))
                .map(Placement::tags);
    }

    private boolean spreadsOverSites(Placement placement, int replicas) {
        SortedMap<SiteName, Long> sites = cluster.servers().stream()
                .filter(s -> s.declaredSite() != null && Tag.matches(s.tags(), placement.tags()))
                .collect(Collectors.groupingBy(ServerModel::declaredSite, TreeMap::new, Collectors.counting()));
        return sites.values().stream().allMatch(n -> n < replicas)
                && sites.values().stream().mapToLong(n -> n).sum() >= replicas;
    }

    /** Returns the options of {@code nats stream edit} that set the given placement tags. */
    public static String toTagOptions(List<String> tags) {
        return tags.stream().map(t -> "--tag=" + DisplayedArgument.quote(t)).collect(Collectors.joining(" "));
    }

    /**
     * Returns the declared streams that a snapshot lacks, although they may exist on unreachable servers. A stream does
     * not exist if the meta leader has listed its account without it, or if every peer of the meta group is up.
     */
    public List<StreamSpec> findPossiblyLost(ClusterSnapshot snapshot) {
        if (snapshot.hasNoMetaGroup() || (snapshot.meta().live().leader() != null && areAllPeersUp(snapshot))) {
            return List.of();
        }
        Set<String> listedAccounts = findListedAccounts(snapshot);
        return all().stream()
                .filter(spec ->
                        !snapshot.knowsStream(spec.account().text(), spec.name().text()))
                .filter(spec -> !listedAccounts.contains(spec.account().text()))
                .toList();
    }

    /** Returns the accounts of which the meta leader is known to have listed all streams. */
    public static Set<String> findListedAccounts(ClusterSnapshot snapshot) {
        if (snapshot.meta().live().leader() == null) {
            return Set.of();
        }
        Set<String> listedAccounts = snapshot.streams().stream()
                .filter(stream -> Boolean.TRUE.equals(stream.live().listed()))
                .map(StreamState::account)
                .collect(Collectors.toCollection(HashSet::new));
        snapshot.connectedStreams().stream()
                .filter(stream -> !stream.hasReachableReplica())
                .forEach(stream -> listedAccounts.add(stream.account()));
        snapshot.gaps().forEach(gap -> gap.account().ifPresent(listedAccounts::remove));
        return listedAccounts;
    }

    private static boolean areAllPeersUp(ClusterSnapshot snapshot) {
        List<String> running = snapshot.voters().stream().map(ServerState::peer).toList();
        return snapshot.meta().members().stream().allMatch(member -> running.contains(member.peer()));
    }
}
