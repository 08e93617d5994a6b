package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The manual's example of a super-cluster on a simulated Kubernetes. Boot checks run in a local shell. */
@DisabledOnOs(OS.WINDOWS)
class SuperClusterPodsTest {
    private static final ConfigCompiler COMPILER = new ConfigCompiler(Topologies.templates());
    private static final Map<String, ResolvedTopology> TOPOLOGIES = new ConcurrentHashMap<>();
    private static final ServerVersion VERSION = new ServerVersion(2, 15, 4);
    private static final List<String> SITES = List.of("east", "west", "south");
    private static final Map<String, String> PASSWORDS =
            Map.of("ROUTE_PASSWORD", "route/Secret", "GATEWAY_PASSWORD", "gatewaySecret");

    private final SimulatedKubernetes kubernetes = new SimulatedKubernetes();
    private final String example = Files.readString(Path.of("src/docs/examples/kubernetes-super-cluster.yaml"));
    private final Path directory;

    SuperClusterPodsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Path nc = Files.writeString(directory.resolve("nc"), "#!/bin/sh\nexec cat \"$1:$2\"\n");
        Files.setPosixFilePermissions(nc, PosixFilePermissions.fromString("rwx------"));
        for (String site : SITES) {
            kubernetes.install(site, site + "-" + site + "-servers");
            kubernetes.setVariables(site + "-variables", PASSWORDS);
        }
    }

    @Test
    void eachPodGetsTheRoutesOfItsClusterAndTheGatewaysOfTheOthers() throws HostException {
        deploy(example);

        assertThat(file("west-1"))
                .contains(
                        "routes: [\"nats://route:route%2FSecret@west-0.west-headless.nats-west.svc:6222\", ",
                        "urls: [\"nats://gateway:gatewaySecret@east-0.east-headless.nats-east.svc:7222\", ",
                        "urls: [\"nats://gateway:gatewaySecret@south-0.south-headless.nats-south.svc:7222\", ")
                .doesNotContain("nats-east.svc:6222");
        try (KubernetesHosts hosts = inspect(example)) {
            assertThat(hosts.findChanges()).isEmpty();
            assertThat(hosts.findUnprepared(VERSION)).isEmpty();
            assertThat(hosts.findConfigurations())
                    .hasSize(9)
                    .allSatisfy(source ->
                            assertThat(source.files().text(source.path())).doesNotContain("Secret"));
        }
    }

    @Test
    void otherAddressesOfAGatewayRestartOnlyTheServersThatConnectToIt() throws HostException {
        deploy(example);

        assertThat(findRestarts(withLoadBalancerOf("SOUTH")))
                .containsExactlyInAnyOrder("east-0", "east-1", "east-2", "west-0", "west-1", "west-2");
    }

    @Test
    void urlsOfTheUserStayInUseUntilTheSecretNoLongerHasThem() throws HostException {
        kubernetes.setVariables("east-variables", Map.of("ROUTE_PASSWORD", "p", "ROUTE_PASSWORD_ROUTES", "[own]"));
        deploy(example);
        assertThat(file("east-0")).contains("routes: $ROUTE_PASSWORD_ROUTES\n");
        assertThat(findRestarts(example)).isEmpty();

        kubernetes.setVariables("east-variables", PASSWORDS);
        assertThat(findRestarts(example)).containsExactlyInAnyOrder("east-0", "east-1", "east-2");
    }

    @Test
    void aMergeUpdatesOnlyTheBootChecks() throws IOException, HostException {
        SITES.forEach(site -> deploy(singleCluster(site, site)));
        Map<String, Integer> pods = kubernetes.podIds();
        String configuration = file("east-0");
        assertThat(runCheck("east-0").isSuccess())
                .as("a cluster in one site asks nobody")
                .isTrue();

        prepareUnprepared(example, 9);

        assertThat(kubernetes.podIds()).isEqualTo(pods);
        assertThat(file("east-0")).isEqualTo(configuration);
        assertThat(runCheck("east-0").out()).contains("another site does not answer");
        serveRecord("west", hostOf("west-0"));
        serveRecord("south", hostOf("south-2"));
        assertThat(runCheck("east-0").isSuccess()).isTrue();
    }

    @Test
    void aSiteThatAMergeRenamesKeepsItsSecret() throws HostException {
        kubernetes.install("east", "east-main-servers");
        deploy(singleCluster("east", "main"));
        Stream.of("west", "south").forEach(site -> deploy(singleCluster(site, site)));

        prepareUnprepared(example.replace("namespace: nats-east", "namespace: nats-east, former_name: main"), 9);
    }

    @Test
    void aBootCheckAsksTheLoadBalancerOfAClusterAndAcceptsNoOtherClusterThere() throws IOException {
        deploy(withLoadBalancerOf("SOUTH"));
        serveRecord("west", hostOf("west-0"));

        serveRecord("east", "balancer.example.net");
        assertThat(runCheck("east-0").out()).contains("another site does not answer");
        serveRecord("south", "balancer.example.net");
        assertThat(runCheck("east-0").isSuccess()).isTrue();
    }

    @Test
    void aLostClusterStaysDownUntilAPlanStartsItWithItsStores() throws IOException {
        deploy(example);
        String configuration = file("east-0");
        kubernetes.crash("east");
        kubernetes.cutOff("east");
        List<ServerLocation> east = serversOf(example, "east");
        act(example, driver -> driver.fence(new FenceServers(east, FenceServers.Cause.FAILOVER)));
        serveRecord("west", hostOf("west-0"));
        serveRecord("south", hostOf("south-0"));
        assertThat(runCheck("east-0").out()).contains("This server was declared lost");
        assertThat(runCheck("west-0").isSuccess())
                .as("a survivor needs no answer from east")
                .isTrue();

        kubernetes.reconnect("east");
        act(example, driver -> driver.fence(new FenceServers(east, FenceServers.Cause.RETURNED)));
        for (ServerLocation server : east) {
            kubernetes.storeData(server.server().text());
            act(
                    example,
                    driver -> driver.start(
                            new StartServer(server.server(), Role.SERVER, new SiteName("east"), /* blank= */ false)));
        }

        assertThat(file("east-0")).isEqualTo(configuration);
        assertThat(kubernetes.runningLimit("east-0")).isPositive();
        serveRecord("west", hostOf("west-0"));
        serveRecord("south", hostOf("south-0"));
        assertThat(runCheck("east-0").isSuccess()).isTrue();
        assertThat(runCheck("west-0").out()).contains("another site does not answer");
    }

    @Test
    void aLostClusterHasNotReturnedWithoutItsPodsItsDataAndItsGateways() throws HostException {
        deploy(example);
        List<ServerLocation> east = serversOf(example, "east");
        act(example, driver -> driver.fence(new FenceServers(east, FenceServers.Cause.FAILOVER)));
        kubernetes.removePod("east-2");
        kubernetes.isolate("east-1");

        try (KubernetesHosts hosts = inspect(example)) {
            assertThat(hosts.inventory().unreachable()).containsOnlyKeys(hostOf("east-2"));
            assertThat(hosts.isPartitioned(east.get(0))).isFalse();
            assertThat(hosts.isPartitioned(east.get(1))).isTrue();
            var start = new StartServer(east.get(0).server(), Role.SERVER, new SiteName("east"), /* blank= */ false);
            assertThat(hosts.createDriver(ExampleCluster.PLAN, "plan", "run").start(start))
                    .isInstanceOf(Outcome.Failed.class);
        }
        assertThat(file("east-0")).isEmpty();
    }

    @Test
    void bothClustersOfASiteHaveTheirOwnSecretsAndAreFencedWithIt() {
        String stretched =
                example.replaceAll("\\{ name: (\\w+)-2 }", "{ name: $1-2 }, { name: global-$1-0, cluster: GLOBAL }");
        SITES.forEach(site -> kubernetes.install("global-" + site, "global-" + site + "-servers"));
        kubernetes.setVariables("global-variables", PASSWORDS);
        deploy(stretched);
        assertThat(file("global-east-0")).contains("Secret@" + hostOf("global-west-0") + ":6222");
        assertThat(file("east-0")).doesNotContain(hostOf("global-west-0") + ":6222");

        act(
                stretched,
                driver -> driver.fence(new FenceServers(serversOf(stretched, "east"), FenceServers.Cause.FAILOVER)));

        assertThat(file("east-0") + file("global-east-0")).isEmpty();
        assertThat(Stream.of("west", "global-west", "south", "global-south"))
                .allSatisfy(release -> assertThat(kubernetes.secretOf(release).get(PodLayout.LOSS_RECORD))
                        .contains("\neast-0 1\n", "\nglobal-east-0 1\n", "\nsite@east 1\n"));
    }

    @Test
    void thePodsOfARetiredClusterAreFoundDrainedAndStoppedWithoutItsSite() throws HostException {
        kubernetes.addStatefulSet("south", new PodLayout("SOUTH", "south"));
        deploy(example);
        String retired =
                example.replaceFirst("(?s)  - name: south\n.*?\n\n", "\n").replaceAll("(?m)^.*(south|SOUTH).*\n", "");
        try (KubernetesHosts hosts = inspect(retired)) {
            hosts.addKnownHosts();
            assertThat(hosts.inventory().servers().filter(InstalledServer::isRunning))
                    .hasSize(9);
        }

        try (KubernetesHosts hosts = inspect(retired)) {
            hosts.addHosts(List.of(hostOf("south-1")));
            var retag = new RetagServer(new ServerName("south-1"), List.of("!jetstream"));
            var stop = new StopServer(retag.server(), Role.SERVER);
            assertThat(new PodChecks(hosts, ExampleCluster.PLAN).check(ServerPod.of(stop, hosts), List.of(retag, stop)))
                    .isEmpty();

            ServerRuntime driver = hosts.createDriver(ExampleCluster.PLAN, "plan", "run");
            assertThat(driver.retag(retag)).isInstanceOf(Outcome.Acted.class);
            assertThat(driver.reload(retag.server())).isInstanceOf(Outcome.Acted.class);
            assertThat(file("south-1")).contains("!jetstream");
            assertThat(driver.stop(stop)).isInstanceOf(Outcome.Acted.class);
        }

        assertThat(kubernetes.runningLimit("south-1")).isZero();
        assertThat(kubernetes.runningLimit("south-0")).isPositive();
    }

    private String withLoadBalancerOf(String cluster) {
        return example.replace(
                "\ngateway:\n",
                "\ngateway:\n  clusters: [{ name: " + cluster + ", hosts: [\"balancer.example.net:7222\"] }]\n");
    }

    /** Returns a topology with only one cluster of the example. */
    private String singleCluster(String release, String site) {
        return """
                format: 1
                cluster: { name: %s, server_version: "2.15.4" }
                defaults: { limits: { max_connections: 10000 } }
                sites: [{ name: %s, servers: [{ name: %3$s-0 }, { name: %3$s-1 }, { name: %3$s-2 }] }]
                accounts: [{ name: SYS, system: true, users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }] }]
                lifecycle: { kind: kubernetes, sites: { %2$s: { context: %3$s, namespace: nats-%3$s } } }
                """.formatted(release.toUpperCase(Locale.ROOT), site, release);
    }

    private void prepareUnprepared(String topology, int expected) throws HostException {
        try (KubernetesHosts hosts = inspect(topology)) {
            List<ServerLocation> unprepared = hosts.findUnprepared(VERSION);
            assertThat(unprepared).hasSize(expected);
            assertThat(hosts.findChanges()).isEmpty();
            act(
                    topology,
                    driver -> driver.prepare(new PrepareServers(unprepared, VERSION, /* isFirstDeployment= */ false)));
        }
        try (KubernetesHosts hosts = inspect(topology)) {
            assertThat(hosts.findUnprepared(VERSION)).isEmpty();
        }
    }

    private List<String> findRestarts(String topology) throws HostException {
        try (KubernetesHosts hosts = inspect(topology)) {
            return hosts.findChanges().stream()
                    .filter(Hosts.InstalledChange::needsRestart)
                    .map(change -> change.server().text())
                    .distinct()
                    .toList();
        }
    }

    private void deploy(String topology) {
        List<ServerLocation> servers = resolve(topology).backbone().servers().stream()
                .map(ServerLocation::of)
                .toList();
        act(topology, driver -> driver.prepare(new PrepareServers(servers, VERSION, /* isFirstDeployment= */ false)));
    }

    private void act(String topology, Function<ServerRuntime, Outcome> operation) {
        try (KubernetesHosts hosts = inspect(topology)) {
            assertThat(operation.apply(hosts.createDriver(ExampleCluster.PLAN, "plan", "run")))
                    .isInstanceOf(Outcome.Acted.class);
        }
    }

    private KubernetesHosts inspect(String topology) {
        var hosts = new KubernetesHosts(resolve(topology), COMPILER, Map.of(), kubernetes, kubernetes);
        var unused = hosts.inventory();
        return hosts;
    }

    private static ResolvedTopology resolve(String topology) {
        return TOPOLOGIES.computeIfAbsent(topology, Topologies::resolve);
    }

    private static List<ServerLocation> serversOf(String topology, String site) {
        return resolve(topology).backbone().serversIn(new SiteName(site)).stream()
                .map(ServerLocation::of)
                .toList();
    }

    private static String releaseOf(String pod) {
        return pod.substring(0, pod.lastIndexOf('-'));
    }

    private static String hostOf(String pod) {
        return pod + "." + releaseOf(pod) + "-headless.nats-" + releaseOf(pod).replace("global-", "") + ".svc";
    }

    private String file(String pod) {
        return kubernetes.secretOf(releaseOf(pod)).getOrDefault(PodLayout.fileOf(pod), "");
    }

    private void serveRecord(String release, String host) throws IOException {
        Files.writeString(
                directory.resolve(host + ":" + PodLayout.LOSS_RECORD_PORT),
                Objects.requireNonNull(kubernetes.secretOf(release).get(PodLayout.LOSS_RECORD)));
    }

    private ProcessResult runCheck(String pod) throws IOException {
        String script =
                Objects.requireNonNull(kubernetes.secretOf(releaseOf(pod)).get(pod + ".conf.check"));
        Files.deleteIfExists(directory.resolve("permit.refusal"));
        Files.writeString(directory.resolve("check"), script.replace(BootChecks.PERMIT, "permit"));
        return new ProcessRunner(Map.of("PATH", directory + ":/usr/bin:/bin"))
                .run(List.of("sh", "check"), directory, Duration.ofMinutes(1));
    }
}
