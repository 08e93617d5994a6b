package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.release.Quorum;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plans how to go on without a site that is gone for good. The order depends on the version: up to 2.14 streams move, then dead members are removed (the other way round, streams with one copy of three can be blocked for good, 2.10.27); from 2.15 on dead members are removed, then streams move (the other way round, the update is never answered). With stand-ins, no server is removed: for the group, they are the lost members, until the site is rebuilt.
 */
public final class RecoverPlanner extends LostStreams {
    private static final List<String> STAND_INS_STAY = List.of(
            "The stand-ins stay until the site is rebuilt, which `stretchc plan TOPOLOGY` plans. Never start a"
                    + " lost server while its stand-in exists: both have the same name.",
            "Streams with all copies in the lost site come back EMPTY and accept writes, without any warning,"
                    + " even those that this plan cannot see. Compare counts, and restore them from a backup.",
            "Do not stop or restart a survivor before its streams are complete on other survivors: two empty"
                    + " stand-ins can elect a leader without it, and its data is then discarded.");

    /** Those of the members of streams that are lost: thousands of streams have the same. */
    private final Map<List<ServerName>, List<ServerName>> lost = new HashMap<>();

    public RecoverPlanner(PlanningContext facts, Scenario scenario) {
        super(facts, scenario);
    }

    @Override
    public void decide() {
        if (!done()) {
            super.decide();
            membersLeft();
            var room = new MoveCapacity(facts, homes);
            moves.forEach((f, tags) -> room.move(f, tags).forEach(refusals::add));
        }
    }

    @Override
    public PlanResult way() {
        if (done()) {
            return new PlanResult.NothingToDo(Messages.text("""
                    The meta group has a leader, and neither it nor any stream counts a server of the site `%s`.""", facts.site()));
        }
        attested("gone for good, or cut off for good");
        var holders = new TreeSet<ServerName>();
        facts.streams(StreamAssessment::minority).forEach(f -> holders.addAll(f.holders()));
        facts.streams().forEach(f -> f.orphanedReplica().ifPresent(c -> holders.add(c.server())));
        if (!holders.isEmpty()) {
            steps.copyStores(List.copyOf(holders));
        }
        quorum(true);
        reopen();
        switch (order) {
            case STAND_INS -> {
                anew(a -> true);
                waitOnStandIns();
                moves.forEach(
                        (f, tags) -> change.move(
                                f,
                                tags,
                                "It moves from the stand-ins to servers that stay. It has a quorum, so this is an ordinary move."));
            }
            case REMOVALS_FIRST -> {
                anew(Anew::byRemovals);
                removals();
                move();
                refills();
                scale();
                anew(a -> !a.byRemovals());
            }
            case MOVES_FIRST -> {
                move();
                free();
                scaleToHolders();
                anew(a -> true);
                removals();
                refills();
                scale();
            }
        }
        leaders();
        steps.verify(facts.site()).because("The invariants must hold in a cluster that goes on without the site.");
        warnings();
        return planned(choice.strategy());
    }

    private void warnings() {
        homes.oneWay(moves.keySet(), "plan restore").ifPresent(warnings::add);
        commonWarnings(List.of());
        warn(
                facts.leader() == null && order != Order.STAND_INS,
                "Once there is a leader, `apply` looks for streams without a copy before it removes any"
                        + " server. If there are any that this loss report does not name, it stops. Then make a new plan,"
                        + " which continues from there.");
        facts.input.unused().forEach(u -> warn("""
                                A backup cannot be used, so what only it contains does not come back: %s""", u));
        List<String> alone = facts.streams(f -> !f.isDegraded() && f.impact() == LossEntry.Fate.SINGLE_ALIVE)
                .map(f -> f.id().path())
                .toList();
        warn(!alone.isEmpty(), """
                %s [stream has|streams have] a single replica, on a survivor, and [is|are] not affected; no other server has
                [it|them]: %s.""", alone.size(), alone);
        if (order == Order.STAND_INS) {
            warnings.addAll(STAND_INS_STAY);
        }
    }

