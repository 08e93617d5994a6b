package io.stretchc.recovery.plan.builder;

import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Warnings about streams that no plan can move back, because their home is neither declared nor recorded. */
public final class PlacementWarnings {
    private PlacementWarnings() {}

    /** Describes the streams that an earlier failover may have moved and whose home is unknown, if there are any. */
    public static Optional<PlanWarning> describeUnknownHomes(
            PlanningContext context, PlacementSearch placements, Collection<StreamAssessment> streams) {
        List<StreamAssessment> affected = streams.stream()
                .filter(stream ->
                        placements.findHomeTags(stream).isEmpty() && placements.isFailoverTarget(stream.tags()))
                .toList();
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        List<StreamId> ids = affected.stream().map(StreamAssessment::id).toList();
        boolean isMoveUnsafe = !findUnsafeToMove(context, affected).isEmpty();
        return Optional.of(new PlacementWarning.HomeUnknown(ids, findSpreadingTags(context, affected), isMoveUnsafe));
    }

    /**
     * Describes how to move streams back manually if this plan moves them on a version that cannot record their home.
     */
    public static Optional<PlanWarning> describeManualFailback(
            PlanningContext context, Collection<StreamAssessment> movedStreams) {
        boolean canRecordHome = OriginalPlacement.isRecorded(/* hasDeclaredPlacement= */ false, context.version());
        List<StreamAssessment> affected = movedStreams.stream()
                .filter(stream -> !context.hasDeclaredPlacement(stream))
                .toList();
        if (canRecordHome || affected.isEmpty()) {
            return Optional.empty();
        }
        var tagsToRestore = new LinkedHashMap<StreamId, List<String>>();
        for (StreamAssessment stream : affected) {
            tagsToRestore.put(
                    stream.id(), stream.tags().isEmpty() ? findSpreadingTags(context, List.of(stream)) : stream.tags());
        }
        return Optional.of(
                new PlacementWarning.ManualFailbackNeeded(tagsToRestore, findUnsafeToMove(context, affected)));
    }

    private static Set<StreamId> findUnsafeToMove(PlanningContext context, List<StreamAssessment> streams) {
        return streams.stream()
                .filter(stream -> UnsafeMove.isPossible(stream.replicas(), context.version()))
                .map(StreamAssessment::id)
                .collect(Collectors.toSet());
    }

    /** Returns the declared tags that spread these streams over the sites, or a placeholder if none do. */
    private static List<String> findSpreadingTags(PlanningContext context, List<StreamAssessment> streams) {
        int replicas =
                streams.stream().mapToInt(StreamAssessment::replicas).max().orElse(0);
        return context.declaredStreams().findSpreadingTags(replicas).orElse(List.of("TAG"));
    }
}
