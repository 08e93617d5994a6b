package io.stretchc.recovery.mirroring.planning;

import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The streams without a leader that the plans of the sites cannot repair, such as one that has halted at a rejected message.
 * The standby's stages would wait for them without end, so they leave them as they are.
 */
final class HaltedSiteStreams {
    private static final Set<Stage.Kind> NEED_LEADERS = EnumSet.of(
            Stage.Kind.PARK,
            Stage.Kind.SAVE_UNMIRRORED,
            Stage.Kind.DEMOTE,
            Stage.Kind.CREATE_MIRRORS,
            Stage.Kind.AWAIT_MIRRORS,
            Stage.Kind.COPY_CONSUMERS);

    private final MirroredState state;
    private final SortedSet<StreamId> streams = new TreeSet<>();
    private final List<Refusal> refusals = new ArrayList<>();

    HaltedSiteStreams(MirroredState state) {
        this.state = state;
    }

    /** Notes what the plan of a site says about such streams, and returns the refusals that have other reasons. */
    List<Refusal> absorb(SiteName site, PlanResult result) {
        if (result instanceof PlanResult.Planned planned) {
            addLeaderless(
                    site, stream -> planned.plan().streamsLeftToOwners().get(stream) == OwnerTask.State.UNAVAILABLE);
        }
        List<Refusal> reasons = result instanceof PlanResult.Refused refused ? refused.reasons() : List.of();
        if (reasons.isEmpty()
                || reasons.stream().anyMatch(refusal -> refusal.reason() != Refusal.Reason.STREAM_HALTED)) {
            return reasons;
        }
        refusals.addAll(reasons);
        addLeaderless(site, stream -> reasons.stream().anyMatch(refusal -> stream.equals(refusal.haltedStream())));
        return List.of();
    }

    private void addLeaderless(SiteName site, Predicate<StreamId> isHalted) {
        state.site(site).stream()
                .flatMap(found -> found.streams().values().stream())
                .filter(stream -> !stream.hasLeader() && isHalted.test(stream.id()))
                .forEach(stream -> streams.add(stream.id()));
    }

    private boolean lacksLeader(SiteName site, StreamId id) {
        return state.find(site, id).filter(stream -> !stream.hasLeader()).isPresent();
    }

    List<StreamId> ids() {
        return List.copyOf(streams);
    }

    /** Returns the refusals of the sites that have nothing else to change. */
    List<Refusal> refusals() {
        return List.copyOf(refusals);
    }

    Stage leaveOutOf(Stage stage) {
        if (streams.isEmpty()
                || !NEED_LEADERS.contains(stage.kind())
                || stage.site().equals(stage.roles().primary())) {
            return stage;
        }
        List<String> omitted = Lists.concat(
                stage.view().omittedStreams(),
                streams.stream()
                        .filter(id -> stage.kind() != Stage.Kind.PARK || lacksLeader(stage.site(), id))
                        .map(StreamId::path)
                        .toList());
        return new Stage(
                stage.id(),
                stage.kind(),
                stage.view().omitting(omitted.stream().distinct().toList()),
                stage.plan());
    }
}
