package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Message;
import io.stretchc.Topologies;
import io.stretchc.application.session.ExitCode;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster that is started from compiled files. Applications create the streams of the account {@code SHOP}, for which
 * stretchc has no credentials.
 */
final class SharedCluster implements AutoCloseable {
    static final List<String> WEST = List.of("w1", "w2", "w3");
    static final List<String> EAST = List.of("e1", "e2", "e3");

    private static final String PASSWORD = "stretch";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: %1$s }
            defaults: { listen: 127.0.0.1, store_dir: "%2$s/{server}" }
            lifecycle: { kind: process }
            sites:
              - name: west
                dc: west
                servers:
                  - { name: w1, tags: ["ha:1"], ports: { client: 27801, cluster: 27831 } }
                  - { name: w2, ports: { client: 27802, cluster: 27832 } }
                  - { name: w3, ports: { client: 27803, cluster: 27833 } }
              - name: east
                dc: east
                replacements: 1
                servers:
                  - { name: e1, tags: ["ha:1"], ports: { client: 27811, cluster: 27841 } }
                  - { name: e2, tags: ["ha:1"], ports: { client: 27812, cluster: 27842 } }
                  - { name: e3, ports: { client: 27813, cluster: 27843 } }
            placements:
              - { name: ha1, tags: ["ha:1"], preferred_site: west }
            accounts:
              - name: SYS
                system: true
                users: [{ user: sys, password: { bcrypt: "%3$s" }, context: { name: sys, password_env: PW } }]
            """;

    private static final String ARBITERS = """
            arbiters:
              - { name: arbiter_1, dc: nope, ports: { client: 27925, cluster: 27945 } }
              - { name: arbiter_2, dc: nope, ports: { client: 27926, cluster: 27946 } }
            """;

    private static final String SHOP_ACCOUNT = """
            - name: SHOP
              users: [{ user: shop, password: { bcrypt: "%s" }, context: { name: shop, password_env: SHOP_PW } }]
            """;

    /** Of {@link #PASSWORD}; servers that {@code apply} starts do not have the variables of a test. */
    private static final String PASSWORD_HASH = "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW";

    private final Path home;
    private final Path out;
    private final String url;
    private final Map<String, String> environment = new TreeMap<>(System.getenv());
    private final RealCluster servers;
    private final TestClient shop;

    /** Starts the sites {@link #WEST} and {@link #EAST}. */
    SharedCluster(String version, Path home) throws Exception {
        this(TOPOLOGY.formatted(version, home, PASSWORD_HASH), "C", "nats://127.0.0.1:27801", "sys", home);
    }

    private SharedCluster(String topology, String cluster, String url, String systemUser, Path home) throws Exception {
        this.home = home;
        this.url = url;
        environment.put("PW", PASSWORD);
        environment.put("STRETCH_LAB_PASSWORD", PASSWORD);
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        out = CompiledTopologies.compileText(
                "t.yaml",
                topology.replace(
                        "\naccounts:\n",
                        "\naccounts:\n" + SHOP_ACCOUNT.formatted(PASSWORD_HASH).indent(2)),
                home);
        String version = String.valueOf(Topologies.resolve(topology).backbone().version());
        servers = RealCluster.boot(Binaries.of(version), out.resolve(cluster), home, environment);
        try (var view = SystemView.connect(
                RealCluster.clientOptions(url).userInfo(systemUser, PASSWORD).build())) {
            servers.awaitMetaGroup(view, servers.names());
        }
        shop = connectAs("shop");
    }

    /**
     * Starts {@code topologies/three-site.yaml} on ports of its own, with the account {@code SHOP}, the process driver,
     * replacements and arbiters. Clients connect to the site {@code witness}.
     */
    static SharedCluster ofThreeSites(String version, Path home) throws Exception {
        return ofThreeSites(version, home, UnaryOperator.identity());
    }

    /** Starts the same cluster after an edit of its topology, which may change the ports too. */
    static SharedCluster ofThreeSites(String version, Path home, UnaryOperator<String> edit) throws Exception {
        String topology = Files.readString(Path.of("topologies/three-site.yaml"))
                .replaceFirst("server_version: .*", "server_version: " + version)
                .replaceAll("(client|cluster): 43", "$1: 279")
                .replaceAll(", monitor: \\d+", "")
                .replace("./{server}", home + "/{server}")
                .replace("\nsites:\n", "\nlifecycle: { kind: process }\nsites:\n")
                .replaceAll("    dc: (east|west)\n", "$0    replacements: 1\n")
                .replace("    dc: witness\n", "    dc: witness\n" + ARBITERS.indent(4));
        return new SharedCluster(edit.apply(topology), "TRIAD", edit.apply("nats://127.0.0.1:27924"), "admin", home);
    }

    TestClient connectAs(String user) {
        return TestClient.connect(
                RealCluster.clientOptions(url).userInfo(user, PASSWORD).build());
    }

    ConnectionSettings credentialsOf(String user) {
        return new ConnectionSettings(List.of(url), user, PASSWORD);
    }

    /** Changes the topology, and compiles it. */
    void edit(UnaryOperator<String> edit) throws IOException {
        CompiledTopologies.compileText("t.yaml", edit.apply(Files.readString(home.resolve("t.yaml"))), home);
    }

    /** Gives stretchc the credentials of {@code SHOP} from now on. */
    void shareCredentials() {
        environment.put("SHOP_PW", PASSWORD);
    }

    /** Creates a stream whose subject is its name, with a message that its durable consumer has received. */
    void createStream(String name, int replicas, String... tags) {
        String placement = Stream.of(tags)
                .map(tag -> '"' + tag + '"')
                .collect(Collectors.joining(",", "\"placement\":{\"tags\":[", "]}"));
        request(
                "$JS.API.STREAM.CREATE." + name,
                "{\"name\":\"%s\",\"num_replicas\":%s,%s}".formatted(name, replicas, placement));
        publish(name);
        request(
                "$JS.API.CONSUMER.CREATE." + name + ".reader",
                "{\"stream_name\":\"%s\",\"config\":{\"durable_name\":\"reader\",\"ack_policy\":\"none\"}}"
                        .formatted(name));
        await().until(() -> {
            shop.connection()
                    .request(
                            "$JS.API.CONSUMER.MSG.NEXT." + name + ".reader",
                            "{\"no_wait\":true}".getBytes(StandardCharsets.UTF_8),
                            REQUEST_TIMEOUT);
            return ackFloor(name) == 1;
        });
    }

    /** Removes the placement of a stream, which leaves its replicas where they are. */
    void removePlacement(String name) {
        request(
                "$JS.API.STREAM.UPDATE." + name,
                "{\"name\":\"%s\",\"num_replicas\":%s}"
                        .formatted(name, peers(name).size()));
    }

    /** Publishes until a message is acknowledged, and returns its sequence. */
    long publish(String stream) {
        return request(stream, "order").path("seq").asLong();
    }

    long ackFloor(String stream) {
        return consumerInfo(stream).at("/ack_floor/stream_seq").asLong();
    }

    JsonNode consumerInfo(String stream) {
        return request("$JS.API.CONSUMER.INFO." + stream + ".reader", "");
    }

    JsonNode streamInfo(String stream) {
        return request("$JS.API.STREAM.INFO." + stream, "");
    }

    List<String> peers(String stream) {
        JsonNode group = streamInfo(stream).path("cluster");
        return Stream.concat(
                        Stream.of(group.path("leader").asText()),
                        group.path("replicas").findValuesAsText("name").stream())
                .sorted()
                .toList();
    }

    /** Repeats a request of the application until it succeeds. */
    private JsonNode request(String subject, String body) {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            Message reply = shop.connection()
                                    .request(subject, body.getBytes(StandardCharsets.UTF_8), REQUEST_TIMEOUT);
                            return JSON.readTree(reply == null ? new byte[0] : reply.getData());
                        },
                        reply -> reply.isObject() && !reply.has("error"));
    }

    void kill(List<String> names) {
        names.forEach(servers::kill);
    }

    /** Kills servers that a plan may have started. */
    void killProcesses(List<String> names) {
        List<ProcessHandle> processes = TestProcesses.findUnder(out).stream()
                .filter(process -> names.stream()
                        .anyMatch(
                                name -> process.info().commandLine().orElse("").contains("/" + name + ".conf")))
                .toList();
        assertThat(processes).hasSameSizeAs(names);
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    void shutDown(List<String> names) {
        names.forEach(servers::shutDown);
    }

    CommandRun stretchc(String command, String... options) {
        Stream<String> arguments =
                Stream.concat(Stream.of(command, home.resolve("t.yaml").toString()), Stream.of(options));
        return CommandRun.run(environment, arguments.toArray(String[]::new));
    }

    CommandRun okToStop(String first, String second) {
        return CommandRun.run(
                environment, "ok-to-stop", first, second, home.resolve("t.yaml").toString());
    }

    /** Creates a plan with these options, applies it, and returns it. */
    Plan planAndApply(String... options) throws IOException {
        return planAndApply(run -> run.code() != ExitCode.REFUSED.number(), options);
    }

    /** Does the same, but fails if the first {@code plan} is refused. */
    void planOnceAndApply(String... options) throws IOException {
        planAndApply(run -> true, options);
    }

    @CanIgnoreReturnValue
    private Plan planAndApply(Predicate<CommandRun> isFinal, String... options) throws IOException {
        Path file = Files.createTempDirectory(home, "plan").resolve("plan.yaml");
        String[] planOptions = Stream.concat(Stream.of(options), Stream.of("-o", file.toString()))
                .toArray(String[]::new);
        CommandRun planned = await().until(() -> stretchc("plan", planOptions), isFinal);
        assertThat(planned.code()).as("%s", planned).isZero();
        Plan plan;
        try (InputStream in = Files.newInputStream(file)) {
            plan = ((PlanCodec.Reading.Good) new PlanCodec().read(in, Integer.MAX_VALUE)).plan();
        }
        var arguments = new ArrayList<>(List.of(
                "apply",
                file.toString(),
                "--approve",
                PlanFiles.readId(file),
                "--out",
                out.toString(),
                "--topology",
                home.resolve("t.yaml").toString()));
        plan.sitesToAttest()
                .forEach(site -> arguments.addAll(List.of("--attest-lost", site.text(), "--reason", "a test")));
        CommandRun applied = CommandRun.run(environment, arguments.toArray(String[]::new));
        assertThat(applied.code()).as("%s", applied).isZero();
        return plan;
    }

    /** Runs the commands that a plan has left to the owner of {@code SHOP}. */
    void runOwnerTasks(Plan plan) {
        plan.accounts().stream()
                .flatMap(account -> account.tasks().stream())
                .flatMap(task -> task.commands().stream())
                .forEach(this::runAsOwner);
    }

    /** Runs a command that a plan has left to the owner of {@code SHOP}, until the server accepts it. */
    void runAsOwner(String command) {
        Path output = home.resolve("owner.log");
        var builder = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        NatsCli.find().orElseThrow().toAbsolutePath().getParent() + ":/usr/bin:/bin",
                        "HOME",
                        home.toString(),
                        "NATS_URL",
                        url,
                        "NATS_USER",
                        "shop",
                        "NATS_PASSWORD",
                        PASSWORD));
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            int code = builder.start().waitFor();
            assertThat(code).as("%s: %s", command, Files.readString(output)).isZero();
        });
    }

    @Override
    public void close() {
        shop.close();
        servers.close();
        TestProcesses.killAllUnder(home);
    }
}
