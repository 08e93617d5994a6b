package io.stretchc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher in a clone whose Maven stops halfway until it gets a line, and whose Java prints the jar. */
@EnabledOnOs(OS.LINUX)
class LauncherTest {
    @TempDir
    private Path clone = Path.of("");

    private final List<Process> launches = new ArrayList<>();

    @BeforeEach
    void createClone() throws IOException {
        Files.copy(Path.of("stretchc"), clone.resolve("stretchc"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.setLastModifiedTime(Files.createDirectories(clone.resolve("src/main")), FileTime.fromMillis(0));
        writeProgram("mvn", """
                echo build >>builds
                printf half >target/stretchc.jar
                read -r line
                echo whole >target/stretchc.jar
                """);
        writeProgram("java", "cat target/stretchc.jar");
    }

    @AfterEach
    void endLaunches() throws IOException {
        for (Process launch : launches) {
            launch.getOutputStream().close();
            launch.destroyForcibly();
        }
    }

    @Test
    void aLaunchWaitsForTheBuildOfAnother() throws Exception {
        Process first = launch("first");
        await().ignoreExceptions().until(() -> read("target/stretchc.jar").equals("half"));

        Process second = launch("second");
        await().until(() -> !second.isAlive() || read("second.err").contains("Waiting for another process"));
        first.getOutputStream().close();

        assertThat(first.waitFor()).isZero();
        assertThat(second.waitFor()).isZero();
        assertThat(read("first.out")).isEqualTo("whole\n");
        assertThat(read("second.out")).isEqualTo("whole\n");
        assertThat(read("builds")).hasLineCount(1);
    }

    @Test
    void aRunningCommandDoesNotHoldUpABuild() throws Exception {
        writeProgram("java", "echo running; read -r line");
        launch("first").getOutputStream().write("built\n".getBytes(UTF_8));
        launches.get(0).getOutputStream().flush();
        await().until(() -> read("first.out").equals("running\n"));
        Files.delete(clone.resolve("target/stretchc.jar"));

        launch("second").getOutputStream().close();

        await().until(() -> read("second.out").equals("running\n"));
        assertThat(read("second.err")).doesNotContain("Waiting");
    }

    private Process launch(String name) throws IOException {
        var builder = new ProcessBuilder("sh", "stretchc")
                .directory(clone.toFile())
                .redirectOutput(clone.resolve(name + ".out").toFile())
                .redirectError(clone.resolve(name + ".err").toFile());
        builder.environment().put("JAVA_HOME", clone.toString());
        builder.environment().put("PATH", clone.resolve("bin") + ":" + System.getenv("PATH"));
        Process process = builder.start();
        launches.add(process);
        return process;
    }

    private void writeProgram(String name, String script) throws IOException {
        Path file = Files.createDirectories(clone.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private String read(String name) throws IOException {
        return Files.readString(clone.resolve(name));
    }
}
