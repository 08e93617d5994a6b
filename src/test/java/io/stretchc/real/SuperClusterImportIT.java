package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes over running gateways with one topology, and lets the servers confirm that they need no restart. */
@Tag("slow")
@ExtendWith(FixedPorts.class)
final class SuperClusterImportIT {
    private static final String VERSION = "2.12.15";
    private static final List<String> CLUSTERS = List.of("east", "west");
    private static final String RELOADED = "Reloaded server configuration";
    private static final String REJECTED = "Failed to reload";
    private static final int INCOMPLETE = 3;

    @TempDir
    private Path home = Path.of("");

    @Test
    void topologiesOfSingleClustersAreMergedWithoutARestart() throws Exception {
        try (var clusters = new SuperCluster(home, VERSION, "east", "west")) {
            clusters.startAll();
            clusters.awaitAllPeers();
            for (String cluster : CLUSTERS) {
                clusters.declare(
                        cluster, "{ name: %1$s, account: APP, subjects: [%1$s], replicas: 3 }".formatted(cluster));
                clusters.planAndApply(cluster);
            }
            String[] live = {"--server", clusters.url("w1"), "--user", "sys", "--password-env", "PW"};

            run(INCOMPLETE, live, "import", "-o", path("live.yaml"));
            assertHasBothClustersAndTheirStreams("live.yaml");

            run(0, live, "import", path("out"), "-o", path("imported.yaml"));
            assertHasBothClustersAndTheirStreams("imported.yaml");
            assertPlanIsEmpty("imported.yaml", "--from", path("out"));

            mergeByHand("merged.yaml");
            assertPlanIsEmpty("merged.yaml");

            for (String topology : List.of("imported.yaml", "merged.yaml")) {
                Path compiled = compile(topology);
                for (String cluster : CLUSTERS) {
                    for (String server : SuperCluster.serversOf(cluster)) {
                        install(compiled, server, home.resolve("out").resolve(cluster));
                        assertThat(reload(clusters.servers(cluster), server)).contains(RELOADED);
                    }
                }
            }
        }
    }

    /** The other clusters do not run: a reload compares only the configurations. */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void serverReloadsTheGatewaysThatImportKeeps(String version) throws Exception {
        Path directory = home.resolve("running");
        Path file = Files.createDirectories(directory.resolve("servers")).resolve("n1.conf");
        Files.writeString(file, """
                server_name: n1
                listen: 127.0.0.1:28240
                gateway {
                  name: a, listen: 127.0.0.1:28241, advertise: " 127.0.0.1:28241 "
                  authorization { user: gw, password: secret }
                  gateways: [
                    { name: d, urls: ["nats://other:word@127.0.0.1:28246 ", "tls://127.0.0.1:28245"] }
                    { name: c, urls: ["nats://127.0.0.1:28244", "nats://127.0.0.1:28243"] }
                    { name: a, url: "nats://gw:secret@127.0.0.1:28241" }
                    { name: b, url: " nats-gateway://gw:secret@127.0.0.1:28242" }
                  ]
                }
                """);
        try (var server = RealCluster.boot(Binaries.of(version), directory, home)) {
            await().untilAsserted(() -> assertThat(server.log("n1")).contains("Server is ready"));
            run(
                    0,
                    new String[0],
                    "import",
                    file.toString(),
                    "--server-version",
                    version,
                    "-o",
                    path("a.yaml"),
                    "--secrets",
                    directory.resolve("secrets").toString());
            install(compile("a.yaml"), "n1", directory);
            assertThat(reload(server, "n1")).contains(RELOADED);

            String compiled = Files.readString(file);
            Files.writeString(
                    file, compiled.replaceFirst("(?s)(gateways: \\[\\n)(.*?    }\\n)(.*?    }\\n)", "$1$3$2"));
            assertThat(Files.readString(file)).isNotEqualTo(compiled);
            assertThat(reload(server, "n1")).as("another order of the entries").contains(RELOADED);

            Files.writeString(file, compiled.replaceFirst("(?s)28244(.*?)28243", "28243$128244"));
            assertThat(reload(server, "n1")).as("another order of the URLs").contains(REJECTED);
        }
    }

