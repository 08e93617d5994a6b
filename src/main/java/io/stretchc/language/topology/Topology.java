package io.stretchc.language.topology;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One reviewed file: the cluster, its sites and servers, who may connect, and where streams are placed. Holds what its
 * author wrote; {@code resolve} fills in the defaults.
 *
 * @param leafAccount account that leaf nodes without credentials join
 * @param accepted codes of warnings and hints that the author accepts
 */
public record Topology(
        ClusterSpec cluster,
        ServerSettings defaults,
        List<Site> sites,
        List<Placement> placements,
        Access access,
        @Nullable AccountName leafAccount,
        List<StreamSpec> streams,
        List<LeafCluster> leafClusters,
        @Nullable GatewaySpec gateway,
        Tls tls,
        Lifecycle lifecycle,
        List<String> accepted) {

    /** The site of this name. */
    public Optional<Site> site(@Nullable SiteName name) {
        return sites.stream().filter(s -> s.name().equals(name)).findFirst();
    }

    /** The placement of this name. */
    public Optional<Placement> placement(@Nullable PlacementName name) {
        return placements.stream().filter(p -> p.name().equals(name)).findFirst();
    }

    /** The fallbacks of the placement of this name, in their order. */
    public List<Placement> fallbacks(@Nullable PlacementName name) {
        return placement(name).stream()
                .flatMap(p -> p.fallbacks().stream())
                .flatMap(n -> placement(n).stream())
                .toList();
    }

    /** The tags that servers need for replicas of this stream. */
    public List<String> tags(StreamSpec stream) {
        return placement(stream.placement()).map(Placement::tags).orElse(List.of());
    }

    /** The site in which a server with these tags is, if they say so. */
    public Optional<SiteName> siteOf(List<String> serverTags) {
        List<String> folded = Tag.folded(serverTags);
        return sites.stream()
                .filter(s -> s.tag().map(Tag::fold).filter(folded::contains).isPresent())
                .map(Site::name)
                .findFirst();
    }

    /** The same topology with its servers in other sites. */
    public Topology with(List<Site> others) {
        return with(others, streams);
    }

    /** The same topology with other streams. */
    public Topology withStreams(Collection<StreamSpec> others) {
        return with(sites, List.copyOf(others));
    }

    private Topology with(List<Site> others, List<StreamSpec> streams) {
        return new Topology(
                cluster,
                defaults,
                others,
                placements,
                access,
                leafAccount,
                streams,
                leafClusters,
                gateway,
                tls,
                lifecycle,
                accepted);
    }
}
