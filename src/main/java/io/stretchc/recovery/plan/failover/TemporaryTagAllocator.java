package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.SiteSpread;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lends tags to servers, and knows which servers a stream can be given then. */
public final class TemporaryTagAllocator {
    private final PlanningContext facts;
    private final PlacementSearch homes;
    private final SortedMap<ServerName, List<String>> tags = new TreeMap<>();
    private final SortedMap<ServerName, List<String>> lent = new TreeMap<>();
    private final PlacementSearch able;
    private final SortedMap<ServerName, Integer> load = new TreeMap<>();

    TemporaryTagAllocator(PlanningContext facts, PlacementSearch homes) {
        this.facts = facts;
        this.homes = homes;
        able = new PlacementSearch(facts, tags);
        facts.reachableMembers().forEach(n -> tags.put(n, facts.tagsOf(n)));
        tags.keySet().removeAll(facts.reachableArbiters());
        facts.streams().forEach(f -> f.peers().forEach(this::counts));
    }

    /** The wanted tags that a server lacks. */
    public static List<String> lacking(List<String> has, List<String> wanted) {
        List<String> folded = Tag.folded(has);
        return wanted.stream().filter(t -> !folded.contains(Tag.fold(t))).toList();
    }

    /** The tags of a server, and those that it lacks. */
    public static List<String> union(List<String> has, List<String> wanted) {
        return Lists.with(has, lacking(has, wanted));
    }

    /** Servers that the meta leader could add to these members: they have the tags, and a unique tag of their own. */
    List<ServerName> candidates(List<String> wanted, Collection<ServerName> stay, Collection<ServerName> not) {
        return Lists.without(able.candidates(wanted, stay), not);
    }

    /**
     * Servers of the placement's fallbacks that could be lent the missing tags, the best first: those that put the fewest replicas into one site, then in the order of the fallbacks, then those in the site of the silent server, then those with the fewest replicas.
     */
    List<ServerName> spares(Placement from, List<String> wanted, Collection<ServerName> stay, List<ServerName> dead) {
        var spread = new SiteSpread(facts);
        List<Placement> fallbacks = homes.fallbacks(from);
        return candidates(List.of(), stay, dead).stream()
                .filter(n -> ready(n, wanted) && order(n, fallbacks) >= 0)
                .sorted(Comparator.comparing((ServerName n) -> spread.most(Lists.with(stay, List.of(n))))
                        .thenComparing(n -> order(n, fallbacks))
                        .thenComparing(n -> !facts.siteOf(n).equals(facts.siteOf(dead.get(0))))
                        .thenComparing(n -> load.getOrDefault(n, 0))
                        .thenComparing(n -> n))
                .toList();
    }

    private boolean ready(ServerName name, List<String> wanted) {
        List<String> lacking = lacking(tags.getOrDefault(name, List.of()), wanted);
        return !lacking.isEmpty()
                && lacking.stream().allMatch(facts::isAssignableTag)
                && facts.model(name).filter(m -> !m.doubtful()).isPresent();
    }

    /** The place of the first fallback that a server belongs to. */
    private int order(ServerName name, List<Placement> fallbacks) {
        List<String> has = tags.getOrDefault(name, List.of());
        return fallbacks.indexOf(fallbacks.stream()
                .filter(p -> !p.tags().isEmpty() && Tag.matches(has, p.tags()))
                .findFirst()
                .orElse(null));
    }

    /** The name of that fallback. */
    String through(ServerName name, Placement from) {
        List<Placement> fallbacks = homes.fallbacks(from);
        return fallbacks.get(order(name, fallbacks)).name().text();
    }

    void lend(ServerName server, List<String> wanted) {
        List<String> has = tags.getOrDefault(server, List.of());
        lent.merge(server, lacking(has, wanted), Lists::with);
        tags.put(server, union(has, wanted));
    }

    void counts(ServerName server) {
        load.merge(server, 1, Integer::sum);
    }

    /**
     * Lends the tags that the streams of the plan need; tags that no stream needs in the end are not lent. They follow the tags of
     * the topology, and those that the server ran with besides.
     */
    void steps(PlanBuilder steps) {
        lent.forEach((server, given) -> {
            ServerModel model = facts.model(server).orElseThrow();
            String undo =
                    "give it the tags of the topology again when no stream needs the lent ones: `stretchc plan fallback"
                            + " --undo`";
            steps.retag(model, union(model.tags(), tags.getOrDefault(server, List.of())), undo)
                    .because("It is lent " + Messages.all(given)
                            + ", so that it can be given replicas. Its own tags stay, and none of its replicas moves.");
        });
    }

    List<String> warnings() {
        List<String> words = lent.entrySet().stream()
                .map(e -> Messages.of(e.getKey()) + " (" + Messages.all(e.getValue()) + ")")
                .toList();
        return words.isEmpty() ? List.of() : List.of(Messages.text("""
                Lent tags are in the configuration of %s, but not in the topology. Until they are given back, `compile` would
                remove them, `verify` reports them, and new streams with these tags may be placed there too.""", String.join(", ", words)));
    }

    /** Cancels the lending to all servers but these: it turned out to be of no use. */
    void keep(Collection<ServerName> used) {
        lent.keySet().retainAll(used);
    }
}
