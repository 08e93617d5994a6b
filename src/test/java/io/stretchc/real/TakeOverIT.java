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
 * Follows {@code import.md} without SSH, on a {@link HandWrittenCluster} under load. Hosts are directories with an
 * address of their own, as in {@link HostsIT}. {@link SshAdoptionIT} follows it with SSH.
 */
@EnabledOnOs(OS.LINUX) // Only Linux routes all of 127.0.0.0/8.
@Tag("long")
final class TakeOverIT {
    private static final Path DOCUMENT = Path.of("src/docs/import.md");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int BLOCKS_OF_THE_IMPORT = 2;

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

    private Map<String, String> serverEnvironment = Map.of();

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void takingOverARunningClusterRestartsNoServerAndLosesNoMessage(String version) throws Exception {
        serverEnvironment = RealServer.environmentWithoutStartRace(version);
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

            for (Walkthrough.Block block : blocks.subList(0, BLOCKS_OF_THE_IMPORT)) {
                String output = run(block.script());
                if (block.script().contains("stretchc plan") && version.startsWith("2.10.")) {
                    // Without a digest, nothing shows that the servers have loaded the imported files.
                    assertThat(output).contains("0 to add, 6 to change", "restart: []");
                } else {
                    block.assertPrinted(output);
                }
            }
            installCompiledFiles();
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

    /** Performs steps 2 and 3 of "Without SSH". */
    private void installCompiledFiles() throws IOException, InterruptedException {
        run("""
                stretchc compile shop.yaml --out out
                for i in 1 2 3 4 5 6; do
                  files=$HOSTS/10.0.0.$i/etc/nats
                  mkdir "$files/servers"
                  cp -r secrets out/SHOP/accounts.conf "$files"
                  cp out/SHOP/servers/n$i.conf "$files/servers"
                  echo "include \\"servers/n$i.conf\\"" > "$files/nats.conf"
                done
                """);
    }

    /**
     * An operator performs the manual steps with the commands that {@code apply} prints. In the first run the new file
     * is not deployed: the server reloads the old one, and the step fails.
     */
    private void assertManualReloadIsVerified() throws IOException, InterruptedException {
        Files.createSymbolicLink(
                home.resolve("tools/nats"), NatsCli.find().orElseThrow().toAbsolutePath());
        String forgotten = run("""
                sed '/^defaults:/a\\  limits: { max_payload: 2MB }' shop.yaml > hand.yaml
                ./stretchc compile hand.yaml --out hand
                ./stretchc plan --from configs hand.yaml -o hand-plan.yaml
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
        environment.putAll(serverEnvironment);
        environment.put("HOSTS", home.resolve("hosts").toString());
        environment.put("ADMIN_PASSWORD", "123456");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.merge(
                "PATH",
                home.resolve("tools") + ":"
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
        String store = root.resolve("var/data").toString();
        for (var file : HandWrittenCluster.filesOf(number, "127.0.3.", 19422, 19622, store)
                .entrySet()) {
            Files.writeString(files.resolve(file.getKey()), file.getValue());
        }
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
