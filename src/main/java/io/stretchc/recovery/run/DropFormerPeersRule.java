package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Sends the unchanged configuration of each stream or consumer with an {@linkplain EnlargedGroup enlarged Raft group}. */
final class DropFormerPeersRule extends ProbingRepairRule<GroupOwner> {
    DropFormerPeersRule(ApplySession session, Step verification) {
        super(session, verification, RepairKind.RESEND_STREAM_CONFIG);
    }

    @Override
    List<GroupOwner> findDamage(ClusterSnapshot snapshot) throws QueryFault {
        return session.setup.cluster().withEnlargedGroups(snapshot).streams().stream()
                .flatMap(stream -> stream.live().enlargedGroups().stream()
                        .map(group -> new GroupOwner(StreamId.of(stream), group.consumer())))
                .toList();
    }

    @Override
    void repair(GroupOwner owner, ClusterSnapshot snapshot) throws QueryFault {
        owner.resendConfig(session.setup.cluster(), snapshot);
    }

    @Override
    String describe(List<GroupOwner> items) {
        return Messages.format(
                "Fault tolerance is reduced: %s still [counts|count] a former peer.",
                items.stream().map(GroupOwner::path).toList());
    }

    @Override
    String describeRepair() {
        return "Resending the configuration, which drops that peer.";
    }

    @Override
    String describeRemedy() {
        return "Any update by the owner drops it, and so does the next plan if a replica can move.";
    }
}
