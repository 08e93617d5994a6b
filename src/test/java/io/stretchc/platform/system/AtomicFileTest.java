package io.stretchc.platform.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Targets that are symbolic links or pipes, or that another process changes. */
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

    /** An ssh process that ends removes its socket while the directory of the sockets is being deleted. */
    @Test
    void deleteToleratesEntriesThatVanishMeanwhile() throws Exception {
        Path directory = Files.createDirectory(home.resolve("sockets"));
        for (int i = 0; i < 2_000; i++) {
            Files.createFile(directory.resolve("socket" + i));
        }
        Callable<Boolean> deletion = () -> {
            AtomicFile.delete(directory);
            return Files.notExists(directory);
        };

        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (Future<Boolean> isGone : threads.invokeAll(Collections.nCopies(4, deletion))) {
                assertThat(isGone.get()).isTrue();
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void deleteDoesNotFollowASymbolicLink() throws Exception {
        Path elsewhere = Files.createDirectory(home.resolve("elsewhere"));
        Path kept = Files.createFile(elsewhere.resolve("kept"));
        Path directory = Files.createDirectory(home.resolve("directory"));
        Files.createSymbolicLink(directory.resolve("link"), elsewhere);

        AtomicFile.delete(directory);

        assertThat(directory).doesNotExist();
        assertThat(kept).exists();
    }
}
