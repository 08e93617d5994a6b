package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.status.DeclaredStreamIndex;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.recovery.plan.PlanWarning;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
        return Optional.of(PlanWarning.of(
                WarningKind.STREAM_HOME_UNKNOWN, """
                %s may have been moved by an earlier failover or drain. [It is|They are] not in the topology and
                the original placement is unknown, so this plan does not move [it|them] back. Declare [it|them]
                in the topology, or run %s.""", paths(affected), spreadCommand(context, affected)));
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
        String commands = affected.stream()
                .map(stream -> moveBackCommand(context, stream))
                .collect(Collectors.joining(", "));
        return Optional.of(PlanWarning.of(WarningKind.MANUAL_FAILBACK_NEEDED, """
                A failback will not move %s back, because [it is|they are] not in the topology. After the
                failback, restore the placement manually: %s.""", paths(affected), commands));
    }

    private static String moveBackCommand(PlanningContext context, StreamAssessment stream) {
        return stream.tags().isEmpty()
                ? spreadCommand(context, List.of(stream))
                : editCommand(List.of(stream), stream.tags());
    }

    /** Returns a command that spreads streams over the sites, with a placeholder if no declared tags do that. */
    private static String spreadCommand(PlanningContext context, List<StreamAssessment> streams) {
        int replicas =
                streams.stream().mapToInt(StreamAssessment::replicas).max().orElse(0);
        return editCommand(
                streams, context.declaredStreams().findSpreadingTags(replicas).orElse(List.of("TAG")));
    }

    private static String editCommand(List<StreamAssessment> streams, List<String> tags) {
        String name = streams.size() == 1 ? ShellWord.quote(streams.get(0).name()) : "NAME";
        return "`nats stream edit " + name + " " + DeclaredStreamIndex.toTagOptions(tags) + "`";
    }

    private static List<String> paths(List<StreamAssessment> streams) {
        return streams.stream().map(StreamAssessment::path).toList();
    }
}
