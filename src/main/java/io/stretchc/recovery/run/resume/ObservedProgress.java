package io.stretchc.recovery.run.resume;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.EndCheck;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.resume.StepEffect.ServerSubject;
import io.stretchc.recovery.run.resume.StepEffect.Subject;
import io.stretchc.recovery.run.schedule.ParallelGroup;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.Trait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reconstructs how far a plan was applied when its journal is gone, as on a fresh pipeline runner.
 *
 * <ol>
 *   <li>Find the evidence: visible {@link StepEffect effects} that did not exist when the plan was created.
 *   <li>Find the earliest position in the plan that includes all evidence, and at which the last effect on every server
 *       and stream is visible. The steps before it are done.
 *   <li>If the next change restarts a server and that server is down, the run was killed during the restart.
 * </ol>
 *
 * <p>If no position fits, somebody else changed the cluster, and nothing is reconstructed. The step at the position is
 * recorded as called but not done, so that the engine still waits for its postconditions.
 */
public final class ObservedProgress {
    private static final String DETAIL = "observed in the cluster; the journal of that run is missing";
    private static final String UNCONFIRMED =
            "The server has restarted, but its configuration cannot be confirmed. It will be restarted again.";

    private final ClusterSnapshot snapshot;
    private final List<ParallelGroup> groups;
    private final List<ServerName> votersBefore;
    private final Map<StepId, StepEffect> effects = new HashMap<>();
    private final Set<StepId> visible = new HashSet<>();
    private final Set<StepId> evidence = new HashSet<>();
    private final List<StepId> unconfirmedRestarts = new ArrayList<>();

    /** The steps that an earlier run finished, and those that it had only begun. */
    private record Position(List<Step> done, List<Step> begun) {}

    private ObservedProgress(Plan plan, ClusterModel cluster, ClusterSnapshot snapshot, EndCheck configurations) {
        this.snapshot = snapshot;
        this.groups = ParallelGroup.partition(plan.steps());
        var servers = new MembershipView(cluster, snapshot);
        votersBefore = plan.steps().stream()
                .filter(step -> step.action().is(Trait.CHECKS_REACHABILITY))
                .flatMap(step -> step.after().stream())
                .flatMap(condition -> condition.reachableServers().stream())
                .toList();
        var earlier = new HashMap<Subject, List<StepEffect>>();
        for (Step step : plan.steps()) {
            StepEffect.of(step).ifPresent(effect -> {
                List<StepEffect> before = earlier.computeIfAbsent(effect.subject(), key -> new ArrayList<>());
                effects.put(step.id(), effect);
                if (effect.isVisible(snapshot, servers, configurations)) {
                    visible.add(step.id());
                    if (isUnconfirmedRestart(step.action(), configurations)) {
                        unconfirmedRestarts.add(step.id());
                    } else if (isNew(effect, before)) {
                        evidence.add(step.id());
                    }
                }
                before.add(effect);
            });
        }
    }

    /** The journal entries that stand for the lost ones; empty if the cluster shows no earlier run of the plan. */
    public static List<Entry> reconstruct(
            Plan plan, ClusterModel cluster, ClusterSnapshot snapshot, EndCheck configurations, Instant now) {
        var progress = new ObservedProgress(plan, cluster, snapshot, configurations);
        return progress.findInterruptedRestart()
                .or(progress::findEarliestPosition)
                .map(position -> progress.toEntries(position, now))
                .orElseGet(() -> progress.unconfirmedRestarts.stream()
                        .<Entry>map(step -> new Entry.Note(now, step, UNCONFIRMED))
                        .toList());
    }

    /** A server may have restarted for another reason, so without a matching digest its restart is no evidence. */
    private boolean isUnconfirmedRestart(Action action, EndCheck configurations) {
        ServerName server = action.restartedServer();
        return server != null && action.is(Trait.CONFIGURES_SERVER) && !configurations.confirms(server, snapshot);
    }

    /**
     * Returns whether an effect cannot have been visible before the plan. A later step may restore an original value.
     */
    private boolean isNew(StepEffect effect, List<StepEffect> earlier) {
        Action action = effect.step().action();
        if (action.startedServer() != null) {
            boolean replacesStandIn =
                    !effect.isAboutStandIn() && earlier.stream().anyMatch(StepEffect::isAboutStandIn);
            return replacesStandIn || (earlier.isEmpty() && !votersBefore.contains(action.startedServer()));
        }
        return !isReload(action)
                && (earlier.isEmpty() || action.restartedServer() != null || scalesToNewNumber(action, earlier));
    }

    /** Returns whether a stream that is scaled several times gets a number of replicas that it has not had yet. */
    private static boolean scalesToNewNumber(Action action, List<StepEffect> earlier) {
        return action.configuredReplicas().stream()
                .mapToObj(String::valueOf)
                .anyMatch(replicas -> earlier.stream()
                        .map(effect -> effect.step().previousValue())
                        .allMatch(previous -> previous != null && !previous.equals(replicas)));
    }

    /** A server may have reloaded for another reason, such as a new certificate, so a reload is repeated. */
    private static boolean isReload(Action action) {
        return action.is(Trait.CONFIGURES_SERVER) && action.restartedServer() == null;
    }

