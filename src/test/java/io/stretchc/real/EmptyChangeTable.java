package io.stretchc.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes stretchc forget what it has measured about changes, so that it plans destructive ones like any other. */
final class EmptyChangeTable {
    /** The variable that the Java launcher takes options from. */
    static final String VARIABLE = "JDK_JAVA_OPTIONS";

    private EmptyChangeTable() {}

    /** Puts an empty file before the table on the class path of the operator's commands. */
    static void giveTo(Operator operator) throws IOException {
        Path root = operator.file("empty-table").toAbsolutePath();
        Files.writeString(
                Files.createDirectories(root.resolve("io/stretchc/release")).resolve("changes.txt"), "");
        operator.environment.put(VARIABLE, "-Xbootclasspath/a:" + root);
    }
}
