package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The run of one stage. It observes, acts and waits until the stage finds nothing left to do. */
final class StageRun {
    /** Longer than an election, and than the first attempts of a mirror to reconnect. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    /** Clients cannot write while the streams are parked, so a switchover that is stuck is undone sooner. */
    private static final Duration PARKED_STALL_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration INITIAL_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(500);

    private final Coordinator.Setup setup;
    private final Stage stage;
    private final Observations observations;
    private final PostponedStreams postponed;

    /** Whether the current round has made changes, so that the next one need not wait. */
    private boolean hasApplied;

    /** How many rounds in a row have ended with a failed request. */
    private int failedRounds;

    /** The failure that has ended the last round. The next observation tells whether the other streams may continue. */
    private @Nullable ApplyFailure failedStep;

    private OptionalLong firstRoundEndNanos = OptionalLong.empty();

    StageRun(Coordinator.Setup setup, Stage stage, Observations observations, PostponedStreams postponed) {
        this.postponed = postponed;
        this.setup = setup;
        this.stage = stage;
        this.observations = observations;
    }

    /** One round of a stage. */
    interface Round {
        /** Returns what is not done yet, as clauses. */
        List<String> run(StageContext context) throws ApplyFailure, QueryFault, RecorderFault;
    }

    private interface Attempt {
        List<String> findUnmet() throws ApplyFailure, QueryFault, RecorderFault;
    }

    /** Finds the changes that a state calls for. */
    interface ChangeFinder {
        StreamChanges find(StageContext context) throws ApplyFailure, QueryFault;
    }

    /** Returns the state of the sites, whichever of them respond. An observation that fails is repeated. */
    MirroredState observe() throws ApplyFailure, QueryFault, RecorderFault {
        retry(() -> {
            observations.current();
            return List.of();
        });
        return observations.current();
    }

    boolean isPostponed(StreamId stream) {
        return postponed.ids().contains(stream);
    }

    /** Applies changes until there are none left. */
    void converge(ChangeFinder finder) throws ApplyFailure, RecorderFault {
        repeat(context -> {
            StreamChanges changes = finder.find(context).without(postponed.ids());
            apply(changes);
            return Stream.concat(
                            changes.waitingFor().stream(),
                            changes.actions().stream().map(action -> action.describe() + " has no effect yet"))
                    .toList();
        });
    }

    void apply(StreamChanges changes) throws ApplyFailure, QueryFault, RecorderFault {
        if (!changes.actions().isEmpty()) {
            observations.discard();
            setup.sites().apply(stage, changes);
            hasApplied = true;
        }
    }

    /** Repeats a round until it is done. It may take any time, as long as it keeps having new results. */
    void repeat(Round round) throws ApplyFailure, RecorderFault {
        failedStep = null;
        firstRoundEndNanos = OptionalLong.empty();
        try {
            retry(() -> attempt(round));
        } catch (ApplyFailure e) {
            throw Objects.requireNonNullElse(failedStep, e);
        }
    }

    private List<String> attempt(Round round) throws ApplyFailure, QueryFault, RecorderFault {
        MirroredState state = observations.current(stage);
        List<String> unavailable = Observations.findUnavailable(state, requiredSites());
        if (!unavailable.isEmpty()) {
            return unavailable;
        }
        var context = new StageContext(setup.topology(), stage.view(), state);
        if (failedStep != null && !postponed.addFailed(stage, context, failedStep)) {
            throw failedStep;
        }
        failedStep = null;
        long nowNanos = setup.clock().nanos();
        postponed.addUnready(stage, context, Duration.ofNanos(nowNanos - firstRoundEndNanos.orElse(nowNanos)));
        try {
            return round.run(postponed.narrow(context));
        } catch (ApplyFailure e) {
            if (!postponed.precedesOpening(stage) || !concernsOneStream(e)) {
                throw e;
            }
            failedStep = e;
            return List.of(e.summary());
        } finally {
            firstRoundEndNanos =
                    OptionalLong.of(firstRoundEndNanos.orElse(setup.clock().nanos()));
        }
    }

