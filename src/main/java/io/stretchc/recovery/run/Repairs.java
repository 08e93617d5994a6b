package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a step does besides its call, where the cluster stays in a state that it does not leave by itself: see {@link Repair}. */
final class Repairs {
    /** How long a stream may be elected anew, some seconds for each election that its lost members had. */
    private static final long ELECTIONS = 600_000_000_000L;

    private final ApplySession run;
    private final Step step;
    private final CallTracker calls;
    private final ConditionTimer lasting;
    private final long begun;
    private final Set<Repair> made = EnumSet.noneOf(Repair.class);
    private final StepWatchdog watchdog;

    Repairs(ApplySession run, Step step, CallTracker calls, StepWatchdog watchdog) {
        this.run = run;
        this.step = step;
        this.calls = calls;
        this.lasting = new ConditionTimer(run.clock());
        this.watchdog = watchdog;
        begun = run.clock().nanos();
    }

    /**
     * Repairs what has lasted for too long.
     *
     * @param requests what can be asked of the cluster as it was seen
     * @param open what must hold before the step can begin, and does not
     */
    void look(ActionCalls requests, ClusterSnapshot seen, List<Condition> open) throws RecorderFault {
        repair(Repair.START_AGAIN, startAgain(requests, seen));
        repair(Repair.LEAD_ANEW, leadAnew(requests, seen, open));
        StreamId stream = step.action().awaitedReplicas() > 0 ? step.action().stream() : null;
        if (stream == null) {
            return;
        }
        boolean early = run.clock().nanos() - begun < ELECTIONS;
        Optional<Call> election =
                calls.isDue() && early ? requests.leaderCalls().reelectUnrecordedLeaders(stream) : Optional.empty();
        repair(Repair.ELECT_ANEW, election);
        repair(Repair.REFILL, calls.isDue() && election.isEmpty() ? refill(requests, stream, seen) : Optional.empty());
        repair(Repair.TELL_MEMBERS, calls.isDue() ? requests.tellMembers(stream) : Optional.empty());
        repair(
                Repair.LEAD_ELSEWHERE,
                calls.isDue() ? requests.leaderCalls().transferToNewPeers(stream) : Optional.empty());
        repair(Repair.LEAD_CONSUMER, calls.isDue() ? requests.leadConsumers(stream) : Optional.empty());
    }

    /** Repairs a state that has lasted for too long; empty if the cluster is not in it. */
    private void repair(Repair repair, Optional<Call> call) throws RecorderFault {
        if (lasting.hasLasted(repair, call.isPresent(), repair.after())) {
            lasting.reset(repair);
            if (repair == Repair.ELECT_ANEW) {
                watchdog.restartTimeout();
            }
            if (made.add(repair)) {
                run.note(step, repair.note());
            }
            calls.start(call.orElseThrow());
        }
    }

    /** The server of this step, or, while there is no meta leader, the arbiter that was to bring one, answers and does not join. */
    private Optional<Call> startAgain(ActionCalls requests, ClusterSnapshot seen) {
        Action action = step.action();
        boolean led = new MetaCondition.MetaLed().holds(seen);
        boolean arbiter =
                action.is(CONFIRMS_META_LEADER) && action.awaitedMembers().isEmpty();
        ServerName started = arbiter ? arbiter() : action.starts() == null ? action.restarts() : action.starts();
        boolean stuck = started != null
                && !made.contains(Repair.START_AGAIN)
                && !calls.isInFlight()
                && (arbiter ? !led : calls.hasCalled() && led && !new MetaCurrent(List.of(started)).holds(seen))
                && seen.server(started).isPresent();
        Role role = arbiter ? Role.ARBITER : Objects.requireNonNullElse(action.role(), Role.SERVER);
        return stuck ? new RestartServer(Objects.requireNonNull(started), role).accept(requests) : Optional.empty();
    }

    /** A replica of a stream for which this step waits gets nothing more from its leader. */
    private Optional<Call> leadAnew(ActionCalls requests, ClusterSnapshot seen, List<Condition> open) {
        return open.isEmpty()
                ? Optional.empty()
                : seen.streams().stream()
                        .filter(s ->
                                s.members().size() > 2 && s.members().stream().anyMatch(m -> !m.keepsUp()))
                        .filter(s -> open.stream().anyMatch(c -> c.concerns(StreamId.of(s))))
                        .filter(s -> s.members().stream()
                                .filter(m -> !m.keepsUp())
                                .flatMap(m -> s.copy(m.name()).stream())
                                .anyMatch(c -> lasting.hasLasted(c, true, StepWatchdog.REPLICATION_STALL_TIMEOUT)))
                        .findFirst()
                        .flatMap(s -> Optional.ofNullable(s.now().leader())
                                .map(l -> requests.leaderCalls().transferLeaderOff(s, l)));
    }

    /** The stream of this step lacks replicas, and all its members are well. Once it was scaled to these, it is scaled back. */
    private Optional<Call> refill(ActionCalls requests, StreamId id, ClusterSnapshot seen) throws RecorderFault {
        int wanted = step.action().awaitedReplicas();
        StreamState stream = id.in(seen).orElse(null);
        if (stream == null
                || step.action().away() > 0
                || stream.now().leader() == null
                || stream.members().size() >= wanted
                || !stream.members().stream()
                        .allMatch(m -> m.keepsUp()
                                && m.name() != null
                                && seen.server(m.name()).isPresent())) {
            return Optional.empty();
        }
        if (stream.config().replicas() < wanted) {
            calls.start(new ScaleStream(id, wanted).accept(requests).orElseThrow());
            return Optional.empty();
        }
        return new ScaleStream(id, stream.members().size()).accept(requests);
    }

    private @Nullable ServerName arbiter() {
        return run.plan().steps().stream()
                .map(Step::action)
                .filter(a -> a.role() == Role.ARBITER && a.starts() != null)
                .findFirst()
                .map(Action::starts)
                .orElse(null);
    }
}
