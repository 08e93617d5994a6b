package io.stretchc.recovery.plan.builder;

import io.stretchc.recovery.plan.PlanWarning;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.List;
import java.util.Optional;

/**
 * Warns about interest streams that get new replicas, which can lack the unconsumed messages (2.12.15, 2.15.4). The
 * likely cause is that a replica catches up before its server has the consumers, and so finds no interest.
 */
record InterestStreams(PlanningContext context, Scenario scenario, ProjectedState projected) {
    Optional<PlanWarning> describeMessagesAtRisk() {
        List<String> names = context.streams(stream -> stream.state().config().hasInterestRetention())
                .filter(stream -> stream.messages() > 0 && getsNewReplica(stream))
                .map(stream -> context.snapshot().accountName(stream.account()) + "/" + stream.name())
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(PlanWarning.of(WarningKind.UNCONSUMED_MESSAGES_DISCARDED, """
                New replicas of %s can lack unconsumed messages, which a later change of leader would lose: with
                interest retention, nats-server may discard them while it catches up. If possible, let the consumers
                finish first. Afterwards, compare the replicas with `stretchc verify TOPOLOGY`.""", names));
    }

    private boolean getsNewReplica(StreamAssessment stream) {
        return projected.hasPeerChanges(stream) || (scenario.recovers() && stream.isDegraded());
    }
}
