package io.stretchc.language.schema;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;

/**
 * Limits the number of entries in a topology. They are counted before anything else is done, because the work of checks
 * and of the compiler grows faster than the file: every server lists every other.
 */
public final class TopologyLimits {
    /** The limit for all servers of all clusters, with their standby servers. */
    private static final int MAX_SERVERS = 3_000;

    private static final int MAX_ENTRIES = 100_000;

    private static final Map<String, Integer> MAX_ITEMS_BY_KEY = Map.of("sites", 100, "placements", 1_000);

    private final Diagnostics diagnostics;

    private TopologyLimits(SourceDocument document) {
        diagnostics = new Diagnostics(document);
    }

    /** Returns an error for each limit that a document exceeds. */
    public static List<Diagnostic> check(SourceDocument document, Topology topology) {
        var limits = new TopologyLimits(document);
        limits.checkEntries(document.root(), Path.ROOT);
        limits.checkServers(topology);
        return limits.diagnostics.sorted();
    }

    private void checkEntries(SourceNode node, Path path) {
        if (node instanceof SourceNode.Mapping mapping
                && isWithin(MAX_ENTRIES, mapping.entries().size(), path)) {
            mapping.entries()
                    .forEach(entry ->
                            checkEntries(entry.value(), path.child(entry.key().text())));
        } else if (node instanceof SourceNode.Sequence list
                && isWithin(
                        MAX_ITEMS_BY_KEY.getOrDefault(path.segment(), MAX_ENTRIES),
                        list.items().size(),
                        path)) {
            path.forEachItem(list.items(), this::checkEntries);
        }
    }

    private boolean isWithin(int limit, int count, Path path) {
        if (count > limit) {
            diagnostics.add(
                    Code.YM107, path, """
                    `%s` has %s entries, but the limit is %s.

                    Check the program that generated this file, or split the cluster.""", path.segment(), Messages.formatNumber(count), Messages.formatNumber(limit));
        }
        return count <= limit;
    }

    private void checkServers(Topology topology) {
        long count = topology.leafClusters().stream()
                .mapToLong(leaf -> leaf.servers().size())
                .sum();
        for (Site site : topology.sites()) {
            long generations = 1L + Math.max(0, site.replacements());
            count += generations * site.servers().size()
                    + site.arbiters().size()
                    + site.standIns().size();
        }
        if (count > MAX_SERVERS) {
            diagnostics.add(
                    Code.YM107,
                    Path.ROOT.child("sites"),
                    """
                    The topology has %s servers, including standby servers and leaf clusters, but the limit is %s.

                    Declare fewer servers or `replacements`, or split the cluster.""",
                    Messages.formatNumber(count),
                    Messages.formatNumber(MAX_SERVERS));
        }
    }
}
