package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Declared;
import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a placement for a stream: the fallbacks of its placement in their order, then the tags of each surviving site, then the other declared placements. A placement counts only if servers that answer fill it, with distinct unique tags, and if no silent server has its tags: for 150 s and more (every version), the meta leader would still give a replica to a server that was killed.
 */
public final class PlacementSearch {
    private final PlanningContext facts;
    private final SortedMap<ServerName, List<String>> pool;
    private final List<Placement> placements;
    private final Map<List<String>, List<ServerName>> candidates = new HashMap<>();
    private final Map<List<String>, Boolean> shunned = new HashMap<>();
    private final Map<List<String>, Optional<Placement>> byTags = new HashMap<>();
    private final Map<List<Object>, Optional<List<String>>> refuges = new HashMap<>();

    /** Searches in a cluster that goes on with the servers that answer outside the site. */
    public PlacementSearch(PlanningContext facts) {
        this(facts, facts.hostTags());
    }

    /** Searches in a cluster of these servers, with their tags. */
    public PlacementSearch(PlanningContext facts, SortedMap<ServerName, List<String>> pool) {
        this.facts = facts;
        this.pool = pool;
        placements = facts.topology.placements().stream()
                .sorted(Comparator.comparing(p -> p.name().text()))
                .toList();
    }

    /**
     * The tags of the placement to which a stream belongs: the declared ones, none for a declared stream that may be anywhere,
     * and for a stream that is not declared those from which a plan moved it. No value if that is not known.
     */
    public Optional<List<String>> home(StreamAssessment fate) {
        return facts.declaredStreams
                .of(fate.stream())
                .map(facts.topology::tags)
                .or(() -> StreamHome.of(fate.stream().config().json()));
    }

    /** The number of replicas that belongs to a stream: the declared one, or the one from which a plan scaled it if that has room. */
    public int replicas(StreamAssessment fate) {
        return facts.declaredStreams
                .of(fate.stream())
                .map(StreamSpec::replicas)
                .or(() -> StreamHome.replicas(fate.stream().config().json())
                        .filter(r -> r > fate.replicas() && fits(home(fate).orElse(fate.tags()), r)))
                .orElse(fate.replicas());
    }

    /**
     * The tags that spread a stream over the sites before it goes back to where it may be anywhere: a server leaves the
     * replicas of a stream where they are when its placement ends (2.10.27, 2.12.15, 2.15.3). Empty if it does not go there.
     */
    public Optional<List<String>> before(StreamAssessment fate, List<String> home) {
        return home.isEmpty()
                ? facts.declaredStreams
                        .spreading(fate.replicas())
                        .filter(t -> fits(t, fate.replicas()) && !Tag.same(t, fate.tags()))
                : Optional.empty();
    }

    /** The declared placement; for a stream that is not declared, the placement that has the tags to which it belongs. */
    public Optional<Placement> placement(StreamState stream) {
        Optional<StreamSpec> spec = facts.declaredStreams.of(stream);
        if (spec.isPresent()) {
            return placement(spec.get());
        }
        List<String> home =
                StreamHome.of(stream.config().json()).orElse(stream.config().placementTags());
        return byTags.computeIfAbsent(
                home,
                tags -> placements.stream()
                        .filter(p -> Tag.same(p.tags(), tags))
                        .findFirst());
    }

    public Optional<Placement> placement(StreamSpec spec) {
        return facts.topology.placement(spec.placement());
    }

    /** Those of the servers that are in the site in which the stream's placement wants the leader; empty if it wants none. */
    public List<ServerName> atHome(StreamState stream, Collection<ServerName> servers) {
        return atHome(placement(stream), servers);
    }

    /** The same for a placement. */
    public List<ServerName> atHome(Optional<Placement> placement, Collection<ServerName> servers) {
        SiteName site = placement.map(Placement::preferredSite).orElse(null);
        return site == null
                ? List.of()
                : servers.stream()
                        .filter(n -> facts.homeSiteOf(n).equals(site.text()))
                        .sorted()
                        .toList();
    }

    /** The fallbacks of a placement, in their order. */
    public List<Placement> fallbacks(Placement from) {
        return facts.topology.fallbacks(from.name());
    }

    /** Finds tags for a stream with so many replicas, without the lost site. */
    public Optional<List<String>> refuge(@Nullable Placement from, int replicas) {
        return refuges.computeIfAbsent(
                List.of(replicas, from == null ? "" : from.name().text()),
                k -> Stream.of(
                                Stream.ofNullable(from)
                                        .flatMap(p -> fallbacks(p).stream())
                                        .map(Placement::tags),
                                otherSites()
                                        .sorted(Comparator.comparing(s -> !s.preferredLeader()))
                                        .flatMap(PlacementSearch::tags),
                                placements.stream().filter(p -> !p.equals(from)).map(Placement::tags))
                        .flatMap(s -> s)
                        .filter(tags -> !tags.isEmpty() && fits(tags, replicas) && !shunned(tags))
                        .findFirst());
    }

    private Stream<Site> otherSites() {
        return facts.topology.sites().stream().filter(s -> !facts.isSite(s.name()));
    }

