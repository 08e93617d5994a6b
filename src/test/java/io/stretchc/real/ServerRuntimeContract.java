package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.Capability;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.run.Driver.CopyProgress;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What every {@link ServerRuntime} must do with a real server. An operation for which it declares the capabilities has
 * its effect, and may be repeated. Any other operation changes nothing, and is never reported as performed.
 */
abstract class ServerRuntimeContract {
    static final ServerName SERVER = new ServerName("us-0");
    static final ServerVersion VERSION = new ServerVersion(2, 10, 27);
    private static final ServerVersion NEXT_VERSION = new ServerVersion(2, 11, 17);
    private static final SiteName SITE = new SiteName("us");
    private static final StartServer START = new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ false);
    private static final StartServer START_EMPTY = new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ true);
    private static final StopServer STOP = new StopServer(SERVER, Role.SERVER);
    private static final boolean REACHABLE = true;
    private static final String MESSAGE_FILE = "jetstream/APP/streams/ORDERS/msgs/2.blk";
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: STRETCH, server_version: %s }
            sites:
              - name: us
                servers:
                  - name: us-0
                    host: %s
                    monitor_listen: 0.0.0.0
                    store_dir: %s
                    ports: { client: %d, cluster: %d, monitor: %d }
                    limits: { max_connections: 1000 }
            lifecycle: %s
            """;

    @TempDir
    Path home = Path.of("");

    String topology = "";
    private int monitorPort;
    ServerRuntime runtime;

    /** Returns the value of {@code lifecycle} in the topology. */
    abstract String lifecycle();

    /** Compiles a topology where the runtime expects it, and returns the runtime. */
    abstract ServerRuntime createRuntime(String topology) throws Exception;

    String host() {
        return "127.0.0.1";
    }

    String store() {
        return home.resolve("store").toString();
    }

    /** Returns the directory below which copies of the store appear. */
    String copiesDirectory() {
        return home.resolve("copies").toString();
    }

    /** Runs a shell script on the host of the server, and returns its output. */
    String runOnHost(String script) {
        return ProcessRunner.run(Duration.ofMinutes(1), "sh", "-c", script)
                .out()
                .strip();
    }

    /** Wraps a command so that it runs where the server is reachable. */
    List<String> onOperatorMachine(List<String> command) {
        return command;
    }

    /** Only the stores of a lab are disposable. */
    boolean deletesStores() {
        return false;
    }

    void setUpHost() throws Exception {}

    /** Does what the operator must do before an upgrade. */
    void provideVersion(ServerVersion version) throws Exception {
        Binaries.of(version.toString());
    }

    @BeforeEach
    void createTopology() throws Exception {
        setUpHost();
        try (var client = new ServerSocket(0);
                var cluster = new ServerSocket(0);
                var monitor = new ServerSocket(0)) {
            monitorPort = monitor.getLocalPort();
            topology = TOPOLOGY.formatted(
                    VERSION, host(), store(), client.getLocalPort(), cluster.getLocalPort(), monitorPort, lifecycle());
        }
        runtime = createRuntime(topology);
    }

    /** Runs after the clean-up of a subclass. */
    @AfterEach
    void killLocalServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void runtimeDoesExactlyWhatItDeclares() throws Exception {
        checkPrepare();
        checkStart();
        checkRetag();
        checkCopy();
        checkRestart();
        checkConfigure();
        checkUpgrade();
        checkStop();
        checkEmptyStart();
        checkFence();
    }

    void checkPrepare() {
        var action = new PrepareServers(List.of(location()), VERSION, /* isFirstDeployment= */ true);
        perform(action, () -> runtime.prepare(action));

        assertThat(readSetting("server_id")).as("preparing starts nothing").isEmpty();
    }

    void checkStart() {
        if (perform(START, () -> runtime.start(START))) {
            awaitSetting("server_name", SERVER.text());
            String process = readSetting("server_id");
            runOnHost("""
                    blocks=$(dirname %1$s) && mkdir -p "$blocks" && echo message >%1$s &&
                    echo first >"$blocks/1.blk" && echo last >"$blocks/3.blk" &&
                    chown -R --reference=%2$s %2$s""".formatted(store() + "/" + MESSAGE_FILE, store()));

            assertThat(runtime.start(START)).isInstanceOf(Outcome.Acted.class);
            assertThat(runtime.start(START_EMPTY)).isInstanceOf(Outcome.Acted.class);
            assertThat(readSetting("server_id"))
                    .as("a repeated start leaves the process alone")
                    .isEqualTo(process);
            assertStoreIsKept();
        }
    }

    private void checkRetag() {
        var action = new RetagServer(SERVER, List.of("ha:2"));
        String process = readSetting("server_id");
        String loadTime = readSetting("config_load_time");
        if (perform(action, () -> runtime.retag(action))) {
            assertThat(runtime.reload(SERVER)).isInstanceOf(Outcome.Acted.class);
            // This version reports the new tags only after a restart.
            await().untilAsserted(
                            () -> assertThat(readSetting("config_load_time")).isNotEqualTo(loadTime));
            assertThat(readSetting("server_id")).isEqualTo(process);
        }
    }

    private void checkCopy() {
        if (perform(new CopyStores(List.of(SERVER)), () -> runtime.copy(SERVER))) {
            assertThat(runtime.completeCopies(SERVER, CopyProgress.IGNORED)).isInstanceOf(Outcome.Acted.class);
            assertThat(runOnHost("find " + store() + " -name '*.blk' -links +1"))
                    .as("blocks that the store shares with its backup")
                    .isEmpty();
            assertThat(runOnHost("find " + copiesDirectory() + " -path '*/" + MESSAGE_FILE + "'")
                            .lines())
                    .anyMatch(path -> !path.equals(store() + "/" + MESSAGE_FILE));
        }
    }

    private void checkRestart() {
        var action = new RestartServer(SERVER, Role.SERVER);
        String process = readSetting("server_id");
        if (perform(action, () -> runtime.restart(action, REACHABLE))) {
            await().untilAsserted(() ->
                    assertThat(readSetting("server_id")).isNotEmpty().isNotEqualTo(process));
            assertThat(readSetting("tags"))
                    .as("a restart keeps the configuration")
                    .contains("ha:2");
            assertStoreIsKept();
        }
    }

    private void checkConfigure() throws Exception {
        runtime = createRuntime(topology.replace("max_connections: 1000", "max_connections: 2000"));
        var action = new ConfigureServer(SERVER, List.of("ha:3"), /* restart= */ true);
        if (perform(action, () -> runtime.configure(action, REACHABLE))) {
            awaitSetting("max_connections", "2000");
            assertThat(readSetting("tags")).isEqualTo("[\"ha:3\"]");
        }

        boolean canRevert = runtime.capabilities().contains(Capability.REVERT);
        assertThat(runtime.revert(SERVER)).isEqualTo(canRevert);
        if (canRevert) {
            assertThat(runtime.restart(new RestartServer(SERVER, Role.SERVER), REACHABLE))
                    .isInstanceOf(Outcome.Acted.class);
            awaitSetting("max_connections", "1000");
        }
    }

    private void checkUpgrade() throws Exception {
        var action = new UpgradeServer(SERVER, Role.SERVER, VERSION, NEXT_VERSION, /* usesFeatureFlag= */ false);
        provideVersion(NEXT_VERSION);
        if (perform(action, () -> runtime.upgrade(action, REACHABLE))) {
            awaitSetting("version", NEXT_VERSION.toString());
            assertStoreIsKept();
        }
    }

    private void checkStop() {
        if (perform(STOP, () -> runtime.stop(STOP))) {
            assertThat(readSetting("server_id")).isEmpty();
            assertThat(runtime.stop(STOP)).as("a repeated stop").isInstanceOf(Outcome.Acted.class);
            assertStoreIsKept();
        }
    }

    private void checkEmptyStart() {
        String findInStore = "find " + store() + "* -path '*/" + MESSAGE_FILE + "'";
        long filesBefore = runOnHost(findInStore).lines().count();
        boolean canEmptyStore = deletesStores() || runtime.capabilities().contains(Capability.SET_ASIDE_STORE);

        assertThat(runtime.start(START_EMPTY) instanceof Outcome.Acted).isEqualTo(canEmptyStore);
        if (canEmptyStore) {
            awaitSetting("server_name", SERVER.text());
            assertThat(runOnHost("cat " + store() + "/" + MESSAGE_FILE + " || true"))
                    .isEmpty();
        } else {
            assertThat(readSetting("server_id")).isEmpty();
        }
        assertThat(runOnHost(findInStore).lines()).hasSize(deletesStores() ? 0 : (int) filesBefore);
    }

    private void checkFence() {
        var action = new FenceServers(List.of(location()), FenceServers.Cause.PARTITIONED);
        if (perform(action, () -> runtime.fence(action))) {
            assertThat(readSetting("server_id")).isEmpty();
        }
    }

    /** Runs an operation, and returns whether the runtime declares that it can. */
    @CanIgnoreReturnValue
    private boolean perform(Action action, Supplier<Outcome> operation) {
        boolean isDeclared = runtime.capabilities().containsAll(Capability.requiredBy(action));
        String process = readSetting("server_id");
        Outcome outcome = operation.get();

        assertThat(outcome instanceof Outcome.Acted)
                .as("%s: %s", action.title(), outcome)
                .isEqualTo(isDeclared);
        if (!isDeclared) {
            assertThat(readSetting("server_id")).as(action.title()).isEqualTo(process);
        }
        return isDeclared;
    }

    private void assertStoreIsKept() {
        assertThat(runOnHost("cat " + store() + "/" + MESSAGE_FILE)).isEqualTo("message");
    }

    private ServerLocation location() {
        return new ServerLocation(SERVER, Role.SERVER, host());
    }

    private void awaitSetting(String name, String value) {
        await().untilAsserted(() -> assertThat(readSetting(name)).as(name).isEqualTo(value));
    }

    /** Asks the server's monitoring endpoint; empty if no server answers. */
    String readSetting(String name) {
        List<String> curl =
                List.of("curl", "--silent", "--noproxy", "*", "http://" + host() + ":" + monitorPort + "/varz");
        String response = ProcessRunner.run(
                        Duration.ofMinutes(1), onOperatorMachine(curl).toArray(String[]::new))
                .out();
        try {
            JsonNode value = new ObjectMapper().readTree(response).path(name);
            if (name.equals("tags")) {
                value = new ObjectMapper().valueToTree(Fingerprints.otherTags(JsonText.texts(value)));
            }
            return value.isArray() ? value.toString() : value.asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
