package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CallFaults;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.StartServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The manual's example, deployed on a simulated Kubernetes with the limit {@value #FIRST_LIMIT}. */
final class ExampleCluster implements SimulatedServers {
    private static final Map<String, ResolvedTopology> TOPOLOGIES = new ConcurrentHashMap<>();
    /** No operation that is tested here depends on the steps. */
    static final Plan PLAN = LostSite.recover("2.12.15");

    private static final ConfigCompiler COMPILER = new ConfigCompiler(Topologies.templates());

    final SimulatedKubernetes kubernetes = new SimulatedKubernetes();

    ExampleCluster() {
        ClusterModel cluster = topology(FIRST_LIMIT).backbone();
        var prepare = new PrepareServers(
                cluster.servers().stream().map(ServerLocation::of).toList(),
                Objects.requireNonNull(cluster.version()),
                /* isFirstDeployment= */ false);
        Outcome outcome = apply("deployment", FIRST_LIMIT, driver -> driver.prepare(prepare));
        assertThat(outcome).isInstanceOf(Outcome.Acted.class);
    }

    @Override
    public <T> T apply(String planId, int limit, Function<ServerRuntime, T> operation) {
        try (KubernetesHosts hosts = inspect(limit)) {
            return operation.apply(hosts.createDriver(PLAN, planId, "run"));
        }
    }

    @Override
    public CallFaults faults() {
        return kubernetes.faults;
    }

    @Override
    public List<ServerLocation> serversOfEast() {
        return failoverFromEast().fencedServers();
    }

    @Override
    public int runningLimit(String server) {
        return kubernetes.runningLimit(server);
    }

    @Override
    public int installedLimit(String server) {
        return kubernetes.installedLimit(server);
    }

    @Override
    public boolean isLossRecorded(String server) {
        return Stream.of("east", "west")
                .allMatch(site -> kubernetes
                        .secretOf(site)
                        .getOrDefault(PodLayout.LOSS_RECORD, "")
                        .contains(server + " "));
    }

    KubernetesHosts inspect(int limit) {
        var hosts = new KubernetesHosts(topology(limit), COMPILER, Map.of(), kubernetes, kubernetes);
        var unused = hosts.inventory();
        return hosts;
    }

    Outcome rebuild(String server) {
        var start = new StartServer(
                new ServerName(server),
                Role.SERVER,
                new SiteName(server.substring(0, server.indexOf('-'))),
                /* blank= */ true);
        return apply("failback", FIRST_LIMIT, driver -> driver.start(start));
    }

    static FenceServers failoverFromEast() {
        return failoverFrom("east");
    }

    /** Declares the servers lost whose names begin like this. */
    static FenceServers failoverFrom(String prefix) {
        return new FenceServers(
                topology(FIRST_LIMIT).backbone().servers().stream()
                        .filter(server -> server.name().text().startsWith(prefix))
                        .map(ServerLocation::of)
                        .toList(),
                FenceServers.Cause.FAILOVER);
    }

    static ResolvedTopology topology(int limit) {
        return TOPOLOGIES.computeIfAbsent(String.valueOf(limit), text -> {
            try {
                return Topologies.resolve(Files.readString(Path.of("src/docs/examples/kubernetes.yaml"))
                        .replace("10000", text));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
