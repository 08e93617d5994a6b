package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs {@code stretchc compile} for a test. */
final class CompiledTopologies {
    private CompiledTopologies() {}

    /**
     * Compiles a topology file after replacing texts in it, each of which must occur.
     *
     * @return the output directory, with a subdirectory for each cluster
     */
    static Path compileFile(String file, Path directory, Map<String, String> replacements) throws IOException {
        String text = Files.readString(Path.of(file));
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            assertThat(text).as(file).contains(replacement.getKey());
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        return compileText(Path.of(file).getFileName().toString(), text, directory);
    }

    /** Writes a topology to a file of this name, compiles it, and returns the output directory. */
    static Path compileText(String name, String text, Path directory) throws IOException {
        Path topology = Files.writeString(directory.resolve(name), text);
        Path out = directory.resolve("out");
        var messages = new StringWriter();
        int code = Main.run(
                new PrintWriter(messages),
                new PrintWriter(messages),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                "compile",
                topology.toString(),
                "--out",
                out.toString());
        assertThat(code).as(messages.toString()).isZero();
        return out;
    }
}
