package io.stretchc.language.syntax;

import io.stretchc.language.diag.Span;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A value of a YAML document with its position. Aliases are already resolved and merges already applied. */
public sealed interface SourceNode {
    /** Returns the position of the value. For an alias, that is the position of its anchor. */
    Span span();

    /** A mapping, with its entries in source order. */
    record Mapping(List<Entry> entries, Span span) implements SourceNode {
        /** Returns the entry with this key, or null. */
        public @Nullable Entry entry(String key) {
            for (Entry entry : entries) {
                if (entry.key().text().equals(key)) {
                    return entry;
                }
            }
            return null;
        }
    }

    /** A list. */
    record Sequence(List<SourceNode> items, Span span) implements SourceNode {}

    /**
     * A scalar.
     *
     * @param text its text; booleans are converted to lower case
     * @param plain whether it is unquoted, and so may be a number, a boolean or null
     */
    record Scalar(String text, boolean plain, Span span) implements SourceNode {
        private static final int MAX_LENGTH = 4096;
        private static final int MAX_DIGITS = 19;

        public Scalar {
            if (plain && ScalarKind.of(text) == ScalarKind.BOOLEAN) {
                text = text.toLowerCase(Locale.ROOT);
            }
        }

        /** Returns whether the text is within the greatest length that the schema allows anywhere. */
        public boolean isWithinLengthLimit() {
            return text.length() <= MAX_LENGTH;
        }

        /** Returns the type according to the core schema of YAML 1.2, restricted to the syntax of JSON numbers. */
        public ScalarKind kind() {
            return plain ? ScalarKind.of(text) : ScalarKind.TEXT;
        }

        /** Returns the text, with an integral decimal such as {@code 3.0} or {@code 1e6} rewritten as an integer. */
        public String numberText() {
            if (!isWithinLengthLimit() || kind() != ScalarKind.DECIMAL) {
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

    /** An entry of a mapping. */
    record Entry(Scalar key, SourceNode value) {}
}
