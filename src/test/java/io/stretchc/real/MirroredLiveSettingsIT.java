package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.api.ObjectStoreConfiguration;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.JnatsRawStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What applications choose, and the topology does not declare, with one real server in each site. */
@Tag("slow")
final class MirroredLiveSettingsIT {
    private static final int FIRST_PORT = 31_200;
    private static final String ORDERS = "{ name: ORDERS, account: APP, subjects: [a, b] }";

    @TempDir
    private Path home = Path.of("");

    private PlainMirroredSites newSites(String... streams) throws Exception {
        return new PlainMirroredSites(home, "2.15.4", FIRST_PORT, 1, List.of(streams));
    }

    @Test
    void settingsAndMessageIdsSurviveSwitchovers() throws Exception {
        String store = """
                { name: OBJ_FILES, account: APP, subjects: ["$O.FILES.M.>", "$O.FILES.C.>"],
                    discard: new, allow_direct: true, allow_rollup_hdrs: true }""";
        String orders = """
                {"name":"ORDERS","subjects":["b","a"],"compression":"s2","allow_msg_ttl":true,"deny_delete":true,
                 "metadata":{"owner":"billing"}}""";
        List<String> idHeaders =
                List.of("Nats-Msg-Id: plain", "Nats-Msg-Id: \u00c3\u00bc", "Nats-Msg-Id:\u00ff", "Nats-Msg-Id: end ");
        try (var sites = newSites(ORDERS, store, "{ object: IMAGES, account: APP }")) {
            sites.deploy();
            try (ApiClient east = sites.connect(EAST, "APP");
                    ApiClient west = sites.connect(WEST, "APP")) {
                east.succeed("STREAM.UPDATE.ORDERS", orders);
                createObjectStores(east, "FILES");
                assertThatThrownBy(() -> createObjectStores(east, "IMAGES")).hasMessageContaining("10058");
                east.connection()
                        .jetStreamManagement()
                        .updateStream(ObjectStoreConfiguration.builder("IMAGES")
                                .build()
                                .getBackingConfig());
                for (String header : idHeaders) {
                    publish(east, "no colon", "N\u00e4me: value", header);
                }
                for (String site : List.of(WEST, EAST)) {
                    ApiClient primary = site.equals(WEST) ? west : east;
                    switchOver(sites, site);

                    primary.succeed("STREAM.CREATE.ORDERS", orders);
                    createObjectStores(primary, "FILES", "IMAGES");
                    for (String header : idHeaders) {
                        assertThat(publish(primary, header).path("duplicate").asBoolean())
                                .as("%s in %s", header, site)
                                .isTrue();
                    }
                    sites.succeed("drift", sites.topology());
                }

                Path file = Path.of(sites.topology());
                Files.writeString(file, Files.readString(file).replace("[a, b]", "[a, b], max_age: 1h"));
                sites.planWarnings();
                sites.apply();
                assertThat(east.succeed("STREAM.INFO.ORDERS", "").at("/config/subjects"))
                        .hasToString("[\"b\",\"a\"]");
            }
        }
    }

    private static void createObjectStores(ApiClient site, String... names) throws Exception {
        for (String name : names) {
            site.connection()
                    .objectStoreManagement()
                    .create(ObjectStoreConfiguration.builder(name).build());
        }
    }

    private static JsonNode publish(ApiClient site, String... headerLines) throws QueryFault {
        return new JnatsRawStream(new JetStreamClient(site.connection(), "$JS.API"), "ORDERS")
                .publish("a", new RawHeaders(List.of(headerLines)), new byte[1])
                .tree();
    }

    @Test
    void aConsumerThatAwaitsMessagesFromBeforeItsStartTimeKeepsThem() throws Exception {
        try (var sites = newSites(ORDERS)) {
            sites.deploy();
            try (ApiClient east = sites.connect(EAST, "APP");
                    ApiClient west = sites.connect(WEST, "APP")) {
                east.store("a", "before the consumer");
                createConsumer(east, Instant.parse("2100-01-01T00:00:00Z"));
                east.store("a", "awaited");
                await().until(() -> west.state("ORDERS").path("messages").asLong() == 2);

                sites.succeed("checkpoint", sites.topology());

                assertThat(west.consumer("ORDERS", "audit").path("num_pending").asLong())
                        .isEqualTo(1);
                sites.setPrimary(WEST);
                assertThat(sites.tryPlan().toString()).contains("`opt_start_time`");

                east.succeed("CONSUMER.DELETE.ORDERS.audit", "");
                String config = createConsumer(east, Instant.now());
                east.store("a", "after the start");
                sites.succeed("checkpoint", sites.topology());
                switchOver(sites, WEST);
                JsonNode opened = west.createConsumer("ORDERS", "audit", config, "");
                assertThat(opened.path("num_pending").asLong()).as("%s", opened).isEqualTo(1);
            }
        }
    }

    private static String createConsumer(ApiClient site, Instant start) {
        String config = """
                {"durable_name":"audit","ack_policy":"explicit","deliver_policy":"by_start_time","opt_start_time":"%s"}""".formatted(start);
        assertThat(site.createConsumer("ORDERS", "audit", config, "create").has("error"))
                .isFalse();
        return config;
    }

    @Test
    void aPersistModeThatOnlyTheOriginHasIsNamedUntilItsMirrorHasIt() throws Exception {
        String orders = "{\"name\":\"ORDERS\",\"subjects\":[\"a\",\"b\"],\"persist_mode\":\"async\"}";
        try (var sites = newSites(ORDERS)) {
            sites.deploy();
            try (ApiClient east = sites.connect(EAST, "APP");
                    ApiClient west = sites.connect(WEST, "APP")) {
                east.succeed("STREAM.DELETE.ORDERS", "");
                east.succeed("STREAM.CREATE.ORDERS", orders);
                sites.setPrimary(WEST);

                CommandRun refused = sites.tryPlan();

                assertThat(refused.code()).as("%s", refused).isNotZero();
                assertThat(refused.toString()).contains("`persist_mode`");
                assertThat(sites.run("status", sites.topology()).toString()).contains("`persist_mode`");

                Path file = Path.of(sites.topology());
                Files.writeString(file, Files.readString(file).replace("[a, b]", "[a, b], persist_mode: async"));
                west.succeed("STREAM.DELETE.ORDERS", "");
                switchOver(sites, WEST);
                west.succeed("STREAM.CREATE.ORDERS", orders);
            }
        }
    }

    private static void switchOver(PlainMirroredSites sites, String site) throws Exception {
        sites.setPrimary(site);
        sites.planWarnings();
        sites.apply();
    }
}
