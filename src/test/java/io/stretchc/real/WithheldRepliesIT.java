package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.FlowProbe;
import io.stretchc.cluster.observe.Observer;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.UnsettledGroups;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.real.RecordedReplies.Filter;
import io.stretchc.real.RecordedReplies.Request;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.release.ServerFact;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Withholds or denies each reply of real servers in turn. No check may then say yes if it does not with all replies.
 * The requests are those that the observer makes, so a new one is covered without a change here.
 */
final class WithheldRepliesIT {
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");
    private static final String PASSWORD = "withheld";
    private static final String URL = "nats://127.0.0.1:28301";
    private static final String PING = "$SYS.REQ.SERVER.PING";

    private static final List<Reply> FAILURES = List.of(
            new Reply.TimedOut(),
            new Reply.NobodyThere(),
            new Reply.Lost(),
            new Reply.Answer("{\"error\":{\"code\":503,\"description\":\"denied\"}}"));

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: %1$s }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "%2$s/{server}" }
            tls:
              cluster: { cert_file: "%2$s/tls/{server}.crt", key_file: "%2$s/tls/{server}.key", ca_file: "%2$s/tls/ca.crt", timeout: 10 }
            sites:
              - name: main
                servers:
                  - { name: n1, tags: ["on:1"], ports: { client: 28301, cluster: 28311 } }
                  - { name: n2, tags: ["on:2"], ports: { client: 28302, cluster: 28312 } }
                  - { name: n3, tags: ["on:3"], ports: { client: 28303, cluster: 28313 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: app, password: { env: PW }, context: { name: app } }] }
            """;

    @TempDir
    private Path home = Path.of("");

    private final Set<Class<?>> refutedKinds = new HashSet<>();

    @Test
    void noCheckPassesForLackOfAReply() throws Exception {
        try (var cluster = new Cluster("2.12.15")) {
            withholdWhileAllServersRun(cluster);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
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
        Predicate<ClusterSnapshot> isSettled = snapshot ->
                new EveryCheck(cluster.topology, snapshot).findPassing(snapshot).contains("ok-to-stop n1");
        assertThat(cluster.withholdEach(WithheldRepliesIT::keep, isSettled))
                .contains("IV101", "IV201", "IV210")
                .doesNotContain("IV403", "IV405", "IV410", "status");

        assertThat(cluster.withholdEach(WithheldRepliesIT::splitAndFill, snapshot -> true))
                .doesNotContain("IV101", "IV104", "IV107", "IV401", "IV402");
        assertThat(cluster.withholdEach(WithheldRepliesIT::delayFollowers, snapshot -> true))
                .doesNotContain("IV203", "ok-to-stop n1", "verification of a plan");

        assertThat(cluster.withholdEach(WithheldRepliesIT::loseConsumers, snapshot -> true))
                .doesNotContain("IV210");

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
            if (request.server().equals(follower)) {
                meta.put("leader", follower).put("rescue", true).put("quorum_needed", 1);
                reply.withObject("/data")
                        .put("storage", reply.at("/data/config/max_storage").asLong());
            }
        }
        if (reply.at("/statsz") instanceof ObjectNode statistics
                && !request.server().equals("n1")) {
            statistics.putArray("routes").addObject().put("name", "n1");
            reply.withObject("/server").put("ver", "2.10.26");
        }
    }

    /** The followers of streams lack all messages, although their leaders report them as current. */
    private static void delayFollowers(Request request, ObjectNode reply) {
        reply.findValues("stream_detail")
                .forEach(streams -> streams.forEach(stream -> {
                    if (!stream.at("/cluster/leader").asText().equals(request.server())) {
                        stream.withObject("/state")
                                .put("messages", 0)
                                .put("last_seq", 0)
                                .remove("last_ts");
                    }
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

    @Tag("slow")
    @Test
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
        private final ClusterQuery system;
        private final ClusterQuery account;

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
                system = JnatsQuery.connect(new ConnectionSettings(List.of(URL), "sys", PASSWORD));
                account = JnatsQuery.connect(new ConnectionSettings(List.of(URL), "app", PASSWORD));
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
            request("$JS.API.STREAM.CREATE." + name, "{\"name\":\"%s\",%s}".formatted(name, settings));
            request(name, "message");
        }

        private void createConsumer(String stream, String name, String settings) {
            request("$JS.API.CONSUMER.DURABLE.CREATE." + stream + "." + name, """
                    {"stream_name":"%s","config":{"durable_name":"%s","ack_policy":"explicit",%s}}""".formatted(stream, name, settings));
        }

        private void request(String subject, String body) {
            await().until(
                            () -> account.ask(subject, body, Duration.ofSeconds(5)),
                            reply -> reply.tree().isObject() && reply.error().isEmpty());
        }

        VerifyReport verify() {
            return new VerifyReport(
                    CommandRun.run(environment, "verify", home.resolve("t.yaml").toString(), "--format", "json"));
        }

        /** Records the first state that matches, withholds its replies, and returns what passes with all of them. */
        SortedSet<String> withholdEach(BiConsumer<Request, ObjectNode> edit, Predicate<ClusterSnapshot> isReached) {
            Filter nothing = request -> Optional.empty();
            RecordedReplies replies = await().until(
                            () -> new RecordedReplies(edit),
                            recorded -> isReached.test(observe(recorded, nothing, List.of())));
            ClusterSnapshot complete = observe(replies, nothing, replies.greetings());
            var checks = new EveryCheck(topology, complete);
            SortedSet<String> passing = checks.findPassing(complete);
            checks.conditions().stream()
                    .filter(condition -> condition.isViolated(complete))
                    .forEach(condition -> refutedKinds.add(condition.getClass()));

            var checkedSnapshots = new HashSet<ClusterSnapshot>();
            var wronglyPassing = new ArrayList<String>();
            listSelections(replies.requests()).forEach((name, isWithheld) -> {
                for (Reply failure : FAILURES) {
                    Filter filter = request -> Optional.of(failure).filter(reply -> isWithheld.test(request));
                    for (List<Doorkeeper> greetings : listGreetings(replies, complete, isWithheld)) {
                        observeIfPossible(replies, filter, greetings).stream()
                                .filter(checkedSnapshots::add)
                                .flatMap(snapshot -> checks.findPassing(snapshot).stream())
                                .filter(check -> !passing.contains(check))
                                .forEach(check -> wronglyPassing.add(check + " with " + failure + " for " + name));
                    }
                }
            });
            assertThat(wronglyPassing).isEmpty();
            return passing;
        }

        /** Selects each request, and since some have a substitute, also all to an endpoint, to a server, or to both. */
        private static Map<String, Predicate<Request>> listSelections(List<Request> requests) {
            var selections = new LinkedHashMap<String, Predicate<Request>>();
            for (Request request : requests) {
                Predicate<Request> ofServer = other -> other.server().equals(request.server());
                Predicate<Request> ofEndpoint = other -> other.endpoint().equals(request.endpoint());
                selections.put(request.toString(), request::equals);
                selections.put(request.endpoint(), ofEndpoint);
                selections.put(request.endpoint() + " of " + request.server(), ofServer.and(ofEndpoint));
                selections.put("everything of " + request.server(), ofServer);
                selections.put(
                        "all but the ping of " + request.server(),
                        ofServer.and(other -> !other.endpoint().equals(PING)));
            }
            return selections;
        }

        /** Without its greeting, only the one meta leader can tell a server that misses the ping from one that is down. */
        private static List<List<Doorkeeper>> listGreetings(
                RecordedReplies replies, ClusterSnapshot complete, Predicate<Request> isWithheld) {
            boolean missesPing = SERVERS.stream().anyMatch(server -> isWithheld.test(new Request(server, PING, "")));
            boolean leaderResponds = Optional.ofNullable(complete.meta().live().leader())
                    .filter(leader -> !isWithheld.test(new Request(leader.text(), PING, "")))
                    .isPresent();
            return missesPing && leaderResponds
                    ? List.of(replies.greetings(), List.of())
                    : List.of(replies.greetings());
        }

        private Optional<ClusterSnapshot> observeIfPossible(
                RecordedReplies replies, Filter filter, List<Doorkeeper> greetings) {
            try {
                return Optional.of(observeOrFail(replies, filter, greetings));
            } catch (QueryFault e) {
                return Optional.empty(); // The command ends with an error, and so passes nothing.
            }
        }

        private ClusterSnapshot observe(RecordedReplies replies, Filter filter, List<Doorkeeper> greetings) {
            return observeIfPossible(replies, filter, greetings).orElseThrow();
        }

        private ClusterSnapshot observeOrFail(RecordedReplies replies, Filter filter, List<Doorkeeper> greetings)
                throws QueryFault {
            ClusterQuery replayed = replies.replay(system, filter, greetings);
            var accounts = new TreeMap<>(Map.of("APP", replies.replay(account, filter, List.of())));
            var observer = new Observer(replayed, accounts, Timeouts.DEFAULT, InstantSource.system()).withAccounts();
            ClusterSnapshot snapshot = UnsettledGroups.observeAndConfirm(
                    replayed::pause, () -> observer.observe(LiveCluster.expected(topology)));
            return new FlowProbe(replayed, accounts, Timeouts.DEFAULT).probe(snapshot);
        }

        @Override
        public void close() {
            system.close();
            account.close();
            servers.close();
        }
    }
}
