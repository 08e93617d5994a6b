package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.Topology;
import io.stretchc.release.ServerFact;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks who can connect to a leaf port, and whether the leaf clusters can. Up to 2.11 nats-server accepts a leaf node
 * without credentials; from 2.12.0 on it refuses one as soon as there are users, unless {@code no_auth_user} names one.
 */
final class LeafRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        ClusterModel backbone = topology.backbone();
        boolean hasLeafPort =
                backbone.servers().stream().anyMatch(s -> s.ports().leaf() != null);
        boolean requiresCredentials = requiresLeafCredentials(source.access(), backbone.version());
        boolean operatorMode = source.access().operator() != null;
        if (hasLeafPort
                && backbone.gateway() != null
                && !operatorMode
                && source.access().accounts().stream().noneMatch(AccountSpec::system)
                && !topology.doubts().affectsEntries(Path.ROOT.child("accounts"))) {
            diagnostics.add(Code.AC110, Path.ROOT.child("accounts"), """
                    The servers will not start: a leaf port together with a gateway requires a system account.

                    Add an account with `system: true` and a user.""");
        }
        if (hasLeafPort && source.leafAccount() != null && !requiresCredentials && !operatorMode) {
            diagnostics.add(Code.AC106, Path.ROOT.child("leaf_listener").child("account"), """
                    Anyone who can reach a leaf port can join account `%s` without credentials.

                    Set `nkey_file` on the remotes of the leaf clusters, and remove `leaf_listener.account`.""", source.leafAccount());
        }
        checkDomain(topology, diagnostics);
        for (ClusterModel leaf : topology.leafClusters()) {
            leaf.path().child("remotes").forEachItem(leaf.remotes(), (remote, path) -> {
                if (operatorMode && remote.credsFile() == null) {
                    diagnostics.add(Code.NW106, path, """
                            Leaf cluster `%s` cannot connect: the main cluster is in operator mode, and this remote
                            has no credentials file.

                            Set `creds_file` to the credentials of a user in one of the operator's accounts.""", leaf.name());
                } else if (!operatorMode && remote.nkeyFile() == null && requiresCredentials) {
                    diagnostics.add(Code.NW106, path, """
                            Leaf cluster `%s` cannot connect: nats-server %s rejects leaf nodes without credentials.

                            Set `nkey_file` on this remote, and add a user with that nkey to an account of the main
                            cluster.""", leaf.name(), backbone.version());
                } else if (source.leafAccount() == null) {
                    checkRemoteAccount(leaf, remote, source.access(), path, diagnostics);
                }
                checkTlsOnBothEnds(leaf, remote, source.tls(), path, diagnostics);
            });
        }
    }

    /**
     * Checks that the backbone has a JetStream domain. A leaf connection never forwards {@code $JS.API}, whether or not
     * the leaf cluster has JetStream; clients must use {@code $JS.<domain>.API} (measured on 2.9.10, 2.12.15 and
     * 2.15.1).
     */
    private static void checkDomain(ResolvedTopology topology, Diagnostics diagnostics) {
        ClusterModel backbone = topology.backbone();
        List<String> leafNames =
                topology.leafClusters().stream().map(ClusterModel::name).toList();
        if (backbone.domain() == null && !backbone.voters().isEmpty() && !leafNames.isEmpty()) {
            String clusters = leafNames.size() == 1 ? "cluster " : "clusters ";
            diagnostics.add(Code.NW107, Path.ROOT.child("cluster"), """
                    Clients in leaf %s%s cannot use the JetStream of the main cluster: it has no JetStream domain.

                    Set `cluster.domain`, for example to `hub`.""", clusters, leafNames);
        }
    }

    private static boolean requiresLeafCredentials(Access access, @Nullable ServerVersion version) {
        boolean hasUsers = access.accounts().stream().anyMatch(a -> !a.users().isEmpty());
        return version != null
                && ServerFact.LEAF_NODES_LOG_IN.isTrueFor(version)
                && hasUsers
                && access.noAuthUser() == null;
    }

    /** Reports a remote without credentials, which the backbone binds to {@code $G} (seen in LEAFZ of 2.10.27). */
    private static void checkRemoteAccount(
            ClusterModel leaf, ClusterModel.LeafRemote remote, Access backbone, Path path, Diagnostics diagnostics) {
        boolean authenticates =
                remote.nkeyFile() != null || remote.credsFile() != null || backbone.noAuthUser() != null;
        if (!authenticates
                && backbone.operator() == null
                && !backbone.accounts().isEmpty()) {
            diagnostics.add(Code.NW107, path, """
                    Leaf cluster `%s` will not exchange messages with account `%s`: it connects without credentials,
                    so it joins the global account `$G`.

                    Set `nkey_file` on this remote, and add a user with that nkey to account `%s` of the main
                    cluster.""", leaf.name(), remote.account(), remote.account());
        }
    }

    /** Reports a leaf connection with TLS at one end only, which is never established (all versions). */
    private static void checkTlsOnBothEnds(
            ClusterModel leaf, ClusterModel.LeafRemote remote, Tls backboneTls, Path path, Diagnostics diagnostics) {
        boolean backboneUsesTls = backboneTls.forKind("leaf") != null;
        if (remote.tls() != backboneUsesTls) {
            String remedy = backboneUsesTls
                    ? "Add `tls: true` here, and `tls.leaf` to the leaf cluster."
                    : "Add `tls.leaf` to the topology, or remove `tls: true` here.";
            var link = new Link(Path.ROOT.child("tls"), "TLS settings of the main cluster");
            String mismatch = remote.tls()
                    ? "it uses TLS, but the leaf port of the main cluster does not"
                    : "the leaf port of the main cluster requires TLS";
            diagnostics.add(Code.NW106, path, link, """
                    Leaf cluster `%s` cannot connect: %s.

                    %s""", leaf.name(), mismatch, remedy);
        }
    }
}
