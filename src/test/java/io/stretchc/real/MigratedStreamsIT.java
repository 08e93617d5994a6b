package io.stretchc.real;

import static io.stretchc.real.RefusedDeployment.ACCOUNT;
import static io.stretchc.real.RefusedDeployment.STREAMS;
import static io.stretchc.real.RefusedDeployment.declaredStream;
import static io.stretchc.real.RefusedDeployment.linkPort;
import static io.stretchc.real.RefusedDeployment.region;
import static io.stretchc.real.RefusedDeployment.routePort;
import static io.stretchc.real.RefusedDeployment.server;
import static io.stretchc.real.RefusedDeployment.servers;
import static io.stretchc.real.RefusedDeployment.topology;
import static io.stretchc.real.RefusedDeployment.topologyOfSites;
import static io.stretchc.real.RefusedDeployment.withPorts;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A change is refused, and the backup and restore that the refusal names keep messages and positions. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("long")
@Tag("refusals")
final class MigratedStreamsIT {
    private static final String PLAIN = topology(servers(1, 2, 3), "APP");
    private static final String DECLARED = declaredStream("APP");
    private static final String NEW_CLUSTER = "deploy a new cluster with empty stores";

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void aNewClusterHasAnotherNameAndAnotherSystemAccount() throws IOException {
        String target = PLAIN.replace("name: C,", "name: D,").replace("name: SYS", "name: OPS");
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN + DECLARED);
        cluster.request("$JS.API.STREAM.UPDATE.R1", """
                {"name":"R1","num_replicas":1,"placement":{"cluster":"C"}}""");

        cluster.assertRefused(PLAIN.replace("name: SYS", "name: OPS") + DECLARED, NEW_CLUSTER);
        cluster.assertDiffAdvises(PLAIN.replace("name: C,", "name: D,") + DECLARED, NEW_CLUSTER);
        cluster.backUp();
        cluster.stopAll();
        var moved = new RefusedDeployment(home.resolve("new"), STREAMS);
        moved.deploy(target);
        moved.restore(cluster.file("backups"), "--cluster", "D");
        moved.converge(target + DECLARED);

