package io.stretchc.codec;

import io.stretchc.language.diag.Messages;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as YAML, always the same way: keys in the order of {@link Mapping}, two blanks for each level, texts in double
 * quotes as in JSON unless they are plain words. {@link CanonicalYamlReader} reads exactly this.
 */
public final class CanonicalYaml {
    private static final List<String> RESERVED = List.of("true", "false", "null", "yes", "no", "on", "off", "y", "n");
    private static final int LONGEST = 5;

    private static final int KEPT = 1024;
    private static final int FULL = 64 * 1024;
    private static final int DEEPEST = 24;

    private static final byte[] KIND = line("kind:");
    private static final byte[] ENTRY = line("-");
    private static final byte[] END = {'\n'};
    private static final byte[] EMPTY = {' ', '[', ']', '\n'};

    private final OutputStream to;
    private final @Nullable Object[] values = new @Nullable Object[KEPT];
    private final byte[][] forms = new byte[KEPT][];
    private byte[] out = new byte[FULL + FULL / 4];
    private int length;

    private CanonicalYaml(OutputStream to) {
        this.to = to;
    }

    /** Writes the text as UTF-8, in pieces of some 64 KiB, so that it is never in memory as a whole. */
    public static void write(Object record, OutputStream to) throws IOException {
        var yaml = new CanonicalYaml(to);
        yaml.record(Mapping.of(record.getClass()), record, DEEPEST);
        yaml.flush();
    }

    private void flush() throws IOException {
        to.write(out, 0, length);
        length = 0;
    }

    /** @param from the number of blanks that lines begin with less than those of the deepest level */
    private void record(Mapping mapping, Object record, int from) throws IOException {
        if (mapping.kind() != null) {
            put(KIND, from);
            plain(mapping.kind());
        }
        parts(mapping, record, from);
    }

    private void parts(Mapping mapping, Object record, int from) throws IOException {
        for (Mapping.Part part : mapping.parts) {
            Object value = Mapping.call(part.get(), record);
            if (part.form() == null) {
                parts(Mapping.of(part.type()), value, from);
            } else if (!part.optional() || !Objects.equals(value, part.absent())) {
                put(part.line(), from);
                value(part.form(), value, from - 2);
            }
        }
    }

    private void value(Form form, Object value, int from) throws IOException {
        if (form instanceof Form.Nested || form instanceof Form.OneOf) {
            put(END, 0);
            record(Mapping.of(value.getClass()), value, from);
        } else if (form instanceof Form.Items items) {
            List<?> list = (List<?>) value;
            Form.check(items.mayBeEmpty() || !list.isEmpty());
            put(list.isEmpty() ? EMPTY : END, 0);
            for (Object item : list) {
                if (length > FULL) {
                    flush();
                }
                put(ENTRY, from);
                value(items.each(), item, from - 2);
            }
        } else {
            plain(form.tree(value));
        }
    }

    /** The beginning of a line of the deepest level. */
    static byte[] line(String word) {
        return (" ".repeat(DEEPEST) + word).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a text, number or boolean. The same few are in each of thousands of steps, so their forms are kept until others need the place. */
    private void plain(Object value) {
        int place = value.hashCode() & (KEPT - 1);
        if (!value.equals(values[place])) {
            values[place] = value;
            forms[place] =
                    value instanceof String text ? form(text) : (" " + value + "\n").getBytes(StandardCharsets.UTF_8);
        }
        put(forms[place], 0);
    }

    /** A word stands without quotes: a letter, then letters, digits and _.-, unless YAML reads it as another type. */
    private static byte[] form(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        boolean word = plain.length > 0 && letter(plain[0]);
        for (byte b : plain) {
            if (b < ' ' || b > '~' || b == '"' || b == '\\') { // those of other characters are negative
                return (" " + Messages.json(text) + "\n").getBytes(StandardCharsets.UTF_8);
            }
            word = word && (letter(b) || (b >= '0' && b <= '9') || b == '_' || b == '.' || b == '-');
        }
        int quote = word && !(plain.length <= LONGEST && RESERVED.contains(text.toLowerCase(Locale.ROOT))) ? 0 : 1;
        var form = new byte[plain.length + 2 + 2 * quote];
        form[0] = ' ';
        form[quote] = (byte) (quote == 0 ? ' ' : '"');
        System.arraycopy(plain, 0, form, 1 + quote, plain.length);
        form[form.length - 1 - quote] = '"';
        form[form.length - 1] = '\n';
        return form;
    }

    private static boolean letter(byte b) {
        return (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z');
    }

    private void put(byte[] bytes, int from) {
        int more = bytes.length - from;
        if (out.length - length < more) {
            out = Arrays.copyOf(out, Math.max(2 * out.length, length + more));
        }
        System.arraycopy(bytes, from, out, length, more);
        length += more;
    }
}