    private Optional<Position> findInterruptedRestart() {
        for (int group = lastGroupWithEvidence() + 1; group < groups.size(); group++) {
            Step step = groups.get(group).chains().get(0).get(0);
            ServerName server = step.action().restartedServer();
            if (server != null && snapshot.server(server).isEmpty() && !PlanGoal.isRestartOfStrandedServer(step)) {
                Map<Subject, StepEffect> expected = lastEffects(stepsBefore(group));
                expected.remove(new ServerSubject(server.peerId()));
                return areVisible(expected) && !wasRemoved(server)
                        ? Optional.of(new Position(stepsBefore(group), List.of(step)))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** A server that was removed from the meta group since the plan was created must not start on its old store. */
    private boolean wasRemoved(ServerName server) {
        return votersBefore.contains(server)
                && !snapshot.hasNoMetaGroup()
                && !snapshot.meta().mayHaveMember(server);
    }

    private Optional<Position> findEarliestPosition() {
        if (evidence.isEmpty()) {
            return Optional.empty();
        }
        for (int group = lastGroupWithEvidence(); group < groups.size(); group++) {
            var done = new ArrayList<>(stepsBefore(group));
            var begun = new ArrayList<Step>();
            Map<Subject, StepEffect> expected = lastEffects(done);
            for (List<Step> chain : groups.get(group).chains()) {
                List<Step> applied = appliedPart(chain, expected);
                expected.putAll(lastEffects(applied));
                if (!applied.isEmpty()) {
                    done.addAll(applied.subList(0, applied.size() - 1));
                    begun.add(applied.get(applied.size() - 1));
                }
            }
            if (areVisible(expected)) {
                begun.addAll(recreationsUnderWay(group, done, begun));
                return Optional.of(new Position(done, begun));
            }
        }
        return Optional.empty();
    }

    /**
     * The next steps, if they delete and create streams. A stream that was just created is not listed at once, and the
     * engine waits for it only if the step counts as called.
     */
    private List<Step> recreationsUnderWay(int group, List<Step> done, List<Step> begun) {
        Stream<ParallelGroup> next = groups.stream()
                .skip(group + 1L)
                .filter(later -> steps(later).anyMatch(step -> effects.containsKey(step.id())))
                .limit(1);
        return Stream.concat(Stream.of(groups.get(group)), next)
                .flatMap(ObservedProgress::steps)
                .filter(step ->
                        step.action().is(Trait.RECREATES_STREAM) && !done.contains(step) && !begun.contains(step))
                .toList();
    }

    /** The shortest beginning of a chain that includes its evidence and explains the state of its subjects. */
    private List<Step> appliedPart(List<Step> chain, Map<Subject, StepEffect> beforeChain) {
        int length = chain.size();
        while (length > 0 && !evidence.contains(chain.get(length - 1).id())) {
            length--;
        }
        for (; length < chain.size(); length++) {
            Map<Subject, StepEffect> expected = lastEffects(chain.subList(0, length));
            lastEffects(chain).keySet().stream()
                    .filter(beforeChain::containsKey)
                    .forEach(subject -> expected.putIfAbsent(subject, beforeChain.get(subject)));
            if (areVisible(expected)) {
                break;
            }
        }
        return chain.subList(0, length);
    }

    private int lastGroupWithEvidence() {
        int group = groups.size() - 1;
        while (group >= 0 && steps(groups.get(group)).noneMatch(step -> evidence.contains(step.id()))) {
            group--;
        }
        return group;
    }

    private List<Step> stepsBefore(int group) {
        return groups.subList(0, group).stream()
                .flatMap(ObservedProgress::steps)
                .toList();
    }

    private static Stream<Step> steps(ParallelGroup group) {
        return group.chains().stream().flatMap(List::stream);
    }

    private Map<Subject, StepEffect> lastEffects(List<Step> steps) {
        var last = new HashMap<Subject, StepEffect>();
        steps.stream()
                .flatMap(step -> Stream.ofNullable(effects.get(step.id())))
                .forEach(effect -> last.put(effect.subject(), effect));
        return last;
    }

    private boolean areVisible(Map<Subject, StepEffect> expected) {
        return expected.values().stream()
                .allMatch(effect -> visible.contains(effect.step().id()));
    }

    /** Returns whether a step is applied again, because the cluster cannot prove it and no later step builds on it. */
    private boolean isRepeated(Step step, Map<Subject, StepEffect> lastEffects) {
        StepEffect effect = effects.get(step.id());
        boolean isLastEffect = effect != null && effect.equals(lastEffects.get(effect.subject()));
        return step.action().changesOnlyHosts()
                || mayNotHaveRebooted(step)
                || (isReload(step.action()) && isLastEffect);
    }

    /**
     * A restart looks like a reboot, so the host is asked. That would wait for ever while the plan has left the servers
     * of a later host down, which shows that it has come that far.
     */
    private boolean mayNotHaveRebooted(Step step) {
        return !step.action().rebootedServers().isEmpty()
                && votersBefore.stream()
                        .allMatch(server -> snapshot.server(server).isPresent());
    }

    private List<Entry> toEntries(Position position, Instant now) {
        var entries = new ArrayList<Entry>();
        List<Step> applied = Stream.concat(position.done().stream(), position.begun().stream())
                .toList();
        Map<Subject, StepEffect> lastEffects = lastEffects(applied);
        applied.stream()
                .filter(step -> effects.containsKey(step.id()) && !step.action().is(Trait.WAITS))
                .forEach(step -> entries.add(new Entry.Call(now, step.id(), DETAIL)));
        position.done().stream()
                .filter(step -> !isRepeated(step, lastEffects))
                .forEach(step -> entries.add(new Entry.Done(now, step.id(), 0, Entry.How.HELD)));
        return entries;
    }
}
