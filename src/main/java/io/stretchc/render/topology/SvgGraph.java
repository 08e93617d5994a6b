package io.stretchc.render.topology;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a topology as an SVG image without scripts or external references. From top to bottom it shows the clusters
 * behind gateways, the sites with their servers, the leaf clusters, and the placements. Each server names the
 * placements that it matches. Sizes are in pixels.
 */
public final class SvgGraph {
    private static final int COLUMN_WIDTH = 230;
    private static final int GAP = 14;
    private static final int LINE_HEIGHT = 16;
    private static final int MAX_COLUMNS = 4;
    private static final int MAX_LABEL_LENGTH = 34;
    private static final int CHARACTER_WIDTH = 7;
    private static final int FRAME_MARGIN = 4;
    private static final int ARROW_SPREAD = 5;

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

    /** Where a connected cluster is drawn, relative to the cluster of the topology. */
    private enum Position {
        ABOVE,
        BELOW
    }

    private final ResolvedTopology topology;
    private final int columns;
    private final int width;
    private final StringBuilder body = new StringBuilder();

    /** The top of the next element, and in the end the height of the image. */
    private int nextY = GAP;

    private SvgGraph(ResolvedTopology topology) {
        this.topology = topology;
        this.columns = Math.max(
                2, Math.min(MAX_COLUMNS, GraphLabels.siteParts(topology).size()));
        this.width = columns * (COLUMN_WIDTH + GAP) + 3 * GAP;
    }

    public static String render(ResolvedTopology topology) {
        var graph = new SvgGraph(topology);
        MirroredTopology.of(topology.source())
                .ifPresentOrElse(graph::drawMirroredClusters, graph::drawClusterAndNeighbours);
        graph.drawPlacements();
        String title = escape((topology.isMirrored() ? "Mirrored clusters " : "Cluster ") + topology.name());
        return """
                <svg xmlns="http://www.w3.org/2000/svg" role="img" viewBox="0 0 %1$d %2$d" width="%1$d" height="%2$d">
                <title>%3$s</title>
                <style>
                %4$s</style>
                %5$s</svg>
                """.formatted(graph.width, graph.nextY, title, STYLE, graph.body);
    }

    private void drawClusterAndNeighbours() {
        List<String> gatewayLabels = GraphLabels.gatewayRemotes(topology).stream()
                .map(remote -> "cluster " + remote.name() + " (gateway)")
                .toList();
        drawConnectedClusters(gatewayLabels, Position.ABOVE);
        drawCluster();
        drawConnectedClusters(
                topology.leafClusters().stream()
                        .map(GraphLabels::leafClusterLabel)
                        .toList(),
                Position.BELOW);
    }

    /** Draws the clusters side by side, and below them an arrow for the link and one for the mirroring. */
    private void drawMirroredClusters(MirroredTopology mirrored) {
        List<Site> sites = topology.source().sites();
        int top = nextY;
        for (int i = 0; i < sites.size(); i++) {
            drawText(
                    "name",
                    columnX(i),
                    top + LINE_HEIGHT + 2,
                    GraphLabels.mirroredClusterLabel(mirrored, sites.get(i)),
                    MAX_LABEL_LENGTH);
            nextY = Math.max(
                    nextY,
                    drawSite(GraphLabels.SitePart.whole(sites.get(i)), columnX(i), top + 2 * LINE_HEIGHT)
                            + FRAME_MARGIN);
        }
        for (int i = 0; i < sites.size(); i++) {
            body.insert(
                    0,
                    rectangle("cluster", columnX(i) - FRAME_MARGIN, top, COLUMN_WIDTH + 2 * FRAME_MARGIN, nextY - top));
        }
        List<SiteName> names = sites.stream().map(Site::name).toList();
        SiteName standby = mirrored.otherSite(mirrored.mirroring().primary());
        drawArrowTo(names.indexOf(mirrored.sites().get(0)), "leaf nodes");
        drawArrowTo(names.indexOf(standby), GraphLabels.mirroredStreamsLabel(mirrored));
        GraphLabels.unmirroredStreamsLabel(mirrored).ifPresent(this::drawCaption);
    }

