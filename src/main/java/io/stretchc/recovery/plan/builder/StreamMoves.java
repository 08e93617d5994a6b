package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ServerCondition.Silent;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings streams to other servers or another number of replicas, one change at a time, each of which must be whole before the
 * next.
 *
 * <p>A stream with three replicas leaves a server when another one takes its place, and one with two gets a third for the time
 * being. One with a single replica gets others, too, and then keeps that of its new leader: removing its peer could remove its
 * only copy (2.15.1: the stream moves without its data).
 */
public record StreamMoves(PlanningContext facts, PlanBuilder steps, PlacementSearch homes) {
    private static final int SAFE = 3;
    private static final String WHOLE = "The stream must be whole before anything else changes it.";

    /**
     * What becomes of a stream.
     *
     * @param tags its placement
     * @param off the servers that it must leave if it keeps its placement
     * @param why the reason for the placement, or why it must leave them
     */
    public record Goal(List<String> tags, int replicas, List<ServerName> off, String why) {}

    /** Brings a stream to its goal. It never moves and is scaled at once: nats-server refuses that up to 2.14 (10123). */
    public void bring(StreamAssessment fate, Goal goal) {
        boolean moves = !Tag.same(fate.tags(), goal.tags());
        List<ServerName> staying = Lists.without(homes.among(fate.holders()), goal.off());
        if (!moves) {
            grow(fate, goal.replicas());
        }
        if (goal.replicas() < fate.replicas()) {
            List<ServerName> home = homes.atHome(fate.stream(), staying);
            List<ServerName> last = home.isEmpty() ? staying : home;
            if (!last.isEmpty() && last.size() < fate.holders().size()) {
                steps.moveStreamLeader(fate.id(), last)
                        .because("Scaling down keeps the leader's replica, which belongs there.");
            }
            scale(fate, goal.replicas(), "It is to have fewer replicas.");
        }
        if (moves) {
            home(fate, goal.tags(), goal.why());
            grow(fate, goal.replicas());
        } else if (!goal.off().isEmpty() && (goal.replicas() > 1 || fate.replicas() == 1 || staying.isEmpty())) {
            leave(fate, goal.off(), goal.why());
        }
    }

    private void grow(StreamAssessment fate, int replicas) {
        if (replicas > steps.replicas(fate)) {
            scale(fate, replicas, "There are enough servers for all its replicas.");
        }
    }

    /** Moves a stream to servers with these tags. */
    public void move(StreamAssessment fate, List<String> tags, String why) {
        List<ServerName> on = steps.placed(fate) ? homes.candidates(steps.placement(fate)) : fate.peers();
        String values = steps.describeChange(
                "placement.tags", String.join(", ", steps.configuredTags(fate)), String.join(", ", tags));
        steps.move(fate, tags, false).because(why + values);
        steps.awaitStream(fate, homes.leaving(on, tags), 0).because(WHOLE);
    }

    /** Moves a stream to the placement to which it belongs. */
    void home(StreamAssessment fate, List<String> tags, String why) {
        if (!steps.placed(fate)) {
            homes.before(fate, tags)
                    .ifPresent(t -> move(
                            fate,
                            t,
                            "A stream that loses its placement stays on its servers. So it first moves to a placement"
                                    + " that spreads it over the sites."));
        }
        move(fate, tags, why);
    }

    /** Moves a stream away and back: an update to the same placement moves nothing (2.10.27: an unknown peer stayed). */
    public void detour(StreamAssessment fate, List<String> aside, String why) {
        move(fate, aside, why + " An update to the same placement moves nothing, so it moves away, and comes back.");
        move(fate, fate.tags(), "It goes back to its placement.");
    }

    /** Gives a stream another number of replicas. */
    public void scale(StreamAssessment fate, int replicas, String why) {
        scale(fate, replicas, List.of(), why);
    }

