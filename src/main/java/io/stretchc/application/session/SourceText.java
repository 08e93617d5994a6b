package io.stretchc.application.session;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.platform.system.InputFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A text file as it was read, or the finding that says why it could not be read.
 *
 * @param name the name of the file as the user gave it
 */
public record SourceText(String name, @Nullable String text, List<Diagnostic> diagnostics) {
    private static final int LIMIT = YamlReader.MAX_CHARACTERS;

    /** Reads a file, standard input for {@code -}, or a file of a git revision for {@code git:REV:path}, up to a size limit. */
    public static SourceText read(String name, InputStream standardInput) {
        if (GitFile.named(name)) {
            return revision(name);
        }
        try (InputStream in = name.equals("-") ? standardInput : InputFile.open(name)) {
            return decode(name, in.readNBytes(LIMIT + 1));
        } catch (InputFile.Unreadable e) {
            return unreadable(
                    name,
                    e.why(),
                    e.missing()
                            ? "Check the name, or run `stretchc init` for a first topology."
                            : "Name a topology file.");
        } catch (IOException e) {
            return unreadable(name, "it cannot be read to its end", "Check the disk.");
        }
    }

    private static SourceText revision(String name) {
        try {
            return decode(name, GitFile.read(name, LIMIT));
        } catch (IOException e) {
            return unreadable(
                    name,
                    String.valueOf(e.getMessage()),
                    "Name a revision, and the path from the top of the repository.");
        }
    }

    private static SourceText decode(String name, byte[] bytes) {
        if (bytes.length > LIMIT) {
            return new SourceText(name, null, YamlReader.tooLarge(name).diagnostics());
        }
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        boolean wide = mark == 0xFEFF || mark == 0xFFFE; // what Windows PowerShell writes
        try {
            String text = (wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return new SourceText(name, text.startsWith("\uFEFF") ? text.substring(1) : text, List.of());
        } catch (CharacterCodingException e) {
            return unreadable(name, "it is not UTF-8 text", "Save it as UTF-8.");
        }
    }

    private static SourceText unreadable(String name, String why, String fix) {
        String message = "The file " + io.stretchc.language.diag.Messages.of(name) + " cannot be read: " + why + ".";
        var d = new Diagnostic(Code.FS101, Code.FS101.severity(), name, Span.START, message, fix, List.of());
        return new SourceText(name, null, List.of(d));
    }
}