    /** Follows the manual: each site names its cluster, and each gateway the cluster that lists it. */
    private void mergeByHand(String file) throws IOException {
        var merged = new StringBuilder();
        List<String> west = Files.readAllLines(home.resolve("west.yaml"));
        List<String> east = Files.readAllLines(home.resolve("east.yaml"));
        for (int i = 0; i < east.size(); i++) {
            String line = east.get(i);
            String ofEast = line.replaceFirst("^[^\\[]*\\[(.*)].*", "$1");
            String ofWest = west.get(i).replaceFirst("^[^\\[]*\\[(.*)].*", "$1");
            merged.append(
                            switch (line.replaceFirst(":.*", "")) {
                                case "cluster" -> line.replace("east", "WORLD");
                                case "sites" ->
                                    line.replace(
                                            ofEast,
                                            withKey("cluster: east", ofEast) + ", " + withKey("cluster: west", ofWest));
                                case "gateway" ->
                                    line.replace(
                                            ofEast,
                                            withKey("listed_by: [east]", ofEast) + ", "
                                                    + withKey("listed_by: [west]", ofWest));
                                case "streams" -> line.replace(ofEast, ofEast + ", " + ofWest);
                                default -> line;
                            })
                    .append('\n');
        }
        Files.writeString(home.resolve(file), merged);
    }

    private static String withKey(String key, String mapping) {
        return "{ " + key + "," + mapping.substring(1);
    }

    private void assertHasBothClustersAndTheirStreams(String file) throws IOException {
        ResolvedTopology topology = Topologies.resolve(Files.readString(home.resolve(file)));
        assertThat(topology.backbone().clusterNames()).isEqualTo(CLUSTERS);
        assertThat(topology.source().streams())
                .extracting(stream -> stream.name() + " in "
                        + topology.source().placementCluster(stream).orElse(""))
                .containsExactly("east in east", "west in west");
    }

    private void assertPlanIsEmpty(String topology, String... options) {
        CommandRun plan = run(0, options, "plan", path(topology));
        assertThat(plan.out() + plan.err()).contains("No changes.");
    }

    private Path compile(String topology) throws IOException {
        Path out = home.resolve(topology + ".out");
        run(0, new String[0], "compile", path(topology), "--out", out.toString());
        return out.resolve(Topologies.resolve(Files.readString(home.resolve(topology)))
                .backbone()
                .directory());
    }

    private static void install(Path compiled, String server, Path directory) throws IOException {
        for (String file : List.of("accounts.conf", "servers/" + server + ".conf")) {
            Files.copy(compiled.resolve(file), directory.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Returns what the server has logged since the signal, once that includes the result. */
    private static String reload(RealCluster servers, String server) throws IOException, InterruptedException {
        int start = servers.log(server).length();
        servers.reload(server);
        return await().until(
                        () -> servers.log(server).substring(start),
                        log -> log.contains(RELOADED) || log.contains(REJECTED));
    }

    @CanIgnoreReturnValue
    private CommandRun run(int expectedCode, String[] options, String... arguments) {
        var environment = new TreeMap<>(System.getenv());
        Stream.of("PW", "SYS_PASSWORD", "APP_PASSWORD").forEach(variable -> environment.put(variable, "stretch"));
        environment.put("STRETCHC_STATE", path("state"));
        CommandRun run = CommandRun.run(
                environment,
                Stream.concat(Stream.of(arguments), Stream.of(options)).toArray(String[]::new));
        assertThat(run.code()).as("%s", run).isEqualTo(expectedCode);
        return run;
    }

    private String path(String file) {
        return home.resolve(file).toString();
    }
}
