package io.stretchc.compiler.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppendOnlyFileTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void openFileIsLockedAndReadableOnlyByItsOwner() throws IOException {
        Path file = directory.resolve("journal");

        try (AppendOnlyFile first = AppendOnlyFile.open(file).orElseThrow()) {
            first.appendAndSync("a line\n");

            assertThat(AppendOnlyFile.open(file)).isEmpty();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
    }
}
