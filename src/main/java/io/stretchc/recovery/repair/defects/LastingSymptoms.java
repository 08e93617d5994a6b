package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.Symptom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the symptoms that every snapshot of a series shows. This is the rule of {@code status}, of {@code verify}, and of the
 * verification of {@code apply}. A series ends when no symptom is left, and the next snapshot begins another.
 */
public final class LastingSymptoms {
    private @Nullable ClusterSnapshot first;
    private List<Symptom> lasting = List.of();

    /**
     * Examines the next snapshot, and returns the symptoms that are left.
     *
     * @param undercounted as in {@link Examination}
     */
    public List<Symptom> update(ClusterSnapshot snapshot, List<ReplicaGroup> undercounted) {
        if (first == null || lasting.isEmpty()) {
            first = snapshot;
            lasting = Defects.examine(new Examination(snapshot, snapshot, undercounted));
        } else {
            List<Symptom> present = Defects.examine(new Examination(snapshot, first, undercounted));
            lasting = lasting.stream().filter(present::contains).toList();
        }
        return lasting;
    }
}
