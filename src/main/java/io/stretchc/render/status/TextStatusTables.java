package io.stretchc.render.status;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.partition.SplitBrain;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.cluster.status.report.SiteOverview;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders the tables of {@code status}. */
record TextStatusTables(Screen screen) {
    String renderSides(SplitBrain splitBrain) {
        TextTable table = screen.newTable().addRow("SIDE", "META LEADER", "SERVERS");
        boolean isAnySideLost = splitBrain.sides().stream().anyMatch(SplitBrain.Side::lost);
        String otherSideLabel = isAnySideLost ? "surviving" : "undecided";
        for (SplitBrain.Side side : splitBrain.sides()) {
            String servers = side.servers().stream()
                    .map(s -> Messages.sanitize(s.name().text()) + (s.standIn() ? " (stand-in)" : ""))
                    .collect(Collectors.joining(", "));
            table.addRow(side.lost() ? "declared lost" : otherSideLabel, nameOrDash(side.metaLeader()), servers);
        }
        return table.render("");
    }

    String renderSites(List<SiteOverview> sites) {
        boolean hasDetails = sites.stream().anyMatch(site -> !site.notable().isEmpty());
        TextTable table = screen.newTable().addRow("SITE", "UP", hasDetails ? "DETAIL" : "");
        for (SiteOverview site : sites) {
            String detail = site.notable().entrySet().stream()
                    .map(entry -> entry.getKey().title() + ": " + DisplayedNames.list(entry.getValue()))
                    .collect(Collectors.joining("; "));
            table.addRow(Messages.sanitize(site.name().text()), site.up() + "/" + site.declared(), detail);
        }
        return table.render("");
    }

    /** Returns an empty string if there are no streams. */
    String renderStreams(List<StreamStatus> streams) {
        TextTable table = screen.newTable().addRow("STREAM", "STATUS", "REPLICAS", "WRITABLE", "DETAIL");
        for (StreamStatus stream : streams) {
            table.addRow(
                    stream.path(),
                    stream.condition().title(),
                    stream.upReplicas() + "/" + (stream.replicas() == 0 ? "?" : Integer.toString(stream.replicas())),
                    stream.writable().title(),
                    String.join("; ", stream.details()));
        }
        return table.hasBody() ? table.render("") : "";
    }

    /** Returns an empty string if there are none. */
    String renderKeptStores(List<KeptStore> stores, TextStatus.Layout layout) {
        boolean isWide = layout == TextStatus.Layout.WIDE;
        TextTable table = screen.newTable().addRow("KEPT ON DISK", "KIND", "SIZE", isWide ? "PATH" : "");
        for (KeptStore store : stores) {
            table.addRow(
                    Messages.escapeControls(store.id()),
                    store.kind().title(),
                    ByteCounts.formatMegabytes(store.bytes()),
                    isWide ? Messages.escapeControls(store.server().host() + ":" + store.path()) : "");
        }
        return table.hasBody() ? table.render("") : "";
    }

    String renderServers(List<ServerStatus> servers) {
        TextTable table =
                screen.newTable().addRow("SERVER", "SITE", "VERSION", "JETSTREAM", "REPLICAS", "LEADERS", "DETAIL");
        for (ServerStatus server : servers) {
            table.addRow(
                    Messages.sanitize(server.name().text()),
                    nameOrDash(server.site()),
                    nameOrDash(server.version()),
                    server.jetstream() == null ? "-" : JsonResult.word(server.jetstream()),
                    server.isReachable() ? Integer.toString(server.replicaCount()) : "-",
                    server.isReachable() ? Integer.toString(server.leaderCount()) : "-",
                    String.join(", ", listServerNotes(server)));
        }
        return table.render("");
    }

    private static List<String> listServerNotes(ServerStatus server) {
        var notes = new ArrayList<String>();
        if (server.isPartiallyObserved()) {
            notes.add("incomplete response");
        } else if (!server.isReachable()) {
            notes.add(server.isPartitioned() ? "partitioned" : "unreachable");
        }
        if (server.metaLeader()) {
            notes.add("meta leader");
        }
        if (server.role() == null) {
            notes.add("not in the topology");
        } else if (server.role() != Role.SERVER) {
            notes.add(server.role().title());
        }
        if (Boolean.FALSE.equals(server.metaMember())) {
            notes.add("not in the meta group");
        }
        if (server.isDrained()) {
            notes.add("drained");
        }
        if (server.hasTagDrift()) {
            notes.add("tags differ");
        }
        return notes;
    }

    private static String nameOrDash(@Nullable Object name) {
        return name == null ? "-" : Messages.sanitize(name.toString());
    }
}