    private boolean done() {
        return facts.leader() != null
                && facts.metaMembersInSite().isEmpty()
                && facts.runningGuests().isEmpty()
                && facts.streams().stream().noneMatch(StreamAssessment::isDegraded);
    }

    /** Restores streams, then creates others: with stand-ins, they would come back empty and accept writes. */
    private void anew(Predicate<Anew> which) {
        anew.stream()
                .filter(which)
                .sorted(Comparator.comparing((Anew a) -> a.backup() == null).thenComparing(Anew::stream))
                .forEach(a -> {
                    if (a.backup() == null) {
                        steps.recreate(a.stream(), a.replicas(), a.tags())
                                .because(
                                        "No copy is left, and no update ever brings it back, so it is created anew, empty.");
                    } else {
                        steps.restore(new RestoreStream(a.stream(), a.replicas(), a.tags(), a.backup()))
                                .because(
                                        order == Order.STAND_INS
                                                ? "No copy is left. With the stand-ins it comes back empty and accepts writes,"
                                                        + " so this step comes first; it stops if clients have written to the"
                                                        + " stream by then."
                                                : "No copy is left, and no update ever brings it back, so it is restored from"
                                                        + " its backup.");
                    }
                });
    }

    /** When all is done, the members that answer must be a majority of the members that are left. */
    private void membersLeft() {
        List<ServerName> guests = facts.reachableMembers().stream()
                .filter(facts.reachableArbiters()::contains)
                .toList();
        int left =
                facts.countVotes(facts.metaMembers) - facts.metaMembersInSite().size() - guests.size();
        int alive = facts.countVotes(facts.reachableMembers()) - guests.size();
        refuse(order != Order.STAND_INS && alive < Quorum.of(left), Reason.SURVIVORS_MISSING, """
                Without the site %s members are left, and %s of them answer, which is no majority.

                Start the other surviving servers first.""", left, alive);
    }

    private void move() {
        String why = order == Order.REMOVALS_FIRST
                ? " From nats-server 2.15 on, dead members are removed before streams move: otherwise the update is"
                        + " not answered."
                : " Up to nats-server 2.14, streams move before dead members are removed: the other order blocked"
                        + " streams for good.";
        var whys = new HashMap<List<Object>, String>(); // thousands of streams have the same
        moves.forEach((f, tags) -> steps.move(f, tags, f.minority())
                .because(whys.computeIfAbsent(
                        List.of(f.minority(), f.isDegraded(), f.holders().size(), f.groupSize()),
                        k -> (f.minority()
                                        ? "It has " + f.holders().size() + " of " + f.groupSize()
                                                + " copies left and no leader."
                                        : f.isDegraded()
                                                ? "It accepts writes, but lacks a replica that its placement cannot provide."
                                                : "It was being moved to a placement that has too few servers left.")
                                + (f.minority() || order == Order.MOVES_FIRST ? why : ""))));
        moves.keySet()
                .forEach(f -> steps.awaitStream(f, lostMembers(f), 0)
                        .because("The plan continues only when all copies of the stream are complete."));
        await(
                facts.streams(f -> f.replicas() > 1 && !moves.containsKey(f) && !f.isDegraded())
                        .filter(f -> f.leader() == null ? !f.isMoving() : f.isMoving()),
                "It has no leader although all its members answer, or is still being moved.");
    }

    /** Members that are empty do not vote for a stream that was being moved, until those that are lost have left it (2.12.15). */
    private void free() {
        facts.streams(f -> f.isMoving() && !f.minority() && f.leader() == null)
                .filter(f -> f.stream().now().copies().stream().anyMatch(c -> c.lastSequence() < f.lastSequence()))
                .forEach(f -> change.replace(
                        f,
                        lostMembers(f),
                        "not needed: the members that answer hold it",
                        "It was being moved, and elects no leader while it counts lost members."));
    }

    /** The site was lost while others were evacuated: they are all that is left for its streams. */
    private void reopen() {
        for (ServerName closed : facts.evacuatedSurvivors()) {
            facts.model(closed)
                    .ifPresent(m -> steps.retag(m, m.tags(), "close it again: `stretchc plan evacuate`")
                            .because("It was evacuated, and is needed again: the streams have no other place."));
        }
    }

