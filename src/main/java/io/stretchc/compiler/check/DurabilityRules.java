package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;

/**
 * Checks {@code sync_interval}. nats-server acknowledges a message before it is flushed to disk, which by default
 * happens every two minutes (2.10 to 2.15; every minute in 2.9). Replication covers that window, unless all replicas
 * lose power at once.
 */
final class DurabilityRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        topology.clusters().forEach(c -> checkSyncInterval(c, c.settingsPath(), diagnostics));
    }

    private static void checkSyncInterval(ClusterModel cluster, Path base, Diagnostics diagnostics) {
        boolean isBackbone = base.equals(Path.ROOT);
        int voters = cluster.voters().size();
        long withDefault = cluster.voters().stream()
                .filter(s -> s.syncInterval() == null && !s.hasSchemaErrors())
                .count();
        if (withDefault == 0) {
            return;
        }
        String allServers = withDefault == 1 ? "the only server" : "all " + withDefault + " servers";
        String servers = (withDefault == voters ? allServers : withDefault + " of " + voters + " servers")
                + (isBackbone ? "" : " of leaf cluster " + Messages.quote(cluster.name()));
        var version = cluster.version();
        boolean settable = version == null || ServerFact.SYNC_INTERVAL.isTrueFor(version);
        String interval = settable ? "2 minutes" : "1 minute";
        Path path = !isBackbone || diagnostics.document().has("defaults")
                ? base.child("defaults").child("sync_interval")
                : Path.ROOT.child("sites");
        String failureDomain = isBackbone ? "a site" : "the cluster";
        String remedy = settable
                ? "Set `defaults.sync_interval` to `always` or a short interval"
                : "Upgrade to nats-server 2.10 or later (" + version + " has no `sync_interval`)";
        diagnostics.add(Code.DU101, path, """
                Up to %s of acknowledged messages can be lost if %s loses power: `sync_interval` is left at its
                default on %s.

                %s, or add DU101 to `accept`.""", interval, failureDomain, servers, remedy);
    }
}
