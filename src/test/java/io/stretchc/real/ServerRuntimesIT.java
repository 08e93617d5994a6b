package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.DriverHelmValues;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CommandDriver;
import io.stretchc.driver.ManualDriver;
import io.stretchc.driver.ManualInstructions;
import io.stretchc.driver.ProcessDriver;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.kubernetes.KubernetesHosts;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.ssh.SshDriver;
import io.stretchc.driver.ssh.SshHosts;
import io.stretchc.lab.driver.LabDriver;
import io.stretchc.lab.driver.LabFixture;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the contract test against each driver. */
@EnabledOnOs(OS.LINUX)
@SuppressWarnings("NullAway.Init") // setUpHost sets the fields before each test
final class ServerRuntimesIT {
    private static final ManualDriver MANUAL =
            new ManualDriver(LostSite.recover("2.10.27"), ManualInstructions.AS_PLANNED, question -> false);

    @Nested
    final class Manual extends ServerRuntimeContract {
        @Override
        String lifecycle() {
            return "{ kind: manual }";
        }

        @Override
        ServerRuntime createRuntime(String topology) {
            return MANUAL;
        }
    }

    @Nested
    final class LocalProcess extends ServerRuntimeContract {
        @Override
        String lifecycle() {
            return "{ kind: process }";
        }

        @Override
        ServerRuntime createRuntime(String topology) throws IOException {
            return new ProcessDriver(
                    Topologies.resolve(topology).backbone(),
                    Map.of(),
                    /* newStores= */ Set.of(SERVER),
                    compile(topology, home),
                    findBinary(VERSION),
                    VERSION,
                    Path.of(copiesDirectory()),
                    ServerRuntimesIT::findBinary,
                    Map.of());
        }
    }

    @Nested
    final class InLab extends ServerRuntimeContract {
        private LabFixture lab;

        @Override
        void setUpHost() throws LocalServerException {
            lab = LabFixture.of(home, findBinary(VERSION), 21_600, SERVER.text());
        }

        @Override
        String lifecycle() {
            return "{ kind: manual }";
        }

        @Override
        String store() {
            return lab.server().store().toString();
        }

        @Override
        boolean deletesStores() {
            return true;
        }

        @Override
        ServerRuntime createRuntime(String topology) throws IOException {
            Files.writeString(
                    lab.server().configuration(), Topologies.compile(topology).get("STRETCH/servers/us-0.conf"));
            LabDriver driver = lab.driver();
            return new LabDriver(
                    driver.home(),
                    driver.name(),
                    driver.cluster(),
                    driver.environment(),
                    driver.copiesDirectory(),
                    ServerRuntimesIT::findBinary);
        }
    }

    @Nested
    final class Commands extends ServerRuntimeContract {
        @Override
        String lifecycle() {
            Path script =
                    Path.of("src/test/resources/io/stretchc/hosts/local-server").toAbsolutePath();
            return Stream.of("start", "stop", "reload", "deploy", "install", "revert", "copy", "set_aside")
                    .map(key -> "%1$s: [sh, '%2$s', %1$s, '%3$s', '{config}', '{store}', '{version}']"
                            .formatted(key, script, home))
                    .collect(Collectors.joining(", ", "{ kind: command, ", " }"));
        }

        @Override
        void setUpHost() throws IOException {
            for (String version : List.of("2.10.27", "2.11.17")) {
                Files.createSymbolicLink(home.resolve(version), Binaries.of(version));
            }
        }

        @Override
        ServerRuntime createRuntime(String topology) throws IOException {
            ResolvedTopology resolved = Topologies.resolve(topology);
            return new CommandDriver(
                    resolved.source().lifecycle(),
                    resolved.backbone(),
                    Map.of(),
                    Set.of(),
                    VERSION,
                    compile(topology, home),
                    "run",
                    System.getenv("PATH"),
                    MANUAL,
                    (action, server) -> false);
        }
    }

    @Nested
    @Tag("root")
    @Tag("long")
    final class Ssh extends ServerRuntimeContract {
        /** Takes the file that has the number of calls until a fault and its kind, and the real program. */
        private static final String FAILING_SSH = """
                #!/bin/sh
                if [ -e %1$s ]; then
                    read -r calls kind <%1$s
                    if [ "$calls" -gt 0 ]; then echo "$((calls - 1)) $kind" >%1$s; else rm %1$s; fault=$kind; fi
                fi
                case $fault in
                failure) echo 'Connection reset' >&2; exit 255 ;;
                lost-reply) %2$s "$@" >/dev/null; echo 'Broken pipe' >&2; exit 255 ;;
                noise) printf 'Authorized use only' ;;
                esac
                exec %2$s "$@"
                """;

