package io.stretchc.platform.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Targets that are symbolic links or pipes. */
@DisabledOnOs(OS.WINDOWS)
final class AtomicFileTest {
    @TempDir
    private Path home;

    @Test
    void moveReplacesTheTargetOfASymbolicLink() throws Exception {
        Path elsewhere = Files.createDirectory(home.resolve("elsewhere"));
        Path real = Files.writeString(elsewhere.resolve("real"), "old");
        Path link = Files.createSymbolicLink(home.resolve("link"), real);

        Path made = AtomicFile.createTemporary(AtomicFile.temporaryDirectoryFor(link), "plan");
        Files.writeString(made, "new");
        AtomicFile.move(made, link);

        assertThat(link).isSymbolicLink();
        assertThat(real).hasContent("new");
        assertThat(elsewhere).isDirectoryContaining(p -> p.equals(real.toAbsolutePath()));
    }

    @Test
    void moveWritesToAPipeWithoutReplacingIt() throws Exception {
        Path pipe = home.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();
        Path made = AtomicFile.createTemporary(AtomicFile.temporaryDirectoryFor(pipe), "plan");
        Files.writeString(made, "new");

        AtomicFile.move(made, pipe);

        assertThat(new String(reader.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8))
                .isEqualTo("new");
        assertThat(Files.isRegularFile(pipe)).isFalse();
        assertThat(AtomicFile.temporaryDirectoryFor(pipe)).isNull();
        Files.deleteIfExists(made);
    }
}
