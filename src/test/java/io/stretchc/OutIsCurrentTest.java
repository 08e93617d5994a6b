package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The files in {@code out/} must be current, so that a code review shows every effect on compiled configurations. */
class OutIsCurrentTest {
    @Test
    void committedOutputMatchesTheCompiledTopologies() {
        var out = new StringWriter();
        var messages = new StringWriter();

        int code = Main.run(
                new PrintWriter(out),
                new PrintWriter(messages),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                "compile",
                "--check",
                "--strict");

        assertThat(out.toString()).isEmpty();
        assertThat(code).as(messages.toString()).isZero();
    }

    @Test
    void outHasExactlyOneDirectoryPerTopology() throws Exception {
        try (Stream<Path> topologies = Files.list(Path.of("topologies"));
                Stream<Path> directories = Files.list(Path.of("out"))) {
            assertThat(topologies.map(f -> f.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "cross-region.yaml",
                            "leaf.yaml",
                            "mirrored.yaml",
                            "production.yaml",
                            "stretch.yaml",
                            "super-cluster.yaml",
                            "three-site.yaml");
            List<String> names =
                    directories.map(d -> d.getFileName().toString()).sorted().toList();
            assertThat(names).containsExactly("BACKBONE", "GLOBE", "PROD", "SHOP", "STRETCH", "TRIAD", "WORLD");
        }
    }
}
