package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import io.stretchc.golden.GoldenFile;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabFetchCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        return run(Map.of(), arguments);
    }

    /** Without PATH, only the official download could work, and no test here lets it be tried. */
    private int run(Map<String, String> more, String... arguments) {
        var environment = new TreeMap<>(Map.of("STRETCHC_CACHE", directory.toString()));
        environment.putAll(more);
        var line = new ArrayList<>(List.of("lab", "fetch"));
        line.addAll(List.of(arguments));
        return Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                environment,
                Terminal.NONE,
                line.toArray(String[]::new));
    }

    private Path cached(String version) throws Exception {
        Path file = directory.resolve("nats-server").resolve(version).resolve("nats-server");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\necho 'nats-server: v" + version + "'\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void fetchPrintsPathsInTheOrderOfTheArguments() throws Exception {
        Path old = cached("2.9.10");
        Path now = cached("2.15.1");

        assertThat(run("v2.15.1", "2.9")).isZero();
        assertThat(out).hasToString(now + "\n" + old + "\n");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void listPrintsTheCachedBinaries() throws Exception {
        Path old = cached("2.9.10");
        Path now = cached("2.15.1");

        assertThat(run("--list")).isZero();
        assertThat(out)
                .hasToString(
                        "2.15.1     cache                 " + now + "\n2.9.10     cache                 " + old + "\n");
    }

    @Test
    void listAsJsonIncludesMissingVersions() throws Exception {
        Path old = cached("2.9.10");

        assertThat(run("--list", "--format", "json", "2.9.10", "2.12")).isEqualTo(6);
        assertThat(out.toString().replace(old.toString(), "PATH")).isEqualTo("""
                        {
                          "format" : 1,
                          "binaries" : [ {
                            "version" : "2.9.10",
                            "origin" : "cache",
                            "path" : "PATH"
                          } ],
                          "missing" : [ "2.12" ]
                        }
                        """);
        assertThat(err.toString()).contains("2.12").doesNotContain("2.9.10").hasLineCount(1);
    }

    @Test
    void aFailedFetchExitsWithCode6AndARemedy() throws Exception {
        assertThat(run("2.15.1", "--from", "go")).isEqualTo(6);
        assertThat(out.toString()).isEmpty();
        assertErrorOutputMatches("failed-fetch.txt");
    }

    @Test
    void aMissingBinaryInTheEnvironmentVariableIsAnError() {
        assertThat(run(Map.of("STRETCHC_NATS_SERVER", "/nowhere/nats-server"), "--list"))
                .isEqualTo(6);
        assertErrorOutputMatches("missing-binary.txt");
    }

    @Test
    void invalidArgumentsExitWithCode2() {
        assertThat(run()).isEqualTo(2);
        assertThat(run("latest")).isEqualTo(2);
        assertThat(run("2.12", "--from", "go")).isEqualTo(2);
        assertThat(run("2.12.15", "--from", "nowhere")).isEqualTo(2);
        assertThat(run("--list", "--from", "go")).isEqualTo(2);
        assertErrorOutputMatches("invalid-arguments.txt");
    }

    @Test
    void helpShowsAnExampleAndTheVariables() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString()).contains("stretchc lab fetch 2.12.15").contains("STRETCHC_NATS_SERVER");
    }

    private void assertErrorOutputMatches(String name) {
        new GoldenFile(Path.of("src/test/golden/cli/lab-fetch", name))
                .assertMatches(err.toString().replace(directory.toString(), "$CACHE"));
    }
}
