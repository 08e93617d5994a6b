package io.stretchc.change.baseline;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns if a plan creates a stream that may have had messages before. A stream that is simply new needs no warning. */
final class VanishedStreams {
    private VanishedStreams() {}

    /**
     * Adds the warning for streams that the previous topology has, or that another stream copies. An operator who passes
     * backups is restoring, and learns of every stream that has none.
     */
    static PlanResult.Planned warn(PlanResult.Planned planned, PlanInput input, @Nullable ResolvedTopology previous) {
        List<StreamId> created = planned.plan().steps().stream()
                .map(Step::action)
                .filter(action -> action.is(Trait.CREATES_STREAM) && action.backup() == null)
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .toList();
        if (!created.isEmpty() && input.backups().isEmpty()) {
            created = created.stream()
                    .filter(findKnown(input, previous)::contains)
                    .toList();
        }
        return created.isEmpty() ? planned : planned.withWarning(new DataWarning.StreamsCreatedEmpty(created));
    }

    private static Set<StreamId> findKnown(PlanInput input, @Nullable ResolvedTopology previous) {
        var known = new HashSet<StreamId>();
        if (previous != null) {
            previous.source().streams().forEach(stream -> known.add(StreamId.of(stream)));
        }
        input.snapshot()
                .streams()
                .forEach(stream -> stream.live()
                        .origins()
                        .forEach(origin -> known.add(new StreamId(stream.account(), origin.name()))));
        return known;
    }
}
