package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.StatusInputs;
import io.stretchc.cluster.status.report.StreamStatus;

/** Determines the {@link ClusterState} and the {@link Health} of a cluster. */
record HealthAssessment(StatusInputs inputs) {
    ClusterState state() {
        MetaStatus meta = inputs.meta();
        if (inputs.splitBrain() != null || inputs.census().hasSeveralMetaLeaders()) {
            return ClusterState.SPLIT;
        }
        if (meta.size() > 0 && !meta.hasQuorum()) {
            return ClusterState.NO_META_QUORUM;
        }
        if (inputs.hasProblem(ProblemKind.LEADER_BEHIND)) {
            return ClusterState.DEGRADED;
        }
        if (meta.rescue()) {
            return ClusterState.RESCUED;
        }
        if (inputs.isIncomplete() && inputs.hasNoDegradingProblem()) {
            return ClusterState.UNCLEAR;
        }
        boolean catchingUp = inputs.hasNoDegradingProblem() && inputs.isCatchingUp();
        boolean hasLeader = meta.size() == 0 || meta.leader() != null;
        if (hasLeader && (catchingUp || !inputs.membership().runningStandbys().isEmpty())) {
            return ClusterState.RESTORING;
        }
        boolean isIntact =
                inputs.hasNoDegradingProblem() && inputs.damage().findAny().isEmpty();
        return isIntact ? ClusterState.HEALTHY : ClusterState.DEGRADED;
    }

    Health health() {
        ClusterState state = state();
        if (isCritical(state)) {
            return Health.CRITICAL;
        }
        if (inputs.problems().stream()
                .anyMatch(p -> p.kind().isDegrading() && !inputs.intended().explains(p))) {
            return Health.DEGRADED;
        }
        if (inputs.isIncomplete()) {
            return Health.UNKNOWN;
        }
        if (!inputs.intended().lost().isEmpty()) {
            return Health.FAILED_OVER;
        }
        if (!inputs.intended().drained().isEmpty()) {
            return Health.MAINTENANCE;
        }
        return switch (state) {
            case HEALTHY -> Health.HEALTHY;
            case RESTORING -> Health.RECOVERING;
            default -> Health.DEGRADED;
        };
    }

    private boolean isCritical(ClusterState state) {
        return state == ClusterState.SPLIT
                || state == ClusterState.NO_META_QUORUM
                || state == ClusterState.RESCUED
                || inputs.countStreams(StreamStatus.Writable.NO) > 0
                || inputs.countStreams(StreamStatus.Condition.DATA_AT_RISK) > 0;
    }
}
