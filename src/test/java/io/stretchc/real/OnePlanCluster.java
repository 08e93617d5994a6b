package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Options;
import io.nats.client.Subscription;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The servers of a {@link EditedTopology} before its edits, with their clients, and what can happen to them. */
final class OnePlanCluster implements AutoCloseable {
    private static final Map<String, String> SECRETS = Map.of(
            "OLD_ROUTE", "link-Secret-1",
            "NEW_ROUTE", "link-Secret-2",
            "OLD_KEY", "link-Secret-first-key-0123456789-01",
            "NEW_KEY", "link-Secret-second-key-0123456789-0");

    final EditedCluster servers;

    /** A subscriber in the account {@code APP} that is older than the edits. */
    final Subscription news;

    private final EditedTopology topology;
    private final Map<String, ApiClient> clients = new HashMap<>();
    private final SystemView system;

    OnePlanCluster(EditedTopology topology, Path home) throws IOException, InterruptedException {
        this.topology = topology;
        Binaries.of(topology.versionAfter());
        servers = new EditedCluster(
                home, topology.versionBefore(), topology.firstPort, text -> topology.textBefore(), serverVariables());
        servers.environment.putAll(SECRETS);
        system = SystemView.connect(RealCluster.clientOptions("nats://127.0.0.1:" + (topology.firstPort + 1))
                .userInfo("sys", Operator.ADMIN_PASSWORD)
                .build());
        news = clientOf("APP").connection().subscribe("news");
        Certificates.createAuthority(servers.file("a")).issue("s");
        awaitAllServers();
    }

    private Map<String, String> serverVariables() {
        var variables = new HashMap<>(SECRETS);
        variables.put(
                "OLD_ROUTE_ROUTES",
                topology.routePortsBefore().stream()
                        .map(port -> "\"nats://old:%s@127.0.0.1:%s\"".formatted(SECRETS.get("OLD_ROUTE"), port))
                        .collect(Collectors.joining(", ", "[", "]")));
        return variables;
    }

    private void awaitAllServers() {
        await().until(() -> system.metaLeaders().stream()
                .anyMatch(leader -> SystemView.currentPeers(leader).size() == topology.size));
    }

    ApiClient clientOf(String account) {
        return clients.computeIfAbsent(
                account, key -> new ApiClient(servers.connect(key.toLowerCase(Locale.ROOT), Operator.APP_PASSWORD)));
    }

    List<Integer> clientPorts() {
        return IntStream.rangeClosed(1, topology.size)
                .mapToObj(number -> topology.firstPort + number)
                .toList();
    }

    static Options optionsOf(String user, int port) {
        return RealCluster.clientOptions("nats://127.0.0.1:" + port)
                .userInfo(user, Operator.APP_PASSWORD)
                .build();
    }

    /** Returns the server's response. A client library would wait for its timeout after a rejection. */
    static String logIn(String user, int port) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port);
                var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))) {
            assertThat(lines.readLine()).startsWith("INFO");
            socket.getOutputStream()
                    .write("CONNECT {\"verbose\":false,\"user\":\"%s\",\"pass\":\"%s\"}\r\nPING\r\n"
                            .formatted(user, Operator.APP_PASSWORD)
                            .getBytes(UTF_8));
            return lines.readLine();
        }
    }

    boolean doAllListen() {
        for (int port : clientPorts()) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    /** Runs a command that takes the topology, and starts no server. */
    CommandRun query(String command, List<String> options) {
        var arguments = new ArrayList<>(List.of(command, pathOf(Operator.TOPOLOGY)));
        arguments.addAll(options);
        return servers.runInProcess(arguments);
    }

    String pathOf(String file) {
        return servers.file(file).toString();
    }

    /** Deletes a block from the middle of a replica while its server is down. */
    void damage(String stream) throws IOException {
        ProcessHandle process = servers.processesOf("n2").get(0);
        process.destroy();
        process.onExit().join();
        Path messages = servers.file("data/n2/jetstream/APP/streams/" + stream + "/msgs");
        Files.delete(messages.resolve("2.blk"));
        Files.deleteIfExists(messages.resolve("index.db"));
        var variables = new HashMap<>(servers.environment);
        variables.putAll(serverVariables());
        RealServer.start(
                Binaries.of(servers.version), servers.file("out/C"), "servers/n2.conf", servers.file(""), variables);
        awaitAllServers();
        awaitHealthy();
    }

    private void awaitHealthy() {
        await().untilAsserted(() -> assertThat(system.requestAll("$SYS.REQ.SERVER.PING.HEALTHZ", "{}"))
                .map(reply -> reply.at("/data/status").asText())
                .hasSize(topology.size)
                .containsOnly("ok"));
    }

    void drain() throws IOException {
        servers.planAndApply("--drain", "b");
    }

    /** Afterwards the hosts of the lost site are back, with empty disks. */
    void failOver() throws IOException {
        List<String> lost = IntStream.rangeClosed(EditedTopology.FIRST_OF_B, topology.size)
                .mapToObj(number -> "n" + number)
                .toList();
        List<ProcessHandle> processes =
                lost.stream().map(server -> servers.processesOf(server).get(0)).toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
        servers.plan("--lost", "b");
        servers.apply("--attest-lost", "b", "--reason", "killed by the test");
        for (String server : lost) {
            Files.move(servers.file("data/" + server), servers.file("lost-" + server));
        }
    }

    /** Edits and compiles the topology, and keeps the former one as {@link EditedCluster#PREVIOUS}. */
    void edit() throws IOException {
        servers.change(Map.of(topology.textBefore(), topology.textAfter()));
    }

    List<JsonNode> askServers() {
        return await()
                .until(
                        () -> system.requestAll("$SYS.REQ.SERVER.PING.VARZ", "{}"),
                        replies -> replies.size() == topology.size)
                .stream()
                .map(reply -> reply.path("data"))
                .toList();
    }

    void assertServersReport(String pointer, String value) {
        assertThat(askServers()).map(report -> report.at(pointer).asText()).containsOnly(value);
    }

    @Override
    public void close() {
        clients.values().forEach(ApiClient::close);
        system.close();
        servers.close();
    }
}
