package io.stretchc.render;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the pictures of a topology say. Names are unescaped; each picture escapes them. */
final class GraphWords {
    private static final int MOST_STREAMS = 5;

    private GraphWords() {}

    static String site(Site site) {
        return site.name()
                + (site.dc() == null ? "" : " · dc:" + site.dc())
                + (site.region() == null ? "" : " · region:" + site.region());
    }

    /** The servers that a site keeps ready, a line for each kind. */
    static List<String> reserves(ResolvedTopology topology, Site site) {
        var lines = new ArrayList<String>();
        for (Role role : Role.values()) {
            List<String> names = topology.backbone().reserves(role).stream()
                    .filter(s -> site.name().equals(s.site()))
                    .map(s -> s.name().text())
                    .toList();
            if (!names.isEmpty()) {
                lines.add(role.title() + (names.size() == 1 ? " " : "s ") + String.join(", ", names));
            }
        }
        return lines;
    }

    /** The tags that distinguish a server within its site. */
    static List<String> tags(ResolvedTopology topology, Site site, ServerModel server) {
        String unique = topology.backbone().uniqueTag().prefix();
        return server.tags().stream()
                .filter(t -> !Tag.isUnique(t, unique))
                .filter(t -> !t.equals("dc:" + site.dc()) && !t.equals("region:" + site.region()))
                .toList();
    }

    /** Returns whether streams with this placement can be on a server. */
    static boolean takes(Placement placement, ServerModel server) {
        return server.votes() && Tag.matches(server.tags(), placement.tags());
    }

    /** A placement with its streams. */
    static String placement(ResolvedTopology topology, Placement placement) {
        return placement.name() + " (" + String.join(", ", placement.tags()) + "): "
                + streams(topology, placement.name())
                + (placement.preferredSite() == null ? "" : ", leaders in " + placement.preferredSite());
    }

    /** The streams without a placement, which can be anywhere; empty if there are none. */
    static String anywhere(ResolvedTopology topology) {
        boolean none = topology.source().streams().stream().noneMatch(s -> s.placement() == null);
        return none ? "" : "anywhere: " + streams(topology, null);
    }

    private static String streams(ResolvedTopology topology, @Nullable PlacementName placement) {
        List<String> streams = topology.source().streams().stream()
                .filter(s -> Objects.equals(placement, s.placement()))
                .map(s -> s.name() + " R" + s.replicas())
                .toList();
        return streams.isEmpty() ? "no stream" : Messages.some(streams, MOST_STREAMS, MOST_STREAMS);
    }

    /** The clusters to which gateways lead. */
    static List<GatewaySpec.Remote> others(ResolvedTopology topology) {
        GatewaySpec gateway = topology.backbone().gateway();
        return gateway == null ? List.of() : gateway.others(topology.backbone().name());
    }

    static String leaf(ClusterModel leaf) {
        return "leaf cluster " + leaf.name() + ", "
                + Messages.count(leaf.servers().size(), "server");
    }
}
