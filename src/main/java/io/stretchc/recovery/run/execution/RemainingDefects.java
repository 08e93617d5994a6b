package io.stretchc.recovery.run.execution;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.repair.Probes.NoAnswerException;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.repair.defects.LastingSymptoms;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Fails the verification for the defects that {@code verify} would report, except in streams that the plan leaves to their owners. */
final class RemainingDefects {
    private final ApplySession session;
    private final LastingSymptoms symptoms = new LastingSymptoms();

    RemainingDefects(ApplySession session) {
        this.session = session;
    }

    List<String> findViolations(ClusterSnapshot snapshot) {
        List<String> emptied = snapshot.streams().stream()
                .flatMap(stream -> session.setup.safetyCopies().findEmptied(StreamId.of(stream), snapshot).stream())
                .toList();
        return emptied.isEmpty() ? findSymptoms(snapshot) : emptied;
    }

    private List<String> findSymptoms(ClusterSnapshot snapshot) {
        try {
            List<ReplicaGroup> undercounted =
                    session.probes.findUndercountedGroups(ReplicaGroup.findGrown(snapshot), snapshot);
            return symptoms.update(snapshot, undercounted).stream()
                    .filter(symptom -> !session.plan().streamsLeftToOwners().containsKey(symptom.stream()))
                    .map(RemainingDefects::describe)
                    .toList();
        } catch (NoAnswerException e) {
            return List.of(
                    "It is unknown whether all replicas count their peers. " + Messages.toOneLine(e.getMessage()));
        }
    }

    /** Returns whether the next snapshots may show that a violation has ended. */
    boolean mayBeClearing() {
        return symptoms.mayBeClearing();
    }

    private static String describe(Symptom symptom) {
        String wayOut = symptom.remedy().isEmpty() ? "" : " `stretchc status` shows the commands that repair it.";
        return symptom.invariant()
                .describeViolation(
                        "stream " + Messages.sanitize(symptom.stream().path()), symptom.text() + wayOut);
    }
}
