package io.stretchc.render.topology;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.TextLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Draws a topology as a Mermaid flowchart, which GitHub and GitLab display in Markdown. */
public final class MermaidGraph {
    private static final String SPECIAL_CHARACTERS = "\"<>&#`";

    private final ResolvedTopology topology;
    private final List<ServerModel> servers;
    private final List<GraphLabels.SitePart> parts;
    private final TextLines text = new TextLines();

    private MermaidGraph(ResolvedTopology topology) {
        this.topology = topology;
        this.parts = GraphLabels.siteParts(topology);
        this.servers = topology.siteClusters().stream()
                .flatMap(cluster -> cluster.servers().stream())
                .toList();
    }

    public static String render(ResolvedTopology topology) {
        var graph = new MermaidGraph(topology);
        graph.text.addLine("flowchart TB");
        Optional<MirroredTopology> mirrored = MirroredTopology.of(topology.source());
        mirrored.ifPresentOrElse(graph::drawMirroredClusters, graph::drawCluster);
        graph.drawPlacements();
        mirrored.ifPresentOrElse(graph::drawMirroring, graph::drawConnectedClusters);
        return graph.text.addLine("  classDef ready stroke-dasharray: 4 3").toString();
    }

    private void drawCluster() {
        ClusterModel backbone = topology.backbone();
        text.addLine("  subgraph cluster[%s]", quote(GraphLabels.backboneLabel(backbone)));
        if (backbone.isSuperCluster()) {
            drawMemberClusters(backbone.clusterNames());
        } else {
            parts.forEach(this::drawSite);
        }
        text.addLine("  end");
    }

    private void drawMemberClusters(List<String> clusters) {
        for (int i = 0; i < clusters.size(); i++) {
            String cluster = clusters.get(i);
            text.addLine("   subgraph member%s[%s]", i, quote("cluster " + cluster));
            parts.stream().filter(part -> cluster.equals(part.cluster())).forEach(this::drawSite);
            text.addLine("   end");
        }
        for (int i = 0; i < clusters.size(); i++) {
            for (int other = i + 1; other < clusters.size(); other++) {
                text.addLine("   member%s <-->|gateway| member%s", i, other);
            }
        }
    }

    private void drawMirroredClusters(MirroredTopology mirrored) {
        List<Site> sites = topology.source().sites();
        for (int i = 0; i < sites.size(); i++) {
            text.addLine(
                    "  subgraph cluster%s[%s]", i, quote(GraphLabels.mirroredClusterLabel(mirrored, sites.get(i))));
            drawSite(parts.get(i));
            text.addLine("  end");
        }
    }

    /** The link points at the site that listens, and the mirroring at the standby. */
    private void drawMirroring(MirroredTopology mirrored) {
        SiteName listener = mirrored.sites().get(0);
        SiteName primary = mirrored.mirroring().primary();
        text.addLine("  %s -->|leaf nodes| %s", clusterId(mirrored.otherSite(listener)), clusterId(listener));
        text.add("  " + clusterId(primary) + " ==>|" + quote(GraphLabels.mirroredStreamsLabel(mirrored)) + "| "
                + clusterId(mirrored.otherSite(primary)) + "\n");
        GraphLabels.unmirroredStreamsLabel(mirrored).ifPresent(label -> {
            drawNode("  ", "unmirrored", label);
            text.addLine("  unmirrored -.- %s", clusterId(primary));
        });
    }

    private String clusterId(SiteName site) {
        return "cluster"
                + topology.source().sites().stream().map(Site::name).toList().indexOf(site);
    }

    private void drawSite(GraphLabels.SitePart part) {
        Site site = part.site();
        int index = parts.indexOf(part);
        text.addLine("    subgraph site%s[%s]", index, quote(GraphLabels.siteLabel(site)));
        for (ServerModel server : GraphLabels.serversIn(topology, part)) {
            String tags = String.join("\n", GraphLabels.distinguishingTags(topology, site, server));
            drawNode("      ", nodeId(server), server.name() + (tags.isEmpty() ? "" : "\n" + tags));
        }
        String standbys = GraphLabels.standbyLabels(topology, part).stream()
                .map(label -> label.role() + " " + label.servers())
                .collect(Collectors.joining("\n"));
        if (!standbys.isEmpty()) {
            drawNode("      ", "ready" + index, standbys);
            text.addLine("      class ready%s ready", index);
        }
        text.addLine("    end");
    }

    private void drawPlacements() {
        List<Placement> placements = topology.source().placements();
        for (int i = 0; i < placements.size(); i++) {
            Placement placement = placements.get(i);
            drawNode("  ", "placement" + i, GraphLabels.placementLabel(topology, placement));
            List<String> hosts = findHostNodeIds(placement);
            if (!hosts.isEmpty()) {
                text.addLine("  placement%s -.- %s", i, String.join(" & ", hosts));
            }
        }
    }

    /** Returns the servers that match the placement. A site stands for its servers if all of them match. */
    private List<String> findHostNodeIds(Placement placement) {
        var nodeIds = new ArrayList<String>();
        for (int i = 0; i < parts.size(); i++) {
            List<ServerModel> inSite = GraphLabels.serversIn(topology, parts.get(i));
            List<String> matching = inSite.stream()
                    .filter(server -> GraphLabels.canHost(server, placement))
                    .map(this::nodeId)
                    .toList();
            if (!matching.isEmpty() && matching.size() == inSite.size()) {
                nodeIds.add("site" + i);
            } else {
                nodeIds.addAll(matching);
            }
        }
        return nodeIds;
    }

    private void drawConnectedClusters() {
        List<ClusterModel> leafClusters = topology.leafClusters();
        for (int i = 0; i < leafClusters.size(); i++) {
            drawNode("  ", "leaf" + i, GraphLabels.leafClusterLabel(leafClusters.get(i)));
            text.addLine("  leaf%s -->|leaf nodes| cluster", i);
        }
        List<GatewaySpec.Remote> remotes = GraphLabels.gatewayRemotes(topology);
        for (int i = 0; i < remotes.size(); i++) {
            drawNode("  ", "other" + i, "cluster " + remotes.get(i).name());
            text.addLine("  other%s <-->|gateway| cluster", i);
        }
    }

    private String nodeId(ServerModel server) {
        return "server" + servers.indexOf(server);
    }

    private void drawNode(String indent, String id, String label) {
        text.add(indent + id + "[" + quote(label) + "]\n");
    }

    private static String quote(String label) {
        return label.codePoints().mapToObj(MermaidGraph::escape).collect(Collectors.joining("", "\"", "\""));
    }

    /** The only escapes that Mermaid has are numeric HTML entities, written without the ampersand. */
    private static String escape(int codePoint) {
        if (codePoint == '\n') {
            return "<br/>";
        }
        if (SPECIAL_CHARACTERS.indexOf(codePoint) >= 0) {
            return "#" + codePoint + ";";
        }
        return Messages.escapeControls(Character.toString(codePoint));
    }
}
