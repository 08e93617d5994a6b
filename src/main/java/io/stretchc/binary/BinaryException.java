package io.stretchc.binary;

import io.stretchc.language.diag.StretchcException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** There is no usable binary. The message has several lines: the problem, its reasons, and the remedies. */
public final class BinaryException extends StretchcException {
    /**
     * Creates the exception.
     *
     * @param reasons what was tried, one line each
     * @param remedies what the user can do, one line each
     */
    BinaryException(String message, List<String> reasons, String... remedies) {
        super(
                Kind.UNREACHABLE,
                Stream.of(Stream.of(message), reasons.stream().map("  "::concat), Stream.of(remedies))
                        .flatMap(s -> s)
                        .collect(Collectors.joining("\n")));
    }

    /** Returns the message as a single line. */
    public String oneLine() {
        return getMessage().replace('\n', ' ');
    }
}
