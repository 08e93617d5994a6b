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
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
        var reliable = new HashSet<@Nullable PlacementName>();
        reliable.add(null);
        Path.ROOT.child("placements").forEachItem(source.placements(), (placement, path) -> {
            var candidates = PlacementCandidates.of(topology.backbone(), placement);
            if (!topology.doubts().hasErrorWithin(path) && !candidates.isInUnknownCluster(topology.backbone())) {
                reliable.add(placement.name());
                checkPlacement(placement, candidates, topology, path, diagnostics);
            }
        });
        record Scope(
                @Nullable PlacementName placement, @Nullable String cluster) {}
        var byScope = new HashMap<Scope, PlacementCandidates>();
        var placed = new ArrayList<PlacedStream>();
        source.streamsByPath().forEach((path, stream) -> {
            PlacementCandidates candidates = byScope.computeIfAbsent(
                    new Scope(stream.placement(), PlacementCandidates.scopeOf(topology, stream)),
                    scope -> PlacementCandidates.of(
                            topology.backbone(),
                            source.placement(scope.placement()).orElse(null),
                            scope.cluster()));
            if (reliable.contains(stream.placement()) && !candidates.isInUnknownCluster(topology.backbone())) {
                if (candidates.cluster() == null || candidates.maxReplicas() >= stream.replicas()) {
                    placed.add(new PlacedStream(stream, candidates));
                }
                checkStream(stream, candidates, topology, path, diagnostics);
            }
        });
        Path.ROOT
                .child("sites")
                .forEachItem(
                        source.sites(),
                        (site, path) -> checkStreamQuorumAfterSiteLoss(source, placed, site, path, diagnostics));
    }

    private record PlacedStream(StreamSpec stream, PlacementCandidates candidates) {}

    /** Reports the streams that may keep a replica but lose their quorum when this site is lost. */
    private static void checkStreamQuorumAfterSiteLoss(
            Topology source, List<PlacedStream> streams, Site site, Path path, Diagnostics diagnostics) {
        var withoutQuorum = new ArrayList<String>();
        for (PlacedStream placed : streams) {
            StreamSpec stream = placed.stream();
            PlacementCandidates candidates = placed.candidates();
            int surviving = stream.replicas() - candidates.maxReplicasIn(site.name());
            boolean odd = stream.replicas() % 2 == 1; // An even number of replicas is reported as PL110.
            if (odd
                    && surviving > 0
                    && !Quorum.isReached(surviving, stream.replicas())
                    && !candidates.hasDoubtfulServer()) {
                withoutQuorum.add(Messages.quote(stream.qualifiedName()) + " (" + surviving + "/" + stream.replicas()
                        + " replicas left)");
            }
        }
        if (!withoutQuorum.isEmpty() && source.sites().size() > 1) {
            String examples = Messages.joinAbbreviated(withoutQuorum, MAX_STREAMS_NAMED, MAX_STREAMS_NAMED);
            diagnostics.add(Code.PL116, path.child("name"), """
                    If site `%s` is lost, %s [stream|streams] can lose quorum: %s.

                    Spread the replicas over three sites, so that no site holds a majority. With only two sites,
                    add `{ code: PL116, reason: TEXT }` to the list `accept`.""", site.name(), withoutQuorum.size(), examples);
        }
    }

    private static void checkUniqueTags(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            String prefix = cluster.uniqueTag().prefix();
            for (ServerModel server : cluster.servers()) {
                List<String> values = PlacementCandidates.uniqueValues(server, prefix);
                if (server.votes() && values.isEmpty() && !server.hasSchemaErrors()) {
                    String effect = cluster.isStandalone()
                            ? ". This has no effect while it is the only server"
                            : ", so it will never host a stream";
                    diagnostics.add(Code.PL101, server.path(), """
                            Server `%s` has no tag with the unique prefix `%s`%s.

                            Add such a tag, or generate it with `unique_value: server_name`.""", server.name(), prefix, effect);
                } else if (values.size() > 1) {
                    String hint = cluster.uniqueTag().generated()
                            ? ". Set `unique_value: tags` to turn off the generated tag"
                            : "";
                    diagnostics.add(
                            Code.PL112,
                            server.path().child("tags"),
                            """
                            Server `%s` has %s tags with the unique prefix `%s`: %s. nats-server uses only the
                            first.

                            Keep only one%s.""",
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
                        Replicas in this placement can share a unique tag: the placement tag `%s` has the unique
                        prefix `%s`, which turns the check off.

                        Use a different tag for the placement, or a different unique prefix.""", tag, prefix);
            }
        });
        if (candidates.matching().isEmpty() && placement.tags().isEmpty()) {
            diagnostics.add(Code.PL105, path.child("cluster"), """
                    No server matches placement `%s`: there is no JetStream server%s.

                    Add JetStream servers, or name another cluster.""", placement.name(), candidates.inCluster());
        } else if (candidates.matching().isEmpty()) {
            diagnostics.add(
                    Code.PL105, path.child("tags"), """
                    No JetStream server%s matches placement `%s`, which requires %s.

                    Add these tags to servers, or correct the placement.""", candidates.inCluster(), placement.name(), placement.tags());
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
                    Placement `%s` has no server in its preferred site `%s`, so its leaders can never be there.

                    Set `preferred_site` to one of %s.""",
                    placement.name(),
                    placement.preferredSite(),
                    candidates.sites());
        }
    }

    private static void checkStream(
            StreamSpec stream,
            PlacementCandidates candidates,
            ResolvedTopology topology,
            Path path,
            Diagnostics diagnostics) {
        Topology source = topology.source();
        Path replicasPath = path.child("replicas");
        int matching = candidates.matching().size();
        String ofPlacement = stream.placement() == null ? "" : " of placement " + Messages.quote(stream.placement());
        String label = stream.qualifiedName();
        if (stream.replicas() > 1 && stream.replicas() % 2 == 0) {
            diagnostics.add(Code.PL110, replicasPath, """
                    Stream `%s` has %s replicas, which tolerate no more failures than %s.

                    Use an odd number of replicas.""", label, stream.replicas(), stream.replicas() - 1);
        }
        if (matching == 0) {
            if (stream.placement() == null) {
                diagnostics.add(Code.PL105, path, """
                        Stream `%s` cannot be placed: the cluster has no JetStream server that can host it.

                        Add JetStream servers.""", label);
            } else if (isMatchedOnlyElsewhere(stream, topology)) {
                diagnostics.add(
                        Code.PL105, path.child("placement"), """
                        Stream `%s` cannot be placed: no JetStream server%s matches placement `%s`.

                        Add the tags to servers of that cluster, or name another cluster.""", label, candidates.inCluster(), stream.placement());
            }
            return;
        }
        Link link = placementLink(stream.placement(), source);
        if (matching < stream.replicas()) {
            String shortage = describeShortage(stream, matching) + candidates.inCluster();
            String remedy = source.placementTags(stream).isEmpty() ? "Add servers" : "Add the tags to more servers";
            diagnostics.add(
                    Code.PL103,
                    replicasPath,
                    link,
                    """
                    Stream `%s` cannot be placed: it needs %s replicas, but %s (%s).

                    %s, or reduce `replicas`.""",
                    label,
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
                    Stream `%s` cannot be placed: it needs %s replicas, but the %s matching servers%s have only %s
                    distinct [value|values] of the unique tag `%s`.

                    Add servers with other values of the unique tag to the placement, or reduce `replicas`.""",
                    label,
                    stream.replicas(),
                    matching,
                    ofPlacement + candidates.inCluster(),
                    distinct,
                    candidates.uniquePrefix());
            return;
        }
        // A cluster in one site is meant to keep its streams there, and cannot spread them.
        if (!StandbyCoverage.isLostWithItsCluster(candidates.matching().get(0), topology.backbone())) {
            checkSiteSpread(stream, candidates, source, path, link, diagnostics);
        }
    }

    /** If no server matches at all, the placement itself is reported. */
    private static boolean isMatchedOnlyElsewhere(StreamSpec stream, ResolvedTopology topology) {
        Placement placement = topology.source().placement(stream.placement()).orElse(null);
        return !PlacementCandidates.of(topology.backbone(), placement)
                .matching()
                .isEmpty();
    }

    private static String describeShortage(StreamSpec stream, int matching) {
        String servers = "only " + Messages.formatCount(matching, "JetStream server");
        if (stream.placement() == null) {
            return (matching == 1 ? "there is " : "there are ") + servers;
        }
        return servers + (matching == 1 ? " matches" : " match") + " placement " + Messages.quote(stream.placement());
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
                    Stream `%s` is lost if its site is lost: it has only one replica.

                    Use 3 replicas across sites, or protect the stream with a mirror or backups.""", stream.qualifiedName());
        } else if (!candidates.hasDoubtfulServer() && candidates.sites().size() == 1) {
            diagnostics.add(
                    Code.PL106,
                    placementPath,
                    link,
                    """
                    Stream `%s` is lost if site `%s` is lost: all its replicas are in that site.

                    Place it across sites, or protect it with a mirror in another site or with backups.""",
                    stream.qualifiedName(),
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
                        Stream `%s` can be lost with site `%s`: %s servers there match its placement, enough for all
                        replicas.

                        Tag %s [server|servers] in one site and %s in another, and place the stream by that tag.""",
                                stream.qualifiedName(),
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
                        Path.ROOT.child("placements").at(source.placements().indexOf(p)), "placement declared here"))
                .orElse(new Link(Path.ROOT.child("sites"), "servers declared here"));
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
                    nats-server converts the tag `%s` to `%s`.

                    Use `%s`.""", tag, Tag.normalize(tag), Tag.normalize(tag));
        }
    }
}