        private final List<AutoCloseable> resources = new ArrayList<>();
        private SystemdHosts hosts;

        @Override
        void setUpHost() throws IOException {
            hosts = SystemdHosts.create(home.resolve("hosts"), 1);
            resources.add(hosts);
            String ssh = ShellWord.joinQuoted(
                    hosts.onOperatorMachine(List.of("/usr/bin/ssh")).toArray(String[]::new));
            Path wrapper = Files.writeString(home.resolve("ssh"), FAILING_SSH.formatted(home.resolve("fault"), ssh));
            assertThat(wrapper.toFile().setExecutable(true)).isTrue();
        }

        /** A timeout ends ssh like a lost reply. */
        @ParameterizedTest
        @ValueSource(strings = {"failure", "lost-reply", "noise"})
        void eachCallOfAChangeMayGoWrong(String fault) throws Exception {
            checkPrepare();
            checkStart();
            var configure = new ConfigureServer(SERVER, List.of(), /* restart= */ true);
            for (int call = 0; call == 0 || !Files.deleteIfExists(home.resolve("fault")); call++) {
                String oldLimit = readSetting("max_connections");
                String newLimit = String.valueOf(2000 + call);
                runtime = createRuntime(topology.replace("max_connections: 1000", "max_connections: " + newLimit));
                Files.writeString(home.resolve("fault"), call + " " + fault + "\n");

                Driver.Outcome outcome = runtime.configure(configure, /* isReachable= */ true);

                if (outcome instanceof Driver.Outcome.Failed failed) {
                    assertThat(fault).isNotEqualTo("noise");
                    assertThat(failed.why()).doesNotContain("did not come up");
                    assertThat(readSetting("max_connections")).isIn(oldLimit, newLimit);
                    assertThat(runtime.configure(configure, /* isReachable= */ true))
                            .isInstanceOf(Driver.Outcome.Acted.class);
                }
                assertThat(readSetting("max_connections")).isEqualTo(newLimit);
            }
        }

        @Test
        void aServerThatCannotStartIsRolledBackWhicheverReplyIsLost() throws Exception {
            checkPrepare();
            checkStart();
            var configure = new ConfigureServer(SERVER, List.of(), /* restart= */ true);
            String rolledBack = "runs as it did before this plan";
            for (int call = 0; call == 0 || !Files.deleteIfExists(home.resolve("fault")); call++) {
                runtime = createRuntime(topology.replace("monitor_listen: 0.0.0.0", "monitor_listen: 192.0.2.1"));
                Files.writeString(home.resolve("fault"), call + " lost-reply\n");

                Driver.Outcome outcome = runtime.configure(configure, /* isReachable= */ true);

                assertThat(outcome).isInstanceOf(Driver.Outcome.Failed.class);
                if (!outcome.toString().contains(rolledBack)) {
                    assertThat(runtime.configure(configure, /* isReachable= */ false)
                                    .toString())
                            .contains(rolledBack);
                }
                assertThat(readSetting("max_connections")).isEqualTo("1000");
            }
        }

        @Test
        void serverWithoutAKnownUnitIsNotReportedAsFenced() {
            var fence = new FenceServers(
                    List.of(new ServerLocation(SERVER, Role.SERVER, host())), FenceServers.Cause.FAILOVER);

            assertThat(runtime.fence(fence))
                    .isInstanceOfSatisfying(
                            Driver.Outcome.Acted.class,
                            outcome -> assertThat(outcome.what()).startsWith("`us-0` was not fenced"));
        }

        @Test
        void copyThatCouldFillTheDiskIsRefused() {
            runOnHost("""
                    mkdir -p %1$s
                    mount -t tmpfs -o size=100m none %1$s
                    install -D /etc/passwd %1$s/jetstream/APP/streams/ORDERS/1.blk
                    """.formatted(store()));

            assertThat(runtime.copy(SERVER))
                    .isInstanceOfSatisfying(
                            Driver.Outcome.Failed.class,
                            failure -> assertThat(failure.why()).contains("100 MiB free", "--no-copy-stores"));
            assertThat(runOnHost("ls " + store())).isEqualTo("jetstream");
        }

        @AfterEach
        void destroyHost() throws Exception {
            Collections.reverse(resources);
            for (AutoCloseable resource : resources) {
                resource.close();
            }
        }

        @Override
        String lifecycle() {
            return "{ kind: ssh, user: deploy }";
        }

        @Override
        String host() {
            return "h1";
        }

        @Override
        String store() {
            return "/var/lib/nats/us-0";
        }

