package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.golden.GoldenFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code plan} checks {@code --from} against the digests that servers report, and also writes an empty plan. */
class PlanBaselineTest {
    private static final String VERSION = "2.12.15";
    private static final String BEFORE = Topologies.STRETCH
            .replaceAll("server_version: \"?[\\d.]+\"?", "server_version: " + VERSION)
            .replaceAll("password: \\{ env: \\w+ }", "password: { bcrypt: \"\\$2a\\$11\\$" + "a".repeat(53) + "\" }");
    private static final String AFTER =
            BEFORE.replace("user: app,", "user: app, permissions: { publish: { deny: [secret] } },");

    @TempDir
    private Path work = Path.of("");

    private String before = "";
    private String after = "";

    @BeforeEach
    void writeTopologies() throws IOException {
        assertThat(AFTER).isNotEqualTo(BEFORE);
        before = compile("before", BEFORE);
        after = compile("after", AFTER);
    }

    @Test
    void aConfirmedBaselineLetsServersReload() throws IOException {
        Invocation plan = plan(running("before"), "--from", before);

        assertThat(plan.out()).contains("configure-us_1", "restart: []");
        assertErrorOutputMatches(plan, "confirmed.txt");
    }

    @ParameterizedTest
    @CsvSource({"after.yaml, contradicted-topology.txt", "after/STRETCH, contradicted-directory.txt"})
    void aContradictedBaselineGivesThePlanFromTheLiveState(String from, String golden) throws IOException {
        Invocation plan = plan(running("before"), "--from", work.resolve(from).toString(), "--detailed-exitcode");

        assertThat(plan.exit()).as(plan.toString()).isEqualTo(3);
        assertThat(plan.out()).contains("configure-us_1", "reload: []");
        assertErrorOutputMatches(plan, golden);
    }

    @Test
    void theSummaryHasTheValuesOfPermissionsAndOfSettingsThatServersDoNotReport() throws IOException {
        Files.writeString(Path.of(after), AFTER.replace("defaults:\n", "defaults:\n  extra: { logtime: false }\n"));
        String file = work.resolve("plan.yaml").toString();

        Invocation plan = plan(running("before"), "--from", before, "-o", file);

        assertThat(plan.exit()).as(plan.toString()).isZero();
        assertThat(Invocation.of("show", file).out())
                .contains("publish.deny of user app of APP: (not set) -> secret", "logtime: (not set) -> false")
                .doesNotContain("$2a$");
    }

    @Test
    void serversThatRunTheTargetAlreadyAreLeftAlone() throws IOException {
        Invocation plan = plan(running("after"), "--from", before, "--detailed-exitcode");

        assertThat(plan.exit()).as(plan.toString()).isZero();
        assertErrorOutputMatches(plan, "at-target.txt");
    }

    @Test
    void withoutDigestsAndFingerprintsInTheSnapshotThePlanClaimsNoMatch() throws IOException {
        ClusterFixture cluster = running("before");
        servers().forEach(server -> cluster.server(server).digest = null);
        servers().forEach(server -> cluster.server(server).fingerprints = null);

        Invocation plan = plan(cluster, "--from", after);

        assertThat(plan.exit()).isEqualTo(6);
        assertErrorOutputMatches(plan, "without-digests.txt");
    }

    @Test
    void anImpossibleChangeIsRefusedAlthoughALeaderCouldMove() throws IOException {
        ClusterFixture cluster = running("after");
        cluster.stream("foo").retention = "workqueue";
        cluster.stream("foo").more = ",\"no_ack\":true";
        cluster.stream("foo").leader = "us_1";

        Invocation plan = plan(cluster);

        assertThat(plan.exit()).isEqualTo(4);
        assertThat(plan.err()).contains("`retention`");
    }

    @Test
    void aPlacementWithoutEnoughServersIsRefusedAlthoughALeaderCouldMove() throws IOException {
        ClusterFixture cluster = running("after");
        cluster.stream("foo").leader = "us_1";
        assertThat(plan(cluster).out()).contains("lead-APP-foo");
        cluster.with("undeclared", new ClusterFixture.Stream("emea_2", "emea_3", "us_3")).stream("undeclared")
                        .placement =
                List.of("ha:2");
        Files.writeString(Path.of(after), AFTER.replace("monitor: 8222 }, tags: [\"ha:2\"]", "monitor: 8222 }"));

        Invocation plan = plan(cluster, "--from", before);

        assertThat(plan.exit()).as(plan.toString()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "markdown", "json", "html", "shell"})
    void anEmptyPlanCanBeShownAndApplied(String format) throws IOException {
        String file = work.resolve("plan.yaml").toString();
        assertThat(plan(running("after"), "-o", file).exit()).isZero();

        Invocation shown = Invocation.of("show", file, "--format", format);

        assertThat(shown.exit()).as(shown.toString()).isZero();
        assertThat(shown.out()).isNotBlank().doesNotContain("configure-");
        assertThat(Invocation.of("apply", file).exit()).isZero();
        assertThat(Invocation.of("apply", file, "--approve", "0123456789ab").exit())
                .isEqualTo(4);
    }

    private String compile(String name, String topology) throws IOException {
        String file = Files.writeString(work.resolve(name + ".yaml"), topology).toString();
        Invocation compiled =
                Invocation.of("compile", file, "--out", work.resolve(name).toString());
        assertThat(compiled.exit()).as(compiled.toString()).isZero();
        return file;
    }

    /** A healthy cluster whose servers report the digests of these compiled files. */
    private ClusterFixture running(String name) throws IOException {
        ClusterFixture cluster = ClusterFixture.healthy();
        Path compiled = work.resolve(name + "/STRETCH");
        for (String server : servers().toList()) {
            cluster.server(server).version = VERSION;
            cluster.server(server).digest = ConfigDigest.of(
                            Files.readString(compiled.resolve("servers/" + server + ".conf")),
                            Files.readString(compiled.resolve("accounts.conf")))
                    .orElseThrow();
            cluster.server(server).fingerprints = Fingerprints.inTexts(
                            Files.readString(compiled.resolve("servers/" + server + ".conf")),
                            Files.readString(compiled.resolve("accounts.conf")))
                    .tags();
        }
        return cluster;
    }

    private static Stream<String> servers() {
        return ServerModel.names(ClusterFixture.TOPOLOGY.backbone().servers()).stream()
                .map(Object::toString);
    }

    private Invocation plan(ClusterFixture cluster, String... options) throws IOException {
        Path snapshot = work.resolve("snapshot.json");
        try (OutputStream file = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(cluster.snapshot(), file);
        }
        return Invocation.of(
                Stream.concat(Stream.of("plan", after, "--snapshot", snapshot.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void assertErrorOutputMatches(Invocation plan, String name) {
        String text = plan.err().replace(work.toString(), "$WORK").replaceAll("[0-9a-f]{12,}", "ID");
        new GoldenFile(Path.of("src/test/golden/cli/plan-baseline", name)).assertMatches(text);
    }
}
