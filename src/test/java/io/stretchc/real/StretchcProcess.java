package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cli.Main;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The command that runs the built program. As with the launcher, an archive of its classes saves a second at each start. */
final class StretchcProcess {
    private static final Path JAR = Path.of("target/stretchc.jar").toAbsolutePath();
    private static final Path ARCHIVE = JAR.resolveSibling("tests-" + Runtime.version() + ".jsa");

    /** A Java with the options for a short life. */
    static final List<String> JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC");

    private StretchcProcess() {}

    static List<String> command(List<String> arguments) {
        try {
            updateArchive();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return Lists.concat(java("-XX:SharedArchiveFile=" + ARCHIVE, Main.class.getName()), arguments);
    }

    private static List<String> java(String archiveOption, String program) {
        return Lists.concat(JAVA, List.of(archiveOption, "-Xlog:disable", "-cp", JAR.toString(), program));
    }

    /** The JVM of other tests may do the same meanwhile. */
    private static synchronized void updateArchive() throws IOException, InterruptedException {
        if (Files.exists(ARCHIVE) && Files.getLastModifiedTime(ARCHIVE).compareTo(Files.getLastModifiedTime(JAR)) > 0) {
            return;
        }
        Path scratch = Files.createTempDirectory(JAR.getParent(), "archive");
        Path created = scratch.resolve("archive");
        Path log = scratch.resolve("training.log");
        Process training = new ProcessBuilder(Lists.concat(
                        java("-XX:ArchiveClassesAtExit=" + created, "io.stretchc.cli.ArchiveTraining"),
                        List.of("topologies/stretch.yaml", scratch.toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(training.waitFor()).as(Files.readString(log)).isZero();
        Files.move(created, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
    }
}
