package io.stretchc.real;

import static io.stretchc.real.RefusedDeployment.region;
import static io.stretchc.real.RefusedDeployment.routePort;
import static io.stretchc.real.RefusedDeployment.server;
import static io.stretchc.real.RefusedDeployment.servers;
import static io.stretchc.real.RefusedDeployment.topology;
import static io.stretchc.real.RefusedDeployment.topologyOfSites;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A change is refused, and the stages that the refusal names keep messages and positions where they are. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class RefusedChangesIT {
    private static final String PLAIN = topology(servers(1, 2, 3), "APP");
    private static final String OLD_KEY = "key: { env: OLD_KEY }";
    private static final String NEW_KEY = "key: { env: NEW_KEY }";

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void theEncryptionKeyIsRotatedByReplacingTheServers() throws IOException {
        String rotated = PLAIN;
        for (int n = 1; n <= 3; n++) {
            rotated = rotated.replace(server(n), encrypted(n, OLD_KEY));
        }
        RefusedDeployment cluster = RefusedDeployment.start(home, rotated);

        for (int n = 1; n <= 3; n++) {
            rotated = rotated.replace(encrypted(n, OLD_KEY), encrypted(n + 3, NEW_KEY));
            cluster.change(rotated);
        }

        assertThat(TestProcesses.findUnder(home)).hasSize(3);
        cluster.assertClientsContinue(4, "app");
    }

    @Test
    @Tag("long")
    void allRouteAddressesChangeButNotAllServers() throws IOException {
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);

        cluster.assertRefused(topology(servers(4, 5, 6), "APP"), "move the servers one at a time");
        cluster.changeInStages(withNewRoutePort(withNewRoutePort(withNewRoutePort(PLAIN, 1), 2), 3), 2);

        cluster.assertClientsContinue(1, "app");
        cluster.assertNoChanges();
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void routesGetTlsWithRestartsAndANewAuthorityInStages() throws Exception {
        String restarting = PLAIN.replace("defaults: {", "defaults: { extra: { max_subscriptions: 50000 },");
        createAuthorities();
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);

        cluster.changeInStages(restarting + tls("cluster", "old", "old"), 2);
        String renewed = PLAIN + tls("cluster", "new", "new");
        cluster.assertRefused(renewed, "set `tls.cluster.ca_bundle_file`");
        cluster.changeInStages(
                renewed.replace("ca_file:", "ca_bundle_file: " + home.resolve("both/ca.crt") + ", ca_file:"), 3);
        cluster.planAndApply("--restart");

        cluster.assertClientsContinue(1, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void gatewaysGetTlsInAnOutageAndANewAuthorityInStages() throws Exception {
        String world = topologyOfSites(region("EAST", 1, 2, 3) + ", " + region("WEST", 4), "APP");
        createAuthorities();
        RefusedDeployment cluster = RefusedDeployment.start(home, world);

        cluster.assertRefused(world + tls("gateway", "old", "old"), "stop all servers, and start them");
        cluster.stopAll();
        cluster.compile(world + tls("gateway", "old", "old"));
        cluster.startByHand("C", 1, 2, 3, 4);
        replaceGatewayAuthority(cluster, world);

        cluster.assertClientsContinue(4, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void aChangeWithoutStagesIsMadeInAnOutage() throws IOException {
        String owner = PLAIN.replace("name: APP,", "name: APP, extra: { jetstream: { cluster_traffic: owner } },");
        RefusedDeployment cluster = RefusedDeployment.start(home, owner.replace("owner", "system"));

        cluster.assertRefused(owner, "stop all servers, and start them");
        cluster.stopAll();
        cluster.compile(owner);
        cluster.startByHand("C", 1, 2, 3);

        cluster.assertNoChanges();
        cluster.assertClientsContinue(1, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void storesAreRefilledInOtherDirectories() throws IOException {
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);

        cluster.change(PLAIN.replace("./stores/", "./refilled/"));

        assertThat(cluster.file("refilled/n1/jetstream/APP/streams/R3")).isDirectory();
        cluster.assertNoChanges();
        cluster.assertClientsContinue(1, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void aServerIsReplacedByOneWithoutJetStream() throws IOException {
        String tagged = server(4).replace("ports:", "tags: [first], ports:");
        String routing = topology(servers(1, 2, 3, 4), "APP").replace("name: n4,", "name: n4, jetstream: false,");
        String placed = """
                placements: [{ name: first, tags: [first] }]
                streams: [{ name: R1, account: APP, subjects: [R1], replicas: 1, placement: first }]
                """;
        RefusedDeployment cluster =
                RefusedDeployment.start(home, topology(servers(1, 2, 3) + ", " + tagged, "APP") + placed);

        cluster.assertRefused(routing, "a new name");
        cluster.change(topology(servers(1, 2, 3, 5), "APP").replace("name: n5,", "name: n5, jetstream: false,")
                + "streams: [{ name: R1, account: APP, subjects: [R1], replicas: 1 }]\n");

        cluster.assertClientsContinue(5, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void aStreamOfASuperClusterIsReplacedInItsCluster() throws IOException {
        String world = topologyOfSites(region("EAST", 1, 2, 3) + ", " + region("WEST", 4), "APP") + """
                placements: [{ name: away, cluster: WEST }]
                streams: [{ name: R1, account: APP, subjects: [R1], replicas: 1, placement: away, storage: file }]
                """;
        RefusedDeployment cluster = RefusedDeployment.start(home, world);

        cluster.changeInStages(world.replace("storage: file", "storage: memory"), 2);

        cluster.assertNoChanges();
        cluster.assertClientsContinue(1, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void aLimitIsLoweredAfterMessagesAreDeleted() throws IOException {
        String lowered = PLAIN.replace("max_file_store: 1GB", "max_file_store: 2MB");
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);
        cluster.request("$JS.API.STREAM.CREATE.BULK", "{\"name\":\"BULK\",\"num_replicas\":3}");
        for (int i = 0; i < 5; i++) {
            cluster.request("BULK", "m".repeat(600_000));
        }

        cluster.assertRefused(lowered, "delete messages first");
        cluster.request("$JS.API.STREAM.PURGE.BULK", "");
        cluster.change(lowered);

        cluster.assertClientsContinue(1, "app");
    }

    @Test
    @Tag("long")
    @Tag("refusals")
    void aClusterOfASuperClusterIsRenamedByAddingAnother() throws IOException {
        String east = region("EAST", 1, 2, 3) + ", ";
        String placed = """
                placements: [{ name: away, cluster: %s }]
                streams: [{ name: R1, account: APP, subjects: [R1], replicas: 1, placement: away }]
                """;
        RefusedDeployment cluster = RefusedDeployment.start(
                home, topologyOfSites(east + region("WEST", 4), "APP") + placed.formatted("WEST"));

        cluster.assertRefused(
                topologyOfSites(east + region("SOUTH", 4), "APP") + placed.formatted("SOUTH"),
                "add servers with new names, change the placements, and then remove the old servers");
        cluster.change(topologyOfSites(east + region("WEST", 4) + ", " + region("SOUTH", 5), "APP")
                + placed.formatted("SOUTH"));
        cluster.change(topologyOfSites(east + region("SOUTH", 5), "APP") + placed.formatted("SOUTH"));

        cluster.assertClientsContinue(5, "app");
    }

    /** The final restart shows that new connections work too: a reload keeps the open ones. */
    private void replaceGatewayAuthority(RefusedDeployment cluster, String topology) throws IOException {
        String renewed = topology + tls("gateway", "new", "new");
        cluster.assertRefused(renewed, "set `tls.gateway.ca_bundle_file`");
        cluster.changeInStages(
                renewed.replace("ca_file:", "ca_bundle_file: " + home.resolve("both/ca.crt") + ", ca_file:"), 3);
        cluster.planAndApply("--restart");
    }

    private void createAuthorities() throws IOException, InterruptedException {
        var both = new StringBuilder();
        for (String name : List.of("old", "new")) {
            Certificates.createAuthority(home.resolve(name)).issue("server");
            both.append(Files.readString(home.resolve(name).resolve("ca.crt")));
        }
        Files.writeString(Files.createDirectory(home.resolve("both")).resolve("ca.crt"), both);
    }

    private String tls(String link, String issuer, String trusted) {
        Path issued = home.resolve(issuer);
        return "tls: { %s: { cert_file: %s/server.crt, key_file: %s/server.key, ca_file: %s/ca.crt } }\n"
                .formatted(link, issued, issued, home.resolve(trusted));
    }

    private static String encrypted(int n, String key) {
        return server(n).replace("ports:", "extra: { jetstream: { %s } }, ports:".formatted(key));
    }

    private static String withNewRoutePort(String topology, int server) {
        return topology.replace("cluster: " + routePort(server), "cluster: " + (routePort(server) + 20));
    }
}
