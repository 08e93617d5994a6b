package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The plan has scaled a stream up, and its leader has dropped the new peer since, which blocks a later step. That peer got
 * to lead before the repair of {@link UndercountedPeers} could tell it the other peers.
 */
final class DroppedNewPeer extends Defect {
    DroppedNewPeer() {
        super("resend_stream_config", Treatments.RESEND, Duration.ofSeconds(10));
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        boolean hasWait = !Scopes.findWaits(plan).isEmpty();
        return step -> hasWait && !Scopes.isVerification(step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return snapshot -> Scopes.findBlockingStreams(site, snapshot).stream()
                .filter(DroppedNewPeer::ignoresPeer)
                .map(StreamId::of)
                .filter(stream ->
                        Scopes.findWaits(site.plan()).stream().anyMatch(wait -> stream.equals(wait.action().stream())))
                .map(stream -> Repair.of("its leader ignores a replica", ResendConfig.of(stream)))
                .toList();
    }

    private static boolean ignoresPeer(StreamState stream) {
        return stream.live().leader() != null
                && stream.members().size() < stream.config().replicas()
                && stream.hasReplicaOutsideGroup();
    }
}
