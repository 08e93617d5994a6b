package io.stretchc.bench;

import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.stretchc.nats.Connector;
import io.stretchc.real.TestProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Fresh mirrored clusters of three servers each, of which east is the primary. Every stream has one consumer. */
final class MirroredSites implements TwoSites {
    private static final int SERVERS_PER_SITE = 3;
    private static final int ROUTE_PORT_OFFSET = 6;
    private static final int LEAF_PORT_OFFSET = 12;

    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: BENCH
              server_version: %s
              mirroring: { primary: east, authorization: { user: link, password: { env: BENCH_PASSWORD } } }
            defaults: { listen: 127.0.0.1, host: 127.0.0.1, store_dir: "./{server}" }
            lifecycle: { kind: process }
            sites:
              - { name: east, servers: [%s] }
              - { name: west, servers: [%s] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: BENCH_PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: BENCH_PASSWORD } }] }
            streams:
            """;

    private static final String PLAN = """
            "$STRETCHC" plan topology.yaml -o plan.yaml >plan.txt
            """;

    static final String APPLY = """
            "$STRETCHC" apply plan.yaml --approve "$(sed -n 's/^id: "sha256:\\(.*\\)"/\\1/p' plan.yaml)"
            """;

    private final Path directory;
    private final Path launcher;
    private final int firstPort;
    private final String version;
    private final List<String> streams;
    private final List<Connection> connections = new ArrayList<>();

    MirroredSites(Path directory, Path launcher, int firstPort, int streamCount, String version) {
        this.directory = directory;
        this.launcher = launcher;
        this.firstPort = firstPort;
        this.version = version;
        this.streams = IntStream.range(0, streamCount).mapToObj(i -> "s" + i).toList();
    }

    void deploy() throws IOException, InterruptedException {
        String topology = TOPOLOGY.formatted(version, servers("east", 0), servers("west", SERVERS_PER_SITE))
                + streams.stream()
                        .map("  - { name: %s, account: APP, replicas: 3, consumers: [{ name: worker }] }\n"::formatted)
                        .collect(Collectors.joining());
        Files.writeString(directory.resolve("topology.yaml"), topology);
        runScript("deploy", "\"$STRETCHC\" compile topology.yaml\n" + PLAN + APPLY);
    }

    void planSwitchover() throws IOException, InterruptedException {
        Path topology = directory.resolve("topology.yaml");
        Files.writeString(topology, Files.readString(topology).replace("primary: east", "primary: west"));
        runScript("plan", PLAN);
    }

    @Override
    public List<String> streams() {
        return streams;
    }

    @Override
    public String clientUrl() {
        return url(0);
    }

    @Override
    public Connection connect(String user) {
        return connect(url(SERVERS_PER_SITE), user);
    }

    Connection connectToEast(String user) {
        return connect(url(0), user);
    }

    private Connection connect(String url, String user) {
        Options options = Options.builder()
                .server(url)
                .userInfo(user, PASSWORD)
                .errorListener(new ErrorListener() {})
                .build();
        try {
            Connection connection = Nats.connect(options);
            connections.add(connection);
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs a checkpoint first, as its service would have done. */
    @Override
    public String loseSite() throws IOException, InterruptedException {
        runScript("checkpoint", "\"$STRETCHC\" checkpoint topology.yaml");
        TestProcesses.killAllUnder(directory.resolve("out/BENCH/east"));
        return "east";
    }

    private String servers(String site, int firstIndex) {
        return IntStream.range(firstIndex, firstIndex + SERVERS_PER_SITE)
                .map(index -> firstPort + index)
                .mapToObj(port -> "{ name: %s_%d, ports: { client: %d, cluster: %d, leaf: %d } }"
                        .formatted(site, port, port, port + ROUTE_PORT_OFFSET, port + LEAF_PORT_OFFSET))
                .collect(Collectors.joining(", "));
    }

    private String url(int index) {
        return "nats://127.0.0.1:" + (firstPort + index);
    }

    void runScript(String name, String script) throws IOException, InterruptedException {
        if (run(name, "sh", "-e", "-c", script).waitFor() != 0) {
            throw new IOException("A command has failed. See " + directory.resolve(name + ".log"));
        }
    }

    /** The command also has the variables {@code EAST} and {@code WEST} (URLs), and {@code STREAMS}. */
    @Override
    public Process run(String name, String... command) throws IOException {
        return new BenchShell(directory, launcher, version)
                .start(
                        name,
                        Map.of("EAST", url(0), "WEST", url(SERVERS_PER_SITE), "STREAMS", String.join(" ", streams)),
                        command);
    }

    @Override
    public void close() {
        connections.forEach(Connector::close);
        TestProcesses.killAllUnder(directory);
    }
}
