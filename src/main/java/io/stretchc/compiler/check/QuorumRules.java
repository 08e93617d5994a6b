package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.List;

/** Checks which losses the meta group survives, and whether the topology keeps enough ready to restore its quorum. */
final class QuorumRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        for (ClusterModel cluster : topology.clusters()) {
            boolean leaf = !cluster.path().equals(topology.backbone().path());
            boolean withoutJetStream =
                    !cluster.servers().isEmpty() && cluster.voters().isEmpty();
            // Core NATS has no meta group; a backbone with streams needs one.
            boolean core =
                    withoutJetStream && (leaf || topology.source().streams().isEmpty());
            if (!topology.membersUnclear(cluster) && !core) {
                size(cluster, found);
            }
        }
        reserves(topology, found);
        declaredTechnique(topology.source(), found);
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        spanning(topology.backbone(), found);
        List<SiteName> sites =
                topology.source().sites().stream().map(Site::name).toList();
        for (int i = 0; i < sites.size(); i++) {
            if (sites.indexOf(sites.get(i)) == sites.lastIndexOf(sites.get(i))) {
                loss(topology, i, found);
            }
        }
    }

    private static void size(ClusterModel cluster, Diagnostics found) {
        int voters = cluster.voters().size();
        Path at = cluster.path().child("name");
        String group = "The meta group" + (cluster.name().isEmpty() ? "" : " of " + Messages.of(cluster.name()));
        if (voters == 1 && cluster.lone()) {
            ServerName only = cluster.servers().get(0).name();
            found.add(Code.QM105, at, """
                    The cluster `%s` consists of one server, `%s`, which is compiled to run without a meta group:
                    JetStream works, but all its data is lost with the server.

                    Use three JetStream servers.""", cluster.name(), only);
        } else if (voters == 1 && cluster.gateway() == null) {
            found.add(Code.QM105, at, """
                    %s has 1 voter, but a server with routes expects at least two, so no leader is ever elected and
                    JetStream does not work.

                    Use three JetStream servers, or a single server without arbiters, stand-ins and replacements.
                    """, group);
        } else if (voters == 1) {
            found.add(Code.QM105, at, """
                    %s has 1 voter in this cluster; without voters of other clusters no leader is ever elected.

                    Use three JetStream servers.""", group);
        } else if (voters < 3) {
            found.add(Code.QM105, at, """
                    %s has %s voters, but surviving the loss of one takes at least three.

                    Add JetStream servers.""", group, voters);
        } else if (voters % 2 == 0) {
            found.add(Code.QM101, at, """
                    %s has %s voters and survives the loss of %s of them, the same number as %s voters would.

                    Add a voter, ideally in a third site, or remove one.
                    """, group, voters, Quorum.margin(voters), voters - 1);
        }
    }

    /**
     * Reports a meta group that spans clusters: all clusters connected by gateways have one meta group, whatever their
     * domains (2.9 to 2.15).
     */
    private static void spanning(ClusterModel backbone, Diagnostics found) {
        int voters = backbone.voters().size();
        int others = backbone.gateway() == null
                ? 0
                : backbone.gateway().others(backbone.name()).size();
        if (others > 0 && voters > 0) {
            found.add(Code.QM107, Path.ROOT.child("gateway"), """
                    The meta group spans `%s` and %s other [cluster|clusters], even if each has a domain of its own.
                    Only the %s voters of this cluster are known, so every statement about the quorum leaves out the
                    others.

                    Count the voters of all clusters together, and plan for the loss of a site with that number.
                    """, backbone.name(), others, voters);
        }
    }

    private static void declaredTechnique(Topology t, Diagnostics found) {
        ServerVersion version = t.cluster().version();
        Technique declared = Technique.of(t.cluster().recovery());
        if (version != null && declared != null && !declared.worksOn(version)) {
            String best = JsonResult.word(Technique.bestOn(version));
            found.add(Code.QM103, Path.ROOT.child("cluster").child("recovery"), """
                    Recovery by %s does not work on nats-server %s.

                    Set `recovery: auto`, or `recovery: %s`, which works on that version.
                    """, declared.title(), version, best);
        }
    }

    private static void loss(ResolvedTopology topology, int index, Diagnostics found) {
        Site site = topology.source().sites().get(index);
        ServerVersion version = topology.source().cluster().version();
        if (version == null) {
            return;
        }
        var means = RecoveryReserves.against(topology.backbone(), site.name(), version);
        int lost = means.lost().size();
        int needed = Quorum.of(means.members());
        Path at = Path.ROOT.child("sites").at(index).child("name");
        if (lost == 0 || means.alive() >= needed) {
            return;
        }
        if (means.alive() == 0) {
            found.add(Code.QM102, at, """
                    The loss of site `%s` takes %s of the meta group, so nothing is left to recover from.

                    Add servers in a second site or, better, in a second and a third.
                    """, site.name(), lost == 1 ? "the only voter" : "all " + lost + " voters");
            return;
        }
        Technique wanted = Technique.of(topology.source().cluster().recovery());
        Technique declared = wanted == null || !wanted.worksOn(version) ? null : wanted;
        if (declared == null ? !means.enough() : !means.enough(declared)) {
            String facts =
                    "leaves " + means.alive() + " of " + means.members() + " voters where " + needed + " are needed";
            String by = declared == null ? "" : " by " + declared.title();
            String reserves = means.needed(declared == null ? Technique.bestOn(version) : declared);
            found.add(Code.QM102, at, """
                    The loss of site `%s` %s, and on nats-server %s the topology does not keep enough ready to restore
                    the quorum%s (%s).

                    Declare %s.""", site.name(), facts, version, by, means.summary(), reserves);
        }
        if (means.arbiters() > 0
                && !means.enough(Technique.ARBITER)
                && !means.enough(Technique.NEW_SERVERS)
                && !Technique.ARBITER.worksOn(version)) {
            uselessArbiters(topology, means, found);
        }
    }

    /** Reports arbiters that do not help: from 2.12 on the votes of a few empty servers with new names do not count. */
    private static void uselessArbiters(ResolvedTopology topology, RecoveryReserves means, Diagnostics found) {
        Path at = topology.backbone().reserves(Role.ARBITER).stream()
                .filter(a -> !means.site().equals(a.site()))
                .findFirst()
                .map(a -> a.path().child("name"))
                .orElse(Path.ROOT);
        String count = means.arbiters() == 1 ? "One arbiter" : means.arbiters() + " arbiters";
        String why = Technique.NEW_SERVERS.worksOn(means.version())
                ? "the vote of an empty server counts only if as many servers join as were lost"
                : "votes of servers with new names are ignored";
        found.add(Code.QM104, at, """
                %s will not restore the meta quorum on nats-server %s if site `%s` is lost: %s.

                %s""", count, means.version(), means.site(), why, insteadOfArbiters(means));
    }

    private static String insteadOfArbiters(RecoveryReserves means) {
        String remove = (means.arbiters() == 1 ? "Remove it, or keep it" : "Remove them, or keep them")
                + " for `stretchc plan --stop` and accept QM104; ";
        if (Technique.RESCUE.worksOn(means.version())) {
            return remove + "META.RESCUE, which nats-server 2.15 brings, needs no further server.";
        }
        return means.enough()
                ? remove + "the declared stand-ins restore the quorum."
                : "Declare " + means.needed(Technique.bestOn(means.version())) + ".";
    }

    /** Checks arbiters and stand-ins: they must vote, and commands must tell them from the servers of their hosts. */
    private static void reserves(ResolvedTopology topology, Diagnostics found) {
        for (ServerModel reserve : topology.backbone().reserves()) {
            if (reserve.role().votesOnly() && !reserve.votes()) {
                String what = reserve.role() == Role.ARBITER ? "arbiter" : "stand-in for";
                found.add(Code.QM106, reserve.path().child("jetstream"), """
                        The %s `%s` has JetStream switched off, so it has no vote.

                        Remove `jetstream: false`.""", what, reserve.name());
            }
        }
        if (topology.source().lifecycle().onePerHost()) {
            List<ServerModel> beside = topology.backbone().reserves().stream()
                    .filter(topology.backbone()::besideAnother)
                    .limit(1)
                    .toList();
            for (ServerModel r : beside) {
                Path at = Path.ROOT.child("lifecycle");
                found.add(Code.TP114, at, """
                        The commands of `lifecycle` do not say which server of a host they mean, and `%s` may run the %s
                        `%s` beside another server. `apply` asks a person to start and stop such reserves.

                        Give each server a unit and a configuration of its own, and add `{server}` to the commands.
                        """, r.host(), r.role().title(), r.name());
            }
        }
    }
}
