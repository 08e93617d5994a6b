package io.stretchc.language.read;

import io.stretchc.language.syntax.ScalarKind;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.language.topology.Bytes;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one mapping, read without findings: a value of the wrong type counts as not given, and so does a text
 * longer than the schema ever allows.
 */
record Fields(@Nullable SourceNode node) {
    /** The value of a key; null if there is none. */
    @Nullable
    SourceNode node(String key) {
        Entry entry = node instanceof Mapping mapping ? mapping.entry(key) : null;
        return entry == null ? null : entry.value();
    }

    Fields under(String key) {
        return new Fields(node(key));
    }

    /** The text of a key, or what a missing one means. */
    String text(String key, String otherwise) {
        String text = text(key);
        return text == null ? otherwise : text;
    }

    @Nullable
    String text(String key) {
        return node(key) instanceof Scalar s && !(s.plain() && s.text().isEmpty()) && s.readable() ? s.text() : null;
    }

    @Nullable
    Boolean truth(String key) {
        boolean written = node(key) instanceof Scalar s && s.kind() == ScalarKind.BOOLEAN;
        return written ? (Boolean) "true".equals(text(key)) : null;
    }

    @Nullable
    Long number(String key) {
        try {
            return Long.valueOf(numberText(key));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** A size, as a number of bytes or with a unit. */
    @Nullable
    Bytes bytes(String key) {
        return Bytes.parse(numberText(key)).orElse(null);
    }

    private String numberText(String key) {
        return node(key) instanceof Scalar s && s.readable() ? s.numberText() : "";
    }

    /** The keys of the mapping. */
    Set<String> keys() {
        return node instanceof Mapping mapping
                ? mapping.entries().stream().map(e -> e.key().text()).collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    @Nullable
    Integer integer(String key) {
        Long number = number(key);
        return number == null || number != number.intValue() ? null : number.intValue();
    }

    /** The entries of a list, each also if it has the wrong type, so that paths stay correct. */
    <T> List<T> list(String key, Function<SourceNode, T> reader) {
        return node(key) instanceof Sequence sequence
                ? sequence.items().stream().map(reader).toList()
                : List.of();
    }
}
