package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.codec.FileLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An input beyond a limit is refused before it is processed, and the refusal names the limit. */
@Tag("exhaustive")
class LargeFileTest {
    private static final int LIMIT = 10 * 1024 * 1024;

    @TempDir
    Path directory = Path.of("");

    @Test
    void aFileOverTheLimitIsRefused() throws IOException {
        Path file = Files.writeString(directory.resolve("large.yaml"), comment(LIMIT + 1));

        var run = Invocation.of("validate", file.toString());

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.out()).startsWith(file + ":1:1: error YM106").contains("10 MB");
    }

    @Test
    void standardInputOverTheLimitIsRefused() {
        var run = Invocation.of(new ByteArrayInputStream(bytes(LIMIT + 1)), "validate", "-");

        assertThat(run.out()).contains("error YM106");
    }

    @Test
    void aFileAtTheLimitIsRead() {
        var run = Invocation.of(new ByteArrayInputStream(bytes(LIMIT)), "validate", "-");

        assertThat(run.out()).contains("error YM102");
    }

    @Test
    void aLineOverItsLimitIsRefused() {
        String text = "format: 1\n# " + "#".repeat(1024 * 1024) + "\n";

        var run = Invocation.of(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "validate", "-");

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.out()).startsWith("-:2:1: error YM106").contains("1,048,578", "1,048,576");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sites: [{ name: a, servers: [%s] }]                  | { name: s }  | 3001 | 3,000
            sites: [{ name: a, replacements: 9, servers: [%s] }] | { name: s }  | 301  | 3,000
            sites: [%s]                                          | { name: a }  | 101  | 100
            placements: [%s]                                     | { name: p }  | 1001 | 1,000
            streams: [{ subjects: [%s] }]                        | s            | 100001 | 100,000
            """)
    void aTopologyWithTooManyEntriesIsRefused(String template, String item, int count, String limit)
            throws IOException {
        String text = template.formatted(String.join(",\n ", Collections.nCopies(count, item)));

        var run = Invocation.of(
                "validate",
                Files.writeString(directory.resolve("many.yaml"), text).toString());

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.out()).containsOnlyOnce(" error ").contains("error YM107", "the limit is " + limit + ".");
    }

    @Test
    void aPlanOrSnapshotOverTheLimitIsRefusedWithoutBeingRead() throws IOException {
        Path file = directory.resolve("large");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(FileLimits.MAX_SNAPSHOT_BYTES + 1);
        }

        var plan = Invocation.of("show", file.toString());
        var snapshot = Invocation.of("status", "topologies/stretch.yaml", "--snapshot", file.toString());

        assertThat(List.of(plan.exit(), snapshot.exit())).containsOnly(1);
        assertThat(plan.err()).contains("limit of 512 MB");
        assertThat(snapshot.err()).contains("limit of 2,048 MB");
    }

    @Test
    void aPlanWithTooManyLinesIsRefused() {
        byte[] plan = ("# A plan of stretchc." + "\n".repeat(10_000_001)).getBytes(StandardCharsets.UTF_8);

        var run = Invocation.of(new ByteArrayInputStream(plan), "show", "-");

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.err()).contains("limit of 10,000,000 lines");
    }

    private static byte[] bytes(int length) {
        return comment(length).getBytes(StandardCharsets.UTF_8);
    }

    private static String comment(int length) {
        return ("#".repeat(1023) + "\n").repeat(length / 1024) + "#".repeat(length % 1024);
    }

    @Test
    void theFaultToleranceOfManySitesIsFoundWithoutTryingEverySetOfThem() throws IOException {
        String sites = IntStream.range(0, 41)
                .mapToObj(i -> "{ name: s%s, servers: [{ name: n%s, host: h%s }] }".formatted(i, i, i))
                .collect(Collectors.joining(", "));
        String text = "format: 1\ncluster: { name: C, server_version: 2.12.15 }\nsites: [" + sites + "]\n";

        var run = Invocation.of(
                "simulate",
                Files.writeString(directory.resolve("sites.yaml"), text).toString());

        assertThat(run.exit()).isZero();
        assertThat(run.out().replaceAll("\\s+", " ")).contains("any 21 peers");
    }
}
