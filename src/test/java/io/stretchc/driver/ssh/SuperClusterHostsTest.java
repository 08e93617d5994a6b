package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.driver.CompiledServer;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessResult.Ending;
import io.stretchc.recovery.run.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Host h1 has e1 of the cluster EAST, which a topology of its own has installed, and is to get x1 of GLOBAL. */
class SuperClusterHostsTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: WORLD
              routes: { authorization: { user: route, password: { env: ROUTE } } }
            lifecycle: { kind: ssh }
            sites:
              - name: east
                cluster: EAST
                servers:
                  - { name: e1, host: h1 }
                  - { name: e2, host: h2 }
                  - { name: x1, host: h1, cluster: GLOBAL, ports: { client: 4232, cluster: 6232, gateway: 7232 } }
              - { name: west, cluster: GLOBAL, servers: [{ name: x2, host: h3 }] }
            """;

    private static final Clock CLOCK = new SimulatedHosts();

    private static final String REPORT_OF_H1 =
            """
            [server e1]
            managed true
            running true
            port 7222
            cluster EAST
            name ZTE=
            site ZWFzdA==
            variable ROUTE %s
            variable ROUTE_ROUTES digest-of-another-spelling
            peers ROUTE_ROUTES %s
            """.formatted(LocalSecrets.toLine("ROUTE", "old").digest(), Sha256.hex("route@h1:6222\nroute@h2:6222\n"));

    @Test
    void eachClusterKeepsItsOwnDirectory() throws IOException {
        try (SshHosts hosts = open(TOPOLOGY, Map.of())) {
            assertThat(hosts.setupOf(server(hosts, "e1")).serverUnit())
                    .contains("/opt/stretchc/EAST/servers/e1/current", "/run/stretchc/EAST/e1");
            assertThat(hosts.setupOf(server(hosts, "x1")).serverUnit()).contains("/opt/stretchc/GLOBAL/servers/x1");
        }
    }

    @Test
    void onlyAServerThatIsLostWithItIsAWitness() throws IOException {
        try (SshHosts hosts = open(TOPOLOGY, Map.of())) {
            assertThat(hosts.setupOf(server(hosts, "e1")).findWitnesses()).contains("h2:4222 \"e2\"\n");
            assertThat(hosts.setupOf(server(hosts, "x1")).findWitnesses().orElseThrow())
                    .contains("e1", "e2");
        }
    }

    @Test
    void installedUrlsChangeOnlyWithTheirAddressesOrTheirPassword() throws Exception {
        Map<String, String> leftOver = Map.of("ROUTE", "old", "ROUTE_ROUTES", "[nats://route:old@h3:6222]");

        assertThat(findTransfers(TOPOLOGY, leftOver)).isEmpty();
        assertThat(findTransfers(TOPOLOGY.replace("host: h2", "host: h4"), leftOver))
                .containsExactly("ROUTE_ROUTES");
        assertThat(findTransfers(TOPOLOGY, Map.of("ROUTE", "new"))).containsExactly("ROUTE", "ROUTE_ROUTES");
    }

    @Test
    void aServerDoesNotInheritTheRoutesOfAnotherCluster() throws Exception {
        try (SshHosts hosts = open(TOPOLOGY, Map.of())) {
            assertThat(InheritedSecret.findMissingVariables(hosts, server(hosts, "x1"), hosts.report("h1")))
                    .map(InheritedSecret::name)
                    .containsExactly("ROUTE");
        }
    }

    @Test
    void aJoiningServerIsWarnedOfAGatewayThatItCannotReach() throws Exception {
        try (SshHosts hosts = open(TOPOLOGY, Map.of())) {
            assertThat(new ReturnChecks(hosts).findProblems(server(hosts, "x2")))
                    .singleElement()
                    .asString()
                    .contains("h1:7222");
        }
    }

    private static List<String> findTransfers(String topology, Map<String, String> environment) throws Exception {
        try (SshHosts hosts = open(topology, environment)) {
            return SecretTransfer.findAll(hosts, server(hosts, "e1"), hosts.report("h1")).stream()
                    .map(SecretTransfer::name)
                    .toList();
        }
    }

    private static CompiledServer server(SshHosts hosts, String name) {
        return hosts.servers().stream()
                .filter(server -> server.model().name().text().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static SshHosts open(String topology, Map<String, String> environment) throws IOException {
        var workstation = new SshHosts.Workstation(environment, Path.of(""), (version, machine) -> Path.of(""), CLOCK);
        return new SshHosts(
                Topologies.resolve(topology),
                new ConfigCompiler(Topologies.templates()),
                workstation,
                (command, input, timeout) -> new ProcessResult(Ending.EXITED, 0, respond(command, input), ""));
    }

    /** Client ports greet, and no gateway port accepts a connection. */
    private static String respond(List<String> command, InputStream input) {
        if (command.contains("-G")) {
            return "";
        }
        String calls;
        try {
            String script = new String(input.readAllBytes(), StandardCharsets.UTF_8);
            calls = script.substring(script.lastIndexOf("\n{\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String output = "stretchc-output-follows\n";
        if (calls.contains("inspect_host")) {
            return output + "[host]\nsystemd 252\n" + (command.contains("h1") ? REPORT_OF_H1 : "");
        }
        return calls.contains("read_greeting") ? output + "INFO {}\n" : output;
    }
}
