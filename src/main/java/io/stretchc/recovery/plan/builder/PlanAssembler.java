package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Copy;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes a plan: its steps have consequences for copies, leaders and what is lost. */
record PlanAssembler(PlanningContext facts, PlanBuilder steps) {
    /** A plan of these steps, with the loss report in order. */
    Plan plan(Scenario scenario, Strategy strategy, Collection<LossEntry> losses, List<String> warnings) {
        var copying = new CopyingStreams(facts.snapshot);
        resumeCopying(copying);
        leadAtHome();
        var all = new ArrayList<>(UnknownVersions.warnings(facts, steps.all()));
        all.addAll(warnings);
        if (!scenario.recovers()) { // which is refused then
            all.addAll(tight());
        }
        all.addAll(forgotten());
        all.addAll(leftOut());
        derivedStandbys().ifPresent(all::add);
        var consumers = new ConsumerLosses(facts, scenario, steps.all());
        consumers.unlisted().forEach(all::add);
        long gigabytes = steps.moves.stream()
                        .mapToLong(m -> m.stream().replicas() * m.stream().bytes())
                        .sum()
                / 1_000_000_000;
        if (gigabytes > 0) {
            all.add(Messages.text("""
                    Moving streams copies up to %s GB between servers, which takes %s min at 100 MB/s.""", gigabytes, gigabytes / 6 + 1));
        }
        Repair.announced(steps.all()).ifPresent(all::add);
        return new Plan(
                scenario,
                facts.cluster().name(),
                facts.version,
                facts.input.source(),
                facts.input.fingerprint(),
                strategy,
                Stream.concat(losses.stream(), weaker(losses, scenario.lost() == null))
                        .map(l -> scenario.lost() != null && !scenario.givesUp() ? l : copying.left(l, facts.version))
                        .sorted(Comparator.comparing(LossEntry::account).thenComparing(LossEntry::stream))
                        .toList(),
                consumers.find(),
                steps.all().stream()
                        .filter(s -> s.risk() == Risk.IRREVERSIBLE)
                        .map(Step::id)
                        .findFirst()
                        .orElse(null),
                all,
                steps.all());
    }

    /** Streams whose members lack messages or that may end up in fewer sites, besides those that the loss report has already. */
    private Stream<LossEntry> weaker(Collection<LossEntry> losses, boolean sites) {
        Set<StreamId> told = losses.stream()
                .filter(l -> l.deleted() == null)
                .map(LossEntry::id)
                .collect(Collectors.toSet());
        var spread = new SiteSpread(facts);
        var end = new PlacementSearch(facts, steps.tags);
        return facts.streams(f -> !told.contains(f.id()))
                .flatMap(f -> f
                        .orphanedReplica()
                        .map(c -> LossReport.stray(f, c))
                        .or(() -> sites && steps.changes(f) ? spread.fewer(f, steps, end) : Optional.empty())
                        .stream());
    }

    /** Says where the standby servers will run that the plan starts although the topology does not declare them. */
    private Optional<String> derivedStandbys() {
        List<String> places = facts.cluster().reserves().stream()
                .filter(ServerModel::derived)
                .filter(standby -> steps.all().stream()
                        .map(Step::action)
                        .anyMatch(a ->
                                a.role() == standby.role() && standby.name().equals(a.starts())))
                .map(standby -> Messages.text(
                        "%s `%s` at %s (route port %s)",
                        standby.role().title(),
                        standby.name(),
                        standby.client(),
                        standby.route().port()))
                .toList();
        return places.isEmpty() ? Optional.empty() : Optional.of(Messages.text("""
                This plan starts standby servers that the topology does not declare: %s. `apply` writes their
                configurations. Check that these ports are free and open, and that the host has any certificates and
                variables that they need.""", String.join(", ", places)));
    }

