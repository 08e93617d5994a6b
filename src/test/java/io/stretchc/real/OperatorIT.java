package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.NKey;
import io.nats.client.Nats;
import io.nats.client.api.StreamConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server in operator mode. The topology has only the credentials for its accounts. */
final class OperatorIT {
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void theDeclaredCredentialsAuthenticateInOperatorMode(String version, @TempDir Path home) throws Exception {
        NKey system = NKey.createAccount(null);
        NKey shop = NKey.createAccount(null);
        Path topology = Files.writeString(home.resolve("topology.yaml"), """
                format: 1
                cluster: { name: OPERATED, server_version: %s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: data, sync_interval: always }
                sites: [{ name: main, servers: [{ name: n_1, ports: { client: 20560 } }] }]
                operator: { include: operator.conf }
                accounts:
                  - { name: %s, system: true, users: [{ context: { name: admin, creds_file: "%s" } }] }
                  - { name: %s, users: [{ context: { name: shop, creds_file: "%s" } }] }
                """.formatted(
                        version,
                        Jwt.publicKey(system),
                        Jwt.writeCredentials(home.resolve("admin.creds"), system),
                        Jwt.publicKey(shop),
                        Jwt.writeCredentials(home.resolve("shop.creds"), shop)));
        Path out = home.resolve("out");
        CommandRun compiled = CommandRun.run(Map.of(), "compile", topology.toString(), "--out", out.toString());
        assertThat(compiled.code()).as(compiled.toString()).isZero();
        Files.writeString(out.resolve("OPERATED/operator.conf"), ProductionFixture.operatorConfig(system, shop));

        try (var cluster = RealCluster.boot(Binaries.of(version), out.resolve("OPERATED"), home);
                var client = TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:20560")
                        .authHandler(Nats.credentials(home.resolve("shop.creds").toString()))
                        .build())) {
            assertThat(cluster.names()).containsExactly("n_1");
            client.connection()
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name("ORDERS")
                            .subjects("orders")
                            .build());

            CommandRun observed = CommandRun.run(
                    Map.of("STRETCHC_STATE", home.resolve("state").toString()), "observe", topology.toString());

            assertThat(observed.code()).as(observed.toString()).isZero();
            assertThat(observed.out()).contains("\"name\":\"ORDERS\"", "\"listed\":true");
        }
    }

    /** The compiled files must include the operator and its accounts, which were only in the server's own file. */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void anOperatorInTheFileOfTheServerIsImported(String version, @TempDir Path home) throws Exception {
        NKey shop = NKey.createAccount(null);
        Path original = Files.writeString(
                home.resolve("n_1.conf"),
                "server_name: n_1\nlisten: \"127.0.0.1:20561\"\n"
                        + ProductionFixture.operatorConfig(NKey.createAccount(null), shop));
        Path topology = home.resolve("topology.yaml");
        Path out = home.resolve("out");

        CommandRun imported = CommandRun.run(
                Map.of(), "import", original.toString(), "--server-version", version, "--output", topology.toString());
        CommandRun compiled = CommandRun.run(Map.of(), "compile", topology.toString(), "--out", out.toString());

        assertThat(imported.code()).as(imported.toString()).isZero();
        assertThat(compiled.code()).as(compiled.toString()).isZero();
        try (var cluster = RealCluster.boot(Binaries.of(version), out.resolve("NATS"), home);
                var client = TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:20561")
                        .authHandler(Nats.credentials(Jwt.writeCredentials(home.resolve("shop.creds"), shop)
                                .toString()))
                        .build())) {
            assertThat(cluster.names()).containsExactly("n_1");
            assertThat(client.connection().getServerInfo().getServerName()).isEqualTo("n_1");
        }
    }
}
