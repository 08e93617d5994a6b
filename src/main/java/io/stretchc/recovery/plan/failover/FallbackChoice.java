package io.stretchc.recovery.plan.failover;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.StreamMoves;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.SiteSpread;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses for each stream: a server that has its tags already, one that is lent the tags, the next fallback, or to wait. Safety comes first: a majority is alive, unique tags differ, no fewer sites than before, and no silent server can be chosen. Then comes the choice that moves the fewest replicas.
 */
record FallbackChoice(PlanningContext facts, PlacementSearch homes, TemporaryTagAllocator lending, SiteSpread spread) {
    /**
     * The decision about a stream with silent servers.
     *
     * @param dead the members that are replaced, each by a server with the stream's tags
     * @param before the number of sites with replicas before that
     * @param why the reason, as a sentence
     * @param steps adds what is done; null if the stream stays as it is until its servers are back
     */
    record Falling(
            StreamAssessment fate,
            List<ServerName> dead,
            int before,
            String why,
            @Nullable Consumer<StreamMoves> steps) {}

    /** Decides for the streams with silent members; the others are not in the result. */
    List<Falling> of(List<StreamAssessment> fates) {
        var all = new ArrayList<>(fates.stream()
                .filter(StreamAssessment::isDegraded)
                .map(this::decide)
                .toList());
        all.replaceAll(this::heldAgainstAllThatIsLent);
        var used = new TreeSet<ServerName>();
        all.stream()
                .filter(f -> !f.dead().isEmpty())
                .forEach(f -> used.addAll(lending.candidates(f.fate().tags(), live(f.fate()), f.dead())));
        lending.keep(used);
        return all;
    }

    private List<ServerName> live(StreamAssessment fate) {
        return fate.peers().stream().filter(facts::isReachable).toList();
    }

    private Falling decide(StreamAssessment fate) {
        List<ServerName> members = fate.peers();
        List<ServerName> dead = facts.filterUnreachable(members);
        List<ServerName> live = live(fate);
        if (dead.isEmpty() && !fate.hasNoSurvivor() && fate.leader() != null) {
            return missing(fate, members);
        }
        if (fate.hasNoSurvivor() || fate.minority()) {
            return waits(fate, """
                    %s of %s replicas are alive, which is no majority: new replicas would discard what was acknowledged
                    without them. Start %s again[| (one is enough)]. If [it is|they are] gone for good, `stretchc plan
                    --lost` brings the stream back.""", live.size(), fate.groupSize(), dead);
        }
        if (members.size() < fate.stream().members().size()) {
            return waits(fate, "it has a member with an unknown name. Remove it with `stretchc plan purge`.");
        }
        Placement from = homes.placement(fate.stream()).orElse(null);
        int before = spread.sites(members);
        // The meta leader could still give these a replica: it calls them offline 150 s to 240 s after a SIGKILL. The
        // server that leaves is not among them.
        List<ServerName> silent = facts.cluster().voters().stream()
                .filter(v -> !facts.isReachable(v.name()) && Tag.matches(v.tags(), fate.tags()))
                .map(ServerModel::name)
                .filter(n -> dead.size() > 1 || !dead.contains(n))
                .filter(n -> facts.snapshot.meta().members().stream()
                        .anyMatch(m -> n.equals(m.name()) && !m.now().offline()))
                .toList();
        if (silent.isEmpty()) {
            List<ServerName> own = lending.candidates(fate.tags(), live, dead);
            if (own.size() >= dead.size() && spread.fewest(live, own, dead.size()) >= before) {
                return remapped(
                        fate, dead, before, own, "which " + (own.size() == 1 ? "has" : "have") + " its tags already");
            }
        }
        List<ServerName> lenders =
                from == null || !silent.isEmpty() ? List.of() : lenders(fate, from, live, dead, before);
        Optional<Placement> next = from == null ? Optional.empty() : next(fate, from, before);
        int moved = next.map(p -> fate.replicas() - kept(fate, p)).orElse(Integer.MAX_VALUE);
        if (!lenders.isEmpty() && dead.size() <= moved) {
            lenders.forEach(s -> lending.lend(s, fate.tags()));
            return remapped(
                    fate,
                    dead,
                    before,
                    lenders,
                    "of the fallback " + Messages.of(lending.through(lenders.get(0), Objects.requireNonNull(from)))
                            + ", which " + (lenders.size() == 1 ? "is" : "are") + " lent its tags"
                            + next.map(p -> "; at " + Messages.all(p.tags()) + " " + moved + " replicas would move")
                                    .orElse(""));
        }
        if (next.isPresent()) {
            String why = Messages.text("""
                    %s Its fallback `%s` has enough servers for all of it, in no fewer sites than now: %s of its replicas
                    move, %s bytes each. No spare server can be lent its
                    tags.""", alive(fate), next.get().name(), moved, fate.bytes());
            return new Falling(
                    fate, List.of(), 0, why, c -> c.move(fate, next.get().tags(), why));
        }
        return waits(fate, "%s %s", alive(fate), none(fate, from, silent));
    }

