package io.stretchc.render.topology;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The labels that the diagrams of a topology share. Names are not escaped; each renderer does that. */
final class GraphLabels {
    private static final int MAX_STREAMS = 5;

    private GraphLabels() {}

    /**
     * The standby servers of one role in a site.
     *
     * @param role the name of the role, in the plural if there are several servers
     * @param servers their names, joined by commas
     */
    record StandbyLabel(String role, String servers) {}

    /**
     * The servers of a site that are drawn in one box.
     *
     * @param cluster in a super-cluster, the one cluster whose servers these are; otherwise null
     */
    record SitePart(Site site, @Nullable String cluster) {
        static SitePart whole(Site site) {
            return new SitePart(site, null);
        }

        boolean contains(ServerModel server) {
            return site.name().equals(server.site()) && (cluster == null || cluster.equals(server.cluster()));
        }
    }

    /** Returns the sites; in a super-cluster, the part of each site that each cluster has, ordered by cluster. */
    static List<SitePart> siteParts(ResolvedTopology topology) {
        ClusterModel backbone = topology.backbone();
        List<Site> sites = topology.source().sites();
        if (!backbone.isSuperCluster()) {
            return sites.stream().map(SitePart::whole).toList();
        }
        return backbone.clusterNames().stream()
                .flatMap(cluster -> sites.stream().map(site -> new SitePart(site, cluster)))
                .filter(part -> backbone.all().anyMatch(part::contains))
                .toList();
    }

    static String backboneLabel(ClusterModel backbone) {
        return backbone.isSuperCluster() ? "super-cluster " + backbone.name() : backbone.name();
    }

    static String siteLabel(Site site) {
        String dataCentre = site.dc() == null ? "" : " · dc:" + site.dc();
        String region = site.region() == null ? "" : " · region:" + site.region();
        return site.name() + dataCentre + region;
    }

    static List<ServerModel> serversIn(ResolvedTopology topology, SitePart part) {
        return topology.siteClusters().stream()
                .flatMap(cluster -> cluster.servers().stream())
                .filter(part::contains)
                .toList();
    }

    /** Returns the name of a site's cluster with its declared role. */
    static String mirroredClusterLabel(MirroredTopology topology, Site site) {
        boolean isPrimary = site.name().equals(topology.mirroring().primary());
        return topology.clusterName(site.name()) + (isPrimary ? " (primary)" : " (standby)");
    }

    static String mirroredStreamsLabel(MirroredTopology topology) {
        return "mirrored: " + listStreams(topology.source(), StreamSpec::isMirrored);
    }

    /** Returns the label for the streams that opt out of mirroring, or empty if there are none. */
    static Optional<String> unmirroredStreamsLabel(MirroredTopology topology) {
        if (topology.source().streams().stream().allMatch(StreamSpec::isMirrored)) {
            return Optional.empty();
        }
        return Optional.of("not mirrored: " + listStreams(topology.source(), stream -> !stream.isMirrored()));
    }

    static List<StandbyLabel> standbyLabels(ResolvedTopology topology, SitePart part) {
        var labels = new ArrayList<StandbyLabel>();
        for (Role role : Role.values()) {
            List<String> names = topology.siteClusters().stream()
                    .flatMap(cluster -> cluster.standbys(role).stream())
                    .filter(part::contains)
                    .map(server -> server.name().text())
                    .toList();
            if (!names.isEmpty()) {
                labels.add(new StandbyLabel(role.title() + (names.size() == 1 ? "" : "s"), String.join(", ", names)));
            }
        }
        return labels;
    }

    /** Returns the tags of a server without its unique tag and without those that the label of its site shows. */
    static List<String> distinguishingTags(ResolvedTopology topology, Site site, ServerModel server) {
        String uniquePrefix = topology.backbone().uniqueTag().prefix();
        return server.tags().stream()
                .filter(tag -> !Tag.isUnique(tag, uniquePrefix))
                .filter(tag -> !tag.equals("dc:" + site.dc()) && !tag.equals("region:" + site.region()))
                .toList();
    }

    /** Returns whether the server can hold replicas of streams with this placement. */
    static boolean canHost(ServerModel server, Placement placement) {
        return server.votes()
                && Tag.matches(server.tags(), placement.tags())
                && (placement.cluster() == null || placement.cluster().equals(server.cluster()));
    }

    static String placementLabel(ResolvedTopology topology, Placement placement) {
        String leaders = placement.preferredSite() == null ? "" : ", leaders in " + placement.preferredSite();
        String conditions = Stream.concat(
                        Stream.ofNullable(placement.cluster()).map(cluster -> "cluster " + cluster),
                        placement.tags().stream())
                .collect(Collectors.joining(", "));
        return placement.name() + " (" + conditions + "): " + listStreams(topology, placement.name()) + leaders;
    }

    /** Returns the label for the streams without a placement, or empty if there are none. */
    static Optional<String> unplacedStreamsLabel(ResolvedTopology topology) {
        if (topology.source().streams().stream().allMatch(stream -> stream.placement() != null)) {
            return Optional.empty();
        }
        return Optional.of("no placement: " + listStreams(topology, null));
    }

    private static String listStreams(ResolvedTopology topology, @Nullable PlacementName placement) {
        return listStreams(topology.source(), stream -> Objects.equals(placement, stream.placement()));
    }

    private static String listStreams(Topology topology, Predicate<StreamSpec> isListed) {
        List<String> streams = topology.streams().stream()
                .filter(isListed)
                .map(stream -> stream.name() + " R" + stream.replicas())
                .toList();
        return streams.isEmpty() ? "no streams" : Messages.joinAbbreviated(streams, MAX_STREAMS, MAX_STREAMS);
    }

    /** Returns the other clusters that gateways connect to. */
    static List<GatewaySpec.Remote> gatewayRemotes(ResolvedTopology topology) {
        return topology.backbone().externalGateways();
    }

    static String leafClusterLabel(ClusterModel leaf) {
        return "leaf cluster " + leaf.name() + ", "
                + Messages.formatCount(leaf.servers().size(), "server");
    }
}
