package io.stretchc.real;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamApiException;
import io.nats.client.Options;
import io.nats.client.api.Replica;
import io.nats.client.api.StreamInfo;
import io.nats.client.api.StreamInfoOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows {@code import.md} as it is written, on six servers with hand-written configurations and under load. Hosts
 * are directories with an address of their own, as in {@link HostsIT}. The passwords are in the configurations, in
 * included files, in configuration variables and in the environment.
 */
@EnabledOnOs(OS.LINUX) // Only Linux routes all of 127.0.0.0/8.
@Tag("long")
final class TakeOverIT {
    private static final Path DOCUMENT = Path.of("src/docs/import.md");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int FIRST_BLOCK_AFTER_THE_CHANGE = 3;

    private static final String USERS = """
            ADMIN: { user: admin, password: "123456" }
            system_account: SYS
            accounts {
              SYS { users: [ $ADMIN ] }
              APP {
                jetstream: enabled
                users: [ { user: app, password: "5M" }, { user: env, password: $ENV_PASSWORD }, { user: inc, include "inc.conf" } ]
              }
            }
            """;

    /** Imitates {@code systemctl} for an existing unit that starts the server with {@code nats.conf}. */
    private static final String SYSTEMCTL_SCRIPT = """
            #!/bin/bash
            set -eu
            pid=$(cat "$ROOT/pid" 2>/dev/null || echo 0)
            runs() { [ "$pid" != 0 ] && kill -0 "$pid" 2>/dev/null; }
            if [ "$1" = stop ]; then kill -USR2 "$pid"; while runs; do sleep 0.1; done; exit; fi
            ! runs || exit 0
            cd "$ROOT"; set -a; . etc/nats/environment
            setsid "$ROOT/usr/local/bin/nats-server" -c "$ROOT/etc/nats/nats.conf" </dev/null >>"$ROOT/log" 2>&1 &
            echo $! >"$ROOT/pid"
            """;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.3"})
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void takingOverARunningClusterRestartsNoServerAndLosesNoMessage(String version) throws Exception {
        for (int i = 1; i <= 6; i++) {
            createHost(i, Binaries.of(version));
            run("ssh 127.0.3." + i + " 'sudo systemctl start nats-server'");
        }
        String document = Files.readString(DOCUMENT);
        List<Walkthrough.Block> blocks = Walkthrough.parse(document).blocks();
        var load = Executors.newSingleThreadScheduledExecutor();
        var acked = new ConcurrentSkipListSet<String>();
        try (TestClient client = TestClient.connect(clientOptions("app", "5M"))) {
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> TestStreams.createReplicated(client, "orders", null));
            try (SystemView view = SystemView.connect(clientOptions("admin", "123456"))) {
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(view.metaLeaders())
                                .singleElement()
                                .satisfies(l ->
                                        assertThat(SystemView.currentPeers(l)).hasSize(6)));
            }
            var count = new AtomicInteger();
            var publishing = load.scheduleWithFixedDelay(
                    () -> publish(client, count.incrementAndGet(), acked), 0, 5, MILLISECONDS);
            Map<Integer, String> pids = readPids();

            for (int i = 0; i < blocks.size(); i++) {
                if (i == FIRST_BLOCK_AFTER_THE_CHANGE) {
                    changeTopology(document);
                }
                blocks.get(i).assertPrinted(run(blocks.get(i).script()));
            }

