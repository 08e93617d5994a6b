package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks which failures the meta group survives, and whether the topology has enough standbys to restore its quorum.
 */
final class QuorumRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            boolean isLeaf = !cluster.path().equals(topology.backbone().path());
            boolean withoutJetStream =
                    !cluster.servers().isEmpty() && cluster.voters().isEmpty();
            // Core NATS has no meta group; a backbone with streams needs one.
            boolean coreNatsOnly =
                    withoutJetStream && (isLeaf || topology.source().streams().isEmpty());
            if (!topology.membersUnclear(cluster) && !coreNatsOnly) {
                checkVoterCount(cluster, diagnostics);
            }
        }
        checkStandbys(topology, diagnostics);
        checkDeclaredTechnique(topology.source(), diagnostics);
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        checkSuperCluster(topology.backbone(), diagnostics);
        checkMetaCompaction(topology, diagnostics);
        ClusterLossRules.checkStretchedClusters(topology.backbone(), diagnostics);
        List<SiteName> sites =
                topology.source().sites().stream().map(Site::name).toList();
        for (int i = 0; i < sites.size(); i++) {
            boolean uniquelyNamed = Collections.frequency(sites, sites.get(i)) == 1;
            if (uniquelyNamed) {
                checkSiteLoss(topology, i, diagnostics);
            }
        }
    }

    private static void checkVoterCount(ClusterModel cluster, Diagnostics diagnostics) {
        int voters = cluster.voters().size();
        Path path = cluster.path().child("name");
        String group =
                "The meta group" + (cluster.name().isEmpty() ? "" : " of cluster " + Messages.quote(cluster.name()));
        if (voters == 1 && cluster.isStandalone()) {
            ServerName only = cluster.servers().get(0).name();
            diagnostics.add(Code.QM105, path, """
                    Cluster `%s` has no redundancy: its only server, `%s`, runs JetStream without clustering, and
                    all data is lost if that server is lost.

                    Use at least three JetStream servers.""", cluster.name(), only);
        } else if (voters == 1
                && (cluster.gateway() == null
                        || (cluster.isSuperCluster()
                                && cluster.externalGateways().isEmpty()))) {
            diagnostics.add(Code.QM105, path, """
                    %s can never elect a leader, so JetStream will not work: it has 1 peer, and a clustered server
                    expects at least two.

                    Use at least three JetStream servers, or a single server without arbiters, stand-ins or
                    replacements.""", group);
        } else if (voters == 1) {
            diagnostics.add(Code.QM105, path, """
                    %s cannot elect a leader without the other clusters: it has only 1 local peer.

                    Use at least three JetStream servers.""", group);
        } else if (voters < 3) {
            diagnostics.add(Code.QM105, path, """
                    %s cannot tolerate any server failure: it has %s peers, and needs at least three.

                    Add JetStream servers.""", group, voters);
        } else if (voters % 2 == 0) {
            diagnostics.add(Code.QM101, path, """
                    %s has an even number of peers: %s peers tolerate %s [failure|failures], as %s peers would.

                    Add a JetStream server, ideally in a third site, or remove one.""", group, voters, Quorum.faultTolerance(voters), voters - 1);
        }
    }

    /**
     * Reports a meta group that spans clusters: all clusters connected by gateways have one meta group, whatever their
     * domains (2.9 to 2.15).
     */
    private static void checkSuperCluster(ClusterModel backbone, Diagnostics diagnostics) {
        int voters = backbone.voters().size();
        int others = backbone.externalGateways().size();
        if (others > 0 && voters > 0) {
            diagnostics.add(Code.QM107, Path.ROOT.child("gateway"), """
                    The quorum checks are incomplete: the meta group spans cluster `%s` and %s other
                    [cluster|clusters], even with different domains, but only the %s local [peer is|peers are]
                    counted.

                    Count the peers of all clusters together when you plan for the loss of a site.""", backbone.name(), others, voters);
        }
    }

    private static void checkMetaCompaction(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version = topology.source().cluster().version();
        if (version == null || !reliesOnStandIns(topology, version)) {
            return;
        }
        for (String setting : ServerModel.META_COMPACTION_THRESHOLDS) {
            List<ServerName> servers = ServerModel.names(topology.backbone().voters().stream()
                    .filter(server -> server.findMetaCompactionThresholds().contains(setting))
                    .toList());
            if (!servers.isEmpty()) {
                diagnostics.add(
                        Code.QM108,
                        Path.ROOT.child("cluster").child("server_version"),
                        """
                        A failover on nats-server %s can time out: its stand-ins may have to wait for a Raft snapshot
                        of the meta group, which `%s` delays on %s.

                        Remove `%s` from `extra.jetstream`.""",
                        version,
                        setting,
                        servers,
                        setting);
            }
        }
    }

    private static boolean reliesOnStandIns(ResolvedTopology topology, ServerVersion version) {
        Technique declared = Technique.of(topology.source().cluster().recovery());
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version)
                && Objects.requireNonNullElse(declared, Technique.bestOn(version)) == Technique.STAND_INS
                && topology.source().sites().stream()
                        .map(site -> StandbyCoverage.forLossOf(topology.backbone(), site.name(), version))
                        .anyMatch(coverage -> coverage.needsQuorumRecovery()
                                && coverage.keptPeers().isEmpty());
    }

    private static void checkDeclaredTechnique(Topology source, Diagnostics diagnostics) {
        ServerVersion version = source.cluster().version();
        Technique declared = Technique.of(source.cluster().recovery());
        if (version != null && declared != null && !declared.worksOn(version)) {
            String best = JsonResult.word(Technique.bestOn(version));
            diagnostics.add(
                    Code.QM103, Path.ROOT.child("cluster").child("recovery"), """
                    The recovery technique "%s" does not work on nats-server %s.

                    Set `recovery: auto` or `recovery: %s`.""", declared.title(), version, best);
        }
    }

    private static void checkSiteLoss(ResolvedTopology topology, int index, Diagnostics diagnostics) {
        Site site = topology.source().sites().get(index);
        ServerVersion version = topology.source().cluster().version();
        if (version == null) {
            return;
        }
        var coverage = StandbyCoverage.forLossOf(topology.backbone(), site.name(), version);
        int lost = coverage.lost().size();
        int needed = Quorum.of(coverage.members());
        Path path = Path.ROOT.child("sites").at(index).child("name");
        if (lost == 0 || Quorum.isReached(coverage.survivors(), coverage.members())) {
            return;
        }
        if (coverage.survivors() == 0) {
            diagnostics.add(Code.QM102, path, """
                    The cluster cannot be recovered if site `%s` is lost: that site has %s of the meta group.

                    Add servers in a second site, and ideally in a third.""", site.name(), lost == 1 ? "the only peer" : "all " + lost + " peers");
            return;
        }
        Technique configured = Technique.of(topology.source().cluster().recovery());
        Technique declared = configured == null || !configured.worksOn(version) ? null : configured;
        boolean sufficient = declared == null ? coverage.isSufficient() : coverage.isSufficient(declared);
        if (!coverage.keptPeers().isEmpty()) {
            if (!sufficient) {
                ClusterLossRules.reportSiteLoss(topology.backbone(), coverage, declared, path, diagnostics);
            }
            return;
        }
        if (!sufficient) {
            String outcome = coverage.survivors() + "/" + coverage.members() + " peers left, quorum is " + needed;
            String byTechnique = declared == null ? "" : " with the technique \"" + declared.title() + "\"";
            String missing = coverage.describeMissing(declared == null ? Technique.bestOn(version) : declared);
            diagnostics.add(
                    Code.QM102, path, """
                    If site `%s` is lost, the meta group loses quorum (%s). Too few standby servers are declared to
                    restore it on nats-server %s%s (%s).

                    Declare %s.""", site.name(), outcome, version, byTechnique, coverage.summary(), missing);
        }
        boolean othersNeedArbiters = topology.backbone().isSuperCluster() && Technique.RESCUE.worksOn(version);
        if (coverage.arbiters() > 0
                && !othersNeedArbiters
                && !coverage.isSufficient(Technique.ARBITER)
                && !coverage.isSufficient(Technique.NEW_SERVERS)
                && !Technique.ARBITER.worksOn(version)) {
            reportIneffectiveArbiters(topology, coverage, diagnostics);
        }
    }

    /**
     * Reports arbiters that cannot restore the quorum: from 2.12 on, the votes of a few empty servers with new names do
     * not count.
     */
    private static void reportIneffectiveArbiters(
            ResolvedTopology topology, StandbyCoverage coverage, Diagnostics diagnostics) {
        Path path = topology.backbone().standbys(Role.ARBITER).stream()
                .filter(a -> !coverage.site().equals(a.site()))
                .findFirst()
                .map(a -> a.path().child("name"))
                .orElse(Path.ROOT);
        String count = coverage.arbiters() == 1 ? "One arbiter" : coverage.arbiters() + " arbiters";
        String cause = Technique.NEW_SERVERS.worksOn(coverage.version())
                ? "this version needs one arbiter for each lost server"
                : "this version ignores votes from unknown peers";
        diagnostics.add(
                Code.QM104, path, """
                %s cannot restore the meta quorum on nats-server %s if site `%s` is lost: %s.

                %s""", count, coverage.version(), coverage.site(), cause, remedyForArbiters(coverage));
    }

    private static String remedyForArbiters(StandbyCoverage coverage) {
        String remove = "Remove the arbiters, or keep them for `stretchc plan --drain` and add QM104 to `accept`. ";
        if (Technique.RESCUE.worksOn(coverage.version())) {
            return remove + "From nats-server 2.15, META.RESCUE restores the quorum without standby servers.";
        }
        return coverage.isSufficient()
                ? remove + "The declared stand-ins restore the quorum."
                : "Declare " + coverage.describeMissing(Technique.bestOn(coverage.version())) + ".";
    }

    /**
     * Checks that arbiters and stand-ins vote, and that lifecycle commands can tell them from other servers on their
     * host.
     */
    private static void checkStandbys(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ServerModel standby : topology.backbone().standbys()) {
            if (standby.role().votesOnly() && !standby.votes()) {
                String kind = standby.role() == Role.ARBITER ? "arbiter" : "stand-in for";
                diagnostics.add(Code.QM106, standby.path().child("jetstream"), """
                        The %s `%s` cannot vote: JetStream is disabled on it.

                        Remove `jetstream: false`.""", kind, standby.name());
            }
        }
        if (topology.source().lifecycle().assumesOneServerPerHost()) {
            Optional<ServerModel> onSharedHost = topology.backbone().standbys().stream()
                    .filter(topology.backbone()::sharesHost)
                    .findFirst();
            if (onSharedHost.isPresent()) {
                ServerModel standby = onSharedHost.get();
                Path path = Path.ROOT.child("lifecycle");
                diagnostics.add(Code.TP114, path, """
                        Starting and stopping the %s `%s` is a manual step: it shares host `%s` with another server,
                        and the `lifecycle` commands do not name the server.

                        Give each server its own service unit and configuration file, and add `{server}` to the
                        commands.""", standby.role().title(), standby.name(), standby.host());
            }
        }
    }
}
