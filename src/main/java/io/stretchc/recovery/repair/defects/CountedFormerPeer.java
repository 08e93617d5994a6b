package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.ProbingDetector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Optional;

/** A stream or consumer has an {@linkplain EnlargedGroup enlarged Raft group}, until its configuration is sent again. */
final class CountedFormerPeer extends Defect {
    CountedFormerPeer() {
        super("resend_stream_config", Treatments.RESEND, Duration.ZERO);
    }

    @Override
    public boolean appliesTo(Plan plan, Step step) {
        return Scopes.isVerification(step);
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new ProbingDetector(site) {
            @Override
            protected Optional<Repair> probe(ClusterSnapshot snapshot) {
                return Repair.ofAny(
                        "a Raft group still counts a former peer, which reduces its fault tolerance",
                        site.probes().withEnlargedGroups(snapshot).streams().stream()
                                .flatMap(stream -> stream.live().enlargedGroups().stream()
                                        .map(group -> new ResendConfig(StreamId.of(stream), group.consumer())))
                                .toList());
            }

            @Override
            protected String describeWayOut() {
                return "Any update by the owner drops that peer, and so does the next plan if a replica can move.";
            }
        };
    }
}
