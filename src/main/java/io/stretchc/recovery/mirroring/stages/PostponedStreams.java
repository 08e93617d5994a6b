package io.stretchc.recovery.mirroring.stages;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The streams that a takeover leaves out, so that the others can accept writes: those without a leader, those whose step has
 * failed, and those whose mirror has vanished. Nothing is left out of a switchover that can still be undone.
 */
final class PostponedStreams {
    /** Covers the election of a new stream. Until it ends, no other stream accepts writes. */
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(3);

    /** Covers the election after the loss of a server. By then, the other streams accept writes. */
    private static final Duration SECOND_PATIENCE = Duration.ofSeconds(20);

    private final StagedPlan plan;

    /** Why each stream is left out, as a clause. */
    private final SortedMap<StreamId, String> causes = new TreeMap<>();

    private @Nullable Stage firstAffected;
    private boolean isSecondAttempt;

    PostponedStreams(StagedPlan plan) {
        this.plan = plan;
    }

    boolean isEmpty() {
        return causes.isEmpty();
    }

    Set<StreamId> ids() {
        return new TreeSet<>(causes.keySet());
    }

    /** Returns the context without these streams. */
    StageContext narrow(StageContext context) {
        return causes.isEmpty() ? context : context.narrowedTo(declared -> !causes.containsKey(StreamId.of(declared)));
    }

    /** Returns whether streams may wait for this stage before they accept writes. */
    boolean precedesOpening(Stage stage) {
        return !stage.kind().appliesPlan() && findOpening(stage).isPresent();
    }

    private Optional<Stage> findOpening(Stage stage) {
        return plan.stages().stream()
                .dropWhile(earlier -> !earlier.equals(stage))
                .filter(later -> later.kind() == Stage.Kind.OPEN
                        && later.roles().equals(stage.view().roles()))
                .findFirst();
    }

    private boolean mayPostponeIn(Stage stage, StageContext context) {
        return precedesOpening(stage) && (stage.roles().isStandbyLost() || !context.isUndecided());
    }

    /** Leaves out the streams that are not ready for a stage which has waited for so long. */
    void addUnready(Stage stage, StageContext context, Duration waited) {
        if (!mayPostponeIn(stage, context)) {
            return;
        }
        if (stage.kind() == Stage.Kind.OPEN) {
            findVanished(narrow(context))
                    .forEach(id -> add(stage, id, "its mirror has vanished, and it would be empty"));
        }
        if (waited.compareTo(isSecondAttempt ? SECOND_PATIENCE : FIRST_PATIENCE) > 0) {
            addUnlessAll(stage, context, findLeaderless(narrow(context)));
        }
    }

    /** Leaves out the stream whose step has failed. Returns whether the stage can continue without it. */
    boolean addFailed(Stage stage, StageContext context, ApplyFailure failure) {
        StreamId failed = failure.stream().orElseThrow();
        if (!mayPostponeIn(stage, context) || causes.containsKey(failed)) {
            return false;
        }
        // The streams of an account are not promoted before its bucket has the roles.
        boolean isControlBucket = failed.name().equals(ControlBucket.streamName(stage.site()));
        String cause = describeCause(failure);
        var affected = new TreeMap<>(Map.of(failed, cause));
        narrow(context).declaredStreams().stream()
                .map(StreamId::of)
                .filter(id -> isControlBucket && id.account().equals(failed.account()))
                .forEach(id -> affected.put(id, Messages.format("it waits for `%s`", failed)));
        return addUnlessAll(stage, context, affected);
    }

    /** The second paragraph of a failed step has the response of the server, or what the step has waited for. */
    private static String describeCause(ApplyFailure failure) {
        return Messages.toOneLine(
                Stream.of(failure.getMessage().split("\n\n")).limit(2).collect(Collectors.joining(": ")));
    }

    /** If no stream could continue, the stage may as well wait for them, and the clients stay where they are. */
    @CanIgnoreReturnValue
    boolean addUnlessAll(Stage stage, StageContext context, Map<StreamId, String> more) {
        boolean areOthersLeft = narrow(context).declaredStreams().stream()
                .anyMatch(declared -> !more.containsKey(StreamId.of(declared)));
        if (areOthersLeft) {
            more.forEach((id, cause) -> add(stage, id, cause));
        }
        return areOthersLeft;
    }

