package io.stretchc.compiler.check;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.platform.text.Secrets;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Checks that no string of the topology contains a secret, or a character that a configuration cannot hold. It walks
 * the source tree, so that no field can be missed.
 */
final class TextRules {
    /** Keys whose values may contain control characters, such as line breaks. */
    private static final List<String> FREE_TEXT_KEYS = List.of("description", "metadata", "reason");

    /** The configuration includes the files of an operator, a password and an nkey seed. */
    private static final Pattern INCLUDED_FILE = Pattern.compile(".*/(include|password/file|remotes/\\d+/nkey_file)");

    private TextRules() {}

    static void check(SourceNode root, Diagnostics diagnostics) {
        walk(root, Path.ROOT, diagnostics);
    }

    private static void walk(SourceNode node, Path path, Diagnostics diagnostics) {
        if (node instanceof Mapping mapping) {
            for (var entry : mapping.entries()) {
                Path child = path.child(entry.key().text());
                checkCharacters(Code.TP109, entry.key().text(), TextRules::isForbidden, child.key(), diagnostics);
                walk(entry.value(), child, diagnostics);
            }
        } else if (node instanceof Sequence sequence) {
            path.forEachItem(sequence.items(), (item, itemPath) -> walk(item, itemPath, diagnostics));
        } else if (node instanceof Scalar scalar) {
            checkValue(scalar.text(), path, diagnostics);
            LiteralRules.check(scalar.text(), path, diagnostics);
        }
    }

    private static void checkValue(String text, Path path, Diagnostics diagnostics) {
        boolean isFreeText = FREE_TEXT_KEYS.contains(path.segment())
                || (path.parent() != null
                        && FREE_TEXT_KEYS.contains(path.parent().segment()));
        if (isFreeText) {
            checkCharacters(Code.TP120, text, TextRules::isSurrogate, path, diagnostics);
        } else {
            // nats-server trims an advertised address, but compares it as written in a reload.
            String checked = path.segment().endsWith("advertise") ? text.replaceAll("\\s", " ") : text;
            checkCharacters(Code.TP109, checked, TextRules::isForbidden, path, diagnostics);
        }
        if (Secrets.looksLikeSecret(text)) {
            diagnostics.add(Code.AC105, path, """
                    `%s` contains a plaintext secret.

                    Refer to a file or an environment variable instead. For an nkey, use the public key.""", displayKey(path));
        }
        boolean isIncludePath =
                !isFreeText && INCLUDED_FILE.matcher(path.toString()).matches();
        if (isIncludePath && (text.contains("\"") || text.contains("'"))) {
            diagnostics.add(Code.TP109, path, """
                    The path `%s` contains a quote, which nats-server does not allow in an include.

                    Rename the file.""", text);
        }
        if (isIncludePath && text.startsWith("/")) {
            diagnostics.add(Code.TP109, path, """
                    The path `%s` is absolute, but nats-server resolves every include relative to the including
                    file.

                    Use a path relative to the generated `accounts.conf`.""", text);
        }
    }

    /** Half of a surrogate pair has no encoding in UTF-8, so no server could store it. */
    private static boolean isSurrogate(int codePoint) {
        return Character.getType(codePoint) == Character.SURROGATE;
    }

    private static boolean isForbidden(int codePoint) {
        return Character.isISOControl(codePoint)
                || isSurrogate(codePoint)
                || codePoint == 0xFFFE
                || codePoint == 0xFFFF;
    }

    private static void checkCharacters(
            Code code, String text, IntPredicate isInvalid, Path path, Diagnostics diagnostics) {
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int codePoint = text.codePointAt(i);
            if (isInvalid.test(codePoint)) {
                String description = (isSurrogate(codePoint) ? "unpaired surrogate" : "control character")
                        + " U+%04X".formatted(codePoint);
                diagnostics.add(code, path, """
                        `%s` contains the %s at position %s.

                        Remove the character.""", displayKey(path), description, i + 1);
                return;
            }
        }
    }

    /** Returns the key of a value; for a list item, the key of the list with the index. */
    private static String displayKey(Path path) {
        Path list = path.parent();
        return list != null && path.segment().matches("[0-9]+")
                ? displayKey(list) + "[" + path.segment() + "]"
                : path.segment();
    }
}
