package io.stretchc.recovery.plan.failback;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.StreamMoves.Goal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.failover.TemporaryTagAllocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans how streams that are on a fallback or on lent tags come home. First the lent tags are given back, which moves no stream,
 * so that none of those that then move can be given to a server that only was lent its tags. A stream that cannot have all its
 * replicas at home yet stays where it is safe, and its servers keep the tags.
 */
public final class HomePlanner extends AbstractScenarioPlanner {
    private static final Duration STOPPED = Duration.ofMinutes(1);

    private final List<StreamAssessment> fates;
    /** Whether all streams and leaders come home that are elsewhere, not only those that fell back. */
    private final boolean all;

    private final SortedMap<ServerName, List<String>> lent = new TreeMap<>();
    private final Map<StreamAssessment, Goal> goals = new LinkedHashMap<>();
    private final List<String> stay = new ArrayList<>();

    /** Finds lent tags: tags that a server runs with, that the topology does not give it, and that a placement asks for. */
    public HomePlanner(PlanningContext facts, Scenario scenario, List<StreamAssessment> fates, boolean all) {
        super(facts, scenario, ReturningServers.NONE, new TreeMap<>());
        this.fates = fates;
        this.all = all;
        List<String> placed = facts.topology.placements().stream()
                .flatMap(p -> Tag.folded(p.tags()).stream())
                .toList();
        for (ServerName name : facts.survivors) {
            List<String> has = facts.tagsOf(name);
            List<String> own = facts.model(name).map(ServerModel::tags).orElse(has);
            List<String> beyond = TemporaryTagAllocator.lacking(own, has).stream()
                    .filter(placed::contains)
                    .toList();
            if (!beyond.isEmpty()) {
                lent.put(name, beyond);
            }
            natives.put(name, beyond.isEmpty() ? has : own);
        }
    }

    @Override
    public PlanResult way() {
        fates.forEach(this::decide);
        SortedSet<ServerName> keep = keep();
        List<ServerName> back = Lists.without(lent.keySet(), keep);
        if (goals.isEmpty() && back.isEmpty() && !stay.isEmpty() && !all) {
            return new PlanResult.Refused(stay.stream()
                    .limit(5)
                    .map(s -> new Refusal(Reason.NOT_BACK, s, "Start the servers of its placement, then plan again."))
                    .toList());
        }
        steps.census(facts.survivors);
        back.forEach(this::giveBack);
        goals.forEach(change::bring);
        if (all) {
            await(
                    fates.stream().filter(f -> !steps.about(f) && f.isBehind() && !f.isDegraded() && leaderAway(f)),
                    "Its leader can come home only when the replicas there are current.");
            stalled();
        }
        warnings.addAll(stay);
        Optional<String> homeless = homes.homeless(all ? fates : List.of());
        homeless.ifPresent(warnings::add);
        keep.forEach(s -> warn("""
                `%s` keeps %s, which it was lent: streams that stay there need these tags.""", s, lent.get(s)));
        String nothing = !stay.isEmpty()
                ? "Nothing can come home now. " + few(stay)
                : !all
                        ? "No stream is on a fallback of its placement, and no tag is lent."
                        : (homeless.isEmpty() ? "Every stream" : "Every declared stream")
                                + " and every leader is at home, and no tag is lent.";
        return end(
                all,
                "The meta group has a leader, " + Messages.of(String.valueOf(facts.leader()))
                        + ", and every stream that comes home has a majority, so these are ordinary moves.",
                nothing + homeless.map(h -> " " + h).orElse(""));
    }

    /** Streams that get nothing from an origin that has a leader. Those that the plan moves or leads elsewhere ask it anyway. */
    private void stalled() {
        var copies = new LinkedHashMap<StreamState, List<String>>();
        for (StreamAssessment fate : fates) {
            List<StreamState> unheard = facts.snapshot.unheard(fate.stream());
            if (fate.stream().members().size() != 1) {
                unheard.forEach(
                        o -> copies.computeIfAbsent(o, x -> new ArrayList<>()).add(fate.name()));
            } else if (!unheard.isEmpty() && !steps.about(fate) && stopped(fate)) {
                change.copyAnew(fate);
            }
        }
        copies.forEach(steps::resumeCopying);
    }