    /** Streams with sources that are scaled to one replica where the release does not finish what it is copying. */
    private List<String> leftOut() {
        boolean all = ServerFact.COPYING_SURVIVES_SHRINKING.isTrueFor(facts.version);
        return facts.streams(f -> !all && f.leader() != null && steps.shrinks(f))
                .filter(f -> !CopyingStreams.sources(f.stream()).isEmpty())
                .map(f -> Messages.text("""
                        `%s` takes messages from other streams. While it is scaled to one replica, nats-server %s can leave out
                        some that arrive just then, for good. To copy all, let no client write to its sources during that
                        step.""", f.name(), facts.version))
                .toList();
    }

    /** Streams that lose their messages with a restart, unless an earlier step gives them more copies or other servers. */
    private List<String> forgotten() {
        return facts.streams(f -> !steps.restarted.isEmpty() && !steps.moved(f.id()))
                .flatMap(f -> f.stream().onlyInMemory().stream()
                        .filter(c -> steps.restarted.contains(c.server()))
                        .map(c -> Messages.text("""
                                This plan restarts `%s`. Only that server has the messages of %s, and it has them in memory: %s
                                [message is|messages are] lost. To keep them, run `nats stream edit --replicas=3 %s`, then make a
                                new plan.""", c.server(), f.id(), c.messages(), ShellWord.of(f.name()))))
                .toList();
    }

    /** Moves that may find no room. Other streams may leave these servers before, so this is no reason to refuse. */
    private List<String> tight() {
        var room = new MoveCapacity(facts, new PlacementSearch(facts));
        return steps.moves.stream()
                .flatMap(m -> room.move(m.stream(), m.tags()))
                .map(r -> r.sentence() + " Make room first, or the step may fail.")
                .toList();
    }

    /** Adds a step after the last wait for each moved stream that others copy from. A stream of one replica has no other leader. */
    private void resumeCopying(CopyingStreams copying) {
        var waits = new HashMap<StreamId, Step>();
        for (Step s : steps.all()) {
            StreamId stream = s.action().stream();
            if (stream != null && s.action().is(WAITS) && !copying.of(stream).isEmpty() && steps.moved(stream)) {
                waits.put(stream, s);
            }
        }
        steps.follow(s -> {
            StreamId stream = s.action().stream();
            if (stream == null || !s.equals(waits.get(stream))) {
                return;
            }
            List<String> copies = copying.of(stream).stream()
                    .filter(c -> c.config().replicas() > 1)
                    .map(StreamState::name)
                    .toList();
            if (!copies.isEmpty()) {
                steps.resumeCopying(stream, copies, s.after())
                        .because(
                                "These streams copy from it. Their leaders would notice only after up to 19 s that it has moved; new leaders ask it at once.");
            }
        });
    }

    /**
     * Brings leaders that step down for the sake of copying back to their preferred site, unless their stream changes. They move
     * after everything that could undo it.
     */
    private void leadAtHome() {
        var homes = new PlacementSearch(facts);
        var changed = new HashSet<StreamId>();
        var leaving = new HashSet<ServerName>();
        Step last = null;
        for (Step s : steps.all()) {
            Action action = s.action();
            if (action.stream() != null
                    && (action.is(MOVES_LEADER) || action.is(CHANGES_REPLICAS) || action.leavesStream() != null)) {
                changed.add(action.stream());
            }
            if (action.leavesMetaGroup() != null && action.leavesMetaGroup().name() != null) {
                leaving.add(action.leavesMetaGroup().name());
            }
            last = action.is(DISTURBS_LEADERS) || (last != null && action.is(WAITS) && action.stream() != null)
                    ? s
                    : last;
        }
        List<StreamState> copying = steps.all().stream()
                .flatMap(s -> s.action().copyingStreams().stream())
                .filter(changed::add)
                .flatMap(copy -> copy.in(facts.snapshot).stream())
                .toList();
        Step end = last;
        steps.follow(s -> (s.equals(end) ? copying : List.<StreamState>of()).forEach(stream -> {
            List<ServerName> members =
                    stream.now().copies().stream().map(Copy::server).toList();
            List<ServerName> home = Lists.without(homes.atHome(stream, members), leaving);
            if (!home.isEmpty() && home.size() < members.size()) {
                steps.moveStreamLeader(StreamId.of(stream), home).because("Its placement prefers this site.");
            }
        }));
    }
}
