package io.stretchc.language.topology;

import io.stretchc.language.diag.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a topology file: the cluster, its sites and servers, who may connect, and where streams are placed. It
 * holds what the user wrote; the compiler resolves inherited and derived settings.
 *
 * @param leafAccount the account that leaf nodes without credentials join
 * @param streamEntries the streams in the order of the file, including those that must not exist
 * @param accepted the codes of the warnings and hints that the user has accepted
 */
public record Topology(
        ClusterSpec cluster,
        ServerSettings defaults,
        List<Site> sites,
        List<Placement> placements,
        Access access,
        @Nullable AccountName leafAccount,
        List<StreamSpec> streamEntries,
        List<LeafCluster> leafClusters,
        @Nullable GatewaySpec gateway,
        Tls tls,
        Lifecycle lifecycle,
        List<String> accepted) {
    /** The only {@code verify} invariant that a topology can accept: that servers run the compiled configurations. */
    public static final String RUNNING_CONFIGURATION_CODE = "IV108";

    /** Returns the streams that must exist. */
    public List<StreamSpec> streams() {
        return streamsThatAre(Presence.PRESENT);
    }

    /** Returns the streams that must not exist. */
    public List<StreamSpec> absentStreams() {
        return streamsThatAre(Presence.ABSENT);
    }

    private List<StreamSpec> streamsThatAre(Presence presence) {
        return streamEntries.stream()
                .filter(stream -> stream.presence() == presence)
                .toList();
    }

    /** Returns the streams that must exist by their paths in the file, in its order. */
    public Map<Path, StreamSpec> streamsByPath() {
        var streams = new LinkedHashMap<Path, StreamSpec>();
        Path.ROOT.child("streams").forEachItem(streamEntries, (stream, path) -> streams.put(path, stream));
        streams.values().removeIf(stream -> stream.presence() == Presence.ABSENT);
        return streams;
    }

    public Optional<Site> site(@Nullable SiteName name) {
        return sites.stream().filter(s -> s.name().equals(name)).findFirst();
    }

    public Optional<Placement> placement(@Nullable PlacementName name) {
        return placements.stream().filter(p -> p.name().equals(name)).findFirst();
    }

    /** Returns the fallbacks of a placement in order of preference, without undeclared ones. */
    public List<Placement> fallbacks(@Nullable PlacementName name) {
        return placement(name).stream()
                .flatMap(p -> p.fallbacks().stream())
                .flatMap(n -> placement(n).stream())
                .toList();
    }

    /** Returns the tags that a server needs to hold a replica of the stream. */
    public List<String> placementTags(StreamSpec stream) {
        return placement(stream.placement()).map(Placement::tags).orElse(List.of());
    }

    /** Returns the cluster that must hold the replicas of a stream; empty if any one cluster may. */
    public Optional<String> placementCluster(StreamSpec stream) {
        return placement(stream.placement()).map(Placement::cluster).or(stream::ownPlacementCluster);
    }

    /**
     * Returns whether a site or a server names its cluster. The topology then describes a whole super-cluster, apart from
     * the clusters under {@code gateway}, even while it has only one cluster.
     */
    public boolean namesClusters() {
        return sites.stream()
                .flatMap(site -> Stream.concat(
                        Stream.of(site.defaults()), site.servers().stream().map(ServerSpec::settings)))
                .anyMatch(settings -> settings.cluster() != null);
    }

    /** Returns the site that a server's {@code dc} or {@code region} tag identifies. */
    public Optional<SiteName> siteOf(List<String> serverTags) {
        List<String> normalized = Tag.normalizeAll(serverTags);
        return sites.stream()
                .filter(s ->
                        s.tag().map(Tag::normalize).filter(normalized::contains).isPresent())
                .map(Site::name)
                .findFirst();
    }

    public Topology withSites(List<Site> newSites) {
        return withSitesAndStreams(newSites, streamEntries);
    }

    public Topology withAccess(Access otherAccess) {
        return new Topology(
                cluster,
                defaults,
                sites,
                placements,
                otherAccess,
                leafAccount,
                streamEntries,
                leafClusters,
                gateway,
                tls,
                lifecycle,
                accepted);
    }

    public Topology withStreams(Collection<StreamSpec> newStreams) {
        return withSitesAndStreams(sites, List.copyOf(newStreams));
    }

    private Topology withSitesAndStreams(List<Site> newSites, List<StreamSpec> streams) {
        return new Topology(
                cluster,
                defaults,
                newSites,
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

    /** Returns whether the topology accepts IV108: its servers run other files than the compiled ones. */
    public boolean acceptsOtherConfigurations() {
        return accepted().contains(RUNNING_CONFIGURATION_CODE);
    }
}
