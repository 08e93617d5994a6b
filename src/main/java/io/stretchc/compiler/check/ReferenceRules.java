package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UserSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that every reference finds what it names. Nothing is reported where the schema refused the part that may
 * declare it.
 */
final class ReferenceRules implements Rule {
    /** The names that a kind of reference may use. */
    private record Known(String what, Collection<String> names, boolean unclear) {
        /** Checks a name, and proposes only some of the known ones. */
        void find(String name, Collection<String> proposed, Path at, Diagnostics found) {
            if (unclear || name.isEmpty() || names.contains(name)) {
                return;
            }
            String declared = proposed.isEmpty()
                    ? "Declare it, or remove the reference."
                    : "Declare it, or name one of " + Messages.all(proposed) + ".";
            String fix = Nearest.to(name, proposed)
                    .map(n -> "Did you mean " + Messages.of(n) + "?")
                    .orElse(declared);
            found.add(Code.TP105, at, """
                    There is no %s `%s`.

                    %s""", what, name, fix);
        }
    }

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        Topology t = topology.source();
        var sites = new Known(
                "site",
                t.sites().stream().map(s -> s.name().text()).toList(),
                topology.membersUnclear(topology.backbone()));
        var noSites = new Known("site of this cluster", List.of(), false);
        var placements = new Known(
                "placement",
                t.placements().stream().map(p -> p.name().text()).distinct().toList(),
                topology.doubts().aboutEntries(Path.ROOT.child("placements")));
        var accounts = new ArrayList<Known>();
        var users = new ArrayList<Known>();
        for (ClusterModel c : topology.clusters()) {
            // with an operator, accounts are in the resolver and are not known here
            boolean unclear = c.access().operator() != null
                    || topology.doubts().aboutEntries(c.base().child("accounts"));
            List<AccountSpec> own = c.access().accounts();
            Stream<UserSpec> ids = own.stream().flatMap(a -> a.users().stream());
            accounts.add(
                    new Known("account", own.stream().map(a -> a.name().text()).toList(), unclear));
            users.add(new Known("user", ids.map(UserSpec::id).toList(), unclear));
        }
        found.document().texts((key, at, text) -> {
            Known known = switch (key) {
                case "account", "accounts" -> accounts.get(cluster(at));
                case "no_auth_user" -> users.get(cluster(at));
                case "site" -> cluster(at) == 0 ? sites : noSites;
                case "sites", "preferred_site" -> sites;
                case "placement", "fallbacks" -> placements;
                default -> null;
            };
            if (known != null) {
                known.find(text, known.names(), at, found);
            }
        });
        standIns(topology, found);
    }

    /** The cluster around a value: 0 for the backbone, then the leaf clusters. */
    private static int cluster(Path at) {
        List<String> way = at.segments();
        return way.get(0).equals("leaf_clusters") ? Integer.parseInt(way.get(1)) + 1 : 0;
    }

    private static void standIns(ResolvedTopology topology, Diagnostics found) {
        Map<String, ServerModel> servers = new LinkedHashMap<>();
        topology.backbone().servers().forEach(s -> servers.putIfAbsent(s.name().text(), s));
        var without = new LinkedHashSet<>(servers.keySet());
        // an arbiter that was at work when its site was lost counts like the servers
        topology.backbone()
                .reserves(Role.ARBITER)
                .forEach(s -> servers.putIfAbsent(s.name().text(), s));
        var known = new Known("server", servers.keySet(), topology.membersUnclear(topology.backbone()));
        List<ServerModel> standIns = topology.backbone().reserves(Role.STAND_IN);
        standIns.forEach(r -> without.remove(r.name().text()));
        Map<String, Path> first = new HashMap<>();
        for (ServerModel r : standIns) {
            Path at = r.path().child("for");
            known.find(r.name().text(), without, at, found);
            Path before = first.putIfAbsent(r.name().text(), at);
            if (before != null) {
                found.add(Code.TP101, at, new Link(before, "the first one"), """
                        Two stand-ins are declared for `%s`, but only one may ever run.

                        Keep one of them.""", r.name());
            }
            ServerModel original = servers.get(r.name().text());
            if (original != null && original.site() != null && original.site().equals(r.site())) {
                found.add(Code.QM106, at, new Link(original.path(), "the server"), """
                        The stand-in for `%s` is kept in the same site, `%s`, and is lost with it.

                        Keep it in another site.""", r.name(), original.site());
            }
        }
    }
}
