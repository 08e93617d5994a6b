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

        assertThat(pages).contains("acc1/foo").doesNotContainPattern("(sequence|, up to) \\d|\\d (messages?|[kMG]B)");
    }

    private static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("topologies"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).toList();
        }
    }

    @Test
    void everyPreviewIsShort() throws IOException {
        for (Path topology : examples()) {
            assertThat(previewsOf(Files.readString(topology)))
                    .allSatisfy(preview -> assertThat(preview.text().lines())
                            .as(preview.toString())
                            .hasSizeLessThanOrEqualTo(40));
        }
    }

    @Test
    void aNewStreamChangesOneLine() throws IOException {
        String topology = Files.readString(Path.of("topologies/stretch.yaml"));
        String stream = "  - { name: added, account: acc1, subjects: [added], replicas: 3, placement: ha1 }\n";

        List<String> before = previewsOf(topology).get(0).text().lines().toList();
        String after = previewsOf(topology.replace("\nstreams:\n", "\nstreams:\n" + stream))
                .get(0)
                .text();

        assertThat(after.lines().filter(line -> !before.contains(line)))
                .singleElement()
                .asString()
                .contains("acc1/added");
    }

    private static List<ConfigFile> previewsOf(String topology) {
        return RecoveryPreviews.renderFiles(Topologies.resolve(topology)).stream()
                .filter(file -> file.path().contains("/plans/"))
                .toList();
    }
}
