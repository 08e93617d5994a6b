package io.stretchc.binary;

import io.stretchc.language.diag.StretchcException;
import java.util.ArrayList;
import java.util.List;

/** There is no usable binary. The message has several lines: the problem, what was tried, and the remedies. */
public final class BinaryException extends StretchcException {
    private final String oneLine;

    /**
     * Creates the exception.
     *
     * @param attempts what was tried, one line each
     * @param remedies what the user can do, one line each
     */
    BinaryException(BinaryFailure reason, String problem, List<String> attempts, String... remedies) {
        this(reason, lines(problem, attempts, remedies));
    }

    private BinaryException(BinaryFailure reason, List<String> lines) {
        super(Kind.UNREACHABLE, reason, String.join("\n", lines));
        this.oneLine = String.join(" ", lines);
    }

    private static List<String> lines(String problem, List<String> attempts, String... remedies) {
        var lines = new ArrayList<>(List.of(problem));
        attempts.forEach(attempt -> lines.add("  " + attempt));
        lines.addAll(List.of(remedies));
        return lines;
    }

    /** Returns the message as a single line. */
    public String oneLine() {
        return oneLine;
    }
}
