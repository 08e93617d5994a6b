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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks every compiled file with {@code nats-server -t} on four minor versions, and compares the result with that of
 * {@code validate}. They differ in one case, which a server detects only when it starts: {@code no_auth_user} with an
 * nkey on 2.9.
 */
final class ConfigurationIT {
    @ParameterizedTest
    @CsvSource({
        "stretch, STRETCH, 2.9.10, true, true",
        "stretch, STRETCH, 2.10.27, true, true",
        "stretch, STRETCH, 2.12.15, true, true",
        "stretch, STRETCH, 2.15.4, true, true",
        "three-site, TRIAD, 2.9.10, false, false",
        "three-site, TRIAD, 2.10.27, true, true",
        "three-site, TRIAD, 2.12.15, true, true",
        "three-site, TRIAD, 2.15.4, true, true",
        "cross-region, GLOBE, 2.9.10, false, false",
        "cross-region, GLOBE, 2.10.27, true, true",
        "cross-region, GLOBE, 2.12.15, true, true",
        "cross-region, GLOBE, 2.15.4, true, true",
        "leaf, BACKBONE, 2.9.10, true, false",
        "leaf, BACKBONE, 2.10.27, true, true",
        "leaf, BACKBONE, 2.12.15, true, true",
        "leaf, BACKBONE, 2.15.4, true, true"
    })
    void serversAcceptCompiledFilesIfTheirVersionHasTheFeatures(
            String topology, String cluster, String version, boolean accepted, boolean valid, @TempDir Path home)
            throws Exception {
        List<String> rejections = findRejections(Binaries.of(version), Path.of("out", cluster), home, Map.of());

        assertThat(rejections.isEmpty()).as(() -> String.join("\n", rejections)).isEqualTo(accepted);
        assertThat(isValid("topologies/" + topology + ".yaml", version)).isEqualTo(valid);
    }

    @ParameterizedTest
    @CsvSource({"2.9.10, false", "2.10.27, true", "2.12.15, true", "2.15.4, true"})
    void serversAcceptTheProductionFilesWithCertificatesAndKeys(String version, boolean accepted, @TempDir Path home)
            throws Exception {
        var production = ProductionFixture.create(home);

        List<String> rejections =
                findRejections(Binaries.of(version), production.out(), home, ProductionFixture.ENVIRONMENT);

        assertThat(rejections.isEmpty()).as(() -> String.join("\n", rejections)).isEqualTo(accepted);
        assertThat(isValid("topologies/production.yaml", version)).isEqualTo(accepted);
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, STRETCH", "2.12.15, GLOBE", "2.15.4, STRETCH"})
    void serversAcceptFilesCompiledFromAnImport(String version, String cluster, @TempDir Path home) throws Exception {
        Path topology = home.resolve("topology.yaml");

        assertThat(run("import", "out/" + cluster, "--server-version", version, "-o", topology.toString()))
                .isZero();
        assertThat(run(
                        "compile",
                        topology.toString(),
                        "--out",
                        home.resolve("out").toString()))
                .isZero();

        assertThat(findRejections(Binaries.of(version), home.resolve("out"), home, Map.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.11.17", "2.12.15", "2.14.11", "2.15.4"})
    void serversAcceptSiteSpecificMappings(String version, @TempDir Path home) throws Exception {
        String topology = Files.readString(Path.of("topologies/stretch.yaml"))
                .replace("  - name: acc1\n", "  - name: acc1\n    mappings: [{ subject: a, to: b, site: us }]\n");
        Path file = Files.writeString(home.resolve("topology.yaml"), topology);

        assertThat(run("compile", file.toString(), "--out", home.resolve("out").toString()))
                .isZero();

        assertThat(home.resolve("out/STRETCH/servers/us_1.conf")).content().contains("\"a\": \"b\"");
        assertThat(findRejections(Binaries.of(version), home.resolve("out"), home, Map.of()))
                .isEmpty();
    }

    /** Returns the output of {@code nats-server -t} for each file below the directory that it rejects. */
    static List<String> findRejections(Path binary, Path directory, Path home, Map<String, String> environment)
            throws IOException, InterruptedException {
        var rejections = new ArrayList<String>();
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory.toAbsolutePath())) {
            files = all.filter(f -> f.toString().matches(".*/(servers|arbiters|stand-ins|replacements)/[^/]+\\.conf"))
                    .sorted()
                    .toList();
        }
        assertThat(files).hasSizeGreaterThan(4);
        for (Path file : files) {
            Path log = home.resolve("check.log");
            var builder = new ProcessBuilder(binary.toString(), "-t", "-c", file.toString())
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            builder.environment().putAll(environment);
            Process check = builder.start();
            assertThat(check.waitFor(3, TimeUnit.MINUTES)).isTrue();
            if (check.exitValue() != 0) {
                rejections.add(Files.readString(log));
            }
        }
        return rejections;
    }

    private static boolean isValid(String topology, String version) {
        int code = run("validate", topology, "--server-version", version);
        assertThat(code).isIn(0, 1);
        return code == 0;
    }

    private static int run(String... arguments) {
        var out = new PrintWriter(new StringWriter());
        return Main.run(out, out, InputStream.nullInputStream(), Map.of(), Terminal.NONE, arguments);
    }
}
