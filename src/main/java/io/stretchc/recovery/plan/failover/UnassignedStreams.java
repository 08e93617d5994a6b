package io.stretchc.recovery.plan.failover;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.DataWarning;
import java.util.List;

/**
 * Names the risk of starting stand-ins while the survivors lack the assignment of a stream, as they do if its creation
 * was the last change before a power failure.
 *
 * <p>The stand-ins and the survivors then get the assignment at the same moment, as that of a new stream. If the
 * stand-ins are a majority of its peers, they elect one of themselves. The surviving replica keeps its messages, but
 * once the leader has as many Raft entries, it appends the leader's later ones and is reported as current (2.12.15,
 * 2.14.11). No order of steps avoids that election: the assignment needs a meta leader, and that needs every stand-in.
 * Until the leader has caught up, the scenario {@code refill} repairs the stream without loss.
 */
final class UnassignedStreams {
    private UnassignedStreams() {}

    static void warnAboutEmptyLeaders(PlanningContext context, PlanFindings findings) {
        List<StreamAssessment> atRisk = context.streams(stream ->
                        stream.state().live().unassigned() && stream.hasOnlyMinorityLeft() && stream.lastSequence() > 0)
                .toList();
        if (atRisk.isEmpty()) {
            return;
        }
        for (StreamAssessment stream : atRisk) {
            findings.addRisk(stream.id(), Messages.format("""
                    All its messages are at risk if clients publish before it is repaired: the stand-ins will
                    probably elect an empty leader, and %s would then keep other messages than the new replicas.""", stream.holders()));
        }
        findings.warn(new DataWarning.StandInsMayElectEmptyLeader(
                atRisk.stream().map(StreamAssessment::id).toList()));
    }
}
