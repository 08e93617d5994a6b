package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.CallFaults;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessResult.Ending;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.StartServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Four hosts behind an {@code ssh} that can fail at a chosen call. */
final class SimulatedHosts implements SimulatedServers, Clock {
    private static final List<String> NAMES = List.of("east-0", "east-1", "east-2", "west-0");
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: PROD, server_version: "2.12.15" }
            defaults: { limits: { max_connections: %d } }
            sites:
              - name: east
                servers: [{ name: east-0, host: east-0 }, { name: east-1, host: east-1 }, { name: east-2, host: east-2 }]
              - { name: west, servers: [{ name: west-0, host: west-0, listen: 192.0.2.1 }] }
            lifecycle: { kind: ssh }
            """;
    private static final Map<Integer, ResolvedTopology> TOPOLOGIES = new ConcurrentHashMap<>();

    /** No operation that is tested here depends on the steps. */
    private static final Plan PLAN = LostSite.recover("2.12.15");

    private static final ConfigCompiler COMPILER = new ConfigCompiler(Topologies.templates());

    private final Map<String, SimulatedHost> hosts = new TreeMap<>();
    private final CallFaults faults = new CallFaults(255);
    final Map<String, String> environment = new TreeMap<>();
    private boolean isOperating;
    private long nanos;

    SimulatedHosts() {
        NAMES.forEach(name -> hosts.put(name, new SimulatedHost(name)));
        for (ServerModel server : topology(FIRST_LIMIT).backbone().servers()) {
            var start = new StartServer(
                    server.name(), Role.SERVER, Objects.requireNonNull(server.site()), /* blank= */ true);
            Outcome outcome = apply("deployment", FIRST_LIMIT, driver -> driver.start(start));
            assertThat(outcome).isInstanceOf(Outcome.Acted.class);
        }
    }

    private static ResolvedTopology topology(int limit) {
        return TOPOLOGIES.computeIfAbsent(limit, key -> Topologies.resolve(TOPOLOGY.formatted(limit)));
    }

    @Override
    public <T> T apply(String planId, int limit, Function<ServerRuntime, T> operation) {
        try (var inspected = open(topology(limit))) {
            assertThat(inspected.inventory().unreachable()).isEmpty();
            setOperating(true);
            return operation.apply(inspected.createDriver(PLAN, planId, "run"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            setOperating(false);
        }
    }

    /** Opens the hosts for a topology that has further top-level keys. */
    SshHosts openWith(String keys) throws IOException {
        return open(Topologies.resolve(TOPOLOGY.formatted(FIRST_LIMIT) + keys));
    }

    private SshHosts open(ResolvedTopology topology) throws IOException {
        var workstation = new SshHosts.Workstation(environment, Path.of(""), (version, machine) -> Path.of(""), this);
        return new SshHosts(topology, COMPILER, workstation, this::exchange);
    }

    private synchronized void setOperating(boolean value) {
        isOperating = value;
    }

    private synchronized ProcessResult exchange(List<String> command, InputStream input, Duration timeout) {
        if (command.contains("-G")) {
            return new ProcessResult(Ending.EXITED, 0, "", "");
        }
        return isOperating ? faults.call(() -> execute(command, input)) : execute(command, input);
    }

    private ProcessResult execute(List<String> command, InputStream input) {
        try {
            var output = new StringBuilder("stretchc-output-follows\n");
            int code = host(command.get(command.size() - 2))
                    .run(new String(input.readAllBytes(), StandardCharsets.UTF_8), output);
            return new ProcessResult(Ending.EXITED, code, output.toString(), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    SimulatedHost host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    @Override
    public CallFaults faults() {
        return faults;
    }

    @Override
    public List<ServerLocation> serversOfEast() {
        return topology(FIRST_LIMIT).backbone().servers().stream()
                .limit(3)
                .map(ServerLocation::of)
                .toList();
    }

    @Override
    public int runningLimit(String server) {
        return host(server).runningLimit;
    }

    @Override
    public int installedLimit(String server) {
        return host(server).installedLimit();
    }

    @Override
    public boolean isLossRecorded(String server) {
        return host("west-0").losses.containsKey(server); // A lost host need not have the record.
    }

    @Override
    public synchronized Instant now() {
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public synchronized long nanos() {
        return nanos;
    }

    @Override
    public synchronized void pause(Duration duration) {
        nanos += duration.toNanos();
    }
}
