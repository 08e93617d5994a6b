package io.stretchc.application.session;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.system.UnicodeText;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The text of a topology file, or the diagnostic that says why it cannot be read.
 *
 * @param name the name of the file as the user gave it
 */
public record SourceText(String name, @Nullable String text, List<Diagnostic> diagnostics) {
    private static final int MAX_BYTES = YamlReader.MAX_CHARACTERS;

    /** Reads a file, standard input for {@code -}, or a Git revision for {@code git:REV:path}, up to a size limit. */
    public static SourceText read(String name, InputStream standardInput) {
        if (GitFile.isRevisionName(name)) {
            return readRevision(name);
        }
        try (InputStream in = name.equals("-") ? standardInput : InputFile.open(name)) {
            return decode(name, in.readNBytes(MAX_BYTES + 1));
        } catch (InputFile.UnreadableException e) {
            return unreadable(
                    name,
                    e.reason(),
                    e.isMissing()
                            ? "Check the path, or create a topology with `stretchc init`."
                            : "Pass the path of a topology file.");
        } catch (IOException e) {
            return unreadable(name, "I/O error", "Check the disk.");
        }
    }

    private static SourceText readRevision(String name) {
        try {
            return decode(name, GitFile.read(name, MAX_BYTES));
        } catch (IOException e) {
            return unreadable(
                    name,
                    String.valueOf(e.getMessage()),
                    "Use git:REV:path, with an existing revision and a path relative to the repository root.");
        }
    }

    private static SourceText decode(String name, byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return new SourceText(name, null, YamlReader.tooLarge(name).diagnostics());
        }
        UnicodeText content = UnicodeText.decode(bytes);
        if (content.lacksByteOrderMark()) {
            return unreadable(name, "it seems to be UTF-16 or UTF-32 without a byte-order mark", "Save it as UTF-8.");
        }
        return content.isWellFormed()
                ? new SourceText(name, content.text(), List.of())
                : unreadable(name, "it is not UTF-8 text", "Save it as UTF-8.");
    }

    private static SourceText unreadable(String name, String reason, String remedy) {
        String message = "Cannot read " + Messages.quote(name) + ": " + reason + ".";
        var diagnostic =
                new Diagnostic(Code.FS101, Code.FS101.severity(), name, Span.START, message, remedy, List.of());
        return new SourceText(name, null, List.of(diagnostic));
    }
}
