package io.stretchc.platform.process;

import io.stretchc.language.diag.Messages;
import java.util.List;

/**
 * How an external program ended.
 *
 * @param ending whether it ended by itself
 * @param exit its exit status, when it ended by itself
 * @param out the end of its standard output
 * @param err the end of its standard error, or the reason why it could not be started
 */
public record ProcessResult(Ending ending, int exit, String out, String err) {
    /** How a program can end. */
    public enum Ending {
        EXITED,
        TIMED_OUT,
        NOT_STARTED
    }

    /** Returns whether it did what it should. */
    public boolean ok() {
        return ending == Ending.EXITED && exit == 0;
    }

    /** Returns why it is not {@link #ok}: half a sentence for a message. */
    public String reason() {
        return switch (ending) {
            case NOT_STARTED -> "it cannot be started: " + Messages.sentence(err);
            case TIMED_OUT -> "it did not end within the time limit";
            case EXITED -> {
                String said = said();
                yield said.isEmpty() ? "it ended with exit status " + exit : Messages.sentence(said);
            }
        };
    }

    /** Returns the line that tells the error: apt and pip mark it, other programs print it last. */
    private String said() {
        List<String> lines = (err.isBlank() ? out : err)
                .lines()
                .map(String::strip)
                .filter(l -> !l.isEmpty())
                .toList();
        String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
        return lines.stream()
                .filter(l -> l.startsWith("E: ") || l.startsWith("ERROR: "))
                .reduce((a, b) -> b)
                .orElse(last);
    }
}
