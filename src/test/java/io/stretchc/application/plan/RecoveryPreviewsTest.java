package io.stretchc.application.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryPreviewsTest {
    @Test
    void plansMadeWithoutAClusterHaveNoMessageCountsOrSequences() throws IOException {
        var pages = new StringBuilder();
        for (Path topology : examples()) {
            for (ConfigFile file : RecoveryPreviews.renderFiles(Topologies.resolve(Files.readString(topology)))) {
                pages.append(file.text());
            }
        }

        assertThat(pages).contains("one copy alive").doesNotContainPattern("(sequence|, up to) \\d|\\d messages?");
    }

    private static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("topologies"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).toList();
        }
    }
}
