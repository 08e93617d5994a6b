package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.Symptom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the symptoms that every snapshot of a series shows. This is the rule of {@code status}, of {@code verify}, and of the
 * verification of {@code apply}. A series ends when no symptom is left, and the next snapshot begins another.
 *
 * <p>A confirmed symptom outlasts a snapshot that cannot show it, as during an election or when a server responds late.
 */
public final class LastingSymptoms {
    /** How many further snapshots confirm a symptom, and how many in a row must then lack it. */
    public static final int CONFIRMATIONS = 3;

    private final Map<Symptom, Integer> absences = new LinkedHashMap<>();
    private @Nullable ClusterSnapshot first;
    private int furtherSnapshots;

    /**
     * Examines the next snapshot, and returns the symptoms that are left.
     *
     * @param undercounted as in {@link Examination}
     */
    public List<Symptom> update(ClusterSnapshot snapshot, List<ReplicaGroup> undercounted) {
        if (first == null || absences.isEmpty()) {
            first = snapshot;
            furtherSnapshots = 0;
            Defects.examine(new Examination(snapshot, snapshot, undercounted))
                    .forEach(symptom -> absences.put(symptom, 0));
        } else {
            List<Symptom> present = Defects.examine(new Examination(snapshot, first, undercounted));
            int absencesToClear = furtherSnapshots < CONFIRMATIONS ? 1 : CONFIRMATIONS;
            absences.replaceAll((symptom, count) -> present.contains(symptom) ? 0 : count + 1);
            absences.values().removeIf(count -> count >= absencesToClear);
            furtherSnapshots++;
        }
        return List.copyOf(absences.keySet());
    }

    /** Returns whether a symptom is left that the last snapshot did not show. */
    public boolean mayBeClearing() {
        return absences.values().stream().anyMatch(count -> count > 0);
    }
}
