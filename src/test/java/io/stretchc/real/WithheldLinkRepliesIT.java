package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.real.RecordedReplies.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies {@link ReplyWithholding} to a cluster with a leaf node, and with a gateway to a peer of its meta group. */
@Tag("long")
@Tag("settings")
final class WithheldLinkRepliesIT {
    private static final String VERSION = "2.15.4";
    private static final String PASSWORD = "withheld";

    private static final String COMMON = """
            format: 1
            defaults: &defaults { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./data/{server}" }
            accounts: &accounts
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: app, password: { env: PW }, context: { name: app } }] }
            """;

    private static final String EAST = COMMON + """
            cluster: { name: east, domain: hub, server_version: %s }
            sites:
              - name: east
                servers:
                  - { name: e1, ports: { client: 25041, cluster: 25051, gateway: 25061, leaf: 25071 } }
                  - { name: e2, ports: { client: 25042, cluster: 25052, gateway: 25062, leaf: 25072 } }
                  - { name: e3, ports: { client: 25043, cluster: 25053, gateway: 25063, leaf: 25073 } }
            gateway: { clusters: [{ name: west, hosts: ["127.0.0.1:25064", "127.0.0.1:25065"] }] }
            no_auth_user: app
            leaf_clusters:
              - name: edge
                domain: edge
                defaults: *defaults
                accounts: *accounts
                servers: [{ name: edge_1, ports: { client: 25046 } }]
                remotes: [{ account: APP }]
            """.formatted(VERSION);

    private static final String WEST = COMMON + """
            cluster: { name: west, domain: hub, server_version: %s }
            sites:
              - name: west
                servers:
                  - { name: w1, ports: { client: 25044, cluster: 25054, gateway: 25064 } }
                  - { name: w2, ports: { client: 25045, cluster: 25055, gateway: 25065 } }
            gateway: { clusters: [{ name: east, hosts: ["127.0.0.1:25061", "127.0.0.1:25062", "127.0.0.1:25063"] }] }
            """.formatted(VERSION);

    @TempDir
    private Path home = Path.of("");

    @Test
    void noBrokenLinkPassesForLackOfAReply() throws Exception {
        try (RealCluster east = boot(EAST, "east");
                RealCluster west = boot(WEST, "west");
                RealCluster edge = boot(EAST, "east/leafs/edge");
                CheckedCluster checked = connectWhenFormed(east)) {
            checked.request("$JS.API.STREAM.CREATE.NEAR", """
                    {"name":"NEAR","num_replicas":3}""");
            checked.request("$JS.API.STREAM.CREATE.FAR", """
                    {"name":"FAR","num_replicas":2,"placement":{"cluster":"west"}}""");
            var withholding = new ReplyWithholding<>(checked);
            Predicate<ClusterSnapshot> areLinksUp =
                    snapshot -> checked.findPassing(snapshot, snapshot).contains("IV404");
            withholding.withholdEach(WithheldLinkRepliesIT::keep, areLinksUp.and(checked::isSettled));

            assertThat(withholding
                            .withholdEach(WithheldLinkRepliesIT::loseGatewayOfOneServer, snapshot -> true)
                            .passing())
                    .doesNotContain("IV404");

            edge.kill("edge_1");
            withholding.withholdEach(WithheldLinkRepliesIT::keep, areLinksUp.negate());

            west.names().forEach(west::kill);
            assertThat(withholding
                            .withholdEach(WithheldLinkRepliesIT::keep, WithheldLinkRepliesIT::isLedFromEast)
                            .passing())
                    .doesNotContain("ok-to-stop e1");
        }
    }

    private static boolean isLedFromEast(ClusterSnapshot snapshot) {
        return snapshot.servers().size() == 3
                && snapshot.meta().live().leader() != null
                && snapshot.partiallyObservedServers().isEmpty();
    }

    private static void keep(Request request, ObjectNode reply) {}

    private static void loseGatewayOfOneServer(Request request, ObjectNode reply) {
        if (request.responder().equals("e2") && reply.at("/statsz") instanceof ObjectNode statistics) {
            statistics.remove("gateways");
        }
    }

    private RealCluster boot(String topology, String cluster) throws IOException {
        Path directory = Files.createTempDirectory(home, "cluster");
        Path compiled = CompiledTopologies.compileText("t.yaml", topology, directory);
        return RealCluster.boot(Binaries.of(VERSION), compiled.resolve(cluster), directory, Map.of("PW", PASSWORD));
    }

    private static CheckedCluster connectWhenFormed(RealCluster east) throws Exception {
        String url = "nats://127.0.0.1:25041";
        try (var view = SystemView.connect(
                RealCluster.clientOptions(url).userInfo("sys", PASSWORD).build())) {
            east.awaitMetaGroup(view, List.of("e1", "e2", "e3", "w1", "w2"));
            moveMetaLeaderToEast(view);
        }
        return CheckedCluster.connect(Topologies.resolve(EAST), url, PASSWORD);
    }

    /** Only its greeting tells a silent leader from one that is down, and the topology has no address to ask in west. */
    private static void moveMetaLeaderToEast(SystemView view) {
        await().until(() -> {
            List<String> clusters = view.metaLeaders().stream()
                    .map(leader -> leader.at("/server/cluster").asText())
                    .toList();
            if (clusters.equals(List.of("west"))) {
                view.requestAll("$JS.API.META.LEADER.STEPDOWN", "{\"placement\":{\"cluster\":\"east\"}}");
            }
            return clusters.equals(List.of("east"));
        });
    }
}
