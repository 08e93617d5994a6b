package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.MAKES_ANEW;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.ConsumerLoss.Fate;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds what a plan does to consumers that are away: too few of their copies answer, or none, while their stream has survivors. A consumer can have fewer replicas than its stream. When its stream gets other servers, a consumer without a copy left is given new ones too, and starts anew; one with a copy left keeps its position (2.10.27, 2.12.15 and 2.15.3).
 *
 * <p>A consumer with one replica can also start anew when a server that runs leaves its stream: the meta leader then assigns it again (2.10.27 if it was on that server, 2.12.15 on any).
 */
final class ConsumerLosses {
    private final PlanningContext facts;
    private final boolean forGood;
    private final Set<String> alive = new HashSet<>();

    @SuppressWarnings("UnnecessaryLambda") // made once: there are thousands of streams
    private final Predicate<Member> lives = m -> alive.contains(m.peer());

    private final Set<StreamId> changed = new HashSet<>();
    private final Set<StreamId> left = new HashSet<>();
    private final Map<StreamId, Optional<Backup>> anew = new HashMap<>();
    private final Set<ServerName> removed = new HashSet<>();
    /** By what they depend on: thousands of streams have the same reason. */
    private final Map<List<Object>, String> reasons = new HashMap<>();

    ConsumerLosses(PlanningContext facts, Scenario scenario, List<Step> steps) {
        this.facts = facts;
        facts.reachableServers.values().forEach(s -> alive.add(s.peer()));
        forGood = scenario.recovers();
        for (Step step : steps) {
            Action action = step.action();
            StreamId stream = action.stream();
            if (stream != null && action.is(MAKES_ANEW)) {
                anew.put(stream, Optional.ofNullable(action.backup()));
            } else if (stream != null && (action.is(CHANGES_REPLICAS) || action.leavesStream() != null)) {
                changed.add(stream);
            }
            if (stream != null
                    && action.leavesStream() != null
                    && alive.contains(action.leavesStream().id())) {
                left.add(stream);
            }
            Peer leaves = action.leavesMetaGroup();
            if (leaves != null && leaves.name() != null) {
                removed.add(leaves.name());
            }
        }
    }

    List<ConsumerLoss> find() {
        return facts.snapshot.streams().stream()
                .filter(s -> s.members().stream().anyMatch(lives) || anew.containsKey(StreamId.of(s)))
                .flatMap(s -> find(s).stream())
                .toList();
    }

    /** Warns of consumers that only silent servers have: without the list of their account, nobody can name them. */
    Stream<String> unlisted() {
        List<String> streams = facts.streams(
                        f -> f.isDegraded() && !f.hasNoSurvivor() && (forGood || changed.contains(f.id())))
                .filter(f ->
                        facts.snapshot.gaps().stream().anyMatch(g -> g.subject().equals("account " + f.account())))
                .map(f -> f.id().path())
                .toList();
        return streams.isEmpty() ? Stream.of() : Stream.of(Messages.text("""
                        Nobody lists the consumers of %s now. Those whose copies are all on silent servers start anew by their
                        `deliver_policy`, although this plan does not name them. `stretchc.json` in a backup of the stream has
                        their positions.""", streams));
    }

    private List<ConsumerLoss> find(StreamState stream) {
        StreamId id = StreamId.of(stream);
        int replicas = stream.config().replicas();
        var losses = new ArrayList<ConsumerLoss>();
        List<ConsumerState> single = !left.contains(id) || replicas < 2
                ? List.of()
                : stream.consumers().stream()
                        .filter(c -> c.durable() && c.replicas() == 1 && !c.away(lives))
                        .toList();
        if (!single.isEmpty()) {
            String command = ShellWord.line(stream.name(), single.get(0).name());
            losses.add(loss(stream, single, Fate.LOST, Messages.text("""
                    A server leaves the stream, and a consumer with one replica can then start anew on another server: what was
                    acknowledged may be delivered again. To keep the position, first give it as many replicas as the stream has:
                    `nats consumer edit --replicas=%s %s`.""", replicas, command)));
        }
        var fates = new EnumMap<Fate, List<ConsumerState>>(Fate.class);
        for (ConsumerState c : stream.consumers()) {
            if (c.counts() && (anew.containsKey(id) || c.away(lives))) {
                fates.computeIfAbsent(fate(stream, c), f -> new ArrayList<>()).add(c);
            }
        }
        fates.forEach((fate, consumers) -> losses.add(loss(stream, consumers, fate, why(stream, consumers, fate))));
        return losses;
    }

    private ConsumerLoss loss(StreamState stream, List<ConsumerState> consumers, Fate fate, String why) {
        return new ConsumerLoss(
                stream.account(),
                stream.name(),
                consumers.stream().map(ConsumerState::name).toList(),
                fate,
                why);
    }

    private Fate fate(StreamState stream, ConsumerState consumer) {
        Optional<Backup> backup = anew.get(StreamId.of(stream));
        if (backup != null) {
            return backup.isPresent() ? Fate.GOES_BACK : Fate.LOST;
        }
        if (!forGood
                && !changed.contains(StreamId.of(stream))
                && silent(stream, consumer).stream().noneMatch(removed::contains)) {
            return Fate.WAITS;
        }
        return consumer.members().stream().anyMatch(lives) ? Fate.KEPT : Fate.LOST;
    }

    private String why(StreamState stream, List<ConsumerState> consumers, Fate fate) {
        var silent = new TreeSet<ServerName>();
        (fate == Fate.KEPT ? List.<ConsumerState>of() : consumers).forEach(c -> silent.addAll(silent(stream, c)));
        boolean gone = anew.containsKey(StreamId.of(stream));
        return reasons.computeIfAbsent(List.of(fate, gone, silent), k -> why(fate, gone, silent));
    }

    private String why(Fate fate, boolean gone, Set<ServerName> silent) {
        Object servers = silent.isEmpty() ? "the silent servers" : silent;
        return switch (fate) {
            case LOST -> {
                if (gone) {
                    yield "The stream is created anew, without them. Their applications must create them again, and delivery"
                            + " starts anew.";
                }
                String only = silent.isEmpty() ? "" : ", only one that does not (" + Messages.all(silent) + ")";
                String keep = forGood ? "" : Messages.text("""
                        To keep the position, do not apply this plan, and start %s instead.""", servers);
                yield Messages.text("""
                        No server that answers has a copy%s. With other servers, delivery starts anew by the `deliver_policy`: what
                        was acknowledged may be delivered again. %s""", only, keep).strip();
            }
            case KEPT ->
                "Too few copies answer to elect a leader, but one does and goes with the stream: delivery goes on from"
                        + " the position that it has, and what was acknowledged after that may be delivered again.";
            case GOES_BACK ->
                "They come back with the stream, at the positions in its backup: what was acknowledged later may be delivered"
                        + " again. Consumers that are younger than the backup are lost.";
            case WAITS -> Messages.text("""
                    The copies are away with %s. Nothing is delivered until %s [is|are] back; with the data that was there,
                    delivery then goes on from the position.""", servers, servers);
        };
    }

    /** The members that do not answer: of a consumer that no server reports, those of its stream. */
    private List<ServerName> silent(StreamState stream, ConsumerState consumer) {
        var silent = new ArrayList<ServerName>();
        for (Member member : consumer.unseen() ? stream.members() : consumer.members()) {
            if (member.name() != null && !lives.test(member)) {
                silent.add(member.name());
            }
        }
        return silent;
    }
}
