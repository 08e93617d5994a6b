package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTrainingTest {
    /** The launcher ignores failures, so a command that stopped early would only make every start slower. */
    @Test
    void everySampleCommandSucceeds(@TempDir Path directory) throws IOException {
        assertThat(ArchiveTraining.run("topologies/stretch.yaml", directory)).containsOnly(0);
    }
}
