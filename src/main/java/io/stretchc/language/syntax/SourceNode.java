package io.stretchc.language.syntax;

import io.stretchc.language.diag.Span;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A value of a YAML document with its position. Aliases are already resolved and merges already applied. */
public sealed interface SourceNode {
    /** The position of the value; for a value reached through an alias, the position of its anchor. */
    Span span();

    /** A mapping; its entries are in the order of the text. */
    record Mapping(List<Entry> entries, Span span) implements SourceNode {
        /** The entry with this key, or null. */
        public @Nullable Entry entry(String key) {
            for (Entry e : entries) {
                if (e.key().text().equals(key)) {
                    return e;
                }
            }
            return null;
        }
    }

    /** A sequence. */
    record Sequence(List<SourceNode> items, Span span) implements SourceNode {}

    /**
     * A scalar.
     *
     * @param text its text; that of a boolean is {@code true} or {@code false}, also where the file has {@code True}
     * @param plain whether it was written without quotes, and so may be a number, a boolean or null
     */
    record Scalar(String text, boolean plain, Span span) implements SourceNode {
        private static final int LONGEST = 4096;
        private static final int MAX_DIGITS = 19;

        public Scalar {
            if (plain && ScalarKind.of(text) == ScalarKind.BOOLEAN) {
                text = text.toLowerCase(Locale.ROOT);
            }
        }

        /** Returns whether it is not longer than the schema ever allows. */
        public boolean readable() {
            return text.length() <= LONGEST;
        }

        /** The kind of the scalar in the core schema of YAML 1.2, reduced to the types of JSON. */
        public ScalarKind kind() {
            return plain ? ScalarKind.of(text) : ScalarKind.TEXT;
        }

        /** The text for reading it as a number: a whole number such as {@code 3.0} or {@code 1e6} is written in digits. */
        public String numberText() {
            if (!readable() || kind() != ScalarKind.DECIMAL) {
                return text;
            }
            try {
                BigDecimal number = new BigDecimal(text).stripTrailingZeros();
                long digits = (long) number.precision() - number.scale();
                return number.scale() <= 0 && digits <= MAX_DIGITS ? number.toPlainString() : text;
            } catch (NumberFormatException | ArithmeticException e) {
                return text; // the exponent is out of range
            }
        }
    }

    /** A key with its value. */
    record Entry(Scalar key, SourceNode value) {}
}
