package io.stretchc.recovery.run.outcome;

import io.stretchc.cluster.served.Shortfall;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.run.outcome.ServedWatch.State;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.CallGuard;
import io.stretchc.recovery.run.session.RollbackCalls;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Ends a run whose step has harmed a server. It has the driver restore the previous configuration and binary, checks
 * whether that has helped, and reports both with the server's own errors.
 *
 * @param harmed has found the harm
 */
record HarmRecovery(ApplySession session, Step step, ServedWatch harmed) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** Recovers from harm that the comparison has found. */
    ApplyFailure run() throws RecorderFault {
        String found = Messages.format("server `%s` does not serve what it did before", server())
                + "\n\nApply stopped in step " + StepLabels.idAndTitle(step)
                + ", so that no other server is harmed. Differences:"
                + list(harmed);
        return new ApplyFailure(ApplyFailure.Kind.STOPPED, Reason.SERVER_HARMED, found + recover());
    }

    /** Recovers from harm that has made the step fail in another way. */
    ApplyFailure runAfter(ApplyFailure failure) throws RecorderFault {
        return failure.withMessage(failure.getMessage() + recover());
    }

    private ServerName server() {
        return harmed.before().server();
    }

    private String recover() throws RecorderFault {
        String errors = quoteErrors();
        return errors + "\n\n" + rollBack();
    }

    private String quoteErrors() {
        List<String> errors = session.setup.driver().readErrors(step.action());
        return errors.isEmpty()
                ? ""
                : "\n\n" + Messages.format("Server `%s` has logged:", server())
                        + errors.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }

    private String rollBack() throws RecorderFault {
        CallGuard.Verdict verdict = session.callGuard.checkRollback(step, server());
        if (verdict.objection().isPresent()) {
            return describeManualRollback(verdict.objection().get());
        }
        var calls = new RollbackCalls(session, step.action(), verdict);
        session.write(new Entry.RollBack(session.clock().now(), step.id(), Entry.RollBack.Stage.BEGUN));
        session.reportWait(Messages.format("the rollback of server `%s`", server()));
        try {
            Undo undo = calls.restore(harmed.before().loadedAt());
            if (undo instanceof Undo.Restored) {
                return checkRestored(calls);
            }
            session.write(new Entry.RollBack(session.clock().now(), step.id(), Entry.RollBack.Stage.NOT_MADE));
            if (undo instanceof Undo.Impossible impossible) {
                return describeManualRollback(impossible.why());
            }
            return undo instanceof Undo.Failed failed
                    ? "The rollback has failed. " + failed.why()
                    : "This step has changed neither its configuration nor its binary, so there is nothing to roll"
                            + " back. The cause is in its store, or in an earlier change that takes effect at a start."
                            + " This plan does not get past the server as it is. To accept that, create a new plan.";
        } finally {
            if (calls.finish() instanceof Driver.Outcome.Failed failed) {
                session.say("Warning: " + failed.why());
            }
        }
    }

    private String describeManualRollback(String cause) {
        String binary = step.action()
                .replacedVersion()
                .map(version -> " and nats-server " + version)
                .orElse("");
        String load = step.action().restartedServers().isEmpty() ? "Reload it." : "Restart it with its store.";
        return Messages.format("Server `%s` was not rolled back", server()) + ", because " + cause
                + ". To roll it back:\n"
                + "  1. Give it the configuration" + binary + " that it had before this step.\n"
                + "  2. " + load + "\n"
                + "  3. Check the result with `stretchc status`.";
    }

    private String checkRestored(RollbackCalls calls) throws RecorderFault {
        if (step.action().restartedServers().isEmpty()) {
            calls.reload(server());
        }
        ServedWatch restored = harmed.anew();
        State state = await(restored);
        String done = Messages.format("Server `%s` was rolled back", server());
        if (state == State.INTACT) {
            session.write(new Entry.RollBack(session.clock().now(), step.id(), Entry.RollBack.Stage.HELPED));
            return done + ", and serves again what it did before this step."
                    + (harmed.shortfalls().stream().anyMatch(shortfall -> shortfall.is(Shortfall.Kind.LOST))
                            ? " What clients wrote to the emptied streams in between is not in the restored ones."
                            : "");
        }
        return restored.shortfalls().isEmpty()
                ? done + ", but the result could not be checked."
                : done + ", but that has not restored everything. Keep its store as it is. Still missing:"
                        + list(restored);
    }

    private State await(ServedWatch watch) {
        var waited = new ElapsedTimer(session.clock());
        State state = State.PENDING;
        try {
            while (state == State.PENDING && !waited.exceeds(step.within())) {
                session.poller.sleep(POLL_INTERVAL);
                state = session.poller.tryToObserve().map(watch::update).orElseGet(watch::updateWithoutCluster);
            }
        } catch (ApplyFailure interrupted) {
            return State.PENDING;
        }
        return state;
    }

    private static String list(ServedWatch watch) {
        return ApplyFailure.formatList(watch.shortfalls().stream()
                .filter(shortfall -> !shortfall.is(Shortfall.Kind.UNCHECKED))
                .map(Shortfall::text)
                .toList());
    }
}
