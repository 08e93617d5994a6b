package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.StepDown;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The Raft term of a group is lower than the one that the meta leader knows, so the group gets no new peer until elections
 * have raised it. This happened after all former peers had lost their disks, one of them twice (2.15.3).
 */
final class UnrecordedTerm extends Defect {
    /** How long a step keeps triggering elections. Each term that the lost peers had reached takes some seconds. */
    private static final Duration REELECTION_PERIOD = Duration.ofMinutes(10);

    /** The status of a stream whose leader waits for the meta leader; nats-server reports it only as text. */
    private static final String RECORDING_TERM_STATUS = "recording leadership term";

    UnrecordedTerm() {
        super("reelect_leader", Treatments.ELECT, Duration.ofSeconds(5));
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(plan.version()) && Scopes.isWait(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Detector() {
            @Override
            public List<Repair> detect(ClusterSnapshot snapshot) {
                return find(site, snapshot).stream().toList();
            }

            /** Each election is progress. */
            @Override
            public void beforeRemedy(Repair remedy) {
                site.restartTimeout();
            }
        };
    }

    /** A stream reports this state. A consumer shows it by lacking replicas while its stream has all. */
    static Optional<Repair> find(RepairSite site, ClusterSnapshot snapshot) {
        StreamId id = site.stream();
        StreamState stream = id.in(snapshot).orElse(null);
        if (stream == null
                || !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(site.plan().version())
                || site.elapsed().compareTo(REELECTION_PERIOD) >= 0) {
            return Optional.empty();
        }
        int replicas = stream.config().replicas();
        var elections = new ArrayList<Action>();
        stream.consumers().stream()
                .filter(consumer -> stream.members().size() == replicas && consumer.isUnderReplicated(replicas))
                .forEach(consumer -> elections.add(new StepDown(id, consumer.name(), List.of())));
        if (!Objects.requireNonNullElse(stream.live().pendingChange(), "").startsWith(RECORDING_TERM_STATUS)) {
            return Repair.ofAny("a consumer lacks replicas, although the stream has all", elections);
        }
        elections.add(new StepDown(id, "", List.of()));
        return Repair.ofAny("the meta leader has not recorded the term of its leader", elections);
    }
}