        @Override
        String copiesDirectory() {
            return store();
        }

        @Override
        String runOnHost(String script) {
            return hosts.run(host(), script);
        }

        @Override
        List<String> onOperatorMachine(List<String> command) {
            return hosts.onOperatorMachine(command);
        }

        @Override
        ServerRuntime createRuntime(String topology) throws IOException {
            var workstation = new SshHosts.Workstation(
                    Map.of("PATH", home + ":" + System.getenv("PATH"), "HOME", home.toString()),
                    home,
                    (version, machine) -> findBinary(version),
                    new RealTime());
            var sshHosts =
                    new SshHosts(Topologies.resolve(topology), new ConfigCompiler(Topologies.templates()), workstation);
            resources.add(sshHosts);
            assertThat(sshHosts.inventory().unreachable()).isEmpty();
            return new SshDriver(sshHosts, planWithOrdersAtRisk(), "plan-" + resources.size(), "run");
        }
    }

    @Nested
    @Tag("root")
    @Tag("long")
    final class Kubernetes extends ServerRuntimeContract {
        private static final String NAMESPACE = "default";

        private final List<KubernetesHosts> opened = new ArrayList<>();
        private KubernetesCluster cluster;

        @Override
        void setUpHost() throws IOException {
            cluster = KubernetesCluster.create(home.resolve("kubernetes"));
            cluster.addImage(VERSION.toString());
            String kubectl =
                    ShellWord.joinQuoted(onOperatorMachine(List.of("kubectl")).toArray(String[]::new));
            Path wrapper = Files.writeString(home.resolve("kubectl"), "#!/bin/sh\nexec " + kubectl + " \"$@\"\n");
            assertThat(wrapper.toFile().setExecutable(true)).isTrue();
        }

        @AfterEach
        void destroyCluster() {
            opened.forEach(KubernetesHosts::close);
            if (cluster != null) {
                cluster.close();
            }
        }

        @Override
        String lifecycle() {
            return "{ kind: kubernetes }";
        }

        @Override
        String host() {
            return "us-0.us-headless.default.svc";
        }

        @Override
        String store() {
            return "/data";
        }

        @Override
        String copiesDirectory() {
            return store();
        }

        @Override
        String runOnHost(String script) {
            cluster.awaitRunningPods(NAMESPACE, 1);
            return cluster.runInPod(NAMESPACE, SERVER.text(), script);
        }

        @Override
        List<String> onOperatorMachine(List<String> command) {
            return cluster.wrap(KubernetesCluster.Network.INSIDE, command);
        }

        @Override
        void provideVersion(ServerVersion version) throws IOException {
            cluster.addImage(version.toString());
            cluster.installRelease(
                    "us", NAMESPACE, home.resolve("values.yaml"), "--set=container.image.tag=" + version + "-alpine");
        }

        @Override
        ServerRuntime createRuntime(String topology) throws IOException {
            ResolvedTopology resolved = Topologies.resolve(topology);
            Path values = Files.writeString(
                    home.resolve("values.yaml"),
                    DriverHelmValues.of(resolved, resolved.backbone()).get(0).text());
            cluster.installRelease("us", NAMESPACE, values);
            var environment = new TreeMap<>(System.getenv());
            environment.merge("PATH", home + ":", (path, first) -> first + path);
            environment.put("KUBECONFIG", cluster.kubeconfig().toString());
            var hosts = new KubernetesHosts(
                    resolved, new ConfigCompiler(Topologies.templates()), environment, new RealTime());
            opened.add(hosts);
            return hosts.createDriver(planWithOrdersAtRisk(), "plan-" + opened.size(), "run");
        }
    }

    private static Plan planWithOrdersAtRisk() {
        Plan failover = LostSite.recover(ServerRuntimeContract.VERSION.toString());
        var loss = new LossEntry(
                "APP",
                "ORDERS",
                LossEntry.Impact.ONE_COPY_ALIVE,
                List.of(ServerRuntimeContract.SERVER),
                1,
                1,
                "",
                null,
                null);
        return new Plan(
                failover.scenario(),
                failover.cluster(),
                ServerRuntimeContract.VERSION,
                failover.topology(),
                failover.snapshot(),
                failover.strategy(),
                List.of(loss),
                List.of(),
                null,
                List.of(),
                List.of());
    }

    private static Path compile(String topology, Path home) throws IOException {
        Path out = home.resolve("out");
        for (Map.Entry<String, String> file : Topologies.compile(topology).entrySet()) {
            Path path = out.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return out;
    }

    private static Path findBinary(ServerVersion version) {
        return Binaries.of(version.toString());
    }
}
