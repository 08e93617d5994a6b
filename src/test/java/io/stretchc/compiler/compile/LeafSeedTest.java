package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LeafSeedTest {
    @Test
    void nkeyFileOfALeafRemoteIsIncludedRelativeToTheAccountsFile() throws Exception {
        String yaml = """
                cluster: { name: HUB, server_version: 2.12.15 }
                sites: [{ name: a, servers: [{ name: a_1, ports: { leaf: 7422 } }] }]
                leaf_clusters:
                  - name: LEAF
                    domain: leaf
                    servers: [{ name: leaf_1 }]
                    remotes: [{ account: APP, nkey_file: "secrets/{server}.conf" }]
                """;

        List<ConfigFile> files = new ConfigCompiler(Topologies.templates()).compile(resolved(yaml));

        assertThat(files)
                .filteredOn(f -> f.path().equals("HUB/leafs/LEAF/servers/leaf_1.conf"))
                .singleElement()
                .satisfies(f -> assertThat(f.text())
                        .contains("\n      include \"../secrets/leaf_1.conf\"\n")
                        .doesNotContain("nkey"));
    }

    private static ResolvedTopology resolved(String yaml) {
        SourceDocument document =
                Objects.requireNonNull(YamlReader.read("topology.yaml", yaml).value(), "not YAML");
        return Resolver.resolve(TopologyReader.read(document.root(), null), List.of());
    }
}
