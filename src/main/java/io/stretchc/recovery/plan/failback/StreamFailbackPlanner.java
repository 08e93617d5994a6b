package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.StreamMoves.Goal;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans the streams for when servers are back: each goes to its declared placement, off servers that leave, and is whole there. */
abstract class StreamFailbackPlanner extends AbstractScenarioPlanner {
    /** Streams of which no answering server has a copy. */
    final List<String> gone = new ArrayList<>();

    private final boolean readmits;
    private final Map<StreamAssessment, Goal> goals = new LinkedHashMap<>();
    /** The placements from which streams come back that would not move otherwise. */
    private final Map<StreamAssessment, List<String>> detours = new LinkedHashMap<>();
    /** The placements to which streams move before stand-ins with their only copy are stopped. */
    private final Map<StreamAssessment, List<String>> shelters = new LinkedHashMap<>();

    private final List<String> stay = new ArrayList<>();

    /**
     * The streams of a cluster.
     *
     * @param readmits whether servers come back under their old names
     */
    StreamFailbackPlanner(PlanningContext facts, Scenario scenario, ReturningServers coming, boolean readmits) {
        super(facts, scenario, coming, coming.natives(facts));
        this.readmits = readmits;
    }

    @Override
    public void decide() {
        facts.streams().forEach(this::decide);
        gone.addAll(unseen(false));
    }

    private void decide(StreamAssessment fate) {
        if (fate.hasNoSurvivor()) {
            gone.add(fate.name());
            losses.add(LossReport.entry(fate, false));
            return;
        }
        List<String> tags = fate.tags();
        List<String> home = homes.home(fate).orElse(tags);
        if (readmits && onlyOnStandIns(fate)) {
            Optional<List<String>> shelter = new PlacementSearch(facts).detour(tags, fate.replicas());
            shelter.ifPresent(t -> shelters.put(fate, t));
            refuse(shelter.isEmpty(), Reason.NOWHERE_TO_GO, """
                    Only stand-ins hold a copy of the %s, and the servers that take their place come empty. There is no other
                    placement from which it could come back.

                    Give the stream three replicas: `nats stream edit %s
                    --replicas=3`.""", fate.label(), ShellWord.of(fate.name()));
            goals.put(fate, new Goal(home, fate.replicas(), List.of(), "It goes back to its placement."));
            return;
        }
        int places = homes.candidates(home).size();
        boolean leaves = !natives.keySet().containsAll(fate.peers());
        boolean stale = fate.stream().members().size() > fate.peers().size()
                || fate.peers().stream().anyMatch(n -> !facts.isReachable(n) && !natives.containsKey(n));
        if (places < fate.replicas() && (leaves || stale)) {
            refuse(Reason.NOWHERE_TO_GO, """
                    The %s has replicas on servers that leave, and its placement %s has %s servers for %s replicas when
                    the site is back.

                    Give its placement enough servers, with distinct unique tags.""", fate.label(), home, places, fate.replicas());
        } else if (places < fate.replicas()) {
            stay.add(fate.name());
        } else {
            int all = homes.replicas(fate);
            int replicas = places < all ? fate.replicas() : Math.max(all, fate.replicas());
            String why = "It goes to its placement. It has a quorum, so this is an ordinary move.";
            goals.put(fate, new Goal(home, replicas, List.of(), why));
            if (Tag.same(tags, home) && replicas == fate.replicas() && (stale || (leaves && replicas == 1))) {
                Optional<List<String>> aside = homes.detour(home, replicas);
                aside.ifPresent(t -> detours.put(fate, t));
                refuse(aside.isEmpty(), Reason.NOWHERE_TO_GO, """
                        The %s has a replica on a server that leaves, and its placement is the declared one. There is no other
                        placement from which it could come back.

                        Declare a placement with at least %s servers.""", fate.label(), replicas);
            }
        }
    }

