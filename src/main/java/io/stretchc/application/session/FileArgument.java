package io.stretchc.application.session;

import io.stretchc.importer.InputKind;
import io.stretchc.importer.InputKindDetector;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.system.UnicodeText;
import io.stretchc.platform.text.Messages;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;

/** Finds out what the file in an argument is. */
public final class FileArgument {
    /** No topology or deployment file is larger. Plans and snapshots show their kind at their start. */
    private static final int MAX_DETECTION_BYTES = 16 * 1024 * 1024;

    private FileArgument() {}

    /** Returns the kind of a file or directory. A pipe can be read only once, so only its name counts. */
    public static InputKind kindOf(String name) {
        if (name.equals("-") || GitFile.isRevisionName(name)) {
            return InputKind.UNKNOWN;
        }
        var file = new File(name);
        if (file.isDirectory()) {
            return InputKind.SERVER_CONFIGURATION;
        }
        return InputKindDetector.detect(name, file.isFile() ? readStart(name) : "");
    }

    /** Returns false for a regular file of a kind that the importer must not read. */
    public static boolean mayBeImported(String name) {
        return InputKindDetector.findNotImportable(name, readStart(name)).isEmpty();
    }

    /** Ends the command if a file that it could not read is of another kind than it expects. */
    static void rejectOtherKind(String name, InputKind expected) {
        InputKind kind = kindOf(name);
        if (kind.contradicts(expected)) {
            throw new CommandExitException(
                    ExitCode.INVALID, Messages.quote(name) + " is " + kind.describeInsteadOf(expected));
        }
    }

    private static String readStart(String name) {
        try (InputStream in = InputFile.open(name)) {
            return UnicodeText.decode(in.readNBytes(MAX_DETECTION_BYTES)).text();
        } catch (IOException e) {
            return ""; // The reader of the file reports the error.
        }
    }
}
