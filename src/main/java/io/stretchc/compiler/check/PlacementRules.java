package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks tags, whether streams find enough servers by them, and whether these are in the right sites. */
final class PlacementRules implements Rule {
    /** The number of streams that a finding names. */
    private static final int MOST = 5;

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        lowerCase(topology, found);
        uniqueTags(topology, found);
        Topology t = topology.source();
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        var byPlacement = new HashMap<@Nullable PlacementName, Candidates>();
        byPlacement.put(null, Candidates.of(topology.backbone(), null));
        Path.ROOT.child("placements").each(t.placements(), (p, at) -> {
            if (!topology.doubts().within(at)) {
                var candidates = Candidates.of(topology.backbone(), p);
                byPlacement.putIfAbsent(p.name(), candidates);
                placement(p, candidates, topology, at, found);
            }
        });
        Path.ROOT.child("streams").each(t.streams(), (s, at) -> {
            Candidates candidates = byPlacement.get(s.placement());
            if (candidates != null) {
                stream(s, candidates, t, at, found);
            }
        });
        Path.ROOT.child("sites").each(t.sites(), (site, at) -> stopped(t, byPlacement, site, at, found));
    }

    /** Names the streams that can keep a replica but no majority when a site is lost. */
    private static void stopped(
            Topology t, Map<@Nullable PlacementName, Candidates> where, Site site, Path at, Diagnostics found) {
        var stopped = new ArrayList<String>();
        for (StreamSpec s : t.streams()) {
            Candidates c = where.get(s.placement());
            int left = s.replicas() - (c == null || c.hasDoubts() ? 0 : c.distinctUniqueIn(site.name()));
            boolean odd = s.replicas() % 2 == 1; // an even number has a finding of its own
            if (odd && left > 0 && left <= s.replicas() / 2) {
                stopped.add(Messages.of(s.name()) + " keeps " + left + " of " + s.replicas() + " replicas");
            }
        }
        if (!stopped.isEmpty() && t.sites().size() > 1) {
            String some = Messages.some(stopped, MOST, MOST);
            found.add(Code.PL116, at.child("name"), """
                    The loss of site `%s` can stop %s [stream|streams]: %s.

                    Place the streams so that no site can hold half of their replicas. This needs three sites. With two
                    sites, accept PL116 and give the reason.""", site.name(), stopped.size(), some);
        }
    }

    private static void uniqueTags(ResolvedTopology topology, Diagnostics found) {
        for (ClusterModel cluster : topology.clusters()) {
            String prefix = cluster.uniqueTag().prefix();
            for (ServerModel s : cluster.servers()) {
                List<String> values = Candidates.uniqueValues(s, prefix);
                if (s.votes() && values.isEmpty() && !s.doubtful()) {
                    String effect = cluster.lone()
                            ? ". It runs alone, where unique tags do nothing"
                            : ", so no stream is ever placed on it";
                    found.add(Code.PL101, s.path(), """
                            The server `%s` has no tag that starts with `%s`%s.

                            Add such a tag, or have it generated with `unique_value: server_name`.""", s.name(), prefix, effect);
                } else if (values.size() > 1) {
                    String other =
                            cluster.uniqueTag().generated() ? "; with `unique_value: tags`, none is generated" : "";
                    found.add(Code.PL112, s.path().child("tags"), """
                            The server `%s` has %s tags that start with `%s`: %s.

                            Keep one of them%s.""", s.name(), values.size(), prefix, values, other);
                }
            }
        }
    }

    private static void placement(
            Placement p, Candidates candidates, ResolvedTopology topology, Path at, Diagnostics found) {
        String prefix = topology.backbone().uniqueTag().prefix();
        at.child("tags").each(p.tags(), (tag, tagAt) -> {
            if (Tag.disablesUnique(tag, prefix)) {
                found.add(Code.PL102, tagAt, """
                        The placement tag `%s` starts with the unique prefix `%s`, which silently disables the unique
                        tag for its streams.

                        Use another tag for the placement, or choose another unique prefix.""", tag, prefix);
            }
        });
        if (candidates.matching().isEmpty()) {
            found.add(Code.PL105, at.child("tags"), """
                    No JetStream server has all tags of the placement `%s`: %s.

                    Give the tags to servers, or correct the placement.""", p.name(), p.tags());
        }
        boolean known = topology.source().site(p.preferredSite()).isPresent();
        if (p.preferredSite() != null
                && known
                && !candidates.matching().isEmpty()
                && !candidates.sites().contains(p.preferredSite())) {
            found.add(Code.PL111, at.child("preferred_site"), """
                    No server that matches the placement `%s` is in its preferred site `%s`.

                    Set `preferred_site` to one of %s.""", p.name(), p.preferredSite(), candidates.sites());
        }
    }

    private static void stream(StreamSpec s, Candidates c, Topology t, Path at, Diagnostics found) {
        Path replicas = at.child("replicas");
        int matching = c.matching().size();
        String where = s.placement() == null ? "" : " of placement " + Messages.of(s.placement());
        if (s.replicas() > 1 && s.replicas() % 2 == 0) {
            found.add(Code.PL110, replicas, """
                    The stream `%s` has %s replicas, but survives no more losses than with %s.

                    Use an odd number of replicas.""", s.name(), s.replicas(), s.replicas() - 1);
        }
        if (matching == 0) {
            if (s.placement() == null) {
                found.add(Code.PL105, at, """
                        No server can take the stream `%s`.

                        Declare JetStream servers.""", s.name());
            }
            return;
        }
        Link link = placementLink(s.placement(), t);
        if (matching < s.replicas()) {
            String some = "only " + Messages.count(matching, "JetStream server");
            String few = s.placement() == null
                    ? "there " + (matching == 1 ? "is " : "are ") + some
                    : some + (matching == 1 ? " has" : " have") + " the tags" + where;
            String more = s.placement() == null ? "Declare more servers" : "Give the tags to more servers";
            found.add(Code.PL103, replicas, link, """
                    The stream `%s` wants %s replicas, but %s: %s.

                    %s, or ask for fewer replicas.""", s.name(), s.replicas(), few, c.names(), more);
            return;
        }
        int distinct = c.distinctUnique();
        if (distinct < s.replicas()) {
            found.add(Code.PL104, replicas, link, """
                    The stream `%s` wants %s replicas, but the %s matching servers%s have only %s distinct values of
                    `%s`.

                    Give the tags to servers with other unique tags, or ask for fewer replicas.
                    """, s.name(), s.replicas(), matching, where, distinct, c.prefix());
            return;
        }
        inOneSite(s, c, t, at, link, found);
    }

    private static void inOneSite(StreamSpec s, Candidates c, Topology t, Path at, Link link, Diagnostics found) {
        Path where = at.child(s.placement() == null ? "name" : "placement");
        if (t.sites().size() < 2) {
            return;
        }
        if (s.replicas() == 1) {
            found.add(Code.PL106, at.child("replicas"), """
                    The stream `%s` has one replica and is lost with the site that holds it.

                    Use 3 replicas across sites, mirror it, or back it up.""", s.name());
        } else if (!c.hasDoubts() && c.sites().size() == 1) {
            found.add(Code.PL106, where, link, """
                    The stream `%s` lies within the site `%s` and is lost with it.

                    Place it across sites, mirror it into another, or back it up.""", s.name(), c.sites().get(0));
        } else if (!c.hasDoubts()) {
            int few = s.replicas() / 2;
            c.sites().stream()
                    .filter(n -> c.distinctUniqueIn(n) >= s.replicas())
                    .limit(1)
                    .forEach(site -> {
                        int all = c.distinctUniqueIn(site);
                        found.add(Code.PL106, where, link, """
                        The stream `%s` may end up within the site `%s`, where %s servers match, and be lost with it.

                        Tag %s servers in one site and %s in another, and place the stream by that tag.
                        """, s.name(), site, all, s.replicas() - few, few);
                    });
        }
    }

    private static Link placementLink(@Nullable PlacementName name, Topology t) {
        return t.placement(name)
                .map(p ->
                        new Link(Path.ROOT.child("placements").at(t.placements().indexOf(p)), "the placement"))
                .orElse(new Link(Path.ROOT.child("sites"), "the servers"));
    }

    private static final List<String> KEYS = List.of("dc", "region", "unique", "tags");

    /** nats-server compares and reports tags in lower case, so a tag in upper case reads back differently. */
    private static void lowerCase(ResolvedTopology topology, Diagnostics found) {
        topology.clusters().forEach(c -> folded(c.uniqueTag().prefix(), c.path().child("unique_tag"), found));
        found.document().texts((key, at, text) -> {
            if (KEYS.contains(key)) {
                folded(text, at, found);
            }
        });
    }

    private static void folded(String tag, Path at, Diagnostics found) {
        if (!Tag.fold(tag).equals(tag)) {
            found.add(Code.PL108, at, """
                    nats-server reads the tag `%s` as `%s`.

                    Write `%s`.""", tag, Tag.fold(tag), Tag.fold(tag));
        }
    }
}
