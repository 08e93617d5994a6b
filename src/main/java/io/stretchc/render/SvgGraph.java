package io.stretchc.render;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws a topology as an SVG picture without scripts or references: other clusters above, the sites with their servers in
 * the middle, leaf clusters below, and then the placements, whose names stand in the servers that take their streams.
 */
public final class SvgGraph {
    private static final int COLUMN = 230;
    private static final int GAP = 14;
    private static final int LINE = 16;
    private static final int MOST_COLUMNS = 4;
    private static final int LONGEST = 34;

    private static final String STYLE = """
        svg { font: 12px system-ui, sans-serif; color-scheme: light dark; max-width: 100%; height: auto; }
        text { fill: #1c2430; } .faint { fill: #5b6675; } .name { font-weight: 600; }
        rect { fill: #ffffff; stroke: #8b96a5; } .cluster { fill: #f6f8fa; } .site { fill: #e2effd; stroke: #0b62c4; }
        .ready { fill: none; stroke-dasharray: 4 3; } line { stroke: #5b6675; stroke-width: 2; }
        @media (prefers-color-scheme: dark) {
          text { fill: #e3e8ee; } .faint { fill: #9aa6b4; } rect { fill: #11161d; stroke: #5b6675; }
          .cluster { fill: #1a212a; } .site { fill: #11294a; stroke: #6cb2ff; } .ready { fill: none; }
        }
        """;

    private final ResolvedTopology topology;
    private final int columns;
    private final int width;
    private final StringBuilder body = new StringBuilder();
    private int y = GAP;

    private SvgGraph(ResolvedTopology topology) {
        this.topology = topology;
        this.columns =
                Math.max(2, Math.min(MOST_COLUMNS, topology.source().sites().size()));
        this.width = columns * (COLUMN + GAP) + 3 * GAP;
    }

    /** The whole picture. */
    public static String render(ResolvedTopology topology) {
        var graph = new SvgGraph(topology);
        List<GatewaySpec.Remote> others = GraphWords.others(topology);
        graph.neighbours(
                others.stream().map(c -> "cluster " + c.name() + ", by gateway").toList(), true);
        graph.cluster();
        graph.neighbours(topology.leafClusters().stream().map(GraphWords::leaf).toList(), false);
        graph.placements();
        String title = escaped("The cluster " + topology.backbone().name());
        return """
                <svg xmlns="http://www.w3.org/2000/svg" role="img" viewBox="0 0 %1$d %2$d" width="%1$d" height="%2$d">
                <title>%3$s</title>
                <style>
                %4$s</style>
                %5$s</svg>
                """.formatted(graph.width, graph.y, title, STYLE, graph.body);
    }

    /** Boxes in rows, each with a line to the cluster, which is below or above them. */
    private void neighbours(List<String> names, boolean above) {
        for (int from = 0; from < names.size(); from += columns) {
            int top = above ? y : y + GAP;
            for (int i = from; i < Math.min(names.size(), from + columns); i++) {
                int x = 2 * GAP + (i - from) * (COLUMN + GAP);
                int end = above ? top + 2 * LINE : top;
                String line = "<line x1=\"%1$d\" y1=\"%2$d\" x2=\"%1$d\" y2=\"%3$d\"/>\n";
                body.append(line.formatted(x + COLUMN / 2, end, above ? end + GAP : end - GAP));
                body.append(rect("", x, top, COLUMN, 2 * LINE));
                text("", x + 8, top + LINE + 4, names.get(i), LONGEST);
            }
            y += 2 * LINE + GAP;
        }
    }

    private void cluster() {
        int top = y;
        int start = body.length();
        text("name", 2 * GAP, y + LINE + 2, topology.backbone().name(), LONGEST);
        y += 2 * LINE;
        List<Site> sites = topology.source().sites();
        for (int from = 0; from < sites.size(); from += columns) {
            int lowest = y;
            for (int i = from; i < Math.min(sites.size(), from + columns); i++) {
                lowest = Math.max(lowest, site(sites.get(i), 2 * GAP + (i - from) * (COLUMN + GAP)));
            }
            y = lowest + GAP;
        }
        body.insert(start, rect("cluster", GAP, top, width - 2 * GAP, y - top));
    }

    /** Draws a site and returns where it ends. */
    private int site(Site site, int x) {
        int start = body.length();
        int at = y;
        text("name", x + 10, at + LINE + 2, GraphWords.site(site), LONGEST);
        at += LINE + 12;
        for (ServerModel s : topology.backbone().in(site.name())) {
            String placements = topology.source().placements().stream()
                    .filter(p -> GraphWords.takes(p, s))
                    .map(p -> p.name().text())
                    .collect(Collectors.joining(", "));
            String tags = String.join(", ", GraphWords.tags(topology, site, s));
            at = server("", s.name().text(), x, at, tags, placements.isEmpty() ? "" : "takes " + placements);
        }
        for (String line : GraphWords.reserves(topology, site)) {
            int end = line.indexOf(' ');
            at = server("ready", "", x, at, "ready: " + line.substring(0, end), line.substring(end + 1));
        }
        body.insert(start, rect("site", x, y, COLUMN, at - y + 2));
        return at + 2;
    }

    private int server(String kind, String name, int x, int top, String... details) {
        int at = top;
        int start = body.length();
        for (String line : List.of(name, details[0], details[1])) {
            if (!line.isEmpty()) {
                at += LINE;
                text(line.equals(name) ? "name" : "faint", x + 16, at, line, LONGEST);
            }
        }
        body.insert(start, rect(kind, x + 8, top, COLUMN - 16, at - top + 8));
        return at + 16;
    }

    private void placements() {
        var lines = new ArrayList<String>();
        topology.source().placements().forEach(p -> lines.add(GraphWords.placement(topology, p)));
        String anywhere = GraphWords.anywhere(topology);
        if (!anywhere.isEmpty()) {
            lines.add(anywhere);
        }
        if (!lines.isEmpty()) {
            y += GAP + LINE;
            text("name", GAP, y, "Placements and their streams", LONGEST);
            for (String line : lines) {
                y += LINE;
                text("faint", GAP, y + 2, line, (width - 2 * GAP) / 7);
            }
        }
        y += GAP;
    }

    private static String rect(String kind, int x, int top, int wide, int tall) {
        return "<rect%s x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"5\"/>\n"
                .formatted(type(kind), x, top, wide, tall);
    }

    private static String type(String kind) {
        return kind.isEmpty() ? "" : " class=\"" + kind + "\"";
    }

    /** A text; one that is too long is cut, and stands whole in its tooltip. */
    private void text(String kind, int x, int at, String content, int longest) {
        String shown = Messages.shortened(content, longest);
        String whole = shown.equals(Messages.shown(content)) ? "" : "<title>" + escaped(content) + "</title>";
        body.append("<text%s x=\"%d\" y=\"%d\">%s%s</text>\n".formatted(type(kind), x, at, escaped(shown), whole));
    }

    private static String escaped(String text) {
        return Messages.shown(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