    private void add(Stage stage, StreamId stream, String cause) {
        causes.put(stream, cause);
        if (firstAffected == null) {
            firstAffected = stage;
        }
    }

    private static SortedMap<StreamId, String> findLeaderless(StageContext context) {
        var leaderless = new TreeMap<StreamId, String>();
        context.mirrors().stream()
                .map(StageContext.Pair::origin)
                .filter(origin -> !origin.hasLeader())
                .forEach(origin -> leaderless.put(origin.id(), describeLeaderless(context.otherSite())));
        context.streamsHere()
                .filter(stream -> !stream.hasLeader())
                .forEach(stream -> leaderless.put(stream.id(), describeLeaderless(context.site())));
        return leaderless;
    }

    private static String describeLeaderless(SiteName site) {
        return Messages.format("it has no leader in site `%s`", site);
    }

    /** The opening creates the streams that the site lacks, but must not hide the loss of one that was to be kept. */
    private List<StreamId> findVanished(StageContext context) {
        return context.declaredStreams().stream()
                .filter(declared -> context.here(declared).isEmpty() && isToKeepMessages(declared, context))
                .map(StreamId::of)
                .toList();
    }

    private boolean isToKeepMessages(StreamSpec declared, StageContext context) {
        var id = StreamId.of(declared);
        if (plan.lostSite() != null) {
            return plan.outlooks().stream().anyMatch(outlook -> outlook.stream().equals(id) && outlook.keepsMessages());
        }
        boolean savesUnmirrored = plan.stages().stream()
                .anyMatch(stage -> stage.kind() == Stage.Kind.SAVE_UNMIRRORED
                        && stage.roles().equals(context.roles()));
        return declared.isMirrored()
                && !StreamForms.isOfApplication(declared)
                && !savesUnmirrored
                && context.there(declared)
                        .filter(origin -> !origin.hasLeader() || origin.stored().messages() > 0)
                        .isPresent();
    }

    /** Takes all streams back, and returns the stages that they have missed. It returns none a second time. */
    List<Stage> beginSecondAttempt() {
        Stage first = firstAffected;
        if (first == null || isSecondAttempt) {
            return List.of();
        }
        isSecondAttempt = true;
        causes.clear();
        List<Stage> stages = plan.stages();
        return stages.subList(
                stages.indexOf(first), stages.indexOf(findOpening(first).orElseThrow()) + 1);
    }

    /** Returns whether the stage belongs to the takeover, which ends when the clients can write to the new primary. */
    boolean isPartOfTakeover(Stage stage) {
        SiteRoles roles = Objects.requireNonNull(firstAffected).roles();
        return switch (stage.kind()) {
            case CHANGE_SITE -> stage.site().equals(roles.primary()); // It may lift a denial of writes.
            case MOVE_CLIENTS -> stage.roles().equals(roles);
            default -> precedesOpening(stage) && stage.roles().equals(roles);
        };
    }

    /** The plan of the standby could let a stream accept writes that is not parked, and a switchover needs all streams. */
    boolean prevents(Stage stage) {
        return !causes.isEmpty()
                && !isPartOfTakeover(stage)
                && (stage.kind().appliesPlan()
                        || !stage.roles()
                                .equals(Objects.requireNonNull(firstAffected).roles()));
    }

    ApplyFailure toFailure() {
        return ApplyFailure.stopped(
                ApplyFailure.Reason.STREAMS_NOT_OPENED,
                """
                %s [stream is|streams are] unavailable in the new primary `%s`

                The other streams accept writes there. Left out:%s

                Fix the cause, then plan the rest.""",
                causes.size(),
                Objects.requireNonNull(firstAffected).roles().primary(),
                ApplyFailure.formatList(causes.entrySet().stream()
                        .map(cause -> Messages.format("`%s`: %s", cause.getKey(), cause.getValue()))
                        .toList()));
    }
}