    /** All members answer, but there are too few: a removal found no server for the others, and nothing adds one since. */
    private Falling missing(StreamAssessment fate, List<ServerName> members) {
        int wanted = fate.replicas() - members.size();
        String has = "it has " + members.size() + " of " + fate.replicas() + " replicas";
        if (wanted <= 0) {
            return waits(fate, "a member that answers has no copy of it yet; it gets one from the others.");
        }
        List<ServerName> own = lending.candidates(fate.tags(), members, List.of());
        if (own.size() < wanted) {
            return waits(fate, """
                    %s, and %s that answers has its tags. Start its servers, or give it another
                    placement.""", has, own.isEmpty() ? "no other server" : "only " + Messages.all(own));
        }
        own.stream().limit(wanted).forEach(lending::counts);
        String why = Messages.text("""
                All its members answer, but %s. %s [has|have] its tags, and nothing adds a replica by itself. Scaled to the
                members that it has, and back, it gets the missing %s.""", has, own, wanted == 1 ? "one" : wanted);
        return new Falling(fate, List.of(), 0, why, c -> c.refill(fate, members.size(), why));
    }

    private Falling remapped(
            StreamAssessment fate, List<ServerName> dead, int before, List<ServerName> by, String how) {
        by.stream().limit(dead.size()).forEach(lending::counts);
        String one = by.size() > dead.size() ? "one of " : "";
        String why = Messages.text("""
                %s %s [is|are] replaced by %s%s, %s: %s [replica is|replicas are] copied,
                %s bytes.""", alive(fate), dead, one, by, how, dead.size(), fate.bytes());
        String undo = "`stretchc plan fallback --undo`, when the server is back";
        return new Falling(fate, dead, before, why, c -> c.replace(fate, dead, undo, why));
    }

    private String alive(StreamAssessment fate) {
        return live(fate).size() + " of " + fate.replicas() + " replicas are alive.";
    }

    @FormatMethod
    private static Falling waits(StreamAssessment fate, @FormatString String why, @Nullable Object... values) {
        return new Falling(fate, List.of(), 0, "The " + fate.label() + " waits: " + Messages.text(why, values), null);
    }

    private String none(StreamAssessment fate, @Nullable Placement from, List<ServerName> silent) {
        if (!silent.isEmpty()) {
            return Messages.text("""
                    %s [has|have] its tags, but [is|are] silent too, and could be given a replica: the meta leader still counts a
                    server that was killed as alive for 150 s and more. Start [it|them], or try again in four minutes.""", silent);
        }
        if (from == null || from.fallbacks().isEmpty()) {
            return Messages.text("""
                    No other server has %s, and its placement has no fallbacks. Give it `fallbacks` in the topology, or start its
                    servers.""", fate.tags());
        }
        return Messages.text("""
                No server of the fallbacks %s can be lent its tags, and none of them can hold all of it without fewer sites or
                a unique tag used twice. The stream is safest where it is until its servers are back.""", from.fallbacks());
    }

    /** Spare servers for all missing replicas, if there are enough, in no fewer sites. */
    private List<ServerName> lenders(
            StreamAssessment fate, Placement from, List<ServerName> live, List<ServerName> dead, int before) {
        var found = new ArrayList<ServerName>();
        while (found.size() < dead.size()) {
            boolean last = found.size() == dead.size() - 1;
            List<ServerName> stay = Lists.with(live, found);
            Optional<ServerName> spare = lending.spares(from, fate.tags(), stay, dead).stream()
                    .filter(n -> !last || spread.sites(Lists.with(stay, List.of(n))) >= before)
                    .findFirst();
            if (spare.isEmpty()) {
                return List.of();
            }
            found.add(spare.get());
        }
        List<ServerName> candidates = Lists.with(lending.candidates(fate.tags(), live, dead), found);
        return spread.fewest(live, candidates, dead.size()) >= before ? found : List.of();
    }

    /** The first fallback that has enough servers for all of it, whichever of them the meta leader chooses. */
    private Optional<Placement> next(StreamAssessment fate, Placement from, int before) {
        return homes.fallbacks(from).stream()
                .filter(p -> !p.tags().isEmpty() && !Tag.same(p.tags(), fate.tags()))
                .filter(p -> homes.fits(p.tags(), fate.replicas()) && !homes.shunned(p.tags()))
                .filter(p -> spread.fewest(List.of(), homes.candidates(p.tags()), fate.replicas()) >= before)
                .findFirst();
    }

    private int kept(StreamAssessment fate, Placement placement) {
        List<ServerName> candidates = homes.candidates(placement.tags());
        return Math.toIntExact(live(fate).stream().filter(candidates::contains).count());
    }

    /** A server that is lent tags for one stream can be given another stream too, so it must fit all of them. */
    private Falling heldAgainstAllThatIsLent(Falling falling) {
        StreamAssessment fate = falling.fate();
        List<ServerName> live = live(fate);
        List<ServerName> all = lending.candidates(fate.tags(), live, falling.dead());
        return falling.dead().isEmpty()
                        || spread.fewest(live, all, falling.dead().size()) >= falling.before()
                ? falling
                : waits(fate, """
                        %s It could be given a server that is lent tags for other streams, and would then be in fewer sites. Plan
                        for this stream alone when those are done.""", alive(fate));
    }
}
