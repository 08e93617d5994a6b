package io.stretchc.render;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Draws a topology as a Mermaid flowchart, which GitHub and GitLab show in Markdown. */
public record MermaidGraph(ResolvedTopology topology, TextLines text) {
    /** The whole flowchart. */
    public static String render(ResolvedTopology topology) {
        var graph = new MermaidGraph(topology, new TextLines());
        graph.text.line("flowchart TB");
        graph.cluster();
        graph.placements();
        graph.neighbours();
        return graph.text.line("  classDef ready stroke-dasharray: 4 3").toString();
    }

    private void cluster() {
        text.line("  subgraph cluster[%s]", quoted(topology.backbone().name()));
        List<Site> sites = topology.source().sites();
        for (int i = 0; i < sites.size(); i++) {
            Site site = sites.get(i);
            text.line("    subgraph site%s[%s]", i, quoted(GraphWords.site(site)));
            for (ServerModel s : topology.backbone().in(site.name())) {
                String tags = String.join("\n", GraphWords.tags(topology, site, s));
                node("      ", id(s), s.name() + (tags.isEmpty() ? "" : "\n" + tags));
            }
            List<String> reserves = GraphWords.reserves(topology, site);
            if (!reserves.isEmpty()) {
                node("      ", "ready" + i, String.join("\n", reserves));
                text.line("      class ready%s ready", i);
            }
            text.line("    end");
        }
        text.line("  end");
    }

    /** A line to a site where all its servers take the streams, else to each server that does. */
    private void placements() {
        List<Placement> placements = topology.source().placements();
        List<Site> sites = topology.source().sites();
        for (int i = 0; i < placements.size(); i++) {
            Placement placement = placements.get(i);
            var ends = new ArrayList<String>();
            for (int s = 0; s < sites.size(); s++) {
                List<ServerModel> servers = topology.backbone().in(sites.get(s).name());
                List<String> taking = servers.stream()
                        .filter(m -> GraphWords.takes(placement, m))
                        .map(this::id)
                        .toList();
                boolean all = !taking.isEmpty() && taking.size() == servers.size();
                ends.addAll(all ? List.of("site" + s) : taking);
            }
            node("  ", "placement" + i, GraphWords.placement(topology, placement));
            if (!ends.isEmpty()) {
                text.line("  placement%s -.- %s", i, String.join(" & ", ends));
            }
        }
    }

    private void neighbours() {
        List<ClusterModel> leafs = topology.leafClusters();
        for (int i = 0; i < leafs.size(); i++) {
            node("  ", "leaf" + i, GraphWords.leaf(leafs.get(i)));
            text.line("  leaf%s -->|leaf nodes| cluster", i);
        }
        List<GatewaySpec.Remote> others = GraphWords.others(topology);
        for (int i = 0; i < others.size(); i++) {
            node("  ", "other" + i, "cluster " + others.get(i).name());
            text.line("  other%s <-->|gateway| cluster", i);
        }
    }

    private String id(ServerModel server) {
        return "server" + topology.backbone().servers().indexOf(server);
    }

    private void node(String indent, String id, String label) {
        text.add(indent + id + "[" + quoted(label) + "]\n");
    }

    /** A label; Mermaid knows the entities of HTML with a number sign, and no other escapes. */
    private static String quoted(String label) {
        return label.codePoints()
                .mapToObj(c -> c == '\n'
                        ? "<br/>"
                        : "\"<>&#`".indexOf(c) >= 0 ? "#" + c + ";" : Messages.shown(Character.toString(c)))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
