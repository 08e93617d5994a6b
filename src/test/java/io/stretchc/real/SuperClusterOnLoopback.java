package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Three regions that the process driver starts from compiled files, with TLS and passwords on all connections. The gateways
 * listen on another loopback address, behind proxies that add the distance and make the partition. Clients and the operator
 * reach every server without delay.
 */
final class SuperClusterOnLoopback extends Operator implements SuperClusterSequence.Environment, AutoCloseable {
    private static final String GATEWAY_ADDRESS = "127.0.0.2";
    private static final Set<String> FILES = Set.of(TOPOLOGY, PLAN, "out", "snapshot.json");
    private static final List<Integer> NUMBERS = List.of(1, 2, 3);

    /** The first port of each kind, relative to the first one of all. */
    private static final int CLIENT = 0;

    private static final int ROUTE = 9;
    private static final int GATEWAY = 18;

    private static final String TEMPLATE = """
            format: 1
            cluster:
              name: WORLD
              server_version: %1$s
              routes: { authorization: { user: route, password: { env: ROUTE_PASSWORD } } }
            gateway: { authorization: { user: gateway, password: { env: GATEWAY_PASSWORD } } }
            defaults:
              host: 127.0.0.1
              listen: 127.0.0.1
              advertise: true
              store_dir: "%2$s/data/{server}"
              extra: { gateway: { host: 127.0.0.2 } }
            lifecycle: { kind: process }
            tls:
              client: { cert_file: "%2$s/authority/server.crt", key_file: "%2$s/authority/server.key" }
              cluster: &peers
                cert_file: "%2$s/authority/server.crt"
                key_file: "%2$s/authority/server.key"
                ca_file: "%2$s/authority/ca.crt"
              gateway: *peers
            sites:
            """;

    private final int firstPort;
    private final List<DelayedLink> proxies = new ArrayList<>();
    private volatile boolean isEastPartitioned;

    /** Writes the topology. It uses 27 ports from the first one. */
    SuperClusterOnLoopback(Path home, String version, int firstPort, Duration roundTrip)
            throws IOException, InterruptedException {
        super(home);
        this.firstPort = firstPort;
        Binaries.of(version);
        environment.put("ROUTE_PASSWORD", "link-Secret-route");
        environment.put("GATEWAY_PASSWORD", "link-Secret-gateway");
        Certificates.createAuthority(file("authority")).issue("server");
        var text = new StringBuilder(TEMPLATE.formatted(version, home.toAbsolutePath()));
        for (String region : SuperClusterSequence.REGIONS) {
            text.append(declareSite(region));
            for (int number : NUMBERS) {
                int port = port(GATEWAY, region, number);
                proxies.add(new DelayedLink(
                        port,
                        new InetSocketAddress(GATEWAY_ADDRESS, port),
                        roundTrip.dividedBy(2),
                        client -> isReachable(region, client)));
            }
        }
        text.append(SuperClusterSequence.accountsAndStreams(
                file("authority/ca.crt").toAbsolutePath().toString()));
        Files.writeString(file(TOPOLOGY), text);
    }

    private String declareSite(String region) {
        var site = new StringBuilder(
                """
                  - name: %s
                    cluster: %s
                    defaults: { %s }
                    servers:
                """.formatted(region, region.toUpperCase(Locale.ROOT), SuperClusterSequence.siteLimits(region)));
        for (int number : NUMBERS) {
            site.append("      - { name: %s_%d, ports: { client: %d, cluster: %d, gateway: %d } }\n"
                    .formatted(
                            region,
                            number,
                            port(CLIENT, region, number),
                            port(ROUTE, region, number),
                            port(GATEWAY, region, number)));
        }
        return site.toString();
    }

    private int port(int kind, String region, int number) {
        return firstPort + kind + SuperClusterSequence.REGIONS.indexOf(region) * NUMBERS.size() + number - 1;
    }

    /** All connections come from the same address, so during the partition only their process tells the region. */
    private boolean isReachable(String region, Socket client) {
        return !isEastPartitioned
                || (!region.equals(SuperClusterSequence.EAST)
                        && SocketOwner.isAmong(
                                client,
                                Lists.concat(
                                        findServers(SuperClusterSequence.WEST),
                                        findServers(SuperClusterSequence.SOUTH))));
    }

    private List<ProcessHandle> findServers(String region) {
        return TestProcesses.findUnder(file("out/WORLD/servers/" + region + "_"));
    }

    @Override
    List<String> onOperatorMachine(List<String> command) {
        return command;
    }

    /** Only {@code apply} needs a process, because the servers inherit its variables and its working directory. */
    @Override
    CommandRun run(String... arguments) {
        if (arguments[0].equals("apply")) {
            return super.run(arguments);
        }
        return runInProcess(Stream.of(arguments)
                .map(argument -> FILES.contains(argument) ? file(argument).toString() : argument)
                .toList());
    }

    @Override
    public Operator operator() {
        return this;
    }

    @Override
    public List<String> clientUrls(String region) {
        return NUMBERS.stream()
                .map(number -> "tls://127.0.0.1:" + port(CLIENT, region, number))
                .toList();
    }

    @Override
    public void prepareChange() {
        CommandRun run = run("compile", TOPOLOGY, "--out", "out");
        assertThat(run.code()).as("%s", run).isZero();
    }

    @Override
    public void loseEast() {
        List<ProcessHandle> servers = findServers(SuperClusterSequence.EAST);
        assertThat(servers).hasSameSizeAs(NUMBERS);
        servers.forEach(ProcessHandle::destroyForcibly);
        await().until(() -> findServers(SuperClusterSequence.EAST).isEmpty());
    }

    /** Starts the servers as a machine would at boot: nothing keeps them from accepting writes. */
    @Override
    public void startEastBehindPartition() throws IOException {
        isEastPartitioned = true;
        ClusterModel world =
                Topologies.resolve(Files.readString(file(TOPOLOGY))).backbone();
        for (ServerModel server : world.serversOfCluster("EAST")) {
            var variables = new TreeMap<>(environment);
            variables.putAll(PeerUrls.derive(world, server, environment::get));
            var unused = RealServer.start(
                    Binaries.of(String.valueOf(world.version())),
                    file("out/WORLD"),
                    server.configPath(),
                    file(""),
                    variables);
        }
    }

    @Override
    public void heal() {
        isEastPartitioned = false;
    }

    @Override
    public void close() throws IOException {
        TestProcesses.killAllUnder(file("out"));
        for (DelayedLink proxy : proxies) {
            proxy.close();
        }
    }
}
