package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.AuthHandler;
import io.nats.client.JetStreamOptions;
import io.nats.client.NKey;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code production.yaml} with fresh certificates, nkeys and JWTs, on its declared version and a later one. */
@ExtendWith(FixedPorts.class)
final class ProductionClusterIT {
    private static final List<String> ADDRESSES = List.of("127.0.0.1:4620", "127.0.0.1:4623");

    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    void theProductionTopologyEnforcesTlsAndKeyAuthentication(String version, @TempDir Path home) throws Exception {
        var production = ProductionFixture.create(home);
        Path out = production.out();
        NKey shop = production.shop();
        SSLContext trust = production.certificates().trustingContext();
        Path binary = Binaries.of(version);

        try (var hub = RealCluster.boot(binary, out.resolve("PROD"), home, ProductionFixture.ENVIRONMENT);
                var apac = RealCluster.boot(binary, out.resolve("PROD-APAC"), home);
                var leaf = RealCluster.boot(binary, out.resolve("PROD/leafs/PROD-EDGE"), home, Map.of());
                var hubView = SystemView.connect(tlsOptions(trust, ADDRESSES)
                        .authHandler(new NkeyAuthHandler(production.admin()))
                        .build());
                var leafView = SystemView.connect(
                        jwtOptions(trust, production.edgeAdmin()).build())) {
            assertThat(apac.names()).containsExactly("apac_1", "apac_2");
            // Gateways make one meta group of both clusters; from 2.12 on, none forms before all of them are there.
            hub.awaitMetaGroup(
                    hubView, List.of("east_1", "east_2", "east_3", "west_1", "west_2", "west_3", "apac_1", "apac_2"));
            leaf.awaitMetaGroup(leafView, List.of("edge_1", "edge_2", "edge_3"));

            assertEncrypted(hubView);
            assertThatThrownBy(() -> Nats.connect(RealCluster.clientOptions("nats://127.0.0.1:4620")
                            .maxReconnects(0)
                            .authHandler(new NkeyAuthHandler(shop))
                            .build()))
                    .as("a client without TLS")
                    .isInstanceOf(IOException.class);
            try (var atHub = TestClient.connect(tlsOptions(trust, ADDRESSES)
                            .authHandler(new NkeyAuthHandler(shop))
                            .build());
                    var billing = TestClient.connect(tlsOptions(trust, ADDRESSES)
                            .userInfo("billing", ProductionFixture.ENVIRONMENT.get("PROD_BILLING_PASSWORD"))
                            .build());
                    var inLeaf = TestClient.connect(
                            jwtOptions(trust, production.edgeAccount()).build())) {
                assertThat(TestStreams.createReplicated(atHub, "orders", "ha:1"))
                        .containsExactly("east_1", "east_2", "west_1");
                assertService(atHub, billing);
                assertLeafReachesHub(inLeaf);
                assertReaderMayNotWrite(trust, production.reader(), atHub);
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = "2.12.15")
    void theProductionTopologyEnforcesTlsAndKeyAuthenticationOnAnOlderVersion(String version, @TempDir Path home)
            throws Exception {
        theProductionTopologyEnforcesTlsAndKeyAuthentication(version, home);
    }

    private static void assertEncrypted(SystemView view) {
        List<JsonNode> all =
                await().until(() -> view.requestAll("$SYS.REQ.SERVER.PING.VARZ", "{}"), replies -> replies.size() == 8);
        for (JsonNode reply : all) {
            JsonNode varz = reply.path("data");
            assertThat(varz.path("tls_required").asBoolean()).as("client").isTrue();
            boolean isHub = reply.path("server").path("cluster").asText().equals("PROD");
            for (String listener : isHub ? List.of("cluster", "leaf", "gateway") : List.of("cluster", "gateway")) {
                assertThat(varz.path(listener).path("tls_required").asBoolean())
                        .as(listener)
                        .isTrue();
            }
        }
    }

    private static void assertService(TestClient shop, TestClient billing) throws Exception {
        var answers = shop.connection().createDispatcher(m -> shop.connection().publish(m.getReplyTo(), m.getData()));
        answers.subscribe("price.get");
        shop.connection().flush(Duration.ofSeconds(60));
        await().until(() -> {
            var reply = billing.connection().request("price.get", new byte[] {42}, Duration.ofSeconds(2));
            return reply != null && reply.getData().length == 1;
        });
    }

    private static void assertLeafReachesHub(TestClient leaf) throws IOException {
        var hub = leaf.connection()
                .jetStream(JetStreamOptions.builder().domain("hub").build());
        var ack = await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> hub.publish("orders.edge", new byte[0]), a -> !a.hasError());
        assertThat(ack.getDomain()).isEqualTo("hub");
    }

    private static void assertReaderMayNotWrite(SSLContext trust, NKey reader, TestClient shop) throws Exception {
        try (var client = TestClient.connect(tlsOptions(trust, ADDRESSES)
                .authHandler(new NkeyAuthHandler(reader))
                .build())) {
            client.connection().publish("orders.reader", new byte[0]);
            client.connection().flush(Duration.ofSeconds(60));
            await().until(() -> client.connection().getLastError() != null
                    && client.connection().getLastError().contains("Permissions Violation"));
            assertThat(shop.connection()
                            .jetStreamManagement()
                            .getStreamInfo("orders")
                            .getStreamState()
                            .getMsgCount())
                    .as("only the message of the leaf cluster")
                    .isEqualTo(1);
        }
    }

    private static Options.Builder tlsOptions(SSLContext trust, List<String> addresses) {
        return RealCluster.clientOptions(
                        addresses.stream().map(a -> "tls://" + a).toArray(String[]::new))
                .sslContext(trust);
    }

    private static Options.Builder jwtOptions(SSLContext trust, NKey account)
            throws IOException, GeneralSecurityException {
        NKey user = NKey.createUser(null);
        char[] token = Jwt.user(account, user).toCharArray();
        return tlsOptions(trust, List.of("127.0.0.1:4660", "127.0.0.1:4661"))
                .authHandler(Nats.staticCredentials(token, user.getSeed()));
    }

    /** Authenticates with an nkey. */
    private record NkeyAuthHandler(NKey key) implements AuthHandler {
        @Override
        public byte[] sign(byte[] nonce) {
            try {
                return key.sign(nonce);
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public char[] getID() {
            try {
                return key.getPublicKey();
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public char @Nullable [] getJWT() {
            return null;
        }
    }
}