    private static Stream<List<String>> tags(Site site) {
        return site.tag().map(List::of).stream();
    }

    /** Returns whether so many servers have these tags. */
    public boolean fits(List<String> tags, int replicas) {
        return candidates(tags).size() >= replicas;
    }

    /** Servers with these tags, one for each unique tag. */
    public List<ServerName> candidates(List<String> tags) {
        return candidates.computeIfAbsent(tags, t -> candidates(t, List.of()));
    }

    /** Servers that can be added to those that stay: they have these tags, and unique tags of their own. */
    public List<ServerName> candidates(List<String> tags, Collection<ServerName> stay) {
        return Tag.candidates(
                pool.keySet(), stay, tags, facts.cluster().uniqueTag().prefix(), n -> pool.getOrDefault(n, List.of()));
    }

    /** Those of these servers that there are. */
    public List<ServerName> among(Collection<ServerName> servers) {
        return servers.stream().filter(pool.keySet()::contains).sorted().toList();
    }

    /** Those of a stream's members that leave it when it moves to these tags. */
    public List<ServerName> leaving(Collection<ServerName> members, List<String> tags) {
        return members.stream()
                .filter(n -> !pool.containsKey(n) || !Tag.matches(pool.getOrDefault(n, List.of()), tags))
                .sorted()
                .toList();
    }

    /** Finds another placement that can be filled, to which a stream can move in order to come back. */
    public Optional<List<String>> detour(List<String> from, int replicas) {
        return Stream.of(
                        facts.declaredStreams.spreading(replicas).filter(t -> from.isEmpty()).stream(),
                        placements.stream().map(Placement::tags),
                        facts.topology.sites().stream().flatMap(PlacementSearch::tags))
                .flatMap(s -> s)
                .filter(tags -> !tags.isEmpty() && !Tag.same(tags, from) && fits(tags, replicas))
                .findFirst();
    }

    /** Returns whether a recovery (without the site, if the plan is about one) may have given a stream these tags. */
    boolean refuges(List<String> tags) {
        return Stream.concat(
                        otherSites().flatMap(PlacementSearch::tags),
                        placements.stream().flatMap(p -> fallbacks(p).stream()).map(Placement::tags))
                .anyMatch(t -> Tag.same(t, tags));
    }

    /**
     * Says what to do about streams that are not declared and that a recovery may have moved, since neither it nor nats-server
     * records the placement that they had. Empty if there are none among these.
     */
    public Optional<String> homeless(Collection<StreamAssessment> all) {
        List<StreamAssessment> streams =
                all.stream().filter(f -> home(f).isEmpty() && refuges(f.tags())).toList();
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Messages.text("""
                The topology does not declare %s, and a recovery, an evacuation or a fallback may have moved [it. Its|them.
                Their] former placement is not recorded, so it stays as it is. To place a stream, declare it and use `stretchc
                plan home`, or use %s.""", names(streams), spread(streams)));
    }

    /**
     * Says how streams that are not declared get back the placement from which a plan moves them, if no later plan knows it.
     *
     * @param back the command that brings declared streams back
     */
    public Optional<String> oneWay(Collection<StreamAssessment> moved, String back) {
        List<StreamAssessment> streams = StreamHome.noted(false, facts.version)
                ? List.of()
                : moved.stream().filter(f -> !facts.hasDeclaredPlacement(f)).toList();
        List<String> edits = streams.stream()
                .map(f -> f.tags().isEmpty() ? spread(List.of(f)) : edit(List.of(f), Declared.options(f.tags())))
                .toList();
        return streams.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.text("""
                `stretchc %s` leaves %s where this plan moves [it|them], since the topology does not declare [it|them].
                Afterwards, give [it its|them their] former placement again: %s.""", back, names(streams), String.join(", ", edits)));
    }

    private static List<String> names(List<StreamAssessment> streams) {
        return streams.stream().map(StreamAssessment::name).toList();
    }

    /** The command that places streams, best over the sites. */
    private String spread(List<StreamAssessment> streams) {
        int replicas =
                streams.stream().mapToInt(StreamAssessment::replicas).max().orElse(0);
        return edit(
                streams,
                Declared.options(facts.declaredStreams.spreading(replicas).orElse(List.of("TAG"))));
    }

    private static String edit(List<StreamAssessment> streams, String options) {
        String name = streams.size() == 1 ? ShellWord.of(streams.get(0).name()) : "NAME";
        return "`nats stream edit " + name + " " + options + "`";
    }

    /** Returns whether a replica could be given to a server that does not answer, has the name of such a server, or only votes. */
    public boolean shunned(List<String> tags) {
        return shunned.computeIfAbsent(
                tags, t -> facts.cluster().all().filter(this::avoided).anyMatch(m -> Tag.matches(m.tags(), t)));
    }

    /** A server that was removed is given no replica. */
    private boolean avoided(ServerModel model) {
        return model.role().votesOnly()
                || (model.role() == Role.SERVER
                        && !facts.isReachable(model.name())
                        && facts.isMetaMember(model.name()));
    }
}