    /** Returns whether a stream of one replica does not ask again by itself, as others do within 19 s (2.10.27 to 2.15.3). */
    private static boolean stopped(StreamAssessment fate) {
        return fate.stream().now().origins().stream()
                .flatMap(o -> Stream.ofNullable(o.heard()))
                .anyMatch(h -> h.compareTo(STOPPED) >= 0);
    }

    private void decide(StreamAssessment fate) {
        List<String> has = fate.tags();
        Optional<Placement> declared = facts.declaredStreams.of(fate.stream()).flatMap(homes::placement);
        List<String> home = homes.home(fate).orElse(has);
        boolean away = !Tag.same(has, home)
                && (all
                        || declared.isEmpty()
                        || homes.fallbacks(declared.get()).stream().anyMatch(p -> Tag.same(p.tags(), has)));
        List<ServerName> off = away ? List.of() : homes.leaving(homes.among(fate.peers()), has);
        if (!away && off.isEmpty()) {
            return;
        }
        List<String> tags = away ? home : has;
        List<ServerName> places = homes.candidates(tags);
        int others = Lists.without(places, fate.peers()).size();
        if (fate.hasNoSurvivor() || fate.minority()) {
            stays(fate, "most of its replicas do not answer");
        } else if (away ? places.size() < fate.replicas() : others < off.size()) {
            stays(
                    fate,
                    "its placement %s has %s servers that answer for %s replicas",
                    tags,
                    places.size(),
                    fate.replicas());
        } else if (homes.shunned(tags)) {
            stays(fate, "a server of its placement %s does not answer, but could be given a replica", tags);
        } else if (!away && fate.isDegraded()) {
            stays(fate, "not all of its replicas answer");
        } else {
            String why = away ? "It goes home to its placement" : "It is on " + Messages.all(off) + " without its tags";
            goals.put(fate, new Goal(tags, fate.replicas(), off, Messages.text("""
                    %s, and has a quorum, so this is an ordinary move of %s bytes for each replica.""", why, fate.bytes())));
        }
    }

    @FormatMethod
    private void stays(StreamAssessment fate, @FormatString String why, @Nullable Object... values) {
        stay.add("The " + fate.label() + " is not at home, and stays where it is: " + Messages.text(why, values) + ".");
    }

    /**
     * The servers that keep their lent tags, since a stream that stays needs them. Another stream stays, too, if it would not leave
     * such a server, or leave another one for it.
     */
    private SortedSet<ServerName> keep() {
        while (true) {
            var keep = new TreeSet<ServerName>();
            facts.streams(f -> !goals.containsKey(f))
                    .forEach(f -> lent.keySet().stream()
                            .filter(n -> f.peers().contains(n) && onLoan(n, f.tags()))
                            .forEach(keep::add));
            Optional<StreamAssessment> stuck = goals.entrySet().stream()
                    .filter(e -> keep.stream()
                            .filter(n -> onLoan(n, e.getValue().tags()))
                            .anyMatch(n -> e.getValue().off().isEmpty()
                                    ? e.getKey().peers().contains(n)
                                    : !e.getValue().off().equals(List.of(n))))
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (stuck.isEmpty()) {
                return keep;
            }
            goals.remove(stuck.get());
            stays(stuck.get(), "it could be given to a server that still has lent tags: %s", keep);
        }
    }

    /** Returns whether a server has tags only because they were lent. */
    private boolean onLoan(ServerName server, List<String> tags) {
        return Tag.matches(facts.tagsOf(server), tags) && !Tag.matches(natives.getOrDefault(server, List.of()), tags);
    }

    private void giveBack(ServerName server) {
        ServerModel model = facts.model(server).orElseThrow();
        steps.retag(model, model.tags(), "lend it them again: `stretchc plan fallback`")
                .because("It gives back " + Messages.all(lent.getOrDefault(server, List.of()))
                        + ". Its configuration is the compiled one again. No stream moves by that.");
    }

    private boolean leaderAway(StreamAssessment fate) {
        ServerName leads = fate.leader();
        return leads != null
                && homes.placement(fate.stream())
                        .map(Placement::preferredSite)
                        .filter(s -> !facts.homeSiteOf(leads).equals(s.text()))
                        .isPresent();
    }
}
