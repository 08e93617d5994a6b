package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice of {@code import}. */
class ImportAdviceTest {
    private final ImportRig rig;

    ImportAdviceTest(@TempDir Path directory) {
        rig = new ImportRig(directory);
    }

    /** Writes two connected clusters, with further settings in which OWN and SELF stand for the cluster and server. */
    private void writeSuperCluster(String settings) throws IOException {
        for (String server : List.of("a1", "a2", "b1", "b2")) {
            String cluster = server.substring(0, 1);
            rig.write(server + ".conf", """
                    server_name: SELF
                    cluster { name: OWN, port: 6222, routes: [nats://OWN1:6222, nats://OWN2:6222] }
                    gateway { name: OWN, port: 7222, gateways: [{ name: %1$s, urls: [nats://%1$s1:7222, nats://%1$s2:7222] }] }
                    %2$s
                    """.formatted(cluster.equals("a") ? "b" : "a", settings)
                    .replace("OWN", cluster)
                    .replace("SELF", server));
        }
    }

    private ImportRig.Result importAll(String... options) {
        var arguments = new ArrayList<>(List.of("import", rig.path("in")));
        arguments.addAll(List.of(options));
        return rig.run(arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jetstream { store_dir: /data, domain: OWN }",
                "accounts { A { users: [{ user: OWN, password: p }] } }",
                "operator: OWN.jwt, resolver: MEMORY",
                "tls { cert_file: c, key_file: k, ca_file: xOWNx }"
            })
    void clustersWithDifferentValuesAreImportedOneByOne(String settings) throws IOException {
        writeSuperCluster(settings);

        assertThat(importAll().messages())
                .contains("fix: A topology has one value for all its clusters", "--cluster NAME");
        assertThat(importAll("--cluster", "a").code()).isZero();
        assertThat(importAll("--cluster", "b").code()).isZero();
    }

    @Test
    void selectingAClusterIsNotAdvisedIfItsServersDifferToo() throws IOException {
        writeSuperCluster("jetstream { store_dir: /data, domain: SELF }");

        assertThat(importAll().messages()).contains("Give them the same one").doesNotContain("--cluster");
    }

    @Test
    void domainIsNotTakenFromAServerWithoutJetStream() throws Exception {
        writeSuperCluster("jetstream { store_dir: /data, domain: hub }");
        rig.write("a1.conf", rig.read("in/a1.conf").replaceFirst("jetstream.*", ""));

        assertThat(rig.importEquivalent().backbone().domain()).hasToString("hub");
    }

    @Test
    void standaloneServerIsSelectedByItsName() throws IOException {
        writeSuperCluster("");
        rig.write("edge.conf", "server_name: shop, leafnodes { remotes: [{ url: nats://a1:7422 }] }");
        rig.write("other.conf", "server_name: depot, server_tags: [$UNKNOWN]");

        assertThat(importAll().messages()).contains("`--cluster shop`");
        assertThat(importAll("--cluster", "shp").messages()).contains("Standalone servers found: `shop`, `depot`");
        assertThat(rig.importEquivalent("--cluster", "shop").backbone().servers())
                .hasSize(1);
        assertThat(rig.run("diff", rig.path("in"), rig.path(ImportRig.TOPOLOGY), "--exit-code")
                        .code())
                .isZero();
    }

    @Test
    void commandCanBeRepeatedToWriteTheSecrets() throws IOException {
        rig.write("n1.conf", "server_name: n1, authorization { user: a, password: hidden }");

        assertThat(importAll("-o", rig.path(ImportRig.TOPOLOGY)).messages()).contains("again with `--secrets DIR`");
        rig.importEquivalent();

        assertThat(rig.read("secrets/a_password.conf")).contains("hidden");
    }

    @Test
    void operatorThatDiffersBetweenServersStaysInAFileOfEachHost() throws IOException {
        writeSuperCluster("operator: op.jwt, resolver { type: full, dir: /jwt/SELF }");

        assertThat(rig.runImport().messages()).contains("`operator: { include: FILE }`", "To import again, remove");
        Path topology = Files.writeString(
                Path.of(rig.path(ImportRig.TOPOLOGY)),
                rig.read(ImportRig.TOPOLOGY).replaceFirst("(?s)\noperator:.*", "\noperator: { include: op.conf }\n"));

        assertThat(rig.run("validate", topology.toString()).code()).isZero();
    }
}
