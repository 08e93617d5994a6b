package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.real.RecordedReplies.Request;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.release.ServerFact;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies {@link ReplyWithholding} to one cluster, in states that refute each kind of condition. */
@Tag("settings")
final class WithheldRepliesIT {
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");
    private static final String PASSWORD = "withheld";
    private static final String URL = "nats://127.0.0.1:25001";

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: %1$s }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "%2$s/{server}" }
            tls:
              cluster: { cert_file: "%2$s/tls/{server}.crt", key_file: "%2$s/tls/{server}.key", ca_file: "%2$s/tls/ca.crt", timeout: 10 }
            sites:
              - name: main
                servers:
                  - { name: n1, tags: ["on:1"], ports: { client: 25001, cluster: 25011 } }
                  - { name: n2, tags: ["on:2"], ports: { client: 25002, cluster: 25012 } }
                  - { name: n3, tags: ["on:3"], ports: { client: 25003, cluster: 25013 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: app, password: { env: PW }, context: { name: app } }] }
            """;

    @TempDir
    private Path home = Path.of("");

    private final Set<Class<?>> refutedKinds = new HashSet<>();
    private List<Reply> failures = ReplyWithholding.ALL_FAILURES;

    @Test
    @Tag("slow")
    void noCheckPassesForLackOfAReply() throws Exception {
        failures = ReplyWithholding.MAIN_FAILURES;
        try (var cluster = new Cluster("2.12.15")) {
            withholdWhileAllServersRun(cluster);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Tag("long")
    void noCheckPassesForLackOfAReplyWhileServersFail(String version) throws Exception {
        try (var cluster = new Cluster(version)) {
            withholdWhileAllServersRun(cluster);

            cluster.servers.kill("n3");
            assertThat(cluster.withholdEach(
                            WithheldRepliesIT::keep,
                            snapshot -> snapshot.meta().live().leader() != null
                                    && snapshot.stream("APP", "WIDE")
                                            .filter(stream -> stream.live().leader() != null)
                                            .flatMap(stream -> stream.consumer("everywhere"))
                                            .filter(consumer -> consumer.live() != null)
                                            .isPresent()
                                    && snapshot.partiallyObservedServers().isEmpty()))
                    .contains("ok-to-start n3")
                    .doesNotContain("IV106", "IV201", "IV203");

            cluster.servers.kill("n2");
            assertThat(cluster.withholdEach(
                            WithheldRepliesIT::keep,
                            snapshot -> snapshot.meta().live().leader() == null))
                    .doesNotContain("IV101", "IV105");
        }
    }

    private void withholdWhileAllServersRun(Cluster cluster) throws Exception {
        assertThat(cluster.withholdEach(WithheldRepliesIT::keep, cluster.checked::isSettled))
                .contains("IV101", "IV201", "IV210")
                .doesNotContain("IV403", "IV405", "IV410", "status");

        assertThat(cluster.withholdEach(WithheldRepliesIT::splitAndFill, snapshot -> true))
                .doesNotContain("IV101", "IV104", "IV107", "IV401", "IV402");
        assertThat(cluster.withholdEach(WithheldRepliesIT::delayFollowers, snapshot -> true))
                .doesNotContain("IV203", "ok-to-stop n1", "verification of a plan");

        assertThat(cluster.withholdEach(WithheldRepliesIT::loseConsumers, snapshot -> true))
                .doesNotContain("IV210");
        assertThat(cluster.withholdEach(WithheldRepliesIT::banCampaigns, snapshot -> true))
                .doesNotContain("status");

        if (!ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(
                Objects.requireNonNull(cluster.topology.backbone().version()))) {
            refutedKinds.add(MetaCondition.MetaSnapshotSaved.class); // It always holds on such a version.
        }
        assertThat(refutedKinds)
                .as("each kind of condition is false in some state, where a missing reply could make it true")
                .containsAll(findKinds(Condition.class).toList());
    }

    private static void keep(Request request, ObjectNode reply) {}

    /** Two servers claim to be the meta leader, none has saved its log, and single servers have further defects. */
    private static void splitAndFill(Request request, ObjectNode reply) {
        if (reply.findPath("_meta_") instanceof ObjectNode log) {
            log.put("applied", log.path("pindex").asLong() + 1);
        }
        if (reply.at("/data/meta_cluster") instanceof ObjectNode meta) {
            meta.withObject("/snapshot").put("pending_entries", 1);
            String follower = meta.path("leader").asText().equals("n2") ? "n3" : "n2";
            if (request.responder().equals(follower)) {
                meta.put("leader", follower).put("rescue", true).put("quorum_needed", 1);
                reply.withObject("/data")
                        .put("storage", reply.at("/data/config/max_storage").asLong());
            }
        }
        if (reply.at("/statsz") instanceof ObjectNode statistics
                && !request.responder().equals("n1")) {
            statistics.putArray("routes").addObject().put("name", "n1");
            reply.withObject("/server").put("ver", "2.10.26");
        }
    }

    /** The followers of streams lack all messages, although their leaders report them as current. */
    private static void delayFollowers(Request request, ObjectNode reply) {
        reply.findValues("stream_detail")
                .forEach(streams -> streams.forEach(stream -> {
                    if (!stream.at("/cluster/leader").asText().equals(request.responder())) {
                        stream.withObject("/state")
                                .put("messages", 0)
                                .put("last_seq", 0)
                                .remove("last_ts");
                    }
                }));
    }

    /** No server may campaign in the group of any stream, and none leads one. */
    private static void banCampaigns(Request request, ObjectNode reply) {
        String group = "S-R3F-young";
        for (String path : List.of("/server/tags", "/data/tags")) {
            if (reply.at(path) instanceof ArrayNode tags) {
                tags.add(Fingerprints.tagOfBan(group));
            }
        }
        reply.findValues("stream_detail")
                .forEach(streams -> streams.forEach(stream -> {
                    ((ObjectNode) stream).put("stream_raft_group", group);
                    stream.withObject("/cluster").put("raft_group", group).remove("leader");
                }));
    }

    /** The meta leader lists the consumers, but no server runs them. */
    private static void loseConsumers(Request request, ObjectNode reply) {
        reply.findValues("consumer_detail").forEach(consumers -> ((ArrayNode) consumers).removeAll());
        if (request.endpoint().startsWith("$JS.API.CONSUMER.INFO.")) {
            reply.removeAll().putObject("error").put("code", 404).put("err_code", 10014);
        }
    }

    private static Stream<Class<?>> findKinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(WithheldRepliesIT::findKinds)
                : Stream.of(type);
    }

    @Test
    @Tag("long")
    void certificatesAreReadWhereServersDoNotReportThem() throws Exception {
        try (var cluster = new Cluster("2.10.27")) {
            assertThat(cluster.verify().evidence("IV403")).contains("`n2`").doesNotContain("`n1`");

            // The server keeps the certificate that it has loaded.
            cluster.authority.issue("n2");
            assertThat(cluster.verify().evidence("IV403")).contains("`n2`");

            cluster.servers.reload("n2");
            await().untilAsserted(() -> assertThat(cluster.verify().holding()).contains("IV403"));

            Path authorities = home.resolve("tls/ca.crt");
            String longLived = Files.readString(authorities);
            cluster.authority.renewAuthority(1);
            assertThat(cluster.verify().evidence("IV403")).startsWith("CA certificates expire");

            Files.writeString(authorities, Files.readString(authorities) + longLived);
            assertThat(cluster.verify().holding()).contains("IV403");
        }
    }

    /** Three servers whose streams and certificates have defects that only one server reports. */
    private final class Cluster implements AutoCloseable {
        private final Map<String, String> environment =
                Map.of("PW", PASSWORD, "STRETCHC_STATE", home.resolve("state").toString());
        private final Certificates authority = Certificates.createAuthority(home.resolve("tls"));
        private final ResolvedTopology topology;
        private final RealCluster servers;
        private final CheckedCluster checked;

        Cluster(String version) throws Exception {
            authority.issue("n1");
            authority.issue("n2", "IP:127.0.0.1", 1);
            authority.issue("n3");
            String text = TOPOLOGY.formatted(version, home);
            topology = Topologies.resolve(text);
            Path compiled = CompiledTopologies.compileText("t.yaml", text, home).resolve("C");
            servers = RealCluster.boot(Binaries.of(version), compiled, home, environment);
            try {
                try (var view = SystemView.connect(
                        RealCluster.clientOptions(URL).userInfo("sys", PASSWORD).build())) {
                    servers.awaitMetaGroup(view, SERVERS);
                }
                checked = CheckedCluster.connect(topology, URL, PASSWORD);
                createStreams();
            } catch (Exception e) {
                servers.close();
                throw e;
            }
        }

        private void createStreams() {
            createStream("WIDE", "\"num_replicas\":3");
            createStream("FULL", "\"placement\":{\"tags\":[\"on:3\"]},\"discard\":\"new\",\"max_msgs\":1");
            createStream(
                    "QUEUE",
                    "\"placement\":{\"tags\":[\"on:2\"]},\"retention\":\"workqueue\",\"subjects\":[\"QUEUE\",\"other\"]");
            createConsumer("WIDE", "everywhere", "\"num_replicas\":3");
            createConsumer("WIDE", "single", "\"num_replicas\":1");
            createConsumer("QUEUE", "crew", "\"filter_subject\":\"other\"");
        }

        private void createStream(String name, String settings) {
            checked.request("$JS.API.STREAM.CREATE." + name, "{\"name\":\"%s\",%s}".formatted(name, settings));
            checked.request(name, "message");
        }

        private void createConsumer(String stream, String name, String settings) {
            checked.request(
                    "$JS.API.CONSUMER.DURABLE.CREATE." + stream + "." + name, """
                    {"stream_name":"%s","config":{"durable_name":"%s","ack_policy":"explicit",%s}}""".formatted(stream, name, settings));
        }

        VerifyReport verify() {
            return new VerifyReport(
                    CommandRun.run(environment, "verify", home.resolve("t.yaml").toString(), "--format", "json"));
        }

        /** Records the first state that matches, withholds its replies, and returns what passes with all of them. */
        SortedSet<String> withholdEach(BiConsumer<Request, ObjectNode> edit, Predicate<ClusterSnapshot> isReached) {
            ReplyWithholding.Result<ClusterSnapshot> result =
                    new ReplyWithholding<>(checked, failures).withholdEach(edit, isReached);
            new EveryCheck(topology, result.complete())
                    .conditions().stream()
                            .filter(condition -> condition.isViolated(result.complete()))
                            .forEach(condition -> refutedKinds.add(condition.getClass()));
            return result.passing();
        }

        @Override
        public void close() {
            checked.close();
            servers.close();
        }
    }
}
