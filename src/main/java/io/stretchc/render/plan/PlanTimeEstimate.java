package io.stretchc.render.plan;

import static io.stretchc.recovery.steps.Trait.AWAITS_EXPIRY;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.Step;
import io.stretchc.render.ByteSizes;
import java.util.ArrayList;
import java.util.stream.Stream;

/**
 * Estimates how long a plan takes to read and to apply. The durations are upper bounds from labs of three to nine
 * servers, on nats-server 2.9 to 2.15.
 */
public final class PlanTimeEstimate {
    private static final int WORDS_PER_MINUTE = 200;
    private static final int SECONDS_PER_HOST_STEP = 20;
    private static final int SECONDS_PER_STREAM_STEP = 2;
    private static final int SECONDS_PER_OTHER_STEP = 1;
    private static final int RESCUE_SECONDS = 300;

    /** Stream steps run concurrently, so beyond this number only one in {@link #STREAM_STEP_CONCURRENCY} adds time. */
    private static final int FULLY_COUNTED_STREAM_STEPS = 20;

    private static final int STREAM_STEP_CONCURRENCY = 10;

    /** The amount of replicated data from which the estimate mentions it. */
    private static final long NOTABLE_BYTES = 100_000_000;

    private PlanTimeEstimate() {}

    /** Estimates the minutes needed to read the title, the loss report, the warnings and the titles of the steps. */
    public static int estimateReadingMinutes(Plan plan) {
        var texts = new ArrayList<String>(plan.warnings());
        texts.add(plan.title());
        Stream.concat(
                        LossRow.ofStreams(plan).stream().limit(PlanSummary.MAX_TEXT_ROWS),
                        LossRow.ofConsumers(plan).stream().limit(PlanSummary.MAX_TEXT_ROWS))
                .forEach(row -> texts.add(row.name() + " " + row.explanation()));
        StepGroup.groupAll(plan).forEach(group -> texts.add(group.title()));
        int words = texts.stream().mapToInt(text -> text.split(" ").length).sum();
        return roundUpToMinutes(words * 60.0 / WORDS_PER_MINUTE);
    }

    /** Describes the estimated time to apply the plan. */
    static String describe(Plan plan) {
        var text =
                new StringBuilder("Estimated duration: under " + roundUpToMinutes(estimateApplySeconds(plan)) + " min");
        long replicatedBytes = estimateReplicatedBytes(plan);
        if (replicatedBytes >= NOTABLE_BYTES) {
            text.append(", plus the time to replicate " + ByteSizes.format(replicatedBytes));
        }
        if (plan.steps().stream().anyMatch(step -> step.action().is(NEEDS_DRIVER))) {
            text.append("; longer with manual steps");
        }
        return text.append('.').toString();
    }

    private static int estimateApplySeconds(Plan plan) {
        int seconds = 0;
        int streamSteps = 0;
        for (Step step : plan.steps()) {
            Action action = step.action();
            if (action.is(NEEDS_DRIVER)) {
                seconds += SECONDS_PER_HOST_STEP;
            } else if (action.stream() != null) {
                streamSteps++;
                if (streamSteps <= FULLY_COUNTED_STREAM_STEPS || streamSteps % STREAM_STEP_CONCURRENCY == 0) {
                    seconds += SECONDS_PER_STREAM_STEP;
                }
            } else {
                seconds += action.is(AWAITS_EXPIRY) ? RESCUE_SECONDS : SECONDS_PER_OTHER_STEP;
            }
        }
        return seconds;
    }

    private static long estimateReplicatedBytes(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.action().awaitsReplication())
                .mapToLong(step -> ReplicationTimeout.estimateStreamSize(step.within()))
                .sum();
    }

    private static int roundUpToMinutes(double seconds) {
        return Math.max(1, (int) Math.ceil(seconds / 60));
    }
}
