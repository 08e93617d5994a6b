package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers where streams belong and where they can be placed, given a set of hosts and their tags. Planners usually
 * search among the hosts that the cluster will have when the plan is done.
 *
 * <p>A plan cannot choose the servers of a stream. It sets placement tags, and the meta leader picks any servers that
 * match them and differ in their unique tag. Those servers are the <i>candidates</i>. A stream's <i>home</i> is the
 * placement that it has when nothing has failed.
 *
 * <p>In a super-cluster, the candidates are those of one cluster. Ask {@link #forStream} for them.
 */
public final class PlacementSearch {

    /** The tags of a stream without a placement. */
    public static final List<String> ANY_SERVER = List.of();

    private final PlanningContext context;
    private final SortedMap<ServerName, List<String>> hostTags;
    private final List<Placement> declaredPlacements;

    /** The cluster to which the search is limited; null for all hosts. */
    private final @Nullable String cluster;

    private record Query(@Nullable String cluster, List<String> tags) {}

    // Both are asked several times for every stream, and there are few distinct lists of tags.
    private final Map<Query, List<ServerName>> candidatesByQuery;
    private final Map<Query, Boolean> unavailableMatchByQuery;

    /** Filled on first use. */
    private final Map<String, SortedSet<ServerName>> hostsByCluster;

    public PlacementSearch(PlanningContext context, SortedMap<ServerName, List<String>> hostTags) {
        this.context = context;
        this.hostTags = new TreeMap<>(hostTags);
        declaredPlacements = context.topology().placements().stream()
                .sorted(Comparator.comparing(placement -> placement.name().text()))
                .toList();
        cluster = null;
        candidatesByQuery = new HashMap<>();
        unavailableMatchByQuery = new HashMap<>();
        hostsByCluster = new HashMap<>();
    }

    private PlacementSearch(PlacementSearch whole, @Nullable String cluster) {
        context = whole.context;
        hostTags = whole.hostTags;
        declaredPlacements = whole.declaredPlacements;
        this.cluster = cluster;
        candidatesByQuery = whole.candidatesByQuery;
        unavailableMatchByQuery = whole.unavailableMatchByQuery;
        hostsByCluster = whole.hostsByCluster;
    }

    /** Returns a view of this search that is limited to the cluster in which the plan leaves a stream. */
    public PlacementSearch forStream(StreamAssessment stream) {
        return inCluster(stream.targetCluster());
    }

    /** Returns a view of this search that is limited to the cluster in which a stream is created. */
    public PlacementSearch forStream(StreamSpec created) {
        return inCluster(context.streamClusters().ofNewStream(created));
    }

    /** Returns a view of this search that is limited to one cluster of a super-cluster; null selects all hosts. */
    public PlacementSearch inCluster(@Nullable String otherCluster) {
        return Objects.equals(cluster, otherCluster) ? this : new PlacementSearch(this, otherCluster);
    }

    /** Returns whether a server is in the cluster to which this search is limited. */
    public boolean covers(ServerName server) {
        return context.streamClusters().isIn(server, cluster);
    }

    /** Returns the declared placements that a stream of the cluster can have. */
    private Stream<Placement> placementsOfCluster() {
        return declaredPlacements.stream()
                .filter(placement ->
                        cluster == null || placement.cluster() == null || cluster.equals(placement.cluster()));
    }

    /** Creates a search among the survivors, with the tags that they run with now. */
    public static PlacementSearch amongSurvivors(PlanningContext context) {
        return new PlacementSearch(context, context.hostTags());
    }

    // Hosts

    /** Returns the hosts of this search, sorted by name. */
    public Set<ServerName> hosts() {
        if (cluster == null) {
            return Collections.unmodifiableSet(hostTags.keySet());
        }
        if (hostsByCluster.isEmpty()) {
            hostTags.keySet()
                    .forEach(host -> Optional.ofNullable(
                                    context.streamClusters().ofServer(host))
                            .ifPresent(name -> hostsByCluster
                                    .computeIfAbsent(name, key -> new TreeSet<>())
                                    .add(host)));
        }
        return Collections.unmodifiableSet(hostsByCluster.getOrDefault(cluster, Collections.emptySortedSet()));
    }

    /** Returns the tags that a host has in this search; empty for any other server. */
    public List<String> tagsOf(ServerName server) {
        return hostTags.getOrDefault(server, List.of());
    }

    /** Adds a host to the search, or replaces its tags. */
    public void putHost(ServerName server, List<String> tags) {
        hostTags.put(server, tags);
        candidatesByQuery.clear();
        hostsByCluster.clear();
    }

    /** Returns those of the servers that are hosts of this search, sorted. */
    public List<ServerName> filterHosts(Collection<ServerName> servers) {
        return servers.stream().filter(hosts()::contains).sorted().toList();
    }

    /** Returns whether a host is a stand-in or drained, and remains so. No leader belongs on it. */
    public boolean isOutOfService(ServerName server) {
        return tagsOf(server).contains(Tag.NO_STREAMS) && context.isStandInOrDrained(server);
    }

    /** Returns the hosts that should lead the meta group. */
    public List<ServerName> preferredMetaLeaders() {
        List<ServerName> inService =
                hosts().stream().filter(host -> !isOutOfService(host)).toList();
        return context.preferredLeaders(inService.isEmpty() ? hosts() : inService);
    }

    /** Returns the hosts that match the tags, one for each unique tag. */
    public List<ServerName> candidates(List<String> tags) {
        return candidatesByQuery.computeIfAbsent(new Query(cluster, tags), query -> candidates(tags, List.of()));
    }

    /** Returns the hosts that can join the staying peers: they match the tags and have unique tags of their own. */
    public List<ServerName> candidates(List<String> tags, Collection<ServerName> stayingPeers) {
        return Tag.findCandidates(
                hosts(), stayingPeers, tags, context.cluster().uniqueTag().prefix(), this::tagsOf);
    }

    /**
     * Returns the fewest tags that make the meta leader choose one of these hosts for a replica: together with the
     * placement's tags, they match no other host that could be chosen. Empty if no tags tell them apart.
     *
     * @param others the other hosts that could be chosen
     */
    public Optional<List<String>> findSelectingTags(Collection<ServerName> wanted, Collection<ServerName> others) {
        List<String> shared = wanted.stream()
                .map(server -> Tag.normalizeAll(tagsOf(server)))
                .reduce((left, right) -> left.stream().filter(right::contains).toList())
                .orElse(List.of());
        Stream<List<String>> options = Stream.concat(shared.stream().map(List::of), Stream.of(shared));
        return Stream.concat(Stream.of(List.<String>of()), options)
                .filter(tags -> others.stream().noneMatch(other -> Tag.matches(tagsOf(other), tags)))
                .findFirst();
    }

    /** Returns every host that can join the staying peers, including those that share a unique tag with each other. */
    public List<ServerName> possibleNewPeers(List<String> tags, Collection<ServerName> stayingPeers) {
        String prefix = context.cluster().uniqueTag().prefix();
        return hosts().stream()
                .filter(host -> !Tag.findCandidates(List.of(host), stayingPeers, tags, prefix, this::tagsOf)
                        .isEmpty())
                .toList();
    }

    /** Returns the candidates for these tags that are not among the peers. */
    public List<ServerName> spareCandidates(List<String> tags, Collection<ServerName> peers) {
        return Lists.without(candidates(tags), peers);
    }

    public boolean canHold(List<String> tags, int replicas) {
        return candidates(tags).size() >= replicas;
    }

    /** Returns the peers that a stream loses when it is placed at these tags, sorted. */
    public List<ServerName> peersOutside(Collection<ServerName> peers, List<String> tags) {
        return peers.stream()
                .filter(peer -> !hostTags.containsKey(peer) || !covers(peer) || !Tag.matches(tagsOf(peer), tags))
                .sorted()
                .toList();
    }

    /**
     * Returns whether the meta leader could place a replica with these tags on an unreachable member, or on a standby
     * that is only meant to vote. On every version, it considers a killed server alive for 150 s and more.
     */
    public boolean matchesUnavailableServer(List<String> tags) {
        return unavailableMatchByQuery.computeIfAbsent(
                new Query(cluster, tags),
                query -> context.cluster()
                        .all()
                        .filter(model -> covers(model.name()) && isUnavailable(model))
                        .anyMatch(model -> Tag.matches(model.tags(), tags)));
    }

    /** Returns the unreachable voters whose declared tags match. The meta leader may still give one a replica. */
    public List<ServerName> unreachableVotersMatching(List<String> tags) {
        return context.filterUnreachable(ServerModel.names(context.cluster().votersMatching(tags))).stream()
                .filter(this::covers)
                .toList();
    }

    /** A server that was removed from the meta group is harmless, because it gets no replicas. */
    private boolean isUnavailable(ServerModel model) {
        boolean unreachableMember =
                model.role() == Role.SERVER && !context.isReachable(model.name()) && context.isMetaMember(model.name());
        return model.role().votesOnly() || unreachableMember;
    }

    // Where a stream belongs

    /**
     * Returns the tags of a stream's home: the declared tags (an empty list if it may be anywhere), or for an
     * undeclared stream the tags that an earlier plan recorded in its metadata. There is no value if neither exists,
     * or if its home is in another cluster than the one in which the plan leaves it.
     */
    public Optional<List<String>> findHomeTags(StreamAssessment stream) {
        Optional<StreamSpec> declared = context.declarationOf(stream);
        if (declared.isPresent() && context.streamClusters().isLeftElsewhere(stream, declared.get())) {
            return Optional.empty();
        }
        return declared.map(context.topology()::placementTags)
                .or(() -> OriginalPlacement.originalTags(stream.state().config().json()));
    }

    /**
     * Returns the tags that a plan gives a stream: those of its home. It keeps its current tags if the home is unknown,
     * or if there are no credentials to update it.
     */
    public List<String> homeTags(StreamAssessment stream) {
        return context.hasCredentialsFor(stream.id()) ? findHomeTags(stream).orElse(stream.tags()) : stream.tags();
    }

    /** Returns the number of replicas that a plan gives a stream. Without credentials, that is its current number. */
    public int homeReplicas(StreamAssessment stream) {
        return context.hasCredentialsFor(stream.id()) ? preferredReplicas(stream) : stream.replicas();
    }

    /**
     * Returns the number of replicas that a stream should have: the declared number; else the higher number that an
     * earlier plan recorded, or a lower one if only that fits, if its home can hold that many; else the current number.
     */
    public int preferredReplicas(StreamAssessment stream) {
        return context.declarationOf(stream)
                .map(StreamSpec::replicas)
                .or(() -> findRecordedReplicas(stream))
                .orElse(stream.replicas());
    }

    private Optional<Integer> findRecordedReplicas(StreamAssessment stream) {
        List<String> home = findHomeTags(stream).orElse(stream.tags());
        boolean outgrowsHome =
                !Tag.areEquivalent(home, stream.tags()) && !forStream(stream).canHold(home, stream.replicas());
        return OriginalPlacement.originalReplicas(stream.state().config().json())
                .filter(recorded -> (recorded > stream.replicas() || outgrowsHome)
                        && forStream(stream).canHold(home, recorded));
    }

    /**
     * Returns the declared placement of a stream, or for an undeclared stream a placement with the tags of its home.
     */
    public Optional<Placement> findPlacement(StreamState stream) {
        Optional<StreamSpec> spec = context.declaredStreams().find(stream);
        if (spec.isPresent()) {
            return findPlacement(spec.get());
        }
        List<String> homeTags = OriginalPlacement.originalTags(stream.config().json())
                .orElse(stream.config().placementTags());
        return inCluster(context.streamClusters().current(stream, spec))
                .placementsOfCluster()
                .filter(placement -> Tag.areEquivalent(placement.tags(), homeTags))
                .findFirst();
    }

    public Optional<Placement> findPlacement(StreamSpec spec) {
        return context.topology().placement(spec.placement());
    }

    /**
     * Returns those of the servers that are in the site that a stream prefers for its leader; none if it prefers none.
     */
    public List<ServerName> inPreferredSite(StreamState stream, Collection<ServerName> servers) {
        return inPreferredSite(findPlacement(stream), servers);
    }

    public List<ServerName> inPreferredSite(StreamSpec spec, Collection<ServerName> servers) {
        return inPreferredSite(findPlacement(spec), servers);
    }

    /** Returns the peers that should lead a stream: those in its preferred site, or all if none is there. */
    public List<ServerName> preferredLeaders(StreamAssessment stream, List<ServerName> peers) {
        List<ServerName> preferred = inPreferredSite(stream.state(), peers);
        return preferred.isEmpty() ? peers : preferred;
    }

    private List<ServerName> inPreferredSite(Optional<Placement> placement, Collection<ServerName> servers) {
        SiteName preferred = placement.map(Placement::preferredSite).orElse(null);
        if (preferred == null) {
            return List.of();
        }
        return servers.stream()
                .filter(server -> context.declaredSiteOf(server).equals(preferred.text()) && !isOutOfService(server))
                .sorted()
                .toList();
    }

    // Where else a stream can go

    /** Returns the declared fallbacks of a placement, the most preferred first. */
    public List<Placement> fallbacksOf(Placement placement) {
        return context.topology().fallbacks(placement.name());
    }

    /** Returns whether a stream can fall back to these tags: they hold all replicas, and match no unavailable server. */
    public boolean isUsableFallback(List<String> tags, int replicas) {
        return !tags.isEmpty() && canHold(tags, replicas) && !matchesUnavailableServer(tags);
    }

    public Optional<List<String>> findFallbackTags(StreamAssessment stream) {
        return forStream(stream).findFallbackTags(findPlacement(stream.state()).orElse(null), stream.replicas());
    }

    /**
     * Finds tags for a stream that must leave its placement. It tries the placement's fallbacks, then each surviving
     * site (preferred sites first), then all other declared placements. The first usable one wins.
     *
     * @param current the placement that the stream leaves; null if the topology has none for it
     */
    public Optional<List<String>> findFallbackTags(@Nullable Placement current, int replicas) {
        var options = new ArrayList<List<String>>();
        if (current != null) {
            fallbacksOf(current).forEach(fallback -> options.add(fallback.tags()));
        }
        survivingSites()
                .sorted(Comparator.comparing(site -> !site.preferredLeader()))
                .flatMap(PlacementSearch::siteTags)
                .forEach(options::add);
        placementsOfCluster().filter(other -> !other.equals(current)).forEach(other -> options.add(other.tags()));
        return options.stream().filter(tags -> isUsableFallback(tags, replicas)).findFirst();
    }

    /** Finds the tags for a stream that is created while servers are lost: its own if they can hold it, else a fallback. */
    public Optional<List<String>> findAvailableTags(StreamSpec spec) {
        List<String> declared = context.topology().placementTags(spec);
        return forStream(spec).canHold(declared, spec.replicas())
                ? Optional.of(declared)
                : forStream(spec).findFallbackTags(findPlacement(spec).orElse(null), spec.replicas());
    }

    /** Finds other tags to which a stream can move temporarily, in order to get new peers when it moves back. */
    public Optional<List<String>> findDetourTags(List<String> currentTags, int replicas) {
        var options = new ArrayList<List<String>>();
        if (currentTags.isEmpty()) {
            context.declaredStreams().findSpreadingTags(replicas).ifPresent(options::add);
        }
        placementsOfCluster().forEach(placement -> options.add(placement.tags()));
        context.topology().sites().stream().flatMap(PlacementSearch::siteTags).forEach(options::add);
        return options.stream()
                .filter(tags -> !tags.isEmpty() && !Tag.areEquivalent(tags, currentTags) && canHold(tags, replicas))
                .findFirst();
    }

    /**
     * Finds tags that spread a stream over the sites. A stream needs them before its placement is removed, because
     * nats-server then leaves the replicas where they are (2.10.27, 2.12.15, 2.15.3).
     */
    public Optional<List<String>> findSpreadingTags(StreamAssessment stream) {
        return context.declaredStreams()
                .findSpreadingTags(stream.replicas())
                .filter(tags ->
                        forStream(stream).canHold(tags, stream.replicas()) && !Tag.areEquivalent(tags, stream.tags()));
    }

    /** Returns whether these are the tags of a surviving site or of a fallback, which a failover may have assigned. */
    public boolean isFailoverTarget(List<String> tags) {
        Stream<List<String>> fallbackTags = declaredPlacements.stream()
                .flatMap(placement -> fallbacksOf(placement).stream())
                .map(Placement::tags);
        return Stream.concat(survivingSites().flatMap(PlacementSearch::siteTags), fallbackTags)
                .anyMatch(target -> Tag.areEquivalent(target, tags));
    }

    private Stream<Site> survivingSites() {
        return context.topology().sites().stream().filter(site -> !context.isSite(site.name()));
    }

    private static Stream<List<String>> siteTags(Site site) {
        return site.tag().map(List::of).stream();
    }
}
