package io.stretchc.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads plan files without the codec under test. */
final class PlanFiles {
    private PlanFiles() {}

    /** Returns the hexadecimal digits of the plan's id, as {@code --approve} takes them. */
    static String readId(Path plan) throws IOException {
        return Files.readString(plan).replaceAll("(?s).*\nid: \"sha256:(\\w+)\".*", "$1");
    }
}