            assertRejectedReloadIsReverted();
            if (NatsCli.find().isPresent()) {
                assertManualReloadIsVerified();
            }
            assertThat(readPids()).isEqualTo(pids);
            for (int i = 1; i <= 6; i++) {
                run("ssh 127.0.3." + i + " 'sudo systemctl stop nats-server; sudo systemctl start nats-server'");
                awaitReplicas(client);
            }
            int before = acked.size();
            await().atMost(TIMEOUT).until(() -> acked.size() > before);
            assertThat(publishing.isDone()).isFalse();
            load.shutdown();
            assertThat(load.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            assertThat(streamInfo(client).getStreamState().getSubjectMap().keySet())
                    .containsAll(acked);
        } finally {
            load.shutdownNow();
        }
    }

    /**
     * A host lacks an included file. Its server rejects the reload, and {@code apply} restores the previous
     * configuration.
     */
    private void assertRejectedReloadIsReverted() throws IOException, InterruptedException {
        Path files = home.resolve("hosts/127.0.3.1/etc/nats");
        String before = Files.readString(files.resolve("servers/n1.conf"));
        Path secret = files.resolve("secrets/app_password.conf");
        String password = Files.readString(secret);
        Files.delete(secret);

        String printed = run("""
                cp shop.yaml before.yaml
                sed -i 's/max_payload: 2MB/max_payload: 3MB/' shop.yaml
                ./stretchc compile shop.yaml --out out
                ./stretchc plan --from before.yaml shop.yaml -o refused.yaml
                ./stretchc apply refused.yaml --yes && exit 1 || test $? = 5
                """);

        assertThat(printed).contains("`n1`", "app_password.conf");
        assertThat(files.resolve("servers/n1.conf")).hasContent(before);
        Files.writeString(secret, password);
    }

    /**
     * An operator performs the manual steps with the commands that {@code apply} prints. In the first run the new file
     * is not deployed: the server reloads the old one, and the step fails.
     */
    private void assertManualReloadIsVerified() throws IOException, InterruptedException {
        Files.createSymbolicLink(
                home.resolve("tools/nats"), NatsCli.find().orElseThrow().toAbsolutePath());
        String forgotten = run("""
                sed '/^lifecycle:/,$d' shop.yaml > hand.yaml
                ./stretchc compile hand.yaml --out hand
                ./stretchc plan --from before.yaml hand.yaml -o hand-plan.yaml
                cat > person <<'END'
                for i in $(seq "$1"); do
                  until [ "$(grep -c '`nats request' said)" -ge "$i" ]; do sleep 0.1; done
                  if [ "$1" = 6 ]; then
                    cp hand/SHOP/accounts.conf "$HOSTS/10.0.0.$i/etc/nats/"
                    cp hand/SHOP/servers/n$i.conf "$HOSTS/10.0.0.$i/etc/nats/servers/"
                  fi
                  eval "$(sed -n 's/.*`\\(nats request[^`]*\\)`.*/\\1/p' said | sed -n "${i}p")"
                done
                END
                : > said; sh person 1 & ./stretchc apply hand-plan.yaml --out hand --yes > said 2>&1 && exit 1 || test $? = 5
                wait; cat said
                """);
        assertThat(forgotten).contains("`n1`", "`max_payload`");

        run("""
                : > said; sh person 6 & ./stretchc apply hand-plan.yaml --out hand --yes > said 2>&1
                wait; ./stretchc drift hand.yaml
                """);
    }

    /** Changes a limit, and adds the document's {@code lifecycle} to the topology. */
    private void changeTopology(String document) throws IOException {
        Path topology = home.resolve("shop.yaml");
        String lifecycle = Walkthrough.firstYamlBlock(document);
        Files.writeString(
                topology,
                Files.readString(topology).replace("\ndefaults:\n", "\ndefaults:\n  limits: { max_payload: 2MB }\n")
                        + lifecycle);
    }

    private Map<Integer, String> readPids() {
        return IntStream.rangeClosed(1, 6).boxed().collect(Collectors.toMap(i -> i, i -> {
            try {
                return Files.readString(home.resolve("hosts/127.0.3." + i + "/pid"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
    }

    private String run(String script) throws IOException, InterruptedException {
        Files.writeString(
                home.resolve("block"), script.replace("10.0.0.", "127.0.3.").replace(":4222", ":19422"));
        Path output = home.resolve("output");
        var builder = new ProcessBuilder("sh", "-eu", "block")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(k -> k.startsWith("NATS_"));
        environment.put("HOSTS", home.resolve("hosts").toString());
        environment.put("ADMIN_PASSWORD", "123456");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.merge(
                "PATH",
                home.resolve("tools") + ":" + Path.of("src/docs/examples").toAbsolutePath() + ":"
                        + Path.of("src/test/resources/io/stretchc/hosts").toAbsolutePath() + ":",
                (path, first) -> first + path);
        int code = builder.start().waitFor();
        String printed = Files.readString(output);
        assertThat(code).as("%s\n%s", script, printed).isZero();
        return printed;
    }

    private void createHost(int number, Path binary) throws IOException {
        if (number == 1) {
            Files.createSymbolicLink(
                    home.resolve("stretchc"), Path.of("stretchc").toAbsolutePath());
            Path unit = Files.writeString(
                    Files.createDirectories(home.resolve("tools")).resolve("systemctl"), SYSTEMCTL_SCRIPT);
            assertThat(unit.toFile().setExecutable(true)).isTrue();
            Files.createSymbolicLink(
                    home.resolve("tools/stretchc"), Path.of("stretchc").toAbsolutePath());
        }
        Path root = home.resolve("hosts/127.0.3." + number);
        Path files = Files.createDirectories(root.resolve("etc/nats"));
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("usr/local/bin")).resolve("nats-server"), binary);
        Files.writeString(files.resolve("users.conf"), USERS);
        Files.writeString(files.resolve("inc.conf"), "password: \"true\"\n");
        Files.writeString(files.resolve("environment"), "ENV_PASSWORD='\"12e4\"'\n");
        Files.writeString(files.resolve("nats.conf"), """
                server_name: n%d
                listen: 127.0.3.%d:19422
                server_tags: [ "az:%d" ]
                jetstream { store_dir: "%s" }
                cluster {
                  name: SHOP
                  listen: 127.0.3.%d:19622
                  authorization { user: route, password: "p4ss w0rd" }
                  routes: [ %s ]
                }
                include users.conf
                """.formatted(
                        number,
                        number,
                        (number + 2) / 3,
                        root.resolve("var/data"),
                        number,
                        IntStream.rangeClosed(1, 6)
                                .mapToObj(i -> "nats://route:p4ss%20w0rd@127.0.3." + i + ":19622")
                                .collect(Collectors.joining(", "))));
    }

    private static Options clientOptions(String user, String password) {
        String[] urls = IntStream.rangeClosed(1, 6)
                .mapToObj(i -> "nats://127.0.3." + i + ":19422")
                .toArray(String[]::new);
        return RealCluster.clientOptions(urls).userInfo(user, password).build();
    }

    private static void publish(TestClient client, int number, Set<String> acked) {
        try {
            client.connection().jetStream().publish("orders." + number, new byte[0]);
            acked.add("orders." + number);
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            // Not acknowledged, because of an election or a restart.
        }
    }

    private static void awaitReplicas(TestClient client) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                Objects.requireNonNull(streamInfo(client).getClusterInfo())
                                        .getReplicas())
                        .hasSize(2)
                        .allMatch(Replica::isCurrent));
    }

    private static StreamInfo streamInfo(TestClient client) throws IOException, JetStreamApiException {
        return client.connection().jetStreamManagement().getStreamInfo("orders", StreamInfoOptions.allSubjects());
    }
}
