package io.stretchc.lab.ledger;

import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A difference between what an application found and what its calls imply.
 *
 * @param at when it was found, in nanoseconds since the applications began
 * @param examples what is affected, such as a subject with its value
 */
public record ContentViolation(Kind kind, String stream, long at, List<String> examples) {

    private static final int MAX_SHOWN = 4;

    /** The guarantees that can be violated. */
    public enum Kind {
        LOST("lacks acknowledged messages"),
        RESURRECTED("has messages that were deleted, overwritten or absent before"),
        STORED_TWICE("has messages twice"),
        NEVER_WRITTEN("has messages that the application never wrote"),
        NOT_EXPIRED("keeps messages that have expired"),
        SEQUENCE_CHANGED("has messages under other sequences or revisions than were acknowledged"),
        OUT_OF_ORDER("has an older value last"),
        SETTINGS_CHANGED("has other settings than at the start"),
        SKIPPED("has messages that its consumer skipped"),
        DELIVERED_AGAIN("delivered messages from below the ack floor again"),
        REJECTED("rejected a valid call");

        private final String predicate;

        Kind(String predicate) {
            this.predicate = predicate;
        }
    }

    /** Returns a sentence. */
    public String describe() {
        String shown = examples.stream().limit(MAX_SHOWN).collect(Collectors.joining(", "));
        String more = examples.size() > MAX_SHOWN ? " and " + (examples.size() - MAX_SHOWN) + " more" : "";
        return "Stream " + Messages.quote(stream) + " " + kind.predicate + ": " + Messages.escapeControls(shown) + more
                + ".";
    }
}
