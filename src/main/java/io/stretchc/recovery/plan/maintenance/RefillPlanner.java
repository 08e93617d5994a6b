package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Copy;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ServerCondition.Silent;
import io.stretchc.recovery.steps.StreamCondition.CopyHeld;
import io.stretchc.recovery.steps.StreamCondition.StreamLed;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Plans how the fullest copy of a stream leads again. A leader never takes messages from a follower, so the members with shorter copies stop together, and start with empty stores: the server with the messages then wins the election, and fills them (2.12.15, within 3 s).
 */
public final class RefillPlanner extends AbstractScenarioPlanner {
    private final List<StreamAssessment> streams;
    private final NavigableSet<ServerName> emptied = new TreeSet<>();

    public RefillPlanner(PlanningContext facts, Scenario scenario) {
        super(facts, scenario, ReturningServers.NONE, facts.hostTags());
        streams = facts.streams(s -> s.stream().ahead().isPresent()).toList();
        streams.forEach(s -> s.peers().stream()
                .filter(n -> facts.isReachable(n) && last(s, n) < s.lastSequence())
                .forEach(emptied::add));
    }

    public static ServerName fullest(StreamAssessment stream) {
        return stream.stream().ahead().orElseThrow().server();
    }

    private static long last(StreamAssessment stream, ServerName server) {
        return stream.stream().copy(server).map(Copy::lastSequence).orElse(0L);
    }

    @Override
    public void decide() {
        if (!streams.isEmpty()) {
            quorum();
            onlyThere();
        }
    }

    @Override
    public PlanResult way() {
        if (streams.isEmpty()) {
            return new PlanResult.NothingToDo("No stream is led by a copy that lacks messages which another copy has.");
        }
        List<ServerName> stay = Lists.without(facts.reachableServers.keySet(), emptied);
        steps.census(stay);
        steps.copyStores(
                streams.stream().map(RefillPlanner::fullest).distinct().sorted().toList());
        steps.moveMetaLeader(
                        facts.preferredLeaders(stay.stream()
                                .filter(facts.reachableMembers()::contains)
                                .toList()),
                        "lead-meta")
                .because("A server that is stopped must not lead.");
        stops(stay);
        starts();
        await(
                streams.stream(),
                "Its fullest copy leads again, and fills the others. The sequence is compared, since empty members answer as"
                        + " well.");
        streams.stream()
                .filter(s -> !homes.atHome(s.stream(), s.peers()).contains(fullest(s)))
                .forEach(this::leaderHome);
        steps.verify(null).because("The invariants must hold in a cluster whose leaders have all messages.");
        streams.forEach(s -> losses.add(loss(s)));
        warnings();
        return planned(new Strategy(
                null,
                "A leader never takes messages from a follower. So " + Messages.all(emptied)
                        + " stop together and come back empty, and only a server with the messages can lead."));
    }

    /** The emptiest first: while another copy is blank, none with messages may stop. */
    private void stops(List<ServerName> stay) {
        var held = new ArrayList<Condition>(List.of(new MetaLed(), new MetaLeaderAmong(stay), new Answering(stay)));
        streams.forEach(s -> held.add(new CopyHeld(s.id(), fullest(s), s.lastSequence())));
        emptied.stream()
                .sorted(Comparator.comparing((ServerName n) ->
                                streams.stream().mapToLong(s -> last(s, n)).sum())
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(n -> steps.stopForNow(n, facts.roleOf(n), held)
                        .because("It has less than another copy. All servers with such a copy must be stopped at the"
                                + " same time: one that runs on would go on leading. It starts again below."));
    }

    private void starts() {
        var waiting = new TreeSet<>(emptied);
        boolean first = true;
        for (ServerName name : emptied) {
            var before = new ArrayList<Condition>(List.of(new MetaLed(), new Silent(List.copyOf(waiting))));
            if (!first && !ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(facts.version)) {
                // up to 2.11 two empty members are enough to elect one of them
                streams.forEach(s -> before.add(new StreamLed(s.id(), List.of(fullest(s)))));
            }
            waiting.remove(name);
            first = false;
            steps.start(model(name), true, before, false, Risk.IRREVERSIBLE)
                    .because("It gets all its streams from the servers that went on.");
        }
    }

    private ServerModel model(ServerName name) {
        return facts.cluster()
                .all()
                .filter(m -> m.name().equals(name) && m.role() == facts.roleOf(name))
                .findFirst()
                .orElseThrow();
    }

    private LossEntry loss(StreamAssessment of) {
        Copy leading = of.stream().copy(of.leader()).orElseThrow();
        List<ServerName> held =
                of.holders().stream().filter(n -> last(of, n) > 0).toList();
        String lost = leading.messages() == 0
                ? "The present leader has no message."
                : Messages.text("""
                What `%s` acknowledged since it leads is lost: it has %s messages up to sequence %s. Save them first with
                `stretchc backup`.""", leading.server(), leading.messages(), leading.lastSequence());
        String stays = "%s has it up to sequence %s, and all of that stays. %s";
        var fate = LossEntry.Fate.of(held.size(), of.stream().members().size());
        return LossReport.entry(of, fate, held, stays.formatted(Messages.of(fullest(of)), of.lastSequence(), lost));
    }

    private void warnings() {
        commonWarnings(List.of());
        warn("""
                Stop the writers of %s until the plan is done: what the present leader still acknowledges is discarded.""", streams.stream().map(StreamAssessment::name).toList());
        warn("""
                Consumers may have lost their positions with the disks that came back empty. They then deliver messages again
                that clients have acknowledged.""");
    }

    private void quorum() {
        int left = facts.countVotes(Lists.without(facts.reachableMembers(), emptied));
        int size = facts.snapshot.meta().size();
        refuse(left < Quorum.of(size) || facts.leader() == null, Reason.SURVIVORS_MISSING, """
                %s must stop together, and without them %s of %s members of the meta group are left, which is no
                majority.

                Start the members that do not answer first.""", emptied, left, size);
    }

    /** Servers come back empty, so nothing may be on them alone. */
    private void onlyThere() {
        List<String> only = facts.snapshot.streams().stream()
                .filter(s -> most(s, true) > most(s, false))
                .map(s -> StreamId.of(s).path())
                .toList();
        refuse(!only.isEmpty(), Reason.SURVIVORS_MISSING, """
                %s must come back empty, and no other server has all messages of %s.

                Save [it|them] with `stretchc backup`, delete [it|them], plan again, and restore afterwards with `stretchc
                restore-stream`.""", emptied, only);
    }

    private long most(StreamState stream, boolean there) {
        return stream.now().copies().stream()
                .filter(c -> emptied.contains(c.server()) == there)
                .mapToLong(Copy::lastSequence)
                .max()
                .orElse(0);
    }
}
