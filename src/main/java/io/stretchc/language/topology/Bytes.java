package io.stretchc.language.topology;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A number of bytes; -1 means no limit. */
public record Bytes(long count) {
    private static final Pattern SIZE = Pattern.compile("(-1|\\d{1,19})(?: ?([KMGT])(B|I|IB)?| ?B)?");

    /** Returns the value of a limit, or 0 if it is absent or unlimited. */
    public static long limitOrZero(@Nullable Bytes limit) {
        return limit == null ? 0 : Math.max(0, limit.count());
    }

    /**
     * Reads {@code 10GB} as nats-server does (2.9 to 2.15): {@code K M G T} are powers of 1,000; followed by {@code B},
     * {@code i} or {@code iB} they are powers of 1,024. Case does not matter, and {@code B} alone means bytes.
     */
    public static Optional<Bytes> parse(String text) {
        Matcher matcher = SIZE.matcher(text.toUpperCase(Locale.ROOT));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int power = matcher.group(2) == null ? 0 : "KMGT".indexOf(matcher.group(2)) + 1;
        long base = matcher.group(3) == null ? 1000 : 1024;
        try {
            long count = Long.parseLong(matcher.group(1));
            for (int i = 0; i < power; i++) {
                count = Math.multiplyExact(count, base);
            }
            return count < 0 && power > 0 ? Optional.empty() : Optional.of(new Bytes(count));
        } catch (ArithmeticException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
