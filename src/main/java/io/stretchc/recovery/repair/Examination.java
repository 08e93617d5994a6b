package io.stretchc.recovery.repair;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import java.util.List;

/**
 * What {@code status} and {@code verify} show to a {@link Defect}. There is no plan, and no run.
 *
 * @param earlier the first snapshot of the command, which is the same as {@code snapshot} at first
 * @param undercounted those of the {@linkplain ReplicaGroup#findGrown groups that have grown} in which a member counts too
 *     few peers
 */
public record Examination(ClusterSnapshot snapshot, ClusterSnapshot earlier, List<ReplicaGroup> undercounted) {}
