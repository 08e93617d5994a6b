package io.stretchc.recovery.stages.replace.run;

import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.AccountMove;
import io.stretchc.recovery.stages.replace.MovedForm;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves a stream to another account, and derives what is left from the streams as they are. That takes one {@link
 * AccountHandover}. If a temporary stream moves instead, a {@link StreamHandover} comes before it, and one after it.
 */
record AccountMoveRun(MoveSessions sessions, StreamReplacement replacement) {
    /**
     * Does what is left.
     *
     * @param pending empty if only the consumers may still be paused
     */
    void run(Optional<PendingReplacement> pending) throws ApplyFailure {
        ReplacementRun.explainFailureOf(
                () -> {
                    if (pending.isPresent()) {
                        move(pending.get());
                    }
                    openConsumers();
                },
                replacement,
                this::describeState);
    }

    private void move(PendingReplacement pending) throws ApplyFailure, QueryFault {
        StreamId origin = replacement.origin();
        String name = replacement.stream().name();
        if (!pending.replacement().usesMirror()) {
            new AccountHandover(sessions, origin, name).run();
            return;
        }
        String temporary = ReplacementForm.temporaryName(name);
        String storage = pending.forecast().config().storage();
        if (pending.parts().stream().noneMatch(AccountMoveRun::hasArrived)) {
            String archivable =
                    AccountMove.canArchive(storage, sessions.former().version()) ? storage : "file";
            new StreamHandover(sessions.former(), origin.name(), temporary)
                    .run(withStorage(replacement.changesOfTemporary(), archivable));
        }
        if (pending.parts().stream()
                .noneMatch(part -> hasArrived(part) && part.name().equals(name))) {
            new AccountHandover(sessions, origin, temporary).run();
        }
        new StreamHandover(sessions.target(), temporary, name).run(withStorage(replacement.changes(), storage));
    }

    private static boolean hasArrived(StreamState part) {
        return new MovedForm(new ReplacementForm(part.config().json()))
                .findOrigin()
                .isPresent();
    }

    private static List<StreamSettingChange> withStorage(List<StreamSettingChange> changes, String storage) {
        var change = new StreamSettingChange("storage", "", JsonText.toLine(TextNode.valueOf(storage)));
        return Stream.concat(changes.stream(), Stream.of(change)).toList();
    }

    private void openConsumers() throws ApplyFailure, QueryFault {
        ReplacementSession session = sessions.target();
        String name = replacement.stream().name();
        new ConsumerHandover(session, name, name).resume();
        var moved = new MovedForm(session.require(name).form());
        if (moved.findOrigin().isPresent()) {
            session.streams().update(moved.finished());
        }
    }

    private String describeState() throws QueryFault {
        StreamId origin = replacement.origin();
        if (isOpen(sessions.former(), origin.name())) {
            return Messages.format("The stream accepts writes in account `%s`.", origin.account());
        }
        String temporary = ReplacementForm.temporaryName(replacement.stream().name());
        for (ReplacementSession session : List.of(sessions.former(), sessions.target())) {
            if (isOpen(session, temporary)) {
                return ReplacementRun.describeOpenCopy(
                        new StreamId(session.streams().account(), temporary).path());
            }
        }
        return isOpen(sessions.target(), replacement.stream().name())
                ? ReplacementRun.describeOpenCopy(replacement.stream().path())
                : "Publishers and consumers wait.";
    }

    private static boolean isOpen(ReplacementSession session, String stream) throws QueryFault {
        return session.streams()
                .find(stream)
                .filter(found -> found.form().isOpen())
                .isPresent();
    }
}
