package io.stretchc.platform.process;

import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * The result of running an external program.
 *
 * @param exitCode the exit code; -1 unless the program exited by itself
 * @param out the end of its standard output
 * @param err the end of its standard error, or the reason why it could not be started
 */
public record ProcessResult(Ending ending, int exitCode, String out, String err) {
    public enum Ending {
        EXITED,
        TIMED_OUT,
        NOT_STARTED
    }

    /** Returns whether the program exited with code 0. */
    public boolean isSuccess() {
        return ending == Ending.EXITED && exitCode == 0;
    }

    /** Describes a failure, as a clause for use in a message. */
    public String failureReason() {
        return switch (ending) {
            case NOT_STARTED -> "failed to start: " + Messages.sanitizeSentence(err);
            case TIMED_OUT -> "timed out";
            case EXITED -> {
                String line = errorLine();
                yield line.isEmpty() ? "exited with code " + exitCode : Messages.sanitizeSentence(line);
            }
        };
    }

    /** Returns the line that describes the error: apt and pip mark it with a prefix, other programs print it last. */
    private String errorLine() {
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
