package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.TextFormats;
import java.util.ArrayList;
import java.util.List;

/** Checks the entries under {@code gateway.clusters}: who lists them, and with which URLs. */
final class GatewayRules {
    private GatewayRules() {}

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        GatewaySpec gateway = topology.source().gateway();
        if (gateway == null) {
            return;
        }
        List<String> clusters = topology.backbone().clusterNames();
        var earlier = new ArrayList<GatewaySpec.Remote>();
        Path.ROOT.child("gateway").child("clusters").forEachItem(gateway.clusters(), (remote, path) -> {
            checkListedBy(remote, clusters, path, diagnostics);
            checkListedOnce(remote, earlier, clusters, path, diagnostics);
            checkAddresses(remote, path, diagnostics);
            earlier.add(remote);
        });
    }

    private static void checkListedBy(
            GatewaySpec.Remote remote, List<String> clusters, Path path, Diagnostics diagnostics) {
        path.child("listed_by").forEachItem(remote.listedBy(), (cluster, clusterPath) -> {
            if (!clusters.contains(cluster)) {
                diagnostics.add(Code.TP105, clusterPath, """
                        Unknown cluster `%s`.

                        Remove it, or use one of %s.""", cluster, clusters);
            }
        });
    }

    /** {@link NameRules} reports two entries of which neither has {@code listed_by}. */
    private static void checkListedOnce(
            GatewaySpec.Remote remote,
            List<GatewaySpec.Remote> earlier,
            List<String> clusters,
            Path path,
            Diagnostics diagnostics) {
        earlier.stream()
                .filter(other -> other.name().equals(remote.name()))
                .filter(other ->
                        !other.listedBy().isEmpty() || !remote.listedBy().isEmpty())
                .flatMap(other -> clusters.stream().filter(other::isListedBy))
                .filter(remote::isListedBy)
                .findFirst()
                .ifPresent(cluster -> diagnostics.add(Code.TP110, path.child("name"), """
                        Cluster `%s` lists the gateway `%s` twice, and nats-server uses only the last entry.

                        Give each entry a `listed_by` with other clusters.""", cluster, remote.name()));
    }

    private static void checkAddresses(GatewaySpec.Remote remote, Path path, Diagnostics diagnostics) {
        if (!remote.hasAddresses() && remote.listedBy().isEmpty()) {
            diagnostics.add(Code.NW104, path.child("hosts"), """
                    The gateway `%s` has no address.

                    Add one, such as `gw.apac.example:7222`.""", remote.name());
        }
        if (remote.urls() != null && !areUrls(remote.urls())) {
            diagnostics.add(Code.NW104, path.child("urls"), """
                    nats-server cannot read the URLs of the gateway `%s`.

                    List URLs such as `tls://gw.apac.example:7222`, or refer to a variable with `{ env: NAME }`.""", remote.name());
        }
    }

    private static boolean areUrls(Setting urls) {
        return !urls.asList().isEmpty() && urls.asList().stream().allMatch(GatewayRules::isUrl);
    }

    private static boolean isUrl(Setting url) {
        if (url instanceof Setting.Variable variable) {
            return variable.name().matches("[A-Za-z_]\\w*");
        }
        return url instanceof Setting.Text text && text.value().contains("://") && TextFormats.isUrl(text.value());
    }
}
