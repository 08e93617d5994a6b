package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptionChangesTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, domain: hub, server_version: 2.12.15 }
            defaults: { extra: { jetstream: { %s } } }
            sites: [{ name: a, servers: [{ name: a1, host: h1 }, { name: a2, host: h2 }, { name: a3, host: h3 }] }]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key: { env: A } | ''
            key: { env: A } | key: { env: B }
            key: { env: A } | key: { env: B }, prev_key: { env: A }
            key: { env: A } | prev_key: { env: A }
            EK: { env: A }  | key: { env: B }, prev_key: { env: C }
            """)
    void serversThatLoseTheirKeyAreRefilledIfThereAreThree(String before, String after) {
        assertThat(obstacles(before, after)).isEmpty();
        assertThat(Diffs.of(TOPOLOGY.formatted(before), TOPOLOGY.formatted(after), null)
                        .warnings())
                .contains(new SettingWarning.StoresReplaced(
                        List.of(new ServerName("a1"), new ServerName("a2"), new ServerName("a3"))));

        String pair = TOPOLOGY.replace(", { name: a3, host: h3 }", "");
        assertThat(Diffs.of(pair.formatted(before), pair.formatted(after), null).warnings())
                .hasAtLeastOneElementOfType(DataLoss.EncryptionKeyLost.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                    | key: { env: A }
            key: { env: A }                       | encryption_key: { env: A }, cipher: aes
            key: { env: B }, prev_key: { env: A } | key: { env: B }
            """)
    void aKeyChangeThatTheServerCanConvertIsAllowed(String before, String after) {
        assertThat(obstacles(before, after)).isEmpty();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "secret")
    void anotherVariableThanInTheInstalledFileIsAnotherKey(@Nullable String valueOfA) throws ConfException {
        TopologyComparison comparison = Diffs.comparison();
        var installed = new ArrayList<ServerConf>();
        for (String text : comparison
                .compiler()
                .texts(topology("key: { env: A }").backbone(), server -> true)
                .values()) {
            ConfReader reader = ConfReader.forCompiled("", variable -> variable.equals("A") ? valueOfA : null);
            installed.add(ServerConf.of("nats.conf", reader.read("", text)));
        }

        for (String variable : List.of("A", "B")) {
            ResolvedTopology after = topology("key: { env: " + variable + " }");
            assertThat(comparison.findRefilledServers(comparison.servers(installed, after), after))
                    .hasSize(variable.equals("A") ? 0 : 3);
        }
    }

    @Test
    void anUnexplainedDifferenceOnAnEncryptedServerIsRefused() {
        ResolvedTopology topology = topology("key: { env: B }");
        ClusterFixture world = ClusterFixture.of(topology);
        world.server("a1").digest = "sha256:" + "0".repeat(64);
        var comparison = new TopologyComparison(
                new ConfigCompiler(Topologies.templates()),
                Diffs.RELOADS,
                Diffs.comparison().survival(),
                name -> "b");

        assertThat(comparison.findEncryptionObstacles(comparison.servers(world.snapshot(), topology), topology))
                .containsExactly(new IncompleteComparison.EncryptionKeyUnverified(List.of(new ServerName("a1"))));
    }

    private static List<Warning> obstacles(String before, String after) {
        return Diffs.obstacles(Diffs.comparison().servers(topology(before), topology(after)), topology(after));
    }

    private static ResolvedTopology topology(String jetstream) {
        return Topologies.resolve(TOPOLOGY.formatted(jetstream));
    }
}
