package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks tags and placements: each stream must find enough servers, spread over enough sites. */
final class PlacementRules implements Rule {
    private static final int MAX_STREAMS_NAMED = 5;

    /** The keys of the topology whose values become tags. */
    private static final List<String> TAG_KEYS = List.of("dc", "region", "unique", "tags");

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        checkTagsAreLowerCase(topology, diagnostics);
        checkUniqueTags(topology, diagnostics);
        Topology source = topology.source();
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        var byPlacement = new HashMap<@Nullable PlacementName, PlacementCandidates>();
        byPlacement.put(null, PlacementCandidates.of(topology.backbone(), null));
        Path.ROOT.child("placements").forEachItem(source.placements(), (placement, path) -> {
            if (!topology.doubts().hasErrorWithin(path)) {
                var candidates = PlacementCandidates.of(topology.backbone(), placement);
                byPlacement.putIfAbsent(placement.name(), candidates);
                checkPlacement(placement, candidates, topology, path, diagnostics);
            }
        });
        Path.ROOT.child("streams").forEachItem(source.streams(), (stream, path) -> {
            PlacementCandidates candidates = byPlacement.get(stream.placement());
            if (candidates != null) {
                checkStream(stream, candidates, source, path, diagnostics);
            }
        });
        Path.ROOT
                .child("sites")
                .forEachItem(
                        source.sites(),
                        (site, path) -> checkStreamQuorumAfterSiteLoss(source, byPlacement, site, path, diagnostics));
    }

    /** Reports the streams that may keep a replica but lose their quorum when this site is lost. */
    private static void checkStreamQuorumAfterSiteLoss(
            Topology source,
            Map<@Nullable PlacementName, PlacementCandidates> byPlacement,
            Site site,
            Path path,
            Diagnostics diagnostics) {
        var withoutQuorum = new ArrayList<String>();
        for (StreamSpec stream : source.streams()) {
            PlacementCandidates candidates = byPlacement.get(stream.placement());
            if (candidates == null || candidates.hasDoubtfulServer()) {
                continue;
            }
            int surviving = stream.replicas() - candidates.maxReplicasIn(site.name());
            boolean odd = stream.replicas() % 2 == 1; // An even number of replicas is reported as PL110.
            if (odd && surviving > 0 && surviving <= stream.replicas() / 2) {
                withoutQuorum.add(Messages.quote(stream.name()) + " keeps " + surviving + " of " + stream.replicas()
                        + " replicas");
            }
        }
        if (!withoutQuorum.isEmpty() && source.sites().size() > 1) {
            String examples = Messages.joinAbbreviated(withoutQuorum, MAX_STREAMS_NAMED, MAX_STREAMS_NAMED);
            diagnostics.add(Code.PL116, path.child("name"), """
                    The loss of site `%s` can stop %s [stream|streams]: %s.

                    Place the streams so that no site can hold half of their replicas. This needs three sites. With two
                    sites, accept PL116 and give the reason.""", site.name(), withoutQuorum.size(), examples);
        }
    }

    private static void checkUniqueTags(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            String prefix = cluster.uniqueTag().prefix();
            for (ServerModel server : cluster.servers()) {
                List<String> values = PlacementCandidates.uniqueValues(server, prefix);
                if (server.votes() && values.isEmpty() && !server.hasSchemaErrors()) {
                    String effect = cluster.isStandalone()
                            ? ". It runs alone, where unique tags do nothing"
                            : ", so no stream is ever placed on it";
                    diagnostics.add(Code.PL101, server.path(), """
                            The server `%s` has no tag that starts with `%s`%s.

                            Add such a tag, or have it generated with `unique_value: server_name`.""", server.name(), prefix, effect);
                } else if (values.size() > 1) {
                    String hint =
                            cluster.uniqueTag().generated() ? "; with `unique_value: tags`, none is generated" : "";
                    diagnostics.add(
                            Code.PL112,
                            server.path().child("tags"),
                            """
                            The server `%s` has %s tags that start with `%s`: %s.

                            Keep one of them%s.""",
                            server.name(),
                            values.size(),
                            prefix,
                            values,
                            hint);
                }
            }
        }
    }

    private static void checkPlacement(
            Placement placement,
            PlacementCandidates candidates,
            ResolvedTopology topology,
            Path path,
            Diagnostics diagnostics) {
        String prefix = topology.backbone().uniqueTag().prefix();
        path.child("tags").forEachItem(placement.tags(), (tag, tagPath) -> {
            if (Tag.disablesUniqueness(tag, prefix)) {
                diagnostics.add(Code.PL102, tagPath, """
                        The placement tag `%s` starts with the unique prefix `%s`, which silently disables the unique
                        tag for its streams.

                        Use another tag for the placement, or choose another unique prefix.""", tag, prefix);
            }
        });
        if (candidates.matching().isEmpty()) {
            diagnostics.add(Code.PL105, path.child("tags"), """
                    No JetStream server has all tags of the placement `%s`: %s.

                    Give the tags to servers, or correct the placement.""", placement.name(), placement.tags());
        }
        boolean siteExists = topology.source().site(placement.preferredSite()).isPresent();
        if (placement.preferredSite() != null
                && siteExists
                && !candidates.matching().isEmpty()
                && !candidates.sites().contains(placement.preferredSite())) {
            diagnostics.add(
                    Code.PL111,
                    path.child("preferred_site"),
                    """
                    No server that matches the placement `%s` is in its preferred site `%s`.

                    Set `preferred_site` to one of %s.""",
                    placement.name(),
                    placement.preferredSite(),
                    candidates.sites());
        }
    }

    private static void checkStream(
            StreamSpec stream, PlacementCandidates candidates, Topology source, Path path, Diagnostics diagnostics) {
        Path replicasPath = path.child("replicas");
        int matching = candidates.matching().size();
        String ofPlacement = stream.placement() == null ? "" : " of placement " + Messages.quote(stream.placement());
        if (stream.replicas() > 1 && stream.replicas() % 2 == 0) {
            diagnostics.add(Code.PL110, replicasPath, """
                    The stream `%s` has %s replicas, but survives no more losses than with %s.

                    Use an odd number of replicas.""", stream.name(), stream.replicas(), stream.replicas() - 1);
        }
        if (matching == 0) {
            if (stream.placement() == null) {
                diagnostics.add(Code.PL105, path, """
                        No server can take the stream `%s`.

                        Declare JetStream servers.""", stream.name());
            }
            return;
        }
        Link link = placementLink(stream.placement(), source);
        if (matching < stream.replicas()) {
            String shortage = describeShortage(stream, matching);
            String remedy = stream.placement() == null ? "Declare more servers" : "Give the tags to more servers";
            diagnostics.add(
                    Code.PL103,
                    replicasPath,
                    link,
                    """
                    The stream `%s` wants %s replicas, but %s: %s.

                    %s, or ask for fewer replicas.""",
                    stream.name(),
                    stream.replicas(),
                    shortage,
                    candidates.serverNames(),
                    remedy);
            return;
        }
        int distinct = candidates.maxReplicas();
        if (distinct < stream.replicas()) {
            diagnostics.add(
                    Code.PL104,
                    replicasPath,
                    link,
                    """
                    The stream `%s` wants %s replicas, but the %s matching servers%s have only %s distinct values of
                    `%s`.

                    Give the tags to servers with other unique tags, or ask for fewer replicas.
                    """,
                    stream.name(),
                    stream.replicas(),
                    matching,
                    ofPlacement,
                    distinct,
                    candidates.uniquePrefix());
            return;
        }
        checkSiteSpread(stream, candidates, source, path, link, diagnostics);
    }

    private static String describeShortage(StreamSpec stream, int matching) {
        String servers = "only " + Messages.formatCount(matching, "JetStream server");
        if (stream.placement() == null) {
            return (matching == 1 ? "there is " : "there are ") + servers;
        }
        return servers + (matching == 1 ? " has" : " have") + " the tags of placement "
                + Messages.quote(stream.placement());
    }

    /** Reports a stream whose replicas are, or may end up, all in one site. */
    private static void checkSiteSpread(
            StreamSpec stream,
            PlacementCandidates candidates,
            Topology source,
            Path path,
            Link link,
            Diagnostics diagnostics) {
        Path placementPath = path.child(stream.placement() == null ? "name" : "placement");
        if (source.sites().size() < 2) {
            return;
        }
        if (stream.replicas() == 1) {
            diagnostics.add(Code.PL106, path.child("replicas"), """
                    The stream `%s` has one replica and is lost with the site that holds it.

                    Use 3 replicas across sites, mirror it, or back it up.""", stream.name());
        } else if (!candidates.hasDoubtfulServer() && candidates.sites().size() == 1) {
            diagnostics.add(
                    Code.PL106,
                    placementPath,
                    link,
                    """
                    The stream `%s` lies within the site `%s` and is lost with it.

                    Place it across sites, mirror it into another, or back it up.""",
                    stream.name(),
                    candidates.sites().get(0));
        } else if (!candidates.hasDoubtfulServer()) {
            int minority = stream.replicas() / 2;
            candidates.sites().stream()
                    .filter(n -> candidates.maxReplicasIn(n) >= stream.replicas())
                    .findFirst()
                    .ifPresent(site -> {
                        int matching = candidates.maxReplicasIn(site);
                        diagnostics.add(
                                Code.PL106,
                                placementPath,
                                link,
                                """
                        The stream `%s` may end up within the site `%s`, where %s servers match, and be lost with it.

                        Tag %s servers in one site and %s in another, and place the stream by that tag.
                        """,
                                stream.name(),
                                site,
                                matching,
                                stream.replicas() - minority,
                                minority);
                    });
        }
    }

    private static Link placementLink(@Nullable PlacementName name, Topology source) {
        return source.placement(name)
                .map(p -> new Link(
                        Path.ROOT.child("placements").at(source.placements().indexOf(p)), "the placement"))
                .orElse(new Link(Path.ROOT.child("sites"), "the servers"));
    }

    /** nats-server compares and reports tags in lower case, so a tag in upper case reads back differently. */
    private static void checkTagsAreLowerCase(ResolvedTopology topology, Diagnostics diagnostics) {
        topology.clusters()
                .forEach(c -> checkLowerCase(c.uniqueTag().prefix(), c.path().child("unique_tag"), diagnostics));
        diagnostics.document().visitScalars((key, path, text) -> {
            if (TAG_KEYS.contains(key)) {
                checkLowerCase(text, path, diagnostics);
            }
        });
    }

    private static void checkLowerCase(String tag, Path path, Diagnostics diagnostics) {
        if (!Tag.normalize(tag).equals(tag)) {
            diagnostics.add(Code.PL108, path, """
                    nats-server reads the tag `%s` as `%s`.

                    Write `%s`.""", tag, Tag.normalize(tag), Tag.normalize(tag));
        }
    }
}
