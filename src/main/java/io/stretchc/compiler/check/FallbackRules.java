package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Grouping;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that the fallbacks of each placement can replace a lost server, and that they form no cycle. A cycle is
 * reported once, however many placements it includes.
 */
final class FallbackRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        checkSpareServers(topology, diagnostics);
        Topology source = topology.source();
        var visited = new HashSet<PlacementName>();
        for (Placement placement : source.placements()) {
            if (visited.add(placement.name())) {
                findCycles(placement, source, new ArrayList<>(), visited, diagnostics);
            }
        }
    }

    /** Follows the fallbacks of a placement depth first; {@code trail} holds the placements that led to it. */
    private static void findCycles(
            Placement from,
            Topology source,
            List<PlacementName> trail,
            Set<PlacementName> visited,
            Diagnostics diagnostics) {
        trail.add(from.name());
        for (PlacementName name : from.fallbacks()) {
            Placement next = source.placement(name).orElse(null);
            if (next != null && visited.add(name)) {
                findCycles(next, source, trail, visited, diagnostics);
            } else if (trail.contains(name)) {
                var cycle = new ArrayList<>(trail.subList(trail.indexOf(name), trail.size()));
                cycle.add(name);
                Path path = Path.ROOT.child("placements").at(source.placements().indexOf(next));
                diagnostics.add(Code.PL109, path.child("fallbacks"), """
                        The fallbacks of placement `%s` form a cycle: %s.

                        Remove one of these fallbacks.""", name, cycle);
            }
        }
        trail.remove(trail.size() - 1);
    }

    /**
     * Checks that fallbacks can replace a lost server, in one of two ways: a spare server of the fallback gets the tags
     * of the placement temporarily, or the stream moves to the fallback with all replicas. Neither may use a unique tag
     * twice or leave the stream in fewer sites than before.
     */
    private static void checkSpareServers(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        Path.ROOT.child("placements").forEachItem(source.placements(), (placement, placementPath) -> {
            Path path = placementPath.child("fallbacks");
            path.forEachItem(placement.fallbacks(), (name, namePath) -> {
                Optional<Placement> withSameTags = source.placement(name)
                        .filter(f -> !name.equals(placement.name()) && Tag.areEquivalent(f.tags(), placement.tags()));
                Optional<String> otherCluster = source.placement(name)
                        .map(Placement::cluster)
                        .filter(cluster -> placement.cluster() != null && !cluster.equals(placement.cluster()));
                if (otherCluster.isPresent()) {
                    diagnostics.add(
                            Code.PL117, namePath, """
                            Fallback `%s` of placement `%s` can never be used: it is in cluster `%s`, but the replicas of
                            a stream stay in `%s`.

                            Remove the fallback. To keep a copy in another cluster, declare a mirror there.""", name, placement.name(), otherCluster.get(), placement.cluster());
                } else if (isWholeCluster(placement)) {
                    diagnostics.add(Code.PL113, namePath, """
                            Fallback `%s` of placement `%s` can never be used: the placement has no tags, so it already
                            has all servers of cluster `%s`.

                            Remove the fallback.""", name, placement.name(), placement.cluster());
                } else if (withSameTags.isPresent()) {
                    diagnostics.add(Code.PL114, namePath, """
                            Fallback `%s` of placement `%s` adds no servers: it has the same tags (%s).

                            Remove the fallback, or use a placement with different tags.""", name, placement.name(), placement.tags());
                }
            });
            if (placement.fallbacks().isEmpty() || isWholeCluster(placement) || leavesCluster(placement, source)) {
                return;
            }
            List<StreamSpec> streams = source.streams().stream()
                    .filter(s -> placement.name().equals(s.placement()) && s.replicas() > 1)
                    .toList();
            for (List<StreamSpec> inCluster :
                    Grouping.byKey(streams, s -> PlacementCandidates.findCluster(topology, s))) {
                int replicas =
                        inCluster.stream().mapToInt(StreamSpec::replicas).max().orElseThrow();
                var candidates = PlacementCandidates.of(
                        topology.backbone(), placement, PlacementCandidates.scopeOf(topology, inCluster.get(0)));
                new FallbackCheck(topology, placement, replicas, candidates).check(path, diagnostics);
            }
        });
    }

    private static boolean isWholeCluster(Placement placement) {
        return placement.cluster() != null && placement.tags().isEmpty();
    }

    private static boolean leavesCluster(Placement placement, Topology source) {
        return placement.cluster() != null
                && source.fallbacks(placement.name()).stream()
                        .anyMatch(fallback -> fallback.cluster() != null
                                && !fallback.cluster().equals(placement.cluster()));
    }

    /** Checks the fallbacks of one placement for its stream with the most replicas. */
    private record FallbackCheck(
            ResolvedTopology topology, Placement placement, int replicas, PlacementCandidates candidates) {
        void check(Path path, Diagnostics diagnostics) {
            boolean unclear = candidates.hasDoubtfulServer()
                    || !candidates.uniqueTagEnforced()
                    || candidates.maxReplicas() < replicas;
            if (unclear || topology.backbone().voters().stream().anyMatch(ServerModel::hasSchemaErrors)) {
                return; // Other rules report the cause.
            }
            path.forEachItem(placement.fallbacks(), (name, namePath) -> {
                topology.source().placement(name).ifPresent(f -> checkFallbackIsUseful(f, namePath, diagnostics));
            });
            List<ServerName> lost = candidates.matching().stream()
                    .filter(s -> !canReplace(s))
                    .map(ServerModel::name)
                    .toList();
            if (!lost.isEmpty()) {
                diagnostics.add(Code.PL115, path, """
                        No fallback of placement `%s` can replace %s. If [that server|one of these servers] is lost,
                        its streams stay at %s/%s replicas.

                        Add a fallback with a spare server in the same site, or with enough servers to keep all
                        replicas in as many sites as before.""", placement.name(), lost, replicas - 1, replicas);
            }
        }

        /** Reports a fallback that can take neither all replicas of a stream nor the replica of one lost server. */
        private void checkFallbackIsUseful(Placement fallback, Path path, Diagnostics diagnostics) {
            PlacementCandidates fallbackServers = candidatesOf(fallback);
            int count = fallbackServers.maxReplicas();
            List<String> tags = placement.tags();
            boolean spare = fallbackServers.matching().stream().anyMatch(this::canTakeTemporaryTags);
            if (count < replicas && !spare && !Tag.areEquivalent(fallback.tags(), tags)) {
                int index = topology.source().placements().indexOf(fallback);
                var link = new Link(Path.ROOT.child("placements").at(index), "fallback declared here");
                diagnostics.add(
                        Code.PL113,
                        path,
                        link,
                        """
                        Fallback `%s` of placement `%s` can never be used: it has %s [server|servers]%s with distinct
                        unique tags for %s replicas, and none of its servers can take %s as [a temporary
                        tag|temporary tags].

                        Add the fallback's tags to more servers, or remove the fallback.""",
                        fallback.name(),
                        placement.name(),
                        count,
                        candidates.inCluster(),
                        replicas,
                        tags);
            }
        }

        /** A fallback never moves a stream to another cluster. */
        private PlacementCandidates candidatesOf(Placement fallback) {
            return PlacementCandidates.of(topology.backbone(), fallback, candidates.cluster());
        }

        private boolean canTakeTemporaryTags(ServerModel server) {
            List<String> missingTags = placement.tags().stream()
                    .filter(source -> !Tag.matches(server.tags(), List.of(source)))
                    .toList();
            return !missingTags.isEmpty()
                    && missingTags.stream().allMatch(source -> Tag.canBeTemporary(source, candidates.uniquePrefix()))
                    && !PlacementCandidates.uniqueValues(server, candidates.uniquePrefix())
                            .isEmpty();
        }

        /** Returns whether the streams regain their replicas without this server, in as many sites as before. */
        private boolean canReplace(ServerModel lost) {
            List<ServerModel> survivors = without(candidates.matching(), lost);
            if (canPlace(survivors, replicas)) {
                return true;
            }
            int withOneSpare = PlacementCandidates.countDistinctUniqueValues(survivors, candidates.uniquePrefix()) + 1;
            for (PlacementName name : placement.fallbacks()) {
                List<ServerModel> fallbackServers = topology.source()
                        .placement(name)
                        .map(fallback -> without(candidatesOf(fallback).matching(), lost))
                        .orElse(List.of());
                boolean hasSpare = fallbackServers.stream()
                        .anyMatch(
                                spare -> canTakeTemporaryTags(spare) && canPlace(with(survivors, spare), withOneSpare));
                if (hasSpare || canPlace(fallbackServers, replicas)) {
                    return true;
                }
            }
            return false;
        }

        private static List<ServerModel> without(List<ServerModel> servers, ServerModel lost) {
            return servers.stream().filter(s -> !s.path().equals(lost.path())).toList();
        }

        private static List<ServerModel> with(List<ServerModel> servers, ServerModel spare) {
            return Stream.concat(servers.stream(), Stream.of(spare)).toList();
        }

        private boolean canPlace(List<ServerModel> servers, int replicaCount) {
            return PlacementCandidates.countDistinctUniqueValues(servers, candidates.uniquePrefix()) >= replicaCount
                    && fewestSites(servers) >= fewestSites(candidates.matching());
        }

        /**
         * Returns the fewest sites that a stream can span, since the meta leader may choose servers of the largest
         * sites.
         */
        private int fewestSites(List<ServerModel> servers) {
            return SiteName.fewest(
                    List.of(),
                    servers.stream().map(s -> String.valueOf(s.site())).toList(),
                    replicas);
        }
    }
}
