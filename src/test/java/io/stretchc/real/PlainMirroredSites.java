package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Options;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Mirrored sites that run from compiled files, without TLS or delays, on 15 ports. Commands run in this JVM. */
final class PlainMirroredSites implements AutoCloseable {
    private static final String PASSWORD = "settings-Secret-1";
    private static final List<String> SITES = List.of(MirroredSequence.EAST, MirroredSequence.WEST);
    private static final String TEMPLATE = """
            format: 1
            cluster:
              name: SHOP
              server_version: %s
              mirroring:
                primary: east
                authorization: { user: link, password: { env: PASSWORD } }
            defaults:
              host: 127.0.0.1
              listen: 127.0.0.1
              store_dir: "./data/{server}"
              extra: { jetstream: { limits: { max_request_batch: 5, max_ack_pending: 500, duplicate_window: 2h } } }
            sites: [{ name: east, servers: [%s] }, { name: west, servers: [%s] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: PASSWORD }, context: { name: admin } }] }
              - { name: APP, users: [{ user: APP, password: { env: PASSWORD }, context: { name: app } }] }
              - name: LIMITED
                users: [{ user: LIMITED, password: { env: PASSWORD }, context: { name: limited } }]
                jetstream: { max_streams: 3, max_consumers: 2, max_file: 32MB, max_memory: 0 }
                extra: { jetstream: { max_bytes_required: true, max_ack_pending: 50 } }
            streams:
            %s""";

    private final Path home;
    private final Path binary;
    private final int firstPort;
    private final int serversPerSite;
    private final Map<String, String> environment = new TreeMap<>();
    private final List<RealServer> servers = new ArrayList<>();

    /** Writes the topology, with low limits for the servers and for the account {@code LIMITED}. */
    PlainMirroredSites(Path home, String version, int firstPort, int serversPerSite, List<String> streams)
            throws IOException, InterruptedException {
        this.home = home;
        this.binary = Binaries.of(version);
        this.firstPort = firstPort;
        this.serversPerSite = serversPerSite;
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.put("PASSWORD", PASSWORD);
        for (String account : List.of("APP", "LIMITED")) {
            environment.put(
                    "PASSWORD_" + account,
                    "[\"nats-leaf://link-%s:%s@127.0.0.1:%d\"]".formatted(account, PASSWORD, firstPort + 12));
        }
        Files.writeString(Path.of(topology()), topologyOf(version, firstPort, serversPerSite, streams));
    }

    static String topologyOf(String version, int firstPort, int serversPerSite, List<String> streams) {
        String east = IntStream.range(0, serversPerSite)
                .mapToObj(i -> "{ name: east_%d, ports: { client: %d, cluster: %d, leaf: %d } }"
                        .formatted(i + 1, firstPort + i, firstPort + 6 + i, firstPort + 12 + i))
                .collect(Collectors.joining(", "));
        String west = IntStream.range(0, serversPerSite)
                .mapToObj(i -> "{ name: west_%d, ports: { client: %d, cluster: %d } }"
                        .formatted(i + 1, firstPort + 3 + i, firstPort + 9 + i))
                .collect(Collectors.joining(", "));
        return TEMPLATE.formatted(
                version,
                east,
                west,
                streams.stream().map(stream -> "  - " + stream + "\n").collect(Collectors.joining()));
    }

    String topology() {
        return home.resolve("topology.yaml").toString();
    }

    private Path planFile() {
        return home.resolve("plan.yaml");
    }

    void setPrimary(String site) throws IOException {
        Path file = Path.of(topology());
        Files.writeString(file, Files.readString(file).replaceFirst("primary: [a-z]+", "primary: " + site));
    }

    void deploy() throws IOException {
        succeed("compile", topology(), "--out", home.resolve("out").toString());
        for (String site : SITES) {
            start(site);
        }
        for (String site : SITES) {
            awaitCluster(site);
        }
        planWarnings();
        apply();
    }

    void start(String site) throws IOException {
        for (int number = 1; number <= serversPerSite; number++) {
            String file = "servers/" + site + "_" + number + ".conf";
            servers.add(RealServer.start(binary, home.resolve("out/SHOP").resolve(site), file, home, environment));
        }
    }

    void awaitCluster(String site) {
        await().pollInSameThread().untilAsserted(() -> succeed("verify", topology(), "--in-site", site));
    }

    void kill(String site) {
        servers.stream().filter(server -> server.name().startsWith(site)).forEach(RealServer::kill);
    }

    /** Makes the account {@code APP} ask for mirrors of the streams that its applications create. */
    void mirrorAllStreams() throws IOException {
        Path file = Path.of(topology());
        Files.writeString(file, Files.readString(file).replace("{ name: APP, ", "{ name: APP, mirroring: true, "));
    }

    CommandRun tryPlan(String... options) {
        return run(Lists.concat(List.of("plan", topology(), "-o", planFile().toString()), List.of(options))
                .toArray(String[]::new));
    }

    /** Saves the next plan, and returns its warnings. */
    @CanIgnoreReturnValue
    List<String> planWarnings(String... options) throws IOException {
        requireSuccess(tryPlan(options));
        try (InputStream in = Files.newInputStream(planFile())) {
            return StagedPlanCodec.read(in, 1 << 24).plan().warnings();
        }
    }

    CommandRun tryApply(String... options) throws IOException {
        List<String> command = List.of("apply", planFile().toString(), "--approve", PlanFiles.readId(planFile()));
        return run(Lists.concat(command, List.of(options)).toArray(String[]::new));
    }

    void apply(String... options) throws IOException {
        requireSuccess(tryApply(options));
    }

    /** Ends the servers of the primary, fails over, and returns the warnings of that plan. */
    List<String> failOverFrom(String site) throws IOException {
        kill(site);
        List<String> warnings = planWarnings("--lost", site);
        apply("--attest-lost", site, "--reason", "the test has stopped it");
        return warnings;
    }

    CommandRun run(String... arguments) {
        return CommandRun.run(environment, arguments);
    }

    void succeed(String... arguments) {
        requireSuccess(run(arguments));
    }

    private static void requireSuccess(CommandRun run) {
        assertThat(run.code()).as("%s", run).isZero();
    }

    ApiClient connect(String site, String account) {
        int port = firstPort + (site.equals(MirroredSequence.EAST) ? 0 : 3);
        return new ApiClient(TestClient.connect(new Options.Builder()
                .server("nats://127.0.0.1:" + port)
                .userInfo(account, PASSWORD)
                .noReconnect()
                .build()));
    }

    @Override
    public void close() {
        servers.forEach(RealServer::kill);
    }
}
