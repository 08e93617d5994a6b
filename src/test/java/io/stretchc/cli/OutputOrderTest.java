package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.codec.PlanCodec;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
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

        Invocation separate = Invocation.of("validate", "-");
        assertThat(separate.out()).startsWith("-:1:1: error YM102");
        assertThat(separate.err()).isNotBlank();
        assertThat(terminal).hasToString(separate.out() + separate.err());
    }

    @Test
    void planPrintsASummaryOnATerminal(@TempDir Path directory) throws IOException {
        Path topology = Files.writeString(directory.resolve("t.yaml"), Topologies.STRETCH);
        Path snapshot = directory.resolve("s.json");
        try (OutputStream to = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(ClusterFixture.healthy().snapshot(), to);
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

        byte[] planFile = Invocation.of(words).out().getBytes(StandardCharsets.UTF_8);
        var reading =
                (PlanCodec.Reading.Good) new PlanCodec().read(new ByteArrayInputStream(planFile), Integer.MAX_VALUE);
        assertThat(out.toString()).contains(reading.plan().title()).doesNotContain("format:");
        assertThat(err.toString()).contains("-o plan.yaml");
    }
}
