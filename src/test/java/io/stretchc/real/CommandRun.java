package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.JsonOutput;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The exit code and output of a stretchc command that ran in this JVM. */
public record CommandRun(int code, String out, String err) {
    static CommandRun run(Map<String, String> environment, String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int code = Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                environment,
                Terminal.NONE,
                arguments);
        JsonOutput.check(out.toString(), arguments);
        return new CommandRun(code, out.toString(), err.toString());
    }

    /** Returns the output of a command that prints JSON. */
    JsonNode json() {
        assertThat(out).as("%s", this).startsWith("{");
        return SystemView.parseJson(out);
    }

    /** Returns the snapshot that {@code observe} has printed. */
    ClusterSnapshot snapshot() throws IOException {
        byte[] bytes = out.getBytes(StandardCharsets.UTF_8);
        if (new SnapshotCodec().read(new ByteArrayInputStream(bytes), bytes.length)
                instanceof SnapshotCodec.Reading.Good good) {
            return good.snapshot();
        }
        throw new AssertionError("no snapshot: " + this);
    }

    /** Returns the output without line breaks, which can fall between the words of a command. */
    String unwrappedOut() {
        return out.replaceAll("\\s+", " ");
    }
}