        moved.assertClientsContinue(1, "app");
    }

    @Test
    void mirroringIsTurnedOnAndOffWithNewClusters() throws IOException {
        String sites = "{ name: east, servers: [%s] }, { name: west, servers: [%s] }"
                .formatted(servers(1, 2, 3), servers(4, 5, 6));
        String mirrored = withPorts(topologyOfSites(sites, "APP"), "leaf", 1, 2, 3)
                .replace(
                        "name: C,",
                        "name: C, mirroring: { primary: east, authorization: { user: link, password: { env: OLD_KEY } } },");
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN + DECLARED);

        cluster.assertDiffAdvises(mirrored + DECLARED, NEW_CLUSTER);
        cluster.backUp();
        cluster.stopAll();
        var pair = new RefusedDeployment(home.resolve("mirrored"), STREAMS);
        pair.deployMirrored(mirrored);
        pair.restore(cluster.file("backups"), "--in-site", "east");
        pair.deployMirrored(mirrored + DECLARED);

        pair.assertDiffAdvises(PLAIN + DECLARED, NEW_CLUSTER);
        pair.backUp("--in-site", "east");
        pair.stopAll();
        deployAndRestore(pair.file("backups"), PLAIN, "single").assertClientsContinue(1, "app");
    }

    private RefusedDeployment deployAndRestore(Path backups, String topology, String directory) throws IOException {
        var cluster = new RefusedDeployment(home.resolve(directory), STREAMS);
        cluster.deploy(topology);
        cluster.restore(backups);
        cluster.converge(topology + DECLARED);
        return cluster;
    }

    @Test
    void aStandaloneServerJoinsACluster() throws IOException {
        var cluster = new RefusedDeployment(home.resolve("operator"), List.of("R1"));
        cluster.deploy(standalone());
        cluster.fill(1);

        cluster.assertRefused(PLAIN, "start all servers with their compiled configurations and empty stores");
        cluster.backUp();
        cluster.stopAll();
        cluster.moveStoresAway();
        cluster.compile(PLAIN);
        cluster.startByHand("C", 1, 2, 3);
        cluster.restore(cluster.file("backups"));

        cluster.assertNoChanges();
        cluster.assertClientsContinue(2, "app");
    }

    @Test
    void aClusteredServerBecomesStandalone() throws IOException {
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);

        cluster.assertRefused(standalone(), "`stretchc restore-stream --replicas 1`");
        cluster.backUp();
        cluster.stopAll();
        cluster.moveStoresAway();
        cluster.compile(standalone());
        cluster.startByHand("C", 1);
        cluster.restore(cluster.file("backups"), "--replicas", "1");

        cluster.assertNoChanges();
        cluster.assertClientsContinue(1, "app");
    }

    private static String standalone() {
        return topology(server(1).replace(", cluster: " + routePort(1), ""), "APP");
    }

    @Test
    void anAccountIsRenamed() throws Exception {
        assumeNatsCli();
        String renamed = topology(servers(1, 2, 3), "SHOP").replace("user: app", "user: shop");
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN + DECLARED);

        cluster.assertRefused(renamed + declaredStream("SHOP"), "restore them into the new account");
        cluster.change(PLAIN + ACCOUNT.formatted("SHOP", "shop") + DECLARED);
        cluster.backUp();
        cluster.restore(cluster.file("backups"), "--to-account", "SHOP");
        for (String stream : STREAMS) {
            cluster.nats("app", "rm", "--force", stream);
        }
        cluster.change(renamed + declaredStream("SHOP"));

        cluster.assertClientsContinue(1, "shop");
    }

    @Test
    void theStreamsOfTheGlobalAccountMoveToANewOne() throws Exception {
        assumeNatsCli();
        String global = topology(servers(1, 2, 3), "$G");
        String both = global + ACCOUNT.formatted("SHOP", "shop");
        RefusedDeployment cluster = RefusedDeployment.start(home, global);

        cluster.assertRefused(both, "stretchc restore-stream --to-account");
        cluster.backUp();
        for (String stream : STREAMS) {
            cluster.nats("app", "rm", "--force", stream);
        }
        cluster.change(both);
        cluster.restore(cluster.file("backups"), "--account", "$G", "--to-account", "SHOP");
        cluster.planAndApply("--restart");

        cluster.assertClientsContinue(1, "shop");
    }

    @Test
    void theClusterOfAnotherTopologyJoinsEmptyAndIsSeparatedAgain() throws IOException {
        String here = withPorts(PLAIN, "gateway", 1, 2, 3) + gatewayTo("D", 4, 5);
        String there = withPorts(otherCluster(), "gateway", 4, 5) + gatewayTo("C", 1, 2, 3);
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);
        RefusedDeployment other = startOtherCluster();

        cluster.assertRefused(here, "The other cluster must join empty");
        other.backUp();
        other.stopAll();
        other.moveStoresAway();
        cluster.compile(here);
        for (int n = 1; n <= 3; n++) {
            cluster.stop(n);
            cluster.startByHand("C", n);
        }
        other.compile(there);
        other.startByHand("D", 4);
        other.startByHand("D", 5);
        other.restore(other.file("backups"));

        cluster.assertNoChanges();
        other.assertClientsContinue(1, "app");

        cluster.assertRefused(PLAIN, NEW_CLUSTER);
        cluster.backUp();
        other.stopAll();
        cluster.stopAll();
        deployAndRestore(cluster.file("backups"), PLAIN, "separate").assertClientsContinue(1, "app");
    }

    @Test
    void aRunningClusterJoinsASuperClusterEmpty() throws IOException {
        String world = topologyOfSites(region("C", 1, 2, 3) + ", " + region("D", 4, 5), "APP");
        RefusedDeployment cluster = RefusedDeployment.start(home, PLAIN);
        RefusedDeployment other = startOtherCluster();

        cluster.assertRefused(world, "A cluster must join empty");
        other.backUp();
        other.stopAll();
        other.moveStoresAway();
        cluster.change(world);
        cluster.restore(other.file("backups"));

        cluster.assertClientsContinue(4, "app");
        other.assertClientsContinue(1, "app");
    }

    private RefusedDeployment startOtherCluster() throws IOException {
        var other = new RefusedDeployment(home.resolve("other"), List.of("OTHER1"));
        other.deploy(otherCluster());
        other.fill(4);
        return other;
    }

    private static String otherCluster() {
        return topology(servers(4, 5), "APP").replace("name: C,", "name: D,");
    }

    private static String gatewayTo(String cluster, int... servers) {
        String hosts = Arrays.stream(servers)
                .mapToObj(n -> "\"127.0.0.1:" + linkPort(n) + "\"")
                .collect(Collectors.joining(", "));
        return "gateway: { clusters: [{ name: %s, hosts: [%s] }] }\n".formatted(cluster, hosts);
    }

    private static void assumeNatsCli() {
        assumeTrue(NatsCli.find().isPresent(), "no nats CLI on PATH, and STRETCHC_NATS_CLI names none");
    }
}