    /** Draws a horizontal arrow from the middle of the other column to that of this one, with a caption above it. */
    private void drawArrowTo(int column, String label) {
        drawCaption(label);
        nextY += GAP / 2;
        int tail = columnX(1 - column) + COLUMN_WIDTH / 2;
        int tip = columnX(column) + COLUMN_WIDTH / 2;
        int barbX = tip + Integer.signum(tail - tip) * 2 * ARROW_SPREAD;
        drawLine(tail, nextY, tip, nextY);
        drawLine(barbX, nextY - ARROW_SPREAD, tip, nextY);
        drawLine(barbX, nextY + ARROW_SPREAD, tip, nextY);
    }

    private void drawCaption(String label) {
        nextY += LINE_HEIGHT + GAP / 2;
        int maxLength = (width - 2 * GAP) / CHARACTER_WIDTH;
        int x = (width - Math.min(label.length(), maxLength) * CHARACTER_WIDTH) / 2;
        drawText("faint", x, nextY, label, maxLength);
    }

    /** Draws rows of boxes, each with a line towards the cluster. */
    private void drawConnectedClusters(List<String> labels, Position position) {
        int height = 2 * LINE_HEIGHT;
        for (int rowStart = 0; rowStart < labels.size(); rowStart += columns) {
            int top = position == Position.ABOVE ? nextY : nextY + GAP;
            for (int i = rowStart; i < Math.min(labels.size(), rowStart + columns); i++) {
                int x = columnX(i - rowStart);
                if (position == Position.ABOVE) {
                    drawVerticalLine(x + COLUMN_WIDTH / 2, top + height, top + height + GAP);
                } else {
                    drawVerticalLine(x + COLUMN_WIDTH / 2, top, top - GAP);
                }
                body.append(rectangle("", x, top, COLUMN_WIDTH, height));
                drawText("", x + 8, top + LINE_HEIGHT + 4, labels.get(i), MAX_LABEL_LENGTH);
            }
            nextY += height + GAP;
        }
    }

    /**
     * The height of a frame is known only after its content, so the frame is inserted before it, to be painted first.
     */
    private void drawCluster() {
        int top = nextY;
        int frameOffset = body.length();
        ClusterModel backbone = topology.backbone();
        drawText("name", 2 * GAP, nextY + LINE_HEIGHT + 2, GraphLabels.backboneLabel(backbone), MAX_LABEL_LENGTH);
        nextY += 2 * LINE_HEIGHT;
        List<GraphLabels.SitePart> parts = GraphLabels.siteParts(topology);
        for (int rowStart = 0; rowStart < parts.size(); rowStart += columns) {
            List<GraphLabels.SitePart> row = parts.subList(rowStart, Math.min(parts.size(), rowStart + columns));
            nextY = (backbone.isSuperCluster() ? drawMemberClusters(row) : drawSites(row, nextY)) + GAP;
        }
        if (backbone.isSuperCluster()) {
            drawCaption("gateways between " + String.join(", ", backbone.clusterNames()));
            nextY += GAP;
        }
        body.insert(frameOffset, rectangle("cluster", GAP, top, width - 2 * GAP, nextY - top));
    }

    /** Draws a row of sites, and returns its bottom edge. */
    private int drawSites(List<GraphLabels.SitePart> row, int top) {
        int bottom = top;
        for (int column = 0; column < row.size(); column++) {
            bottom = Math.max(bottom, drawSite(row.get(column), columnX(column), top));
        }
        return bottom;
    }

    /** Draws a row of sites with a frame around those of each cluster, and below it a line for the gateways. */
    private int drawMemberClusters(List<GraphLabels.SitePart> row) {
        int frameOffset = body.length();
        int bottom = drawSites(row, nextY + LINE_HEIGHT + 8) + FRAME_MARGIN;
        int column = 0;
        for (List<GraphLabels.SitePart> parts : Grouping.byKey(row, part -> String.valueOf(part.cluster()))) {
            int x = columnX(column);
            int frameWidth = parts.size() * (COLUMN_WIDTH + GAP) - GAP + 2 * FRAME_MARGIN;
            body.insert(frameOffset, rectangle("", x - FRAME_MARGIN, nextY, frameWidth, bottom - nextY));
            drawText(
                    "name",
                    x + 2,
                    nextY + LINE_HEIGHT,
                    "cluster " + parts.get(0).cluster(),
                    MAX_LABEL_LENGTH);
            drawVerticalLine(x + COLUMN_WIDTH / 2, bottom, bottom + GAP);
            column += parts.size();
        }
        drawLine(2 * GAP, bottom + GAP, width - 2 * GAP, bottom + GAP);
        return bottom + GAP;
    }

