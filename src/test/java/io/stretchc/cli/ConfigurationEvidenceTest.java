package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Not compared is not equal: what {@code plan}, {@code drift} and {@code verify} conclude without a digest. */
class ConfigurationEvidenceTest {
    private static final String RUNNING = Topologies.STRETCH;
    private static final String ACCEPTING =
            RUNNING.replace("\naccept:\n", "\naccept:\n  - { code: IV108, reason: hand-written }\n");
    private static final String WITH_ROUTE_PASSWORD = RUNNING.replace(
            "\ncluster:\n", "\ncluster:\n  routes: { authorization: { user: old, password: { env: ROUTE } } }\n");
    private static final List<String> SERVERS = ServerModel.names(
                    ClusterFixture.TOPOLOGY.backbone().servers())
            .stream()
            .map(ServerName::text)
            .toList();

    private final Map<String, String> environment = new TreeMap<>();

    @TempDir
    private Path work = Path.of("");

    @Test
    void fingerprintsAloneAreNoMatch() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        String from = Files.writeString(work.resolve("from.yaml"), RUNNING).toString();
        String files = writeFiles().resolve("servers").toString();

        assertThat(exitCodes(RUNNING, cluster)).containsExactly(6, 6, 3);
        assertThat(run("plan", RUNNING, cluster, "--from", from).exit()).isEqualTo(6);
        assertThat(run("plan", RUNNING, cluster, "--from", files).exit()).isEqualTo(6);
        assertThat(run("verify", RUNNING, cluster, "--config", files).exit()).isEqualTo(3);
    }

    @Test
    void filesAreNotTrustedWithoutADigestOrFingerprints() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        SERVERS.forEach(name -> cluster.server(name).fingerprints = List.of());
        Path files = writeFiles();
        try (Stream<Path> all = Files.walk(files)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, Fingerprints.NONE.restrict(Files.readString(file)));
            }
        }

        Invocation verify = run(
                "verify", RUNNING, cluster, "--config", files.resolve("servers").toString());

        assertThat(verify.exit()).isEqualTo(3);
        assertThat(verify.out()).contains("UNKNOWN IV108");
    }

    @Test
    void aSnapshotWithoutFingerprintsIsNoMatch() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        SERVERS.forEach(name -> cluster.server(name).fingerprints = null);

        assertThat(exitCodes(RUNNING, cluster)).containsExactly(6, 6, 3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user: app,   | user: other,                                              | restart: []
            user: app,   | user: app, permissions: { publish: { deny: [secret] } },  | restart: []
            NATS_APP     | NATS_OTHER                                                | reload: []
            \\ndefaults: | \\ndefaults:\\n  extra: { logtime: false }                | reload: []
            """)
    void anUnreportedChangeIsFoundAndRestartsOnlyIfAReloadMayNotApplyIt(String before, String after, String unused)
            throws Exception {
        String edited = RUNNING.replace(before.translateEscapes(), after.translateEscapes());
        assertThat(edited).isNotEqualTo(RUNNING);

        assertThat(exitCodes(edited, running(RUNNING))).containsExactly(3, 3, 3);
        assertThat(run("plan", edited, running(RUNNING)).out()).contains("configure-us_1", unused);
    }

    @Test
    void routeCredentialsThatMayHaveChangedNeedABaseline() throws Exception {
        String old = WITH_ROUTE_PASSWORD;
        String edited = old.replace("user: old,", "user: new,");
        String from = Files.writeString(work.resolve("from.yaml"), old).toString();

        Invocation refused = run("plan", edited, running(old));
        assertThat(refused.exit()).isEqualTo(4);
        assertThat(refused.err()).contains("route credentials", "--from OLD");
        assertThat(run("plan", edited, running(old), "--from", from).out())
                .contains("previous_route_credentials", "ROUTES_WITH_PREVIOUS_PASSWORD");
        assertThat(run("plan", old.replace("user: app,", "user: other,"), running(old))
                        .out())
                .contains("configure-us_1");
    }

    @Test
    void anotherDigestMayBeAnotherRoutePassword() throws Exception {
        Stream.of("NATS_ADMIN", "NATS_APP", "ROUTE", "ROUTE_ROUTES").forEach(name -> environment.put(name, "secret"));
        ClusterFixture cluster = running(WITH_ROUTE_PASSWORD);
        SERVERS.forEach(name -> cluster.server(name).digest = "sha256:other");

        assertThat(run("plan", WITH_ROUTE_PASSWORD, cluster).err()).contains("`ROUTE` may have a new route password");
        assertThat(run("plan", WITH_ROUTE_PASSWORD, cluster, "--restart").out()).contains("configure-us_1");

        String from = Files.writeString(work.resolve("from.yaml"), WITH_ROUTE_PASSWORD)
                .toString();
        String edited = WITH_ROUTE_PASSWORD.replace("defaults:\n", "defaults:\n  limits: { max_connections: 500 }\n");
        assertThat(edited).isNotEqualTo(WITH_ROUTE_PASSWORD);
        assertThat(run("plan", edited, cluster, "--from", from).err())
                .contains("`ROUTE` may have a new route password");
    }

    @Test
    void aFailbackIsRefusedIfItsServersMayGetOtherRouteCredentials() throws Exception {
        ClusterFixture cluster = running(WITH_ROUTE_PASSWORD)
                .killed("us_1", "us_2", "us_3")
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3")
                .claimedBy("emea_1")
                .without("foo");

        assertThat(run("plan", WITH_ROUTE_PASSWORD, cluster, "--rebuild", "us").toString())
                .contains("start-us_1");
        assertThat(run("plan", WITH_ROUTE_PASSWORD.replace("user: old,", "user: new,"), cluster, "--rebuild", "us")
                        .err())
                .contains("new route credentials");
    }

    @Test
    void aWrongBaselineDoesNotHideAChange() throws Exception {
        String edited = RUNNING.replace("user: app,", "user: other,");
        String from = Files.writeString(work.resolve("from.yaml"), edited).toString();

        assertThat(run("plan", edited, running(RUNNING), "--from", from).out())
                .contains("configure-us_1", "restart: []");
    }

    @ParameterizedTest
    @CsvSource({"NATS_APP, restart: []", "NATS_NEW, reload: []"})
    void aNewAccountRestartsTheServersOnlyForANewVariable(String variable, String unused) throws Exception {
        String account =
                "  - { name: NEW, exports: [{ stream: news }], users: [{ user: new, password: { env: %s } }] }\n";
        String edited = RUNNING.replace("\nstreams:", "\n" + account.formatted(variable) + "streams:");

        assertThat(run("plan", edited, running(RUNNING)).out()).contains("configure-us_1", unused);
    }

    @Test
    void aReportedChangeAloneOnlyReloads() throws Exception {
        String edited = RUNNING.replace("\ndefaults:", "\ndefaults:\n  limits: { max_payload: 2MB }");

        assertThat(run("plan", edited, running(RUNNING)).out()).contains("configure-us_1", "restart: []");
    }

    @Test
    void aChangeOfUsersRestartsTheServersThatHaveLeafNodes() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        cluster.server("us_1").links = links(SERVERS, "us_1", List.of("edge"));

        assertThat(run("plan", RUNNING.replace("user: app,", "user: other,"), cluster)
                        .out())
                .containsPattern("restart:\\s+- us_1\\n  \\w");
    }

    @Test
    void aServerWithoutFingerprintsReloadsWithOrWithoutABaseline() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        cluster.server("us_2").fingerprints = List.of();
        String from = Files.writeString(work.resolve("from.yaml"), RUNNING).toString();

        assertThat(exitCodes(RUNNING, cluster)).containsExactly(3, 3, 3);
        assertThat(run("verify", RUNNING, cluster).out()).contains("UNKNOWN IV108");
        assertThat(List.of(run("plan", RUNNING, cluster), run("plan", RUNNING, cluster, "--from", from)))
                .allSatisfy(plan -> assertThat(plan.out())
                        .contains("configure-us_2", "restart: []")
                        .doesNotContain("configure-us_1"));
    }

    @Test
    void aDigestConfirmsFilesWithoutFingerprints() throws Exception {
        String topology = RUNNING.replaceAll(
                "password: \\{ env: \\w+ }", "password: { bcrypt: \"\\$2a\\$11\\$" + "a".repeat(53) + "\" }");
        Map<String, String> files = Topologies.compile(topology);
        ClusterFixture cluster = running(topology);
        for (String name : SERVERS) {
            cluster.server(name).fingerprints = List.of();
            cluster.server(name).digest = ConfigDigest.of(
                            Fingerprints.NONE.restrict(serverFile(files, name)),
                            Fingerprints.NONE.restrict(accountsFile(files)))
                    .orElseThrow();
        }

        assertThat(exitCodes(topology, cluster)).containsExactly(0, 0, 0);
    }

    @Test
    void aTopologyThatAcceptsOtherFilesGetsNoReloadAndNoClaimOfAMatch() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        assertThat(run("drift", ACCEPTING, cluster).out())
                .contains("No differences")
                .doesNotContain("matches");
        SERVERS.forEach(name -> cluster.server(name).fingerprints = List.of());

        assertThat(exitCodes(ACCEPTING, cluster)).containsExactly(0, 0, 0);
        assertThat(run("drift", ACCEPTING, cluster).out()).doesNotContain("matches");
        assertThat(run("verify", ACCEPTING, cluster).out()).doesNotContain("IV108");
    }

    @Test
    void aServerThatDoesNotReportItsSettingsIsNoMatch() throws Exception {
        ClusterFixture cluster = running(RUNNING);
        cluster.server("us_2").settings = null;

        assertThat(exitCodes(ACCEPTING, cluster)).containsExactly(6, 6, 3);
    }

    @Test
    void aFailedListingIsNoMatch() throws Exception {
        Gap gap = Gap.ofFailedListing("APP", "its streams: request timed out");

        assertThat(exitCodes(ACCEPTING, running(RUNNING).gap(gap.subject(), gap.reason())))
                .containsExactly(6, 6, 3);
    }

    @Test
    void verifyAllowsOnlyAFailoverThatIsCompleteAndFullyObserved() throws Exception {
        List<String> survivors = List.of("emea_1", "emea_2", "emea_3");
        ClusterFixture cluster =
                running(RUNNING).without("foo").killed("us_1", "us_2", "us_3").claimedBy("emea_1");
        survivors.forEach(name -> cluster.server(name).links = links(survivors, name, List.of()));
        String topology = ACCEPTING.replaceFirst("(?ms)^streams:\\n(^[ #].*?\\n)+", "");
        assertThat(run("verify", topology, cluster, "--allow-failover").exit()).isEqualTo(3);

        cluster.withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        assertThat(run("verify", topology, cluster).exit()).isEqualTo(3);
        Invocation allowed = run("verify", topology, cluster, "--allow-failover");
        assertThat(allowed.exit()).as("%s", allowed).isZero();

        cluster.server("emea_2").settings = null;
        assertThat(run("verify", topology, cluster, "--allow-failover").exit()).isEqualTo(3);
    }

    /** A healthy cluster on 2.10 that runs the compiled files of a topology. */
    private static ClusterFixture running(String topology) throws Exception {
        Map<String, String> files = Topologies.compile(topology);
        ClusterFixture cluster = ClusterFixture.healthy();
        for (String name : SERVERS) {
            ClusterFixture.Server server = cluster.server(name);
            String text = serverFile(files, name);
            server.fingerprints =
                    Fingerprints.inTexts(text, accountsFile(files)).tags();
            server.settings = new ObjectMapper()
                    .writeValueAsString(ConfReader.forCompiled(accountsFile(files), variable -> "secret")
                            .read("", text));
            server.links = links(SERVERS, name, List.of());
        }
        return cluster;
    }

    /** Returns the directory of the compiled cluster. */
    private Path writeFiles() throws Exception {
        Map<String, String> files = Topologies.compile(RUNNING);
        Path servers = Files.createDirectories(work.resolve("files/servers"));
        Files.writeString(servers.resolveSibling("accounts.conf"), accountsFile(files));
        for (String name : SERVERS) {
            Files.writeString(servers.resolve(name + ".conf"), serverFile(files, name));
        }
        return work.resolve("files");
    }

    private static ServerState.Links links(List<String> running, String server, List<String> leafNodes) {
        List<String> routes =
                running.stream().filter(other -> !other.equals(server)).toList();
        return new ServerState.Links("2026-01-01T12:00:00Z", routes, List.of(), leafNodes, null, 0, List.of());
    }

    private static String serverFile(Map<String, String> files, String name) {
        return Objects.requireNonNull(files.get("STRETCH/servers/" + name + ".conf"));
    }

    private static String accountsFile(Map<String, String> files) {
        return Objects.requireNonNull(files.get("STRETCH/accounts.conf"));
    }

    /** Returns those of {@code plan}, {@code drift} and {@code verify}. */
    private List<Integer> exitCodes(String topology, ClusterFixture cluster) throws Exception {
        return List.of(
                run("plan", topology, cluster, "--detailed-exitcode").exit(),
                run("drift", topology, cluster).exit(),
                run("verify", topology, cluster).exit());
    }

    private Invocation run(String command, String topology, ClusterFixture cluster, String... options)
            throws Exception {
        Path file = Files.writeString(work.resolve("topology.yaml"), topology);
        Path snapshot = work.resolve("snapshot.json");
        try (OutputStream output = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(cluster.snapshot(), output);
        }
        return Invocation.of(
                environment,
                Stream.concat(
                                Stream.of(command, file.toString(), "--snapshot", snapshot.toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }
}
