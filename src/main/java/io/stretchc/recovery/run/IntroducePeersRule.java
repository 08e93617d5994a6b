package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Sends the unchanged configuration after a scale-up, if a replica counts only the former peers. A new replica replays
 * those from the Raft log. If it got to lead, it would announce them, and so drop itself from the group (up to 2.14).
 */
final class IntroducePeersRule extends ProbingRepairRule<GroupOwner> {
    private final List<Wait> waits;
    private final Predicate<ReplicaGroup> isInScope;

    /** The streams that were scaled, and whose new replicas have replayed the log. */
    private final Set<StreamId> replicated = new LinkedHashSet<>();

    /** A step that awaits the replicas of a stream, and the test of whether they have arrived. */
    private record Wait(StreamId stream, StepId step, boolean followsScaling, Predicate<ClusterSnapshot> isOver) {}

    private IntroducePeersRule(ApplySession session, Step step, List<Wait> waits, Predicate<ReplicaGroup> isInScope) {
        super(session, step, RepairKind.RESEND_STREAM_CONFIG);
        this.waits = waits;
        this.isInScope = isInScope;
    }

    /** Later steps can cause an election, so a step that awaits a stream does not leave it to the verification. */
    static IntroducePeersRule forWait(ApplySession session, Step step, StreamId stream, StepConditions conditions) {
        var wait = new Wait(stream, step.id(), followsScaling(session, step, stream), conditions::postconditionsHold);
        return new IntroducePeersRule(session, step, List.of(wait), ReplicaGroup::isOfStream);
    }

    /** Also checks the consumers (2.10.27), which takes a report on all groups of an account. */
    static IntroducePeersRule forVerification(ApplySession session, Step verification) {
        var waits = new ArrayList<Wait>();
        for (Step step : session.plan().steps()) {
            StreamId stream = step.action().stream();
            if (stream != null
                    && step.action().awaitsReplication()
                    && session.plan().hasCredentialsFor(stream)) {
                waits.add(new Wait(
                        stream,
                        step.id(),
                        followsScaling(session, step, stream),
                        snapshot -> isCopied(stream, step, snapshot)));
            }
        }
        return new IntroducePeersRule(session, verification, waits, group -> true);
    }

    private static boolean followsScaling(ApplySession session, Step wait, StreamId stream) {
        return session.plan().steps().stream()
                .takeWhile(step -> !step.id().equals(wait.id()))
                .map(Step::action)
                .filter(action -> stream.equals(action.stream()))
                .reduce((earlier, later) -> later)
                .filter(action -> action.is(CHANGES_REPLICAS)
                        && action.configuredReplicas().isPresent())
                .isPresent();
    }

    private static boolean isCopied(StreamId stream, Step wait, ClusterSnapshot snapshot) {
        return stream.in(snapshot)
                .map(state -> MovingStream.of(state, wait, snapshot))
                .filter(state -> state.isSettled() && state.isCopied())
                .isPresent();
    }

    @Override
    boolean hasMoreToCheck(ClusterSnapshot snapshot) {
        return replicated.addAll(waits.stream()
                .filter(wait -> !replicated.contains(wait.stream()) && wasScaled(wait))
                .filter(wait -> wait.isOver().test(snapshot))
                .map(Wait::stream)
                .toList());
    }

    private boolean wasScaled(Wait wait) {
        return wait.followsScaling()
                || session.progress.hasRepair(wait.step(), RepairKind.RESCALE_STREAM)
                || session.progress.hasRepair(wait.step(), RepairKind.FINISH_MOVE);
    }

    @Override
    List<GroupOwner> findDamage(ClusterSnapshot snapshot) throws QueryFault {
        List<ReplicaGroup> groups = replicated.stream()
                .flatMap(stream -> stream.in(snapshot).stream())
                .filter(stream -> stream.members().size() == stream.config().replicas())
                .flatMap(ReplicaGroup::allOf)
                .filter(isInScope)
                .toList();
        return session.setup.cluster().findUndercountedGroups(groups, snapshot).stream()
                .map(group -> new GroupOwner(StreamId.of(group.stream()), group.consumer()))
                .toList();
    }

    @Override
    void repair(GroupOwner owner, ClusterSnapshot snapshot) throws QueryFault {
        owner.resendConfig(session.setup.cluster(), snapshot);
    }

    @Override
    String describe(List<GroupOwner> owners) {
        return Messages.format(
                "An election could drop a new replica: %s [has|have] one that counts only the former peers.",
                owners.stream().map(GroupOwner::path).toList());
    }

    @Override
    String describeRepair() {
        return "Resending the configuration, which names all peers.";
    }

    @Override
    String describeRemedy() {
        return "Any update by the owner corrects that.";
    }
}
