package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.failover.TemporaryTagAllocator;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Plans how another server takes the role of one that is gone for good: a new one that the topology keeps ready, or a running one that is given its tags. The other server is a member first, then streams get their replicas, then the dead server is removed: with a server that joined after the removal, streams of 2.10.27 kept a peer of unknown name. Removing first is only for a lost quorum (2.15).
 */
public final class ReplacePlanner extends AbstractScenarioPlanner {
    private final ServerName dead;
    private final @Nullable ServerName wanted;
    private final List<StreamAssessment> streams;
    private final SiteSpread spread;
    private @Nullable ServerModel by;
    /** The tags of the dead server that the other one is given. */
    private List<String> role = List.of();

    public ReplacePlanner(PlanningContext facts, Scenario.Replace scenario) {
        super(facts, scenario, ReturningServers.NONE, facts.hostTags());
        dead = scenario.server();
        wanted = scenario.by();
        spread = new SiteSpread(facts);
        streams = facts.streams(
                        f -> f.stream().members().isEmpty() || f.stream().on(dead))
                .toList();
    }

    @Override
    public void decide() {
        ServerModel model = facts.model(dead)
                .filter(m -> m.role() != Role.ARBITER && m.votes())
                .orElse(null);
        if (model == null) {
            refuse(Reason.UNKNOWN_SERVER, """
                    The topology has no server `%s` that takes part in JetStream.

                    Name one of %s.""", dead, facts.declared());
            return;
        }
        refuse(facts.runs(dead), Reason.LOST_ANSWERS, """
                `%s` answers, so it is not gone.

                Stop it first if it is to be replaced; `stretchc status` shows its state.""", dead);
        streamsAllowIt();
        ServerModel other = wanted == null ? reserve() : named(wanted);
        if (other != null && refusals.isEmpty()) {
            by = other;
            boolean comes = other.role() == Role.REPLACEMENT && !facts.isReachable(other.name());
            role = comes
                    ? List.of()
                    : model.tags().stream().filter(facts::isAssignableTag).toList();
            natives.put(other.name(), Lists.with(facts.tagsOf(other.name()), role));
            streams.forEach(f -> place(f, other));
        }
    }

    @Override
    public PlanResult way() {
        ServerModel other = Objects.requireNonNull(by);
        steps.census(List.of(), List.of(dead), facts.survivors);
        joins(other);
        var all = new TreeSet<>(facts.reachableMembers());
        all.add(other.name());
        steps.awaitMembers(all)
                .because("No replica is placed and no server is removed before all are current members.");
        streams.forEach(f -> change.replace(
                f,
                List.of(dead),
                "not needed: the other replicas hold everything",
                "Its replica on " + Messages.of(dead)
                        + " is gone. The others have all messages, and another server with its tags takes its place."));
        if (facts.metaMembers.contains(dead)) {
            steps.remove(dead, false, List.of(new Answering(List.of(other.name())), new MetaCurrent(List.copyOf(all))))
                    .because("No stream counts it any more. After the removal its name cannot come back for five"
                            + " minutes; up to 2.10.27 and 2.11.1, for as long as the members run.");
        }
        warn("""
                Never start `%s` again: its store is outdated, and a removed name is not admitted. Delete its store before its
                host is used for another server.""", dead);
        if (other.role() == Role.REPLACEMENT) {
            warn("Afterwards, update the topology: increase `generation` of `%s` by one.", dead);
        } else {
            String given = role.isEmpty() ? "" : ", and give " + Messages.of(other.name()) + " " + Messages.all(role);
            warn("Afterwards, update the topology: take `%s` out%s.", dead, given);
        }
        return end(
                false, Messages.text("""
                        The meta group has a leader, `%s`: `%s` joins before `%s` is removed, and no quorum needs to be
                        forced.""", facts.leader(), other.name(), dead), Messages.text("""
                        `%s` has the role of `%s`, which is a member neither of the meta group nor of any
                        stream.""", other.name(), dead));
    }