    /** The same, by which the stream leaves these servers. */
    public void scale(StreamAssessment fate, int replicas, List<ServerName> off, String why) {
        boolean grows = steps.replicas(fate) == 1 && replicas > 1;
        String values =
                steps.describeChange("replicas", String.valueOf(steps.replicas(fate)), String.valueOf(replicas));
        steps.scale(fate, replicas, facts.filterUnreachable(off)).because(why + values);
        steps.awaitStream(fate, off, 0).because(WHOLE);
        if (grows
                && CopyingStreams.copies(fate.stream())
                && !ServerFact.COPYING_SURVIVES_GROWTH.isTrueFor(facts.version)) {
            steps.copyAnew(fate);
        }
    }

    /** Makes a stream of one replica copy again: only another leader asks the origin, so it needs one for the time being. */
    public void copyAnew(StreamAssessment fate) {
        int places = homes.candidates(fate.tags()).size();
        if (places > 1) {
            scale(fate, Math.min(SAFE, places), "It copies nothing, and only another leader makes it copy again.");
            if (ServerFact.COPYING_SURVIVES_GROWTH.isTrueFor(facts.version)) {
                steps.copyAnew(fate);
            }
            scale(fate, 1, "It has the number of replicas that it had.");
        }
    }

    /** Scales a stream with fewer members than replicas to its members, and back: the meta leader then adds the others. */
    public void refill(StreamAssessment fate, int members, String why) {
        scale(fate, members, why);
        scale(fate, fate.replicas(), "It gets its missing replicas.");
    }

    /** Lets other servers take the places of these members. */
    public void replace(StreamAssessment fate, List<ServerName> members, String undo, String why) {
        replace(fate, members.stream().map(Peer::of).toList(), List.of(), 0, undo, why);
    }

    /**
     * Lets other servers take the places of members, one after another. The stream cannot be whole while silent ones are left,
     * so each waits until those that answer are current.
     *
     * @param by the servers of which one takes a place; empty if they are not known
     * @param stay the number of other members that are silent and stay for now
     */
    public void replace(
            StreamAssessment fate, List<Peer> members, List<ServerName> by, int stay, String undo, String why) {
        var gone = new ArrayList<ServerName>();
        int silent = stay + (int) members.stream().filter(this::silent).count();
        if (!members.isEmpty() && silent == 0 && fate.isBehind() && !steps.about(fate)) {
            steps.awaitStream(fate).because("No replica may leave before the others have all messages.");
        }
        boolean first = true;
        for (Peer member : members) {
            var before = new ArrayList<Condition>();
            if (member.name() != null && !facts.runs(member.name())) {
                before.add(new Silent(List.of(member.name())));
            }
            if (!by.isEmpty()) {
                before.add(new Answering(by));
            }
            if (!first && silent > 0) {
                before.add(PlanBuilder.current(fate, silent));
            }
            first = false;
            steps.remap(fate, member, before, undo).because(why);
            Optional.ofNullable(member.name()).ifPresent(gone::add);
            silent -= silent(member) ? 1 : 0;
            steps.awaitStream(fate, List.copyOf(gone), silent)
                    .because(
                            silent == 0
                                    ? WHOLE
                                    : "The stream cannot be whole while another member is silent; that member is replaced next,"
                                            + " when the new copy is complete.");
        }
    }

    private boolean silent(Peer member) {
        return member.name() == null || !facts.isReachable(member.name());
    }

    /** Takes a stream off servers that answer. */
    public void leave(StreamAssessment fate, List<ServerName> off, String why) {
        List<ServerName> places = homes.candidates(fate.tags());
        List<ServerName> others = Lists.without(places, fate.holders());
        int replicas = steps.replicas(fate);
        int more = Math.min(SAFE, replicas + others.size());
        if (more > replicas) {
            scale(fate, more, why + " The stream gets other replicas before it leaves.");
        }
        if (replicas >= SAFE || (replicas > 1 && off.size() == 1 && others.size() > 1)) {
            replace(
                    fate,
                    off.stream().map(Peer::of).toList(),
                    others,
                    0,
                    "not needed: the other replicas hold everything",
                    why + " Another server with the stream's tags takes its place.");
        } else {
            steps.moveStreamLeader(fate.id(), places).because("Scaling down keeps the leader's replica.");
            scale(fate, 1, off, "Only the replica of the leader stays.");
        }
        if (steps.replicas(fate) != replicas) {
            scale(fate, replicas, off, "It has the number of replicas that it had.");
        }
    }
}
