package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.release.ServerFact;

/**
 * Checks {@code sync_interval}. nats-server acknowledges a message before it is flushed to disk, which by default
 * happens every two minutes (2.10 to 2.15; every minute in 2.9). Replication makes up for that, unless every replica
 * loses power at once.
 */
final class DurabilityRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        topology.clusters().forEach(c -> check(c, c.base(), found));
    }

    private static void check(ClusterModel cluster, Path base, Diagnostics found) {
        boolean backbone = base.equals(Path.ROOT);
        int voters = cluster.voters().size();
        long open = cluster.voters().stream()
                .filter(s -> s.syncInterval() == null && !s.doubtful())
                .count();
        if (open == 0) {
            return;
        }
        String all = open == 1 ? "the only server" : "all " + open + " servers";
        String servers = (open == voters ? all : open + " of " + voters + " servers")
                + (backbone ? "" : " of the leaf cluster " + Messages.of(cluster.name()));
        var version = cluster.version();
        boolean settable = version == null || ServerFact.SYNC_INTERVAL.isTrueFor(version);
        String interval = settable ? "2 minutes" : "1 minute";
        Path at = !backbone || found.document().has("defaults")
                ? base.child("defaults").child("sync_interval")
                : Path.ROOT.child("sites");
        String who = backbone ? "a site" : "it";
        String way = settable
                ? "Set `sync_interval: always`, or a short interval, in `defaults`"
                : "Upgrade to nats-server 2.10 or later, since " + version + " cannot change the interval";
        found.add(Code.DU101, at, """
                `sync_interval` has its default of %s on %s: if %s loses power, up to %s of acknowledged messages may be
                missing from all replicas.

                %s; or accept DU101 and give the reason.""", interval, servers, who, interval, way);
    }
}
