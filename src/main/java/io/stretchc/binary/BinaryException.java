package io.stretchc.binary;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;

/** There is no usable binary. The message has several lines: the problem, what was tried, and the remedies. */
public final class BinaryException extends StretchcException {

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
    }

    private static List<String> lines(String problem, List<String> attempts, String... remedies) {
        var lines = new ArrayList<>(List.of(problem, ""));
        if (!attempts.isEmpty()) {
            lines.addAll(attempts);
            lines.add("");
        }
        lines.addAll(List.of(remedies));
        return lines;
    }

    /** Returns the message as a single line. */
    public String oneLine() {
        return Messages.toOneLine(getMessage());
    }
}