    /** Up to 2.14 a dead member may stay in the group of a stream when it is removed from the meta group, so it leaves the stream before (2.10.27). */
    private void scaleToHolders() {
        for (Scale scale : scales) {
            StreamAssessment fate = scale.stream();
            change.scale(
                    fate,
                    scale.held(),
                    lostMembers(fate),
                    fate.holders().size() + " of " + fate.groupSize()
                            + " copies are left, and no placement has enough servers for all. It goes on with the"
                            + " members that hold it.");
        }
    }

    /** Gives streams as many replicas as servers are left for them. From 2.15 on, the removals have done so, and only the configuration is behind. */
    private void scale() {
        for (Scale scale : scales) {
            if (order == Order.REMOVALS_FIRST || scale.most() != scale.held()) {
                change.scale(scale.stream(), scale.most(), "So many servers are left that can hold it.");
            }
        }
    }

    private void refills() {
        refills.forEach(f -> steps.awaitStream(f, lostMembers(f), 0)
                .because("Its own placement has enough servers: because of the removals, the meta leader refills it."));
    }

    private void waitOnStandIns() {
        facts.streams(f -> f.isMoving())
                .forEach(f -> steps.awaitMoving(f)
                        .because("It was being moved before the loss. With the stand-ins that goes on, and may end on"
                                + " them. Its consumers may then begin anew, and deliver messages twice."));
        await(
                facts.streams(f -> !f.isMoving() && f.minority()),
                "With the stand-ins it elects a leader by itself. Its sequence is compared: a healthy answer alone proves"
                        + " nothing, since empty members answer as well.");
        await(
                facts.streams(f ->
                        !f.isMoving() && f.isDegraded() && !f.hasNoSurvivor() && !f.minority() && f.replicas() > 1),
                "The stand-in of its lost member starts empty, and must have its copy before anything moves.");
    }

    private List<ServerName> lostMembers(StreamAssessment fate) {
        return lost.computeIfAbsent(
                fate.peers(), m -> m.stream().filter(facts::isInSite).toList());
    }

    private void removals() {
        for (ServerName dead : facts.metaMembersInSite()) {
            steps.remove(dead, false, List.of())
                    .because("A dead member counts for the quorum until it is removed. Members are removed one at a"
                            + " time, and each removal is confirmed in the leader's list.");
        }
        Set<ServerName> guests = guests();
        if (guests.isEmpty()) {
            return;
        }
        List<ServerName> home = facts.preferredLeaders(facts.survivors);
        steps.moveMetaLeader(home, "lead-meta").because("A server that leaves must not lead.");
        for (ServerName guest : guests) {
            // the streams with a copy there, and with enough other servers
            facts.streams(f -> f.holders().contains(guest) && (refills.contains(f) || !f.isDegraded()))
                    .forEach(f -> steps.awaitStream(f, lostMembers(f), 0)
                            .because(guest
                                    + " leaves the cluster and holds a copy of this stream. First, the other servers must"
                                    + " have all its messages."));
            if (!facts.runningGuests().contains(guest) || facts.isReachable(guest)) { // else it was removed before
                steps.remove(guest, true, List.of(new MetaLeaderAmong(facts.survivors)))
                        .because("It was needed while dead members counted. Because it runs, its removal switches its"
                                + " JetStream off.");
            }
            steps.stop(guest, Role.ARBITER).because("It is no longer a member, only a server with routes.");
        }
    }

    /** The servers that vote only for the time of the recovery. */
    private Set<ServerName> guests() {
        var guests = new TreeSet<>(facts.runningGuests());
        guests.addAll(ServerModel.names(choice.starts()));
        return guests;
    }

    private void leaders() {
        moves.keySet().forEach(this::leaderHome);
        boolean moved = order != Order.STAND_INS && !guests().isEmpty();
        List<ServerName> home = facts.preferredLeaders(facts.survivors);
        if (!moved && !facts.sharesMetaGroup() && (order == Order.STAND_INS || home.size() < facts.survivors.size())) {
            steps.moveMetaLeader(home, "lead-meta").because("Leaders move last, to their preferred site.");
        }
    }
}
