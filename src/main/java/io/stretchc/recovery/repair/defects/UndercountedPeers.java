package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.Probes.NoAnswerException;
import io.stretchc.recovery.repair.ProbingDetector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * After a scale-up, a new replica counts only the former peers, which it has replayed from the Raft log. If it got to lead,
 * it would announce them, and so drop itself from the group (up to 2.14).
 *
 * <p>Later steps can cause an election, so a step that awaits a stream does not leave this to the verification. That also
 * checks the consumers (2.10.27), which takes a report on all groups of an account, and the groups that their owners have
 * scaled up, because {@code verify} reports those.
 */
final class UndercountedPeers extends Defect {
    private static final String CAUSE = "a replica counts too few peers, so an election could drop one";

    UndercountedPeers() {
        super("resend_stream_config", Treatments.RESEND, Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isWait(plan, step) || Scopes.isVerification(step);
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    @Override
    public List<Symptom> examine(Examination examination) {
        return examination.undercounted().stream()
                .map(group -> {
                    ResendConfig remedy = remedyFor(group);
                    String owner = group.isOfStream() ? "the stream" : "consumer " + Messages.quote(group.consumer());
                    String text = "An election could drop a replica of " + owner
                            + ": one counts only the peers from before a scale-up.";
                    return new Symptom(remedy.stream(), group.consumer(), Invariant.IV105, text, List.of(remedy));
                })
                .toList();
    }

    private static ResendConfig remedyFor(ReplicaGroup group) {
        return new ResendConfig(StreamId.of(group.stream()), group.consumer());
    }

    /** A step that awaits the replicas of a stream. */
    private record Wait(Step step, StreamId stream, boolean followsScaling) {
        static Wait of(Plan plan, Step wait) {
            StreamId stream = Objects.requireNonNull(wait.action().stream());
            boolean followsScaling = plan.steps().stream()
                    .takeWhile(step -> !step.id().equals(wait.id()))
                    .map(Step::action)
                    .filter(action -> stream.equals(action.stream()))
                    .reduce((earlier, later) -> later)
                    .filter(action -> action.is(Trait.CHANGES_REPLICAS)
                            && action.configuredReplicas().isPresent())
                    .isPresent();
            return new Wait(wait, stream, followsScaling);
        }

        boolean wasScaled(Progress progress) {
            return followsScaling
                    || Stream.of(MissingReplica.WIRE_NAME, ConsumerBlockedMove.WIRE_NAME, StuckConsumerGroup.WIRE_NAME)
                            .anyMatch(name -> progress.hasRepair(step.id(), new RepairKind(name)));
        }

        boolean isCopied(ClusterSnapshot snapshot) {
            return stream.in(snapshot)
                    .map(state -> MovingStream.of(state, step, snapshot))
                    .filter(move -> move.isSettled() && move.isCopied())
                    .isPresent();
        }
    }

    private static final class Watch extends ProbingDetector {
        private final boolean isVerification;
        private final List<Wait> waits;

        /** The streams that were scaled, and whose new replicas have replayed the log. */
        private final Set<StreamId> replicated = new LinkedHashSet<>();

        Watch(RepairSite site) {
            super(site);
            this.isVerification = Scopes.isVerification(site.step());
            List<Step> steps = isVerification ? Scopes.findWaits(site.plan()) : List.of(site.step());
            this.waits = steps.stream().map(step -> Wait.of(site.plan(), step)).toList();
        }

        @Override
        protected boolean hasMoreToCheck(ClusterSnapshot snapshot) {
            return replicated.addAll(waits.stream()
                    .filter(wait -> !replicated.contains(wait.stream()) && wait.wasScaled(site.progress()))
                    .filter(wait -> isVerification ? wait.isCopied(snapshot) : site.postconditionsHold(snapshot))
                    .map(Wait::stream)
                    .toList());
        }

        @Override
        protected Optional<Repair> probe(ClusterSnapshot snapshot) throws NoAnswerException {
            Stream<ReplicaGroup> scaled = replicated.stream()
                    .flatMap(stream -> stream.in(snapshot).stream())
                    .filter(stream -> stream.members().size() == stream.config().replicas())
                    .flatMap(ReplicaGroup::allOf);
            List<ReplicaGroup> groups = isVerification
                    ? Stream.concat(scaled, ReplicaGroup.findGrown(snapshot).stream())
                            .distinct()
                            .toList()
                    : scaled.filter(ReplicaGroup::isOfStream).toList();
            return Repair.ofAny(
                    CAUSE,
                    site.probes().findUndercountedGroups(groups, snapshot).stream()
                            .map(UndercountedPeers::remedyFor)
                            .toList());
        }

        @Override
        protected String describeQuestion() {
            return "all replicas count their peers";
        }

        @Override
        protected String describeWayOut() {
            return "Any update by the owner corrects that.";
        }
    }
}
