package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that every reference names something that is declared. */
final class ReferenceRules implements Rule {
    /**
     * The names that one kind of reference may use.
     *
     * @param incomplete whether a schema error may hide a declaration; no reference is reported then
     */
    private record DeclaredNames(String kind, Collection<String> names, boolean incomplete) {
        DeclaredNames {
            names = new LinkedHashSet<>(names);
        }

        /** Reports an undeclared name, and suggests a replacement from {@code suggestions}. */
        void checkReference(String name, Collection<String> suggestions, Path path, Diagnostics diagnostics) {
            if (incomplete || name.isEmpty() || names.contains(name)) {
                return;
            }
            String declared = suggestions.isEmpty()
                    ? "Declare it, or remove the reference."
                    : "Declare it, or use one of " + Messages.quoteAll(suggestions) + ".";
            String remedy = NameSuggester.findClosest(name, suggestions)
                    .map(n -> "Did you mean " + Messages.quote(n) + "?")
                    .orElse(declared);
            diagnostics.add(Code.TP105, path, """
                    Unknown %s `%s`.

                    %s""", kind, name, remedy);
        }
    }

    @Override
    public boolean spansSites() {
        return true;
    }

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        var sites = new DeclaredNames(
                "site",
                source.sites().stream().map(s -> s.name().text()).toList(),
                topology.membersUnclear(topology.backbone()));
        var noSites = new DeclaredNames("site of this cluster", List.of(), /* incomplete= */ false);
        var placements = new DeclaredNames(
                "placement",
                source.placements().stream()
                        .map(p -> p.name().text())
                        .distinct()
                        .toList(),
                topology.doubts().affectsEntries(Path.ROOT.child("placements")));
        var accounts = new ArrayList<DeclaredNames>();
        var users = new ArrayList<DeclaredNames>();
        for (ClusterModel cluster : topology.clusters()) {
            // In operator mode the accounts are in the resolver, and unknown here.
            boolean incomplete = cluster.access().operator() != null
                    || topology.doubts().affectsEntries(cluster.settingsPath().child("accounts"));
            List<AccountSpec> clusterAccounts = cluster.access().accounts();
            Stream<UserSpec> clusterUsers = clusterAccounts.stream().flatMap(a -> a.users().stream());
            accounts.add(new DeclaredNames(
                    "account",
                    clusterAccounts.stream().map(a -> a.name().text()).toList(),
                    incomplete));
            users.add(new DeclaredNames("user", clusterUsers.map(UserSpec::id).toList(), incomplete));
        }
        diagnostics.document().visitScalars((key, path, text) -> {
            DeclaredNames known = switch (key) {
                case "account", "accounts" -> accounts.get(clusterIndex(path));
                case "no_auth_user" -> users.get(clusterIndex(path));
                case "site" -> clusterIndex(path) == 0 ? sites : noSites;
                case "sites", "preferred_site" -> sites;
                case "placement", "fallbacks" -> placements;
                default -> null;
            };
            if (known != null) {
                known.checkReference(text, known.names(), path, diagnostics);
            }
        });
        checkStandIns(topology, diagnostics);
        checkClusters(topology, diagnostics);
    }

    /** A cluster exists only through its regular servers, so neither a placement nor an arbiter can introduce one. */
    private static void checkClusters(ResolvedTopology topology, Diagnostics diagnostics) {
        ClusterModel backbone = topology.backbone();
        if (topology.isMirrored() || topology.membersUnclear(backbone)) {
            return;
        }
        List<String> names = backbone.clusterNames();
        var clusters = new DeclaredNames("cluster", names, /* incomplete= */ false);
        Path.ROOT.child("placements").forEachItem(topology.source().placements(), (placement, path) -> {
            if (placement.cluster() != null) {
                clusters.checkReference(placement.cluster(), names, path.child("cluster"), diagnostics);
            }
        });
        for (ServerModel arbiter : backbone.standbys(Role.ARBITER)) {
            if (!names.contains(arbiter.cluster()) && !arbiter.hasSchemaErrors()) {
                diagnostics.add(
                        Code.TP105,
                        SuperClusterRules.pathOfCluster(arbiter, diagnostics),
                        """
                        Arbiter `%s` has no cluster to join: no server is in cluster `%s`.

                        Set its `cluster` to one of %s.""",
                        arbiter.name(),
                        arbiter.cluster(),
                        names);
            }
        }
    }

    /** Returns the index in {@link ResolvedTopology#clusters} of the cluster that contains this path. */
    private static int clusterIndex(Path path) {
        List<String> segments = path.segments();
        return segments.get(0).equals("leaf_clusters") ? Integer.parseInt(segments.get(1)) + 1 : 0;
    }

    private static void checkStandIns(ResolvedTopology topology, Diagnostics diagnostics) {
        Map<String, ServerModel> servers = new LinkedHashMap<>();
        topology.backbone().servers().forEach(s -> servers.putIfAbsent(s.name().text(), s));
        var withoutStandIn = new LinkedHashSet<>(servers.keySet());
        // An arbiter can have a stand-in too: if it was running when its site was lost, it is a peer like any server.
        topology.backbone()
                .standbys(Role.ARBITER)
                .forEach(s -> servers.putIfAbsent(s.name().text(), s));
        var known = new DeclaredNames("server", servers.keySet(), topology.membersUnclear(topology.backbone()));
        List<ServerModel> standIns = topology.backbone().standbys(Role.STAND_IN);
        standIns.forEach(r -> withoutStandIn.remove(r.name().text()));
        Map<String, Path> firstDeclarations = new HashMap<>();
        for (ServerModel standIn : standIns) {
            Path path = standIn.path().child("for");
            known.checkReference(standIn.name().text(), withoutStandIn, path, diagnostics);
            Path firstDeclaration = firstDeclarations.putIfAbsent(standIn.name().text(), path);
            if (firstDeclaration != null) {
                diagnostics.add(Code.TP101, path, new Link(firstDeclaration, "first stand-in"), """
                        Server `%s` has two stand-ins, but only one may ever run.

                        Remove one of the two.""", standIn.name());
            }
            ServerModel original = servers.get(standIn.name().text());
            if (original != null && original.site() != null && original.site().equals(standIn.site())) {
                diagnostics.add(
                        Code.QM106,
                        path,
                        new Link(original.path(), "original server"),
                        """
                        The stand-in for `%s` would be lost together with that server: both are in site `%s`.

                        Move the stand-in to another site.""",
                        standIn.name(),
                        original.site());
            } else if (original != null && StandbyCoverage.isLostWithItsCluster(original, topology.backbone())) {
                diagnostics.add(
                        Code.QM106,
                        path,
                        new Link(original.path(), "original server"),
                        """
                        No failover from site `%s` uses the stand-in for `%s`: all of cluster `%s` is in that site, and
                        stand-ins would bring its streams back empty.

                        Remove the stand-in.""",
                        original.site(),
                        standIn.name(),
                        original.cluster());
            }
        }
    }
}