    /** Draws a site with its servers, and returns its bottom edge. */
    private int drawSite(GraphLabels.SitePart part, int x, int top) {
        Site site = part.site();
        int frameOffset = body.length();
        drawText("name", x + 10, top + LINE_HEIGHT + 2, GraphLabels.siteLabel(site), MAX_LABEL_LENGTH);
        int y = top + LINE_HEIGHT + 12;
        for (ServerModel server : GraphLabels.serversIn(topology, part)) {
            String placements = topology.source().placements().stream()
                    .filter(placement -> GraphLabels.canHost(server, placement))
                    .map(placement -> placement.name().text())
                    .collect(Collectors.joining(", "));
            String tags = String.join(", ", GraphLabels.distinguishingTags(topology, site, server));
            y = drawServerBox(
                    "",
                    x,
                    y,
                    server.name().text(),
                    List.of(tags, placements.isEmpty() ? "" : "placements: " + placements));
        }
        for (GraphLabels.StandbyLabel standby : GraphLabels.standbyLabels(topology, part)) {
            y = drawServerBox("ready", x, y, "", List.of("standby: " + standby.role(), standby.servers()));
        }
        int bottom = y + 2;
        body.insert(frameOffset, rectangle("site", x, top, COLUMN_WIDTH, bottom - top));
        return bottom;
    }

    /** Draws a box with the name and the details that are not empty, and returns the top of the next box. */
    private int drawServerBox(String cssClass, int x, int top, String name, List<String> details) {
        int frameOffset = body.length();
        int y = top;
        for (String line : Stream.concat(Stream.of(name), details.stream()).toList()) {
            if (!line.isEmpty()) {
                y += LINE_HEIGHT;
                drawText(line.equals(name) ? "name" : "faint", x + 16, y, line, MAX_LABEL_LENGTH);
            }
        }
        body.insert(frameOffset, rectangle(cssClass, x + 8, top, COLUMN_WIDTH - 16, y - top + 8));
        return y + 16;
    }

    private void drawPlacements() {
        var labels = new ArrayList<String>();
        topology.source()
                .placements()
                .forEach(placement -> labels.add(GraphLabels.placementLabel(topology, placement)));
        GraphLabels.unplacedStreamsLabel(topology).ifPresent(labels::add);
        if (!labels.isEmpty()) {
            nextY += GAP + LINE_HEIGHT;
            drawText("name", GAP, nextY, "Placements and their streams", MAX_LABEL_LENGTH);
            for (String label : labels) {
                nextY += LINE_HEIGHT;
                drawText("faint", GAP, nextY + 2, label, (width - 2 * GAP) / CHARACTER_WIDTH);
            }
        }
        nextY += GAP;
    }

    private void drawVerticalLine(int x, int fromY, int toY) {
        drawLine(x, fromY, x, toY);
    }

    private void drawLine(int fromX, int fromY, int toX, int toY) {
        body.append("<line x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>\n".formatted(fromX, fromY, toX, toY));
    }

    /** Draws a text. One that is too long is truncated, and gets a tooltip with the full text. */
    private void drawText(String cssClass, int x, int y, String content, int maxLength) {
        String visible = Messages.truncate(content, maxLength);
        String tooltip =
                visible.equals(Messages.escapeControls(content)) ? "" : "<title>" + escape(content) + "</title>";
        body.append("<text%s x=\"%d\" y=\"%d\">%s%s</text>\n"
                .formatted(classAttribute(cssClass), x, y, escape(visible), tooltip));
    }

    private static int columnX(int column) {
        return 2 * GAP + column * (COLUMN_WIDTH + GAP);
    }

    private static String rectangle(String cssClass, int x, int y, int width, int height) {
        return "<rect%s x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"5\"/>\n"
                .formatted(classAttribute(cssClass), x, y, width, height);
    }

    private static String classAttribute(String cssClass) {
        return cssClass.isEmpty() ? "" : " class=\"" + cssClass + "\"";
    }

    private static String escape(String text) {
        return Messages.escapeControls(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }
}
