package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.TagLists;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Allocates temporary tags. A spare server that gets the placement tags of a stream can replace one of its dead peers,
 * so that only one replica is copied instead of the entire stream. A plan that moves streams home removes the tags.
 */
final class TemporaryTagAllocator {
    private final PlanningContext context;

    /** The reachable members except arbiters, with their own and their temporary tags. */
    private final PlacementSearch hosts;

    private final SortedMap<ServerName, List<String>> temporaryTags = new TreeMap<>();
    private final Map<ServerName, Integer> replicaCounts = new HashMap<>();

    TemporaryTagAllocator(PlanningContext context) {
        this.context = context;
        hosts = new PlacementSearch(context, new TreeMap<>());
        for (ServerName server : Lists.without(context.reachableMembers(), context.reachableArbiters())) {
            hosts.putHost(server, context.tagsOf(server));
        }
        context.streams().forEach(stream -> stream.peers().forEach(this::countReplica));
    }

    /** Returns the servers that the meta leader could add to the staying peers, counting temporary tags. */
    List<ServerName> candidates(
            List<String> tags, Collection<ServerName> stayingPeers, Collection<ServerName> excluded) {
        return Lists.without(hosts.candidates(tags, stayingPeers), excluded);
    }

    /**
     * Returns the servers in the placement's fallbacks that could get the wanted tags, the best first. The criteria
     * are: the fewest replicas in one site, the order of the fallbacks, the site of the dead peer, and the lowest load.
     */
    List<ServerName> rankSpareServers(
            Placement placement,
            List<String> wantedTags,
            Collection<ServerName> stayingPeers,
            List<ServerName> deadPeers) {
        var spread = new SiteSpread(context);
        List<Placement> fallbacks = hosts.fallbacksOf(placement);
        String siteOfDeadPeer = context.failureScopeOf(deadPeers.get(0));
        Comparator<ServerName> bestFirst = Comparator.comparing(
                        (ServerName server) -> spread.maxPerSite(Lists.concat(stayingPeers, List.of(server))))
                .thenComparing(server -> indexOfFallback(server, fallbacks))
                .thenComparing(server -> !context.failureScopeOf(server).equals(siteOfDeadPeer))
                .thenComparing(server -> replicaCounts.getOrDefault(server, 0))
                .thenComparing(Comparator.naturalOrder());
        return candidates(List.of(), stayingPeers, deadPeers).stream()
                .filter(server -> canReceive(server, wantedTags) && indexOfFallback(server, fallbacks) >= 0)
                .sorted(bestFirst)
                .toList();
    }

    private boolean canReceive(ServerName server, List<String> wantedTags) {
        List<String> missing = TagLists.missing(hosts.tagsOf(server), wantedTags);
        return !missing.isEmpty()
                && missing.stream().allMatch(context::isAssignableTag)
                && context.model(server)
                        .filter(model -> !model.hasSchemaErrors())
                        .isPresent();
    }

    /** Returns the index of the first fallback that a server matches, or -1. */
    private int indexOfFallback(ServerName server, List<Placement> fallbacks) {
        for (int i = 0; i < fallbacks.size(); i++) {
            List<String> tags = fallbacks.get(i).tags();
            if (!tags.isEmpty() && Tag.matches(hosts.tagsOf(server), tags)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the name of the first fallback that a spare server matches. */
    String fallbackNameOf(ServerName spareServer, Placement placement) {
        List<Placement> fallbacks = hosts.fallbacksOf(placement);
        return fallbacks.get(indexOfFallback(spareServer, fallbacks)).name().text();
    }

    void assign(ServerName server, List<String> wantedTags) {
        List<String> present = hosts.tagsOf(server);
        temporaryTags.merge(server, TagLists.missing(present, wantedTags), Lists::concat);
        hosts.putHost(server, TagLists.union(present, wantedTags));
    }

    /** Adds a replica to the load of a server, so that later streams prefer other servers. */
    void countReplica(ServerName server) {
        replicaCounts.merge(server, 1, Integer::sum);
    }

    /** Withdraws the temporary tags of all other servers, which no stream needs after all. */
    void retainOnly(Collection<ServerName> neededServers) {
        temporaryTags.keySet().retainAll(neededServers);
    }

    /** Adds a step for each server that gets temporary tags. It keeps its declared tags and those that it runs with. */
    void addRetagSteps(PlanBuilder steps) {
        String undo = "run `stretchc plan TOPOLOGY` when all servers are up again";
        temporaryTags.forEach((server, added) -> {
            ServerModel model = context.model(server).orElseThrow();
            steps.servers()
                    .retag(model, TagLists.union(model.tags(), hosts.tagsOf(server)), undo)
                    .addWithReason("The temporary tags " + Messages.quoteAll(added)
                            + " let this server take replicas. Its own tags and replicas do not change.");
        });
    }

    Optional<PlanWarning> describeTemporaryTags() {
        if (temporaryTags.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PlacementWarning.TemporaryTagsAdded(new TreeMap<>(temporaryTags)));
    }
}
