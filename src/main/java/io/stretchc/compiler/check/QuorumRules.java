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
import io.stretchc.release.Technique;
import java.util.Collections;
import java.util.List;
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
        String group = "The meta group" + (cluster.name().isEmpty() ? "" : " of " + Messages.quote(cluster.name()));
        if (voters == 1 && cluster.isStandalone()) {
            ServerName only = cluster.servers().get(0).name();
            diagnostics.add(Code.QM105, path, """
                    The cluster `%s` consists of one server, `%s`, which is compiled to run without a meta group:
                    JetStream works, but all its data is lost with the server.

                    Use three JetStream servers.""", cluster.name(), only);
        } else if (voters == 1 && cluster.gateway() == null) {
            diagnostics.add(Code.QM105, path, """
                    %s has 1 voter, but a server with routes expects at least two, so no leader is ever elected and
                    JetStream does not work.

                    Use three JetStream servers, or a single server without arbiters, stand-ins and replacements.
                    """, group);
        } else if (voters == 1) {
            diagnostics.add(Code.QM105, path, """
                    %s has 1 voter in this cluster; without voters of other clusters no leader is ever elected.

                    Use three JetStream servers.""", group);
        } else if (voters < 3) {
            diagnostics.add(Code.QM105, path, """
                    %s has %s voters, but surviving the loss of one takes at least three.

                    Add JetStream servers.""", group, voters);
        } else if (voters % 2 == 0) {
            diagnostics.add(Code.QM101, path, """
                    %s has %s voters and survives the loss of %s of them, the same number as %s voters would.

                    Add a voter, ideally in a third site, or remove one.
                    """, group, voters, Quorum.faultTolerance(voters), voters - 1);
        }
    }

    /**
     * Reports a meta group that spans clusters: all clusters connected by gateways have one meta group, whatever their
     * domains (2.9 to 2.15).
     */
    private static void checkSuperCluster(ClusterModel backbone, Diagnostics diagnostics) {
        int voters = backbone.voters().size();
        int others = backbone.gateway() == null
                ? 0
                : backbone.gateway().remotesExcept(backbone.name()).size();
        if (others > 0 && voters > 0) {
            diagnostics.add(Code.QM107, Path.ROOT.child("gateway"), """
                    The meta group spans `%s` and %s other [cluster|clusters], even if each has a domain of its own.
                    Only the %s voters of this cluster are known, so every statement about the quorum leaves out the
                    others.

                    Count the voters of all clusters together, and plan for the loss of a site with that number.
                    """, backbone.name(), others, voters);
        }
    }

    private static void checkDeclaredTechnique(Topology source, Diagnostics diagnostics) {
        ServerVersion version = source.cluster().version();
        Technique declared = Technique.of(source.cluster().recovery());
        if (version != null && declared != null && !declared.worksOn(version)) {
            String best = JsonResult.word(Technique.bestOn(version));
            diagnostics.add(
                    Code.QM103, Path.ROOT.child("cluster").child("recovery"), """
                    Recovery by %s does not work on nats-server %s.

                    Set `recovery: auto`, or `recovery: %s`, which works on that version.
                    """, declared.title(), version, best);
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
        if (lost == 0 || coverage.survivors() >= needed) {
            return;
        }
        if (coverage.survivors() == 0) {
            diagnostics.add(
                    Code.QM102, path, """
                    The loss of site `%s` takes %s of the meta group, so nothing is left to recover from.

                    Add servers in a second site or, better, in a second and a third.
                    """, site.name(), lost == 1 ? "the only voter" : "all " + lost + " voters");
            return;
        }
        Technique configured = Technique.of(topology.source().cluster().recovery());
        Technique declared = configured == null || !configured.worksOn(version) ? null : configured;
        boolean sufficient = declared == null ? coverage.isSufficient() : coverage.isSufficient(declared);
        if (!sufficient) {
            String outcome = "leaves " + coverage.survivors() + " of " + coverage.members() + " voters where " + needed
                    + " are needed";
            String byTechnique = declared == null ? "" : " by " + declared.title();
            String missing = coverage.describeMissing(declared == null ? Technique.bestOn(version) : declared);
            diagnostics.add(
                    Code.QM102, path, """
                    The loss of site `%s` %s, and on nats-server %s the topology does not keep enough ready to restore
                    the quorum%s (%s).

                    Declare %s.""", site.name(), outcome, version, byTechnique, coverage.summary(), missing);
        }
        if (coverage.arbiters() > 0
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
                ? "the vote of an empty server counts only if as many servers join as were lost"
                : "votes of servers with new names are ignored";
        diagnostics.add(
                Code.QM104, path, """
                %s will not restore the meta quorum on nats-server %s if site `%s` is lost: %s.

                %s""", count, coverage.version(), coverage.site(), cause, remedyForArbiters(coverage));
    }

    private static String remedyForArbiters(StandbyCoverage coverage) {
        String remove = (coverage.arbiters() == 1 ? "Remove it, or keep it" : "Remove them, or keep them")
                + " for `stretchc plan --stop` and accept QM104; ";
        if (Technique.RESCUE.worksOn(coverage.version())) {
            return remove + "META.RESCUE, which nats-server 2.15 brings, needs no further server.";
        }
        return coverage.isSufficient()
                ? remove + "the declared stand-ins restore the quorum."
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
                        The %s `%s` has JetStream switched off, so it has no vote.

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
                diagnostics.add(
                        Code.TP114, path, """
                        The commands of `lifecycle` do not say which server of a host they mean, and `%s` may run the %s
                        `%s` beside another server. `apply` asks a person to start and stop such reserves.

                        Give each server a unit and a configuration of its own, and add `{server}` to the commands.
                        """, standby.host(), standby.role().title(), standby.name());
            }
        }
    }
}