    /** Refuses when a stream would lose its only copy, or what a silent majority acknowledged. */
    private void streamsAllowIt() {
        List<String> gone = names(StreamAssessment::hasNoSurvivor);
        List<String> cut = names(StreamAssessment::minority);
        refuse(!gone.isEmpty(), Reason.SURVIVORS_MISSING, """
                No server that answers has a copy of %s: without `%s` they would be lost.

                Start it once more if its store is left; or delete these streams, and restore them from a backup
                when it is replaced.""", gone, dead);
        refuse(!cut.isEmpty(), Reason.SURVIVORS_MISSING, """
                The majority of %s does not answer.

                Start another of their servers first. If there is none, `stretchc plan --lost %s` gives them new
                replicas, and says what may be lost.""", cut, ShellWord.of(dead.text()));
        List<String> wanting = names(f -> !f.hasNoSurvivor()
                && !f.minority()
                && f.stream().members().stream()
                        .anyMatch(m -> !m.is(dead) && (m.name() == null || !facts.isReachable(m.name()))));
        refuse(!wanting.isEmpty(), Reason.SURVIVORS_MISSING, """
                Another server with a replica of %s does not answer, so it would not be whole with `%s` replaced.

                Start that server first; or give these streams other servers first: `stretchc plan fallback`.""", wanting, dead);
    }

    private List<String> names(Predicate<StreamAssessment> which) {
        return streams.stream().filter(which).map(StreamAssessment::name).toList();
    }

    /** The replacement of that server that runs already, else the first one that was never a member. */
    private @Nullable ServerModel reserve() {
        ServerModel found = facts.cluster().replacements(dead.text()).stream()
                .filter(r -> !r.name().equals(dead))
                .filter(r -> facts.isReachable(r.name()) || !facts.metaMembers.contains(r.name()))
                .min(Comparator.comparing(r -> !facts.isReachable(r.name())))
                .orElse(null);
        refuse(found == null, Reason.RESERVES_MISSING, """
                The topology declares no replacement for `%s`.

                Give its site `replacements: 1` or more, and compile; or name a running server with `--by`.""", dead);
        return found;
    }

    private @Nullable ServerModel named(ServerName server) {
        Optional<ServerModel> model = facts.model(server)
                .filter(m ->
                        (m.role() == Role.SERVER || m.role() == Role.REPLACEMENT) && m.votes() && !server.equals(dead));
        if (model.isEmpty()) {
            refuse(Reason.UNKNOWN_SERVER, """
                    The topology has no other server or replacement `%s`.

                    Name a running server, or a replacement that the topology declares.""", server);
            return null;
        }
        if (model.get().role() == Role.SERVER && !facts.reachableMembers().contains(server)) {
            refuse(Reason.NOT_BACK, """
                    `%s` does not answer as a member of the meta group.

                    Start it first, or name another.""", server);
            return null;
        }
        return model.get();
    }

    /** Refuses when a stream of the dead server would find no place with the other server in its role. */
    private void place(StreamAssessment f, ServerModel other) {
        List<String> tags = f.tags();
        List<ServerName> live = Lists.without(f.peers(), List.of(dead));
        List<ServerName> candidates = homes.candidates(tags, live);
        List<ServerName> silent = facts.cluster().matching(tags).stream()
                .map(ServerModel::name)
                .filter(n -> !n.equals(dead) && !facts.isReachable(n) && !live.contains(n))
                .toList();
        if (!silent.isEmpty()) {
            refuse(Reason.SURVIVORS_MISSING, """
                    The %s could be given a replica on %s, which does not answer either.

                    Start it first: for the meta leader, a server that was killed counts as alive for 150 s and more.""", f.label(), silent);
        } else if (candidates.isEmpty()
                || spread.fewest(live, candidates, 1) < spread.sites(Lists.with(live, List.of(dead)))) {
            String why = candidates.isEmpty()
                    ? Messages.of(other.name()) + " cannot take a replica of it"
                    : "with " + Messages.of(other.name()) + " its replicas could end up in fewer sites";
            refuse(Reason.NOWHERE_TO_GO, """
                    The %s is placed at %s, and %s.

                    Name a server of the site `%s` with `--by`, or let the server be replaced under a new name.""", f.label(), tags, why, facts.siteOf(dead));
        }
    }

    private void joins(ServerModel other) {
        if (other.role() == Role.REPLACEMENT) {
            steps.start(other, true, List.of(new MetaLed()), true, Risk.SAFE)
                    .because("It has the tags of " + Messages.of(dead)
                            + ", starts empty under a name that was never removed, and joins"
                            + " the meta group by itself.");
        }
        List<String> lacks = TemporaryTagAllocator.lacking(facts.tagsOf(other.name()), role);
        if (!lacks.isEmpty()) {
            List<String> tags = TemporaryTagAllocator.union(
                    TemporaryTagAllocator.union(other.tags(), facts.tagsOf(other.name())), role);
            steps.retag(other, tags, "give it the tags of the topology again, when no stream needs them")
                    .because("It is given " + Messages.all(lacks) + ", for the role of " + Messages.of(dead)
                            + ". Its own tags stay, and none of its replicas moves.");
        }
    }
}