    private static boolean concernsOneStream(ApplyFailure failure) {
        return failure.stream().isPresent()
                && (failure.hasReason(ApplyFailure.Reason.CALL_FAILED)
                        || failure.hasReason(ApplyFailure.Reason.STEP_TIMED_OUT));
    }

    /** A former primary that has returned accepts writes until it is parked, so that does not wait for the other site. */
    private List<SiteName> requiredSites() {
        SiteRoles recorded = setup.plan().roles();
        boolean isRejoining = stage.kind() == Stage.Kind.PARK
                && recorded != null
                && recorded.epoch() == stage.roles().epoch();
        return isRejoining ? List.of(stage.site()) : observations.observedSites();
    }

    private void retry(Attempt attempt) throws ApplyFailure, RecorderFault {
        Clock clock = setup.clock();
        var earlierResults = new HashSet<Integer>();
        long changedNanos = clock.nanos();
        Duration interval = INITIAL_POLL_INTERVAL;
        while (true) {
            setup.journal().checkNotInterrupted();
            hasApplied = false;
            List<String> unmet = findUnmet(attempt);
            if (unmet.isEmpty()) {
                return;
            }
            // Failures differ in their details, which is no progress.
            if (failedRounds < 2 && earlierResults.add(unmet.hashCode())) {
                changedNanos = clock.nanos();
            } else if (clock.nanos() - changedNanos > stallTimeout().toNanos()) {
                throw ApplyFailure.stopped(
                        ApplyFailure.Reason.STEP_TIMED_OUT,
                        """
                        stage `%s` made no progress for %s s

                        %s:%s

                        Fix the cause, then run this command again to resume.%s""",
                        stage.id(),
                        stallTimeout().toSeconds(),
                        stage.title(),
                        ApplyFailure.formatList(unmet),
                        describeWayAroundHalt());
            }
            observations.discard();
            if (!hasApplied) {
                if (interval.equals(MAX_POLL_INTERVAL)) {
                    setup.listener().waits(unmet.get(0));
                }
                pause(clock, interval);
                interval = Collections.min(List.of(interval.multipliedBy(2), MAX_POLL_INTERVAL));
            }
        }
    }

    /** A plan does not know of a stream that has halted later, or in a site that was stopped. */
    private String describeWayAroundHalt() {
        boolean mayHaveHalted = observations.lastSeen().sites().values().stream()
                .flatMap(site -> site.streams().values().stream())
                .anyMatch(stream -> !stream.hasLeader());
        return mayHaveHalted ? " If `stretchc status` shows that a stream has halted, create a new plan instead." : "";
    }

    static void pause(Clock clock, Duration duration) throws ApplyFailure {
        try {
            clock.pause(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interruption();
        }
    }

    static ApplyFailure interruption() {
        return ApplyFailure.stopped(
                ApplyFailure.Reason.INTERRUPTED, "apply was interrupted\n\nRun this command again to resume.");
    }

    private Duration stallTimeout() {
        return observations.areWritesStopped(stage) ? PARKED_STALL_TIMEOUT : STALL_TIMEOUT;
    }

    /** A request fails during an election, and applications change consumers. The next round starts from a new observation. */
    private List<String> findUnmet(Attempt attempt) throws ApplyFailure, RecorderFault {
        int earlierFailures = failedRounds;
        failedRounds = 0;
        try {
            return attempt.findUnmet();
        } catch (QueryFault e) {
            failedRounds = earlierFailures + 1;
            return List.of(Messages.toOneLine(e.getMessage()));
        } catch (ApplyFailure e) {
            if (!e.hasReason(ApplyFailure.Reason.STREAM_SETTINGS_CHANGED)) {
                throw e;
            }
            return List.of("a stream or consumer has changed since it was observed");
        }
    }
}
