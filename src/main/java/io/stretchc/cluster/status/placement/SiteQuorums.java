package io.stretchc.cluster.status.placement;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.Quorum;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether one site has the quorum of a stream although its placement allows better, and which moves end that.
 * {@code verify} and the planners share this rule. It needs matching servers in three sites: with two, the loss of one
 * of them always costs the quorum.
 *
 * @param serverTags the running servers with their tags, including those that accept no new replicas
 */
public record SiteQuorums(
        SortedMap<ServerName, List<String>> serverTags, Function<ServerName, String> siteOf, String uniquePrefix) {
    private static final int MIN_SITES = 3;

    /** With fewer replicas, a stream needs all of them, wherever they are. */
    private static final int MIN_REPLICAS = 3;

    /** One replica changes its server. */
    public record Move(ServerName source, ServerName destination) {}

    /** Returns the most replicas that a site can have without having the quorum. */
    public static int limitPerSite(int replicas) {
        return Quorum.of(replicas) - 1;
    }

    /** Returns whether the servers with these tags can hold the replicas so that no site has the quorum. */
    public boolean canSpread(List<String> tags, int replicas) {
        Collection<List<ServerName>> sites = matchingBySite(tags).values();
        int room = sites.stream()
                .mapToInt(servers -> Math.min(limitPerSite(replicas), countDistinct(servers)))
                .sum();
        return replicas >= MIN_REPLICAS && sites.size() >= MIN_SITES && room >= replicas;
    }

    /** Returns the servers that accept a replica with these tags, by site. */
    public SortedMap<String, List<ServerName>> matchingBySite(List<String> tags) {
        return groupBySite(serverTags.keySet().stream()
                .filter(server -> canJoin(server, List.of(), tags))
                .toList());
    }

    /** Counts the replicas of one stream that these servers can take, which is one for each unique tag. */
    public int countDistinct(Collection<ServerName> servers) {
        return Tag.findCandidates(servers, List.of(), List.of(), uniquePrefix, this::tagsOf)
                .size();
    }

    /** Returns whether servers of different sites have the same unique tag, so that a peer excludes others there. */
    public boolean sharesUniqueTagsAcrossSites(List<String> tags) {
        Collection<List<ServerName>> sites = matchingBySite(tags).values();
        return countDistinct(sites.stream().flatMap(List::stream).toList())
                < sites.stream().mapToInt(this::countDistinct).sum();
    }

    /** Returns the site that has the quorum of these peers. */
    public Optional<String> findSiteWithQuorum(List<ServerName> peers) {
        return groupBySite(peers).entrySet().stream()
                .filter(site -> Quorum.isReached(site.getValue().size(), peers.size()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns the moves after which no site has the quorum of these peers. Empty if none has it now, or if no moves
     * achieve that. Replicas leave drained servers first, and go to the site that has the fewest.
     *
     * @param isUsable selects the servers that may take a replica
     */
    public List<Move> findMoves(List<ServerName> peers, List<String> tags, Predicate<ServerName> isUsable) {
        if (findSiteWithQuorum(peers).isEmpty() || !canSpread(tags, peers.size())) {
            return List.of();
        }
        return search(peers, tags, isUsable).orElse(List.of());
    }

    /** A move can use up the unique tag that the next one needs, so the others are tried too. */
    private Optional<List<Move>> search(List<ServerName> peers, List<String> tags, Predicate<ServerName> isUsable) {
        Optional<String> crowded = findSiteWithQuorum(peers);
        if (crowded.isEmpty()) {
            return Optional.of(List.of());
        }
        List<ServerName> sources = inSite(peers, crowded.get()).stream()
                .sorted(Comparator.comparing((ServerName peer) -> canJoin(peer, List.of(), tags))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        ToIntFunction<ServerName> peersInItsSite =
                server -> inSite(peers, siteOf.apply(server)).size();
        List<ServerName> destinations = serverTags.keySet().stream()
                .filter(server -> peersInItsSite.applyAsInt(server) < limitPerSite(peers.size()))
                .filter(isUsable)
                .sorted(Comparator.comparingInt(peersInItsSite))
                .toList();
        for (ServerName source : sources) {
            List<ServerName> staying =
                    peers.stream().filter(peer -> !peer.equals(source)).toList();
            for (ServerName destination : destinations) {
                Optional<List<Move>> rest = canJoin(destination, staying, tags)
                        ? search(append(staying, List.of(destination)), tags, isUsable)
                        : Optional.empty();
                if (rest.isPresent()) {
                    return Optional.of(append(List.of(new Move(source, destination)), rest.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static <T> List<T> append(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private boolean canJoin(ServerName server, List<ServerName> stayingPeers, List<String> tags) {
        return !Tag.findCandidates(List.of(server), stayingPeers, tags, uniquePrefix, this::tagsOf)
                .isEmpty();
    }

    /** Returns those of the servers that are in a site. */
    public List<ServerName> inSite(Collection<ServerName> servers, String site) {
        return servers.stream()
                .filter(server -> siteOf.apply(server).equals(site))
                .sorted()
                .toList();
    }

    private SortedMap<String, List<ServerName>> groupBySite(Collection<ServerName> servers) {
        return servers.stream().collect(Collectors.groupingBy(siteOf, TreeMap::new, Collectors.toList()));
    }

    private List<String> tagsOf(ServerName server) {
        return serverTags.getOrDefault(server, List.of());
    }
}
