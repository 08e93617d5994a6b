package io.stretchc.recovery.stages.replace.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.AccountMove;
import io.stretchc.recovery.stages.replace.ParkedPredecessor;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Replaces a stream, and derives what is left from the streams as they are. A new name takes one {@link StreamHandover}. The
 * same name takes two, through a temporary stream that accepts the writes while the messages are copied back.
 */
public record ReplacementRun(ReplacementSession session, StreamReplacement replacement) {
    interface Work {
        void run() throws ApplyFailure, QueryFault;
    }

    /** Says in sentences what clients can do. */
    interface StateReport {
        String describe() throws QueryFault;
    }

    /** Opens the session for an account. */
    public interface Sessions {
        ReplacementSession open(String account) throws QueryFault;
    }

    /**
     * Does what is left of an approved replacement.
     *
     * @param left empty if its origin is gone, and only the consumers may still be paused
     * @param transfers creates the transfer from a former account to the new one
     */
    public static void complete(
            StreamReplacement approved,
            Optional<PendingReplacement> left,
            Sessions sessions,
            BiFunction<String, String, StreamTransfer> transfers)
            throws ApplyFailure, QueryFault {
        String account = approved.stream().account();
        AccountMove move = approved.move();
        if (move != null) {
            var both = new MoveSessions(
                    sessions.open(move.formerAccount()),
                    sessions.open(account),
                    transfers.apply(move.formerAccount(), account));
            new AccountMoveRun(both, approved).run(left);
        } else {
            var run = new ReplacementRun(sessions.open(account), approved);
            explainFailureOf(left.isPresent() ? run::replace : run::openConsumers, approved, run::describeState);
        }
    }

    static void explainFailureOf(Work work, StreamReplacement replacement, StateReport state) throws ApplyFailure {
        try {
            work.run();
        } catch (ApplyFailure e) {
            throw e.hasReason(ApplyFailure.Reason.LOCK_HELD) ? e : stop(replacement, e.summary(), state);
        } catch (QueryFault e) {
            throw stop(replacement, Messages.toOneLine(e.getMessage()), state);
        }
    }

    private void replace() throws ApplyFailure, QueryFault {
        String name = replacement.stream().name();
        String origin = replacement.origin().name();
        if (replacement.renamesParked()) {
            renameParked(name);
        }
        var ids = new PassingIds();
        if (replacement.keepsName()) {
            String temporary = ReplacementForm.temporaryName(name);
            if (hasOriginalStream(name, temporary)) {
                new StreamHandover(session, name, temporary, ids).run(replacement.changesOfTemporary());
            }
            origin = temporary;
        }
        new StreamHandover(session, origin, name, ids).run(replacement.changes());
        openConsumers();
    }

    private void renameParked(String name) throws ApplyFailure, QueryFault {
        String aside = ParkedPredecessor.nameOf(name);
        Optional<ReplacementForm> parked = find(name).filter(ParkedPredecessor::is);
        if (parked.isPresent()) {
            if (parked.get().restored().isParked()) {
                session.streams().update(ParkedPredecessor.reopened(parked.get()));
            }
            new StreamHandover(session, name, aside).run(List.of());
        }
        if (find(aside).isPresent()) {
            openConsumers(name, aside);
        }
    }

    private void openConsumers() throws ApplyFailure, QueryFault {
        openConsumers(replacement.origin().name(), replacement.stream().name());
    }

    private void openConsumers(String origin, String name) throws ApplyFailure, QueryFault {
        new ConsumerHandover(session, origin, name).resume();
        ReplacementForm form = session.require(name).form();
        if (form.findOrigin().isPresent()) {
            session.streams().update(form.finished());
        }
    }

    /** An application that sends its configuration removes the marks of a copy, but not those of its parked origin. */
    private boolean hasOriginalStream(String name, String temporary) throws QueryFault {
        Optional<ReplacementForm> own = find(name).filter(form -> !form.isCopyOf(temporary));
        return own.isPresent()
                && find(temporary)
                        .map(form -> !form.isParkedOrigin())
                        .orElseGet(() -> replacement.changes().stream()
                                .anyMatch(
                                        change -> !change.isAppliedIn(own.get().json())));
    }

    private Optional<ReplacementForm> find(String stream) throws QueryFault {
        return session.streams().find(stream).map(AccountStreams.Reading::form);
    }

    private static ApplyFailure stop(StreamReplacement replacement, String cause, StateReport state) {
        String described;
        try {
            described = state.describe();
        } catch (QueryFault e) {
            described = "Publishers and consumers may be waiting.";
        }
        return ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, """
                stream `%s` is not replaced: %s

                %s Fix the cause, then run this command again to resume.""", replacement.origin(), cause, described);
    }

    private String describeState() throws QueryFault {
        String origin = replacement.origin().name();
        String name = replacement.stream().name();
        if (find(origin)
                .filter(form -> form.isOpen() && form.findOrigin().isEmpty())
                .isPresent()) {
            return "The stream accepts writes, and its consumers work.";
        }
        for (String copy : List.of(name, ReplacementForm.temporaryName(name))) {
            if (find(copy).filter(ReplacementForm::isOpen).isPresent()) {
                return describeOpenCopy(copy);
            }
        }
        return "Publishers and consumers wait.";
    }

    static String describeOpenCopy(String copy) {
        return Messages.format("Stream `%s` has the messages and accepts writes, but consumers wait.", copy);
    }
}
