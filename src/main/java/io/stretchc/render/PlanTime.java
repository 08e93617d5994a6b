package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.AWAITS_LAPSE;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;

/**
 * How long a plan takes, for the person who reads it and for the cluster. The seconds are those within which labs of three to nine
 * servers did a whole plan, on nats-server 2.9 to 2.15.
 */
public final class PlanTime {
    private static final int WORDS_A_MINUTE = 200;
    private static final int SERVER = 20;
    private static final int STREAM = 2;

    /** Many streams change at the same time. */
    private static final int AT_ONCE = 20;

    private static final int RESCUE = 300;
    private static final long MUCH = 100_000_000;

    private PlanTime() {}

    /** The minutes in which a person reads what a plan costs, its warnings, and what its steps are. */
    public static int reading(Plan plan) {
        var read = new ArrayList<String>(plan.warnings());
        read.add(plan.scenario().title());
        PlanWords.losses(plan)
                .forEach(l -> read.add(l.get(0).name() + " " + l.get(0).why()));
        AlikeSteps.of(plan).forEach(s -> read.add(s.title()));
        return minutes(read.stream().mapToInt(t -> t.split(" ").length).sum() * 60.0 / WORDS_A_MINUTE);
    }

    /** Both times as sentences. */
    static String text(Plan plan) {
        int seconds = 0;
        int onStreams = 0;
        long copied = 0;
        int onHosts = 0;
        for (Step step : plan.steps()) {
            Action action = step.action();
            if (action.is(NEEDS_DRIVER)) {
                onHosts++;
                seconds += SERVER;
            } else if (action.stream() != null) {
                onStreams++;
                seconds += onStreams <= AT_ONCE || onStreams % 10 == 0 ? STREAM : 0;
            } else {
                seconds += action.is(AWAITS_LAPSE) ? RESCUE : 1;
            }
            if (action.stream() != null && action.is(WAITS)) {
                copied += ReplicationTimeout.estimateStreamSize(step.within());
            }
        }
        return "About " + reading(plan) + " min to read. `apply` usually takes less than " + minutes(seconds) + " min"
                + (copied < MUCH ? "" : ", and the time to copy " + BackupView.size(copied) + " of streams")
                + (onHosts == 0 ? "." : "; longer if a person starts and stops the servers.");
    }

    private static int minutes(double seconds) {
        return Math.max(1, (int) Math.ceil(seconds / 60));
    }
}
