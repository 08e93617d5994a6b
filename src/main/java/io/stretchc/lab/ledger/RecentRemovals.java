package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.ExpectedMessage.Presence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The messages that an application has removed since its last acknowledged write. The stream may have been parked by
 * then. They may therefore be in the new primary when the application reconnects, but not once the switchover has ended.
 */
final class RecentRemovals {

    private final List<ExpectedMessage> sinceLastWrite = new ArrayList<>();

    /** The positions of the messages that must be gone after the present operation. */
    private final Set<Long> due = new HashSet<>();

    void add(ApplicationEntry.Called called, ExpectedContents before) {
        if (!called.result().is(CallResult.Outcome.ACKNOWLEDGED)) {
            return;
        }
        if (!before.writesOf(called).isEmpty()) {
            sinceLastWrite.clear();
        }
        before.messages().stream()
                .filter(ExpectedContents.removedBy(called.call()))
                .forEach(sinceLastWrite::add);
    }

    /** Returns the contents that an application may find when it starts again. */
    ExpectedContents putInDoubt(ExpectedContents expected) {
        ExpectedContents contents = expected;
        for (ExpectedMessage removed : sinceLastWrite) {
            contents = contents.append(removed.asRestored());
            due.add(removed.position());
        }
        sinceLastWrite.clear();
        return contents;
    }

    ExpectedContents applyBefore(ApplicationEntry.Reading reading, ExpectedContents expected) {
        ExpectedContents contents = expected.remove(
                message -> due.contains(message.position()),
                reading.isBetweenOperations() ? Presence.CERTAIN : Presence.POSSIBLE);
        if (reading.isBetweenOperations()) {
            clear();
        }
        return contents;
    }

    /** Forgets them, because a loss has rules of its own. */
    void clear() {
        sinceLastWrite.clear();
        due.clear();
    }
}
