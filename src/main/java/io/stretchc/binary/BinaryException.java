package io.stretchc.binary;

import io.stretchc.language.diag.StretchcException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** There is no usable binary. The message has several lines: which one, the reasons, and what to do. */
public final class BinaryException extends StretchcException {
    /**
     * A fault.
     *
     * @param reasons what was tried, one line each
     * @param remedies the ways to solve it, one line each
     */
    BinaryException(String message, List<String> reasons, String... remedies) {
        super(
                Kind.UNREACHABLE,
                Stream.of(Stream.of(message), reasons.stream().map("  "::concat), Stream.of(remedies))
                        .flatMap(s -> s)
                        .collect(Collectors.joining("\n")));
    }

    /** The same in one line. */
    public String line() {
        return getMessage().replace('\n', ' ');
    }
}
