package io.stretchc.recovery.plan;

import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.CONVERGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.FALLBACK;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.HOME;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.READMIT;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.REPLACE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RESTORE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RETURN;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.UPGRADE;
import static io.stretchc.recovery.plan.PlanPreconditions.command;
import static io.stretchc.recovery.plan.PlanPreconditions.refuse;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.release.Quorum;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What can stand in the way of servers that come back or restart. */
abstract class RejoinPreconditions {
    final PlanPreconditions.Purpose purpose;
    final PlanningContext facts;
    private final ReturningServers coming;
    private final @Nullable Readmission back;

    RejoinPreconditions(
            PlanPreconditions.Purpose purpose,
            PlanningContext facts,
            ReturningServers coming,
            @Nullable Readmission back) {
        this.purpose = purpose;
        this.facts = facts;
        this.coming = coming;
        this.back = back;
    }

    /** A command with the name of the site. */
    private String site(String words) {
        return command(words, List.of(facts.site()));
    }

    Stream<Refusal> unknownServers() {
        List<ServerName> unknown = Lists.without(back().servers, facts.declared());
        return refuse(!unknown.isEmpty(), Reason.UNKNOWN_SERVER, """
                The topology has no server %s.

                Name one of %s.""", unknown, facts.declared());
    }

    Stream<Refusal> outside() {
        List<ServerName> outside = facts.declared().stream()
                .filter(n -> facts.isReachable(n) && !facts.isInSite(n) && facts.membersKnown && !facts.isMetaMember(n))
                .toList();
        return refuse(!outside.isEmpty(), Reason.SURVIVORS_MISSING, """
                The meta group does not count %s. A site can come back only to a cluster that is whole without it.

                First make them members again: %s.""", outside, command("readmit", outside));
    }

    /** All other members are needed while servers come back or restart. */
    Stream<Refusal> silentMembers() {
        // each member that restarts is missing for a while, and dead ones count that this topology does not have
        boolean spare =
                facts.metaMembers.stream().filter(facts::isReachable).count() > Quorum.of(facts.metaMembers.size());
        boolean others = purpose == UPGRADE || facts.sharesMetaGroup();
        var needed = new TreeSet<>(others && spare ? facts.declared() : facts.metaMembers);
        needed.removeIf(
                n -> facts.isReachable(n) || facts.isInSite(n) || coming.names().contains(n));
        if (purpose == CONVERGE) {
            needed.removeIf(n -> facts.roleOf(n) == Role.ARBITER); // it leaves, and no restart needs its vote
        }
        boolean theirs = facts.sharesMetaGroup()
                && needed.stream().allMatch(n -> facts.model(n).isEmpty());
        String start = theirs
                ? "The topology does not have what is missing: it belongs to a connected cluster, or left this one."
                        + " Start it there. If it is gone for good, plan with the topology of its own cluster. Only if no"
                        + " topology has it: `stretchc plan --lost "
                        + ShellWord.of(FailureScope.named(needed).text()) + "`."
                : "Start what is missing with JetStream on, or give it up first: `stretchc status` says how.";
        return refuse(!needed.isEmpty(), Reason.SURVIVORS_MISSING, """
                There is no answer from %s, and this needs all members of the meta group.

                %s""", needed, start);
    }

    Stream<Refusal> withoutReplacement() {
        String same = site("restore --same-names --site");
        return refuse(!coming.unmade().isEmpty(), Reason.RESERVES_MISSING, """
                The topology declares no replacement for %s, and a removed name is not admitted again.

                Give the site `replacements: 1` or more in the topology, and compile; or bring the servers back under their
                old names: %s.""", coming.unmade(), same);
    }

    /** Nothing but a stand-in may answer under the former names. */
    Stream<Refusal> formerNames() {
        List<ServerName> old = facts.findRunning(
                s -> coming.former().contains(s.name()) && !coming.standIns().contains(s.name()));
        boolean members = old.stream().anyMatch(facts.reachableMembers()::contains);
        String was = members ? "was not" : "was";
        String stop = members ? "" : "Stop them. ";
        return refuse(!old.isEmpty(), Reason.LOST_ANSWERS, """
                The site `%s` %s given up, and these servers answer: %s.

                %sIf the site was only away: %s. Do not stop a server that holds the only copy of something; see `stretchc
                status`.""", facts.site(), was, old, stop, site("--away"));
    }

    /** Nobody but their owner can start members that the topology does not have any more. */
    Stream<Refusal> unconfigured() {
        List<ServerName> members = ServerModel.names(
                coming.starts().stream().filter(s -> !s.declared()).toList());
        return refuse(!members.isEmpty(), Reason.NOT_BACK, """
                %s [is a member|are members] that the topology no longer has, so no plan knows the configuration.

                Start [it|them] with the store and the configuration of before, then plan again.""", members);
    }

    /** A stand-in and its original are the same member, so they cannot both run. */
    Stream<Refusal> standIns() {
        var running = new TreeSet<>(facts.standIns());
        if (EnumSet.of(REPLACE, FALLBACK, HOME).contains(purpose)) {
            running.addAll(facts.runningGuests());
        }
        boolean comes = purpose == RETURN || purpose == READMIT;
        boolean swaps =
                purpose == READMIT && (facts.hasSite() || back().swapped().isEmpty());
        List<String> sites = running.stream().map(facts::siteOf).distinct().toList();
        String next = comes
                ? "Keep the lost servers stopped, and bring their site back under new names: "
                        + command("restore --site", sites) + "."
                : "Bring that site back first; `stretchc status` says how.";
        return refuse(!running.isEmpty() && !swaps, comes ? Reason.TECHNIQUE : Reason.UNFINISHED, """
                Reserves stand in for a site that was lost: %s.

                %s""", running, next);
    }