    /**
     * Returns whether a stand-in has the only copy, which the server that takes its place would not have. Of three replicas,
     * two are left while one is replaced.
     */
    private boolean onlyOnStandIns(StreamAssessment fate) {
        return fate.replicas() < 3
                && fate.lastSequence() > 0
                && facts.standIns().containsAll(fate.holders());
    }

    /** Moves streams to other servers before stand-ins with their only copy are stopped. */
    void shelter() {
        shelters.forEach((f, tags) ->
                change.move(f, tags, "Only a stand-in has a copy, and the server that takes its place comes empty."));
    }

    /**
     * Scales streams with missing members to those that they have, before any server joins: a server that joins then would get
     * a replica whatever its tags are (2.10.27), and up to 2.14 none takes the missing place reliably, and the stream refuses
     * to move (400/10124).
     */
    void settle() {
        goals.keySet().stream()
                .filter(f -> f.peers().size() < f.replicas()
                        && f.leader() != null
                        && f.peers().stream().allMatch(n -> facts.isReachable(n) && natives.containsKey(n))
                        && f.stream().members().size() == f.peers().size()
                        && !ServerFact.MISSING_REPLICAS_REFILLED.isTrueFor(facts.version))
                .forEach(f -> change.scale(
                        f,
                        f.peers().size(),
                        "It has " + f.peers().size() + " of " + f.replicas()
                                + " replicas. As long as it lacks some, it can neither move nor get them back."));
    }

    /** Says where messages may be that the loss took from the others, before servers start without them. */
    void oldDisks(Collection<ServerName> servers) {
        warnOf(
                """
                The old disks may hold messages that nobody else has: those that were acknowledged last before the loss. Keep them,
                or copy these stores before anything empties them: %s. `stretchc salvage` reads messages out of such a
                copy.""",
                servers.stream()
                        .flatMap(n -> facts.model(n).stream())
                        .filter(ServerModel::declared)
                        .map(m -> m.host() + ":" + m.storeDir())
                        .toList());
    }

    /** Brings the streams home and waits for them. */
    void streams() {
        goals.forEach((f, goal) -> {
            List<String> aside = detours.get(f);
            if (aside != null) {
                change.detour(f, aside, "It has a replica on a server that leaves.");
            } else if (shelters.containsKey(f)) {
                change.move(f, goal.tags(), goal.why());
            } else {
                change.bring(f, goal);
            }
            if (f.isBehind() && !steps.changes(f)) {
                steps.awaitStream(f)
                        .because("A replica is missing or behind. A server of its placement that joins takes the"
                                + " missing replica.");
            }
        });
    }

    /** What follows when the servers are started, with the reason to wait for them. */
    PlanResult comeHome(String members, String strategy, String why) {
        steps.awaitMembers(natives.keySet()).because(members);
        streams();
        farewell();
        warnings();
        return end(true, strategy, why);
    }

    /** Waits for streams with a replica on a stand-in, whose removal gives them another one on a server that joined before. */
    @Override
    public void removed(ServerName standIn) {
        waits(
                standIn,
                List.of(standIn),
                "The removal gives it a replica on a server of its placement. No other server leaves before it is whole.");
    }

    /** Waits for streams with a replica on a stand-in whose place the original has taken. */
    void swapped(ServerName name) {
        waits(
                name,
                List.of(),
                "No other server is stopped before " + Messages.of(name) + " has the messages of the stream.");
    }

    private void waits(ServerName member, List<ServerName> off, String why) {
        facts.streams(f -> !f.hasNoSurvivor() && f.peers().contains(member) && !steps.changes(f))
                .forEach(f -> steps.awaitStream(f, off, 0).because(why));
    }

    /** Warns about the streams that the plan does not change. */
    public void warnings() {
        if (facts.hasSite()) {
            homes.homeless(facts.streams(f -> !f.hasNoSurvivor()).toList()).ifPresent(warnings::add);
        }
        warnOf("The placement of %s has too few servers, even with the site back: they stay where they are.", stay);
        gone(gone);
    }
}
