package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.World;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A terminal shows both streams as one, although standard output is buffered and standard error is not. */
class OutputOrderTest {
    @Test
    void theSummaryComesAfterTheFindings() {
        var terminal = new StringWriter();
        var out = new PrintWriter(new BufferedWriter(terminal));
        var err = new PrintWriter(terminal, true);
        var empty = new ByteArrayInputStream(new byte[0]);

        Main.run(out, err, empty, Map.of(), Terminal.NONE, "validate", "-");

        assertThat(terminal.toString()).startsWith("-:1:1: error YM102").endsWith("in 1 file\n");
    }

    @Test
    void planPrintsASummaryOnATerminal(@TempDir Path directory) throws IOException {
        Path topology = Files.writeString(directory.resolve("t.yaml"), Topologies.STRETCH);
        Path snapshot = directory.resolve("s.json");
        try (OutputStream to = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(World.healthy().snapshot(), to);
        }
        var out = new StringWriter();
        var err = new StringWriter();
        String[] words = {"plan", "evacuate", "us_1", topology.toString(), "--snapshot", snapshot.toString()};

        Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.of("out,err,80"),
                words);

        assertThat(out.toString()).contains("Steps\n  1. Count the servers").doesNotContain("format:");
        assertThat(err.toString()).contains("-o plan.yaml");
    }
}
