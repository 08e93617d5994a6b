package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.application.mirroring.StreamHistories;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.LinkVariables;
import io.stretchc.language.topology.SiteName;
import io.stretchc.real.RecordedReplies.Request;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.status.MirroringAssessment;
import io.stretchc.recovery.mirroring.status.MirroringChecks;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies {@link ReplyWithholding} to the comparison of two mirrored clusters. */
@Tag("mirrored")
@Tag("long")
final class WithheldMirroringRepliesIT {
    private static final String VERSION = "2.15.4";
    private static final String PASSWORD = "withheld";
    private static final SiteName EAST = new SiteName("east");
    private static final SiteName WEST = new SiteName("west");

    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: SHOP
              server_version: %s
              mirroring: { primary: east, authorization: { user: link, password: { env: PW } } }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./data/{server}" }
            sites:
              - name: east
                servers:
                  - { name: e1, ports: { client: 25081, cluster: 25091, leaf: 25101 } }
                  - { name: e2, ports: { client: 25082, cluster: 25092, leaf: 25102 } }
                  - { name: e3, ports: { client: 25083, cluster: 25093, leaf: 25103 } }
              - name: west
                servers:
                  - { name: w1, ports: { client: 25084, cluster: 25094 } }
                  - { name: w2, ports: { client: 25085, cluster: 25095 } }
                  - { name: w3, ports: { client: 25086, cluster: 25096 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: app, password: { env: PW }, context: { name: app } }] }
            streams:
              - { name: ORDERS, account: APP, subjects: [orders], replicas: 3, consumers: [{ name: billing, replicas: 1 }] }
              - { name: JOBS, account: APP, subjects: [jobs], replicas: 1, retention: workqueue, mirroring: false }
            """.formatted(VERSION);

    private final MirroredTopology topology =
            MirroredTopology.of(Topologies.read(TOPOLOGY)).orElseThrow();

    @TempDir
    private Path home = Path.of("");

    @Test
    void noDefectOfTheStandbyPassesForLackOfAReply() throws Exception {
        Path compiled = CompiledTopologies.compileText("t.yaml", TOPOLOGY, home).resolve("SHOP");
        try (RealCluster eastServers = boot(compiled, EAST);
                RealCluster westServers = boot(compiled, WEST);
                CheckedCluster east = connectWhenFormed(EAST, eastServers);
                CheckedCluster west = connectWhenFormed(WEST, westServers)) {
            stretchc(
                    "plan",
                    home.resolve("t.yaml").toString(),
                    "-o",
                    home.resolve("plan.yaml").toString());
            stretchc("apply", home.resolve("plan.yaml").toString(), "--yes");
            east.request("orders", "first");
            var sites = new BothSites(topology, Map.of(EAST, east, WEST, west));
            var withholding = new ReplyWithholding<>(sites);
            withholding.withholdEach(WithheldMirroringRepliesIT::keep, passesAllBut());
            withholding.withholdEach(
                    WithheldMirroringRepliesIT::outdateRolesOfWest, passing -> !passing.contains("IV501"));

            west.request("$JS.API.CONSUMER.DELETE.ORDERS.billing", "");
            west.request("$JS.API.STREAM.DELETE." + GuardStream.name(WEST), "");
            west.request("$JS.API.STREAM.CREATE.JOBS", """
                    {"name":"JOBS","subjects":["jobs"],"retention":"workqueue"}""");
            withholding.withholdEach(WithheldMirroringRepliesIT::keep, passesAllBut("IV502", "IV505"));

            east.request("$JS.API.STREAM.DELETE.ORDERS", "");
            withholding.withholdEach(
                    WithheldMirroringRepliesIT::keep,
                    passing -> passing.contains("IV501") && !passing.contains("IV504"));
        }
    }

    private static Predicate<SortedSet<String>> passesAllBut(String... failing) {
        var expected = new TreeSet<>(List.of("IV501", "IV502", "IV503", "IV504", "IV505"));
        expected.removeAll(List.of(failing));
        return expected::equals;
    }

    private static void keep(Request request, ObjectNode reply) {}

    private static void outdateRolesOfWest(Request request, ObjectNode reply) {
        reply.findParents("metadata").stream()
                .filter(config -> config.path("name").asText().equals(ControlBucket.streamName(WEST)))
                .forEach(config -> ((ObjectNode) config).remove("metadata"));
    }

    /** Observes and compares both sites as {@code verify} does. The result is the checks that pass. */
    private record BothSites(MirroredTopology topology, Map<SiteName, CheckedCluster> sites)
            implements ReplyWithholding.Subject<SortedSet<String>> {
        @Override
        public SortedSet<String> observe(RecordedReplies.View view) throws QueryFault {
            var states = new TreeMap<SiteName, SiteState>();
            for (SiteName site : topology.sites()) {
                states.put(site, SiteState.of(site, clusterOf(site).observe(view)));
            }
            var state = new MirroredState(Instant.now(), states, new TreeMap<>());
            StreamHistory history =
                    StreamHistories.of((site, account) -> clusterOf(site).replayAccount(view, account));
            MirroringStatus status = MirroringAssessment.assess(topology, state, Map.of(), history);
            return new MirroringChecks(status, state)
                    .evaluate().stream()
                            .filter(finding -> finding.verdict() == Verdict.HOLDS)
                            .map(finding -> finding.invariant().name())
                            .collect(Collectors.toCollection(TreeSet::new));
        }

        private CheckedCluster clusterOf(SiteName site) {
            return Objects.requireNonNull(sites.get(site));
        }

        @Override
        public SortedSet<String> findPassing(SortedSet<String> complete, SortedSet<String> observed) {
            return observed;
        }
    }

    private RealCluster boot(Path compiled, SiteName site) throws IOException {
        var environment = new HashMap<>(Map.of("PW", PASSWORD));
        environment.putAll(
                LinkVariables.derive(topology.resolve(SiteView.ofServers(site)).backbone(), environment));
        return RealCluster.boot(Binaries.of(VERSION), compiled.resolve(site.text()), home, environment);
    }

    private CheckedCluster connectWhenFormed(SiteName site, RealCluster servers) throws Exception {
        ResolvedTopology resolved = topology.resolve(SiteView.ofServers(site));
        String url = resolved.backbone().clientUrls().get(0);
        try (var view = SystemView.connect(
                RealCluster.clientOptions(url).userInfo("sys", PASSWORD).build())) {
            servers.awaitMetaGroup(view, servers.names());
        }
        return CheckedCluster.connect(resolved, url, PASSWORD);
    }

    private void stretchc(String... arguments) {
        CommandRun run = CommandRun.run(
                Map.of("PW", PASSWORD, "HOME", home.toString(), "STRETCHC_STATE", home + "/state"), arguments);
        assertThat(run.code()).as("%s", run).isZero();
    }
}
