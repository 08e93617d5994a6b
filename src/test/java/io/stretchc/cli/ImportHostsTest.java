package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.ServerModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code import} keeps the addresses that the files have, and names every host that they lack. */
class ImportHostsTest {
    private static final String SEED = "routes: [nats://192.0.2.1:6222]";

    private final ImportRig rig;

    ImportHostsTest(@TempDir Path directory) {
        rig = new ImportRig(directory);
    }

    private void write(int number, String settings, String clusterSettings) throws IOException {
        rig.write(
                "s" + number + ".conf",
                "server_name: s%d\n%s\ncluster { name: C, port: 6222\n%s }"
                        .formatted(number, settings, clusterSettings));
    }

    private List<String> hosts() throws IOException {
        return rig.topology().backbone().servers().stream()
                .map(ServerModel::host)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SEED})
    void seedKeepsItsAddressAndTheOthersAreReported(String routesOfSeed) throws IOException {
        write(1, "", routesOfSeed);
        write(2, "", SEED);
        write(3, "", SEED);

        ImportRig.Result result = rig.runImport();

        assertThat(hosts()).containsExactly("192.0.2.1", "s2", "s3");
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.messages())
                .contains("s2, s3: no host is known", "set `host`")
                .doesNotContain("equivalent");
        assertThat(rig.read(ImportRig.TOPOLOGY)).contains("# Hosts: none is known for s2, s3.");
    }

    @Test
    void addressesOnWhichServersListenAreTheirHosts() throws IOException {
        for (int i = 1; i <= 3; i++) {
            write(i, "listen: 192.0.2.%d:4222".formatted(i), i == 1 ? "" : SEED);
        }

        rig.importEquivalent();

        assertThat(hosts()).containsExactly("192.0.2.1", "192.0.2.2", "192.0.2.3");
    }

    @Test
    void clientPortOnLoopbackIsNoHostForRoutes() throws IOException {
        write(1, "", "");
        write(2, "listen: 127.0.0.1:4222", SEED);

        assertThat(rig.runImport().messages()).contains("s2: no host is known");
    }

    @Test
    void otherPortsDoNotProveThatAServerRunsOnTheHostOfTheSeed() throws IOException {
        write(1, "", "");
        rig.write("s2.conf", "server_name: s2, port: 4223, cluster { name: C, port: 6223, %s }".formatted(SEED));

        assertThat(rig.runImport().messages()).contains("s2: no host is known");
    }

    @Test
    void routeToLoopbackShowsThatServersShareTheirHost() throws IOException {
        write(1, "", "");
        rig.write(
                "s2.conf",
                "server_name: s2, port: 4223, cluster { name: C, port: 6223, routes: [nats://127.0.0.1:6222] }");

        rig.importEquivalent();

        assertThat(hosts()).containsExactly("127.0.0.1", "127.0.0.1");
    }

    @Test
    void guessIsNamedEvenIfTheConfigurationsAreEquivalent() throws IOException {
        write(1, "", "routes: [nats://a:6222, nats://b:6222]");
        write(2, "", "routes: [nats://a:6222, nats://b:6222]");

        assertThat(rig.runImport().messages()).contains("guessed from the routes for s1, s2", "equivalent");
    }
}