    Stream<Refusal> givenUp() {
        List<ServerName> removed = Lists.without(coming.names(), facts.metaMembers);
        boolean all = removed.size() == coming.names().size();
        boolean none = coming.names().stream().noneMatch(facts::isReachable);
        String begun = all ? "the site was given up" : "a recovery was begun";
        String next = all
                ? "Keep them stopped, and bring the site back under new names: " + site("restore --site")
                : none
                        ? "Keep the site stopped, and finish the recovery: " + site("--lost")
                        : "Make them members again: " + command("readmit", removed);
        return refuse(facts.leader() != null && !removed.isEmpty(), Reason.NOT_BACK, """
                The meta group no longer counts %s: %s.

                %s.""", removed, begun, next);
    }

    Stream<Refusal> tooFew() {
        var there = new TreeSet<>(coming.names());
        there.addAll(facts.reachableMembers());
        there.retainAll(facts.metaMembers);
        int size = facts.snapshot.meta().size();
        int votes = facts.countVotes(there);
        boolean few = facts.membersKnown && votes < Quorum.of(size);
        return refuse(few, Reason.SURVIVORS_MISSING, """
                With the site back, only %s of %s members answer, which is no majority.

                Start the other servers first.""", votes, size);
    }

    private Readmission back() {
        return Objects.requireNonNull(back);
    }

    /** A server whose replacement is a member has no place left: both would have the same role. */
    Stream<Refusal> replaced() {
        return back().out.stream().flatMap(name -> {
            ServerName by = facts.replacements(name).stream()
                    .filter(facts::isMetaMember)
                    .findFirst()
                    .orElse(null);
            String generation = by == null ? "" : by.text().replaceFirst(".*[.]", "");
            return refuse(by != null, Reason.TECHNIQUE, """
                    `%s` has replaced `%s` and is a member in its place.

                    Keep it: set `generation: %s` at `%s` in the topology, and stop `%s`.""", by, name, generation, name, name);
        });
    }

    Stream<Refusal> stillMembers() {
        List<ServerName> away = ServerModel.names(back().vacant());
        return refuse(!away.isEmpty() && back().out.isEmpty() && !back().vacantComeEmpty(), Reason.NOT_BACK, """
                The meta group still counts %s, which do not answer: members need no readmission.

                Start them with their stores; or, if a store is gone for good, remove the server first: `nats server
                raft peer-remove`.""", away);
    }

    /** With such a server stopped, empty members could elect a leader and discard the messages. */
    Stream<Refusal> holders() {
        return back().out.stream().filter(back()::stopped).flatMap(name -> {
            List<String> needed = facts.streamNames(f -> f.holders().contains(name) && f.hasEmptyPeer(facts));
            return refuse(!needed.isEmpty(), Reason.UNFINISHED, """
                    `%s` must stop, but holds a copy of %s, of which another member that answers has none.

                    Wait until the other members have their copies: `stretchc status` shows it.""", name, needed);
        });
    }

    /** Empty members that elect a leader without the holders of the data discard that data. */
    Stream<Refusal> unfinished() {
        boolean restore = purpose == RESTORE;
        List<ServerName> dead = facts.metaMembersInSite().stream()
                .filter(n -> restore && !facts.isReachable(n) && !coming.names().contains(n))
                .filter(n -> !coming.vacant(facts).contains(n))
                .toList();
        List<String> cut = facts.streamNames(StreamAssessment::minority);
        boolean comes = restore || !back().out.isEmpty() || !back().vacant().isEmpty();
        String lacks = dead.isEmpty()
                ? "The majority of " + Messages.all(cut) + " does not answer"
                : "The meta group still counts " + Messages.all(dead) + ", without an answer";
        String next = restore
                ? giveUp()
                : "Give it a majority first, with `stretchc plan --lost SERVER,SERVER`, or another placement.";
        boolean open = facts.leader() != null && comes && !(dead.isEmpty() && cut.isEmpty());
        return refuse(open, Reason.UNFINISHED, """
                %s.

                %s""", lacks, next);
    }

    Stream<Refusal> noFollower() {
        boolean none = !back().out.isEmpty() && back().follower == null && !back().expires();
        return refuse(none, Reason.SURVIVORS_MISSING, """
                nats-server %s admits a removed name only after a follower was restarted and became leader, and each
                one is needed for the majority of the meta group or of a stream.

                Start the members that are away, and wait until streams are whole; or bring the server back under a
                new name (`replacements` of its site).""", facts.version);
    }

    /** Such a server answers, so it is not silent, but it holds nothing. As a member again it gets its replicas. */
    Stream<Refusal> removedWhileRunning() {
        List<ServerName> expected = purpose == FALLBACK ? facts.declared() : coming.names();
        List<ServerName> off =
                facts.findRunning(s -> s.jetstream() == ServerState.JetStream.DISABLED && expected.contains(s.name()));
        String next = purpose == FALLBACK
                ? "Make it a member again: " + command("readmit", off) + ". Or stop it, then plan again."
                : "Stop it, and bring it back under a new name: raise `replacements` of the site.";
        return refuse(!off.isEmpty(), Reason.NOT_BACK, """
                %s answers with its JetStream off, like a server that was removed.

                %s""", off, next);
    }

    String giveUp() {
        boolean whole = facts.metaMembers.containsAll(facts.declaredVotersInSite());
        return "Give the site up first: " + site("--lost")
                + (whole ? "; or, if it was only away, " + site("--away") : "") + ".";
    }
}
