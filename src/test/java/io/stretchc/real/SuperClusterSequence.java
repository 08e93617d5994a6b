package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.real.RunningRegionClients.Ack;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The life of a super-cluster with {@linkplain RegionClients applications in each region}: deploy, change, upgrade, move
 * streams to another cluster, lose a region, promote a mirror, and let the region return behind a partition. Every command
 * must succeed at its first attempt. What the clients find wrong does not end the sequence, but fails {@link #close}.
 *
 * <p>The topology has the {@link #REGIONS} as sites of three servers, each with the cluster of that name in upper case and
 * with {@link #siteLimits}, and ends with {@link #accountsAndStreams}. The directory {@code authority} has the CA.
 */
final class SuperClusterSequence implements AutoCloseable {
    static final String EAST = "east";
    static final String WEST = "west";
    static final String SOUTH = "south";
    static final List<String> REGIONS = List.of(EAST, WEST, SOUTH);

    private static final System.Logger LOG = System.getLogger(SuperClusterSequence.class.getName());
    private static final List<String> SURVIVORS = List.of(WEST, SOUTH);
    private static final List<String> MOVED_TOPICS = List.of("events", "tasks", "notices");
    private static final List<CheckedStream> MOVED_CHECKED_STREAMS =
            List.of(CheckedStream.EVENTS, CheckedStream.SETTINGS);
    private static final int BULK_MESSAGES = 50;
    private static final int SERVERS_IN_REGION = 3;

    private static final String ORIGIN = """
              - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3, placement: east, consumers: [{ name: billing, ack_wait: 5s }] }
            """;

    private static final String STREAMS = """
            placements:
              - { name: east, cluster: EAST }
              - { name: west, cluster: WEST }
              - { name: moving, cluster: WEST }
            streams:
            """ + ORIGIN + """
              - { name: ORDERS_DR, account: APP, mirror: { name: ORDERS }, replicas: 3, placement: west }
              - { name: AUDIT, account: APP, subjects: ["audit.>"], replicas: 3, placement: east }
              - { name: EVENTS, account: APP, subjects: ["events.>"], replicas: 3, placement: moving, consumers: [{ name: indexer, ack_wait: 5s }] }
              - name: TASKS
                account: APP
                subjects: ["tasks.>"]
                replicas: 3
                placement: moving
                retention: workqueue
                consumers: [{ name: worker, ack_wait: 5s }]
              - name: NOTICES
                account: APP
                subjects: ["notices.>"]
                replicas: 3
                placement: moving
                retention: interest
                consumers: [{ name: mailer, ack_wait: 5s }]
            """;

    /** Where the super-cluster runs. */
    interface Environment {
        Operator operator();

        List<String> clientUrls(String region);

        /** Wraps a command so that it reaches the client ports of all regions, also during the partition. */
        default List<String> onClientMachine(List<String> command) {
            return operator().onOperatorMachine(command);
        }

        /** Does what the driver needs between an edit of the topology and its plan. */
        default void prepareChange() {}

        /** Ends the servers of region east at once. */
        void loseEast() throws Exception;

        /** Starts the servers of region east with their stores, where no other server reaches them, but clients do. */
        void startEastBehindPartition() throws Exception;

        void heal() throws Exception;
    }

    /**
     * What the clients saw of a move.
     *
     * @param duration that of {@code apply}
     * @param longestPauses the longest time between two acknowledgements to one writer, by topic
     */
    record Move(Duration duration, Map<String, Duration> longestPauses) {}

    private final Environment environment;
    private final Operator operator;
    private final SoftAssertions findings = new SoftAssertions();
    private @Nullable RunningRegionClients running;

    SuperClusterSequence(Environment environment) {
        this.environment = environment;
        this.operator = environment.operator();
        findings.addAfterAssertionErrorCollected(finding -> LOG.log(System.Logger.Level.WARNING, finding.getMessage()));
    }

    /** Returns the entry of a site's {@code defaults} that {@link #restartWithNewLimits} changes. */
    static String siteLimits(String region) {
        return "limits: { max_pending: %dMB }".formatted(40 + REGIONS.indexOf(region));
    }

    /** Returns the end of the topology, for commands that trust this CA. */
    static String accountsAndStreams(String caFile) {
        var text = new StringBuilder("accounts:\n");
        String account = """
                  - name: %1$s
                    system: %2$s
                    users: [{ user: %3$s, password: { env: %4$s }, context: { name: %3$s, tls_ca: "%5$s" } }]
                """;
        text.append(account.formatted("SYS", true, "admin", "NATS_ADMIN_PASSWORD", caFile));
        text.append(account.formatted("APP", false, "app", "NATS_APP_PASSWORD", caFile));
        for (String region : REGIONS) {
            text.append(account.formatted(RegionClients.accountOf(region), false, region, "NATS_APP_PASSWORD", caFile));
        }
        text.append(STREAMS);
        for (CheckedStream stream : MOVED_CHECKED_STREAMS) {
            text.append(
                    "  - " + stream.declare(RegionClients.accountOf(WEST), 3).put("placement", "moving") + "\n");
        }
        return text.toString();
    }

    void deploy() throws IOException {
        planAndApply();
    }

    void startApplications(List<CheckedStream> checkedStreams) throws IOException {
        running = new RunningRegionClients(environment, checkedStreams);
        checkApplications("their start", REGIONS);
        assertThat(clients().ask("fill " + BULK_MESSAGES).problems()).isEmpty();
    }

    /** Changes one region, since the upgrade restarts all. */
    void restartWithNewLimits() throws IOException {
        operator.edit(siteLimits(SOUTH), "limits: { max_pending: 48MB }");
        Plan plan = planAndApply();
        findings.assertThat(plan.steps().stream().flatMap(step -> step.action().restartedServers().stream()))
                .as("the restarted servers")
                .hasSize(SERVERS_IN_REGION);
        checkApplications("the rolling restart", REGIONS);
    }

    void upgrade(String from, String to) throws IOException {
        operator.edit("server_version: " + from, "server_version: " + to);
        planAndApply();
        findings.assertThat(operator.observe().servers().stream()
                        .map(server -> server.version().toString()))
                .hasSize(REGIONS.size() * SERVERS_IN_REGION)
                .containsOnly(to);
        checkApplications("the upgrade", REGIONS);
    }

    /** Moves a stream of each retention policy and a bucket, with their consumers, from west to south. */
    Move moveStreams() throws IOException {
        List<String> consumers = List.of("indexer", "archiver");
        for (String consumer : consumers) {
            awaitReceived(consumer, ack -> ack.stream().equals("EVENTS"));
        }
        operator.edit("{ name: moving, cluster: WEST }", "{ name: moving, cluster: SOUTH }");
        plan();
        long bulkDeliveries = countBulkDeliveries(consumers);
        Instant start = Instant.now();
        operator.apply();
        Duration duration = Duration.between(start, Instant.now());

        var pauses = new TreeMap<String, Duration>();
        for (String topic : MOVED_TOPICS) {
            for (String region : REGIONS) {
                awaitWrites(topic, region, topic.toUpperCase(Locale.ROOT));
                pauses.merge(topic, findLongestPause(topic, region, start), BinaryOperator.maxBy(Duration::compareTo));
            }
        }
        findings.assertThat(plan().steps()).as("the plan after the move").isEmpty();

        assertMovedStreamsAreInSouth();
        checkApplications("the move", REGIONS);
        assertMovedStreamsLostNothing();
        findings.assertThat(countBulkDeliveries(consumers))
                .as("deliveries of old messages, which grow if a consumer loses its position")
                .isEqualTo(bulkDeliveries);
        return new Move(duration, pauses);
    }

    private void assertMovedStreamsAreInSouth() throws IOException {
        ClusterSnapshot snapshot = operator.observe();
        Stream<StreamState> moved = Stream.concat(
                MOVED_TOPICS.stream()
                        .map(topic -> snapshot.stream("APP", topic.toUpperCase(Locale.ROOT))
                                .orElseThrow()),
                MOVED_CHECKED_STREAMS.stream()
                        .map(stream -> snapshot.stream(RegionClients.accountOf(WEST), stream.streamName())
                                .orElseThrow()));
        moved.forEach(stream -> findings.assertThat(stream.members().stream().map(Member::label))
                .as("the replicas of %s", stream.name())
                .hasSize(3)
                .allMatch(server -> server.startsWith(SOUTH)));
    }

    private long countBulkDeliveries(List<String> consumers) throws IOException {
        long count = 0;
        for (String consumer : consumers) {
            count += clients().readReceived(consumer).stream()
                    .filter(id -> id.startsWith(RegionClients.BULK))
                    .count();
        }
        return count;
    }

    private Duration findLongestPause(String topic, String region, Instant since) throws IOException {
        List<Ack> acks = clients()
                .readAcks(ack -> ack.topic().equals(topic) && ack.region().equals(region));
        return IntStream.range(1, acks.size())
                .filter(i -> acks.get(i).at().isAfter(since))
                .mapToObj(
                        i -> Duration.between(acks.get(i - 1).at(), acks.get(i).at()))
                .max(Duration::compareTo)
                .orElseThrow();
    }

    /** Loses region east, gives it up, and then lets the mirror replace ORDERS. */
    void failOver() throws Exception {
        List<String> mirrored = readIds(ack -> ack.stream().equals("ORDERS"));
        await().pollInSameThread().until(() -> new HashSet<>(readStored("ORDERS_DR")).containsAll(mirrored));
        environment.loseEast();
        assertThat(clients().ask("killed " + EAST).problems()).isEmpty();
        checkApplications("the loss", SURVIVORS);

        Plan failover = plan("--lost", EAST);
        findings.assertThat(failover.losses().stream().map(loss -> loss.account() + "/" + loss.stream()))
                .as("the streams that the plan lists as offline")
                .contains(
                        "APP/ORDERS",
                        "APP/AUDIT",
                        RegionClients.accountOf(EAST) + "/" + CheckedStream.EVENTS.streamName());
        applyAttested();

        operator.edit(ORIGIN, "");
        operator.edit("mirror: { name: ORDERS }", "subjects: [\"orders.>\"]");
        plan("--lost", EAST);
        applyAttested();
        for (String region : SURVIVORS) {
            awaitWrites("orders", region, "ORDERS_DR");
        }
        assertStored("ORDERS_DR", mirrored);
        checkApplications("the failover", SURVIVORS);
    }

    private void applyAttested() throws IOException {
        operator.apply("--attest-lost", EAST, "--reason", "the test has stopped it");
    }

    /** Lets region east accept writes behind a partition, and then rejoin. */
    void bringBackEast() throws Exception {
        environment.startEastBehindPartition();
        awaitWrites("orders", EAST, "ORDERS");
        awaitWrites("audit", EAST, "AUDIT");
        CommandRun status = operator.run("status", Operator.TOPOLOGY, "--exit-code", "--format", "json");
        findings.assertThat(status.code()).as("the exit code of status").isNotZero();
        findings.assertThat(Reports.elements(status.json().at("/split_brain/streams"))
                        .map(JsonNode::asText))
                .as("the streams that status finds writable in the lost region")
                .contains("APP/ORDERS");

        environment.heal();
        for (String region : REGIONS) {
            awaitWrites("orders", region, "ORDERS_DR");
            awaitWrites("audit", region, "AUDIT");
        }
        checkApplications("the end of the partition", REGIONS);
        if (!plan().steps().isEmpty()) {
            operator.apply();
        }
        CommandRun verification = operator.run("verify", Operator.TOPOLOGY);
        findings.assertThat(verification.code()).as("%s", verification).isZero();
        findings.assertThat(plan().steps()).as("the plan after the return").isEmpty();
        checkApplications("the return", REGIONS);
        assertNothingIsLost();
    }

    /** Every message is in the stream that acknowledged it, be that parked, resumed, promoted or moved. */
    private void assertNothingIsLost() throws IOException {
        for (String stream : List.of("ORDERS", "ORDERS_DR", "AUDIT")) {
            assertStored(stream, readIds(ack -> ack.stream().equals(stream)));
        }
        awaitReceived("billing", ack -> ack.stream().equals("ORDERS"));
        assertMovedStreamsLostNothing();
    }

    /** A work queue and an interest stream remove what is consumed, so their consumers tell. */
    private void assertMovedStreamsLostNothing() throws IOException {
        assertStored("EVENTS", readIds(ack -> ack.stream().equals("EVENTS")));
        for (String consumer : List.of("indexer", "archiver", "worker", "mailer")) {
            awaitReceived(consumer, ack -> ack.stream().equals(RegionClients.CONSUMERS.get(consumer)));
        }
    }

    private void assertStored(String stream, List<String> acknowledged) throws IOException {
        assertThat(acknowledged).isNotEmpty();
        findings.assertThat(findMissing(acknowledged, readStored(stream)))
                .as("the acknowledged messages that %s lacks", stream)
                .isEmpty();
    }

    private void awaitReceived(String consumer, Predicate<Ack> isForIt) throws IOException {
        List<String> acknowledged = readIds(isForIt);
        assertThat(acknowledged).isNotEmpty();
        try {
            await().atMost(Duration.ofSeconds(45))
                    .untilAsserted(
                            () -> assertThat(findMissing(acknowledged, clients().readReceived(consumer)))
                                    .isEmpty());
        } catch (ConditionTimeoutException e) {
            findings.fail("consumer " + consumer + " has not received all acknowledged messages: " + e.getMessage());
        }
    }

    private static List<String> findMissing(List<String> wanted, List<String> found) {
        var present = new HashSet<>(found);
        return wanted.stream().filter(id -> !present.contains(id)).toList();
    }

    private List<String> readIds(Predicate<Ack> isWanted) throws IOException {
        return clients().readAcks(isWanted).stream().map(Ack::id).toList();
    }

    private List<String> readStored(String stream) throws IOException {
        RunningRegionClients.Answer answer = clients().ask("read " + stream);
        findings.assertThat(answer.problems()).isEmpty();
        return answer.stored();
    }

    /** Waits until a stream has acknowledged three more messages to the writer of a topic in a region. */
    private void awaitWrites(String topic, String region, String stream) throws IOException {
        Predicate<Ack> isWanted = ack -> ack.topic().equals(topic)
                && ack.region().equals(region)
                && ack.stream().equals(stream);
        int wanted = clients().readAcks(isWanted).size() + 3;
        await().alias(stream + " acknowledges the messages from " + region)
                .until(() -> clients().readAcks(isWanted).size() >= wanted);
    }

    private void checkApplications(String event, List<String> regions) throws IOException {
        findings.assertThat(clients().ask("check " + String.join(" ", regions)).problems())
                .as("what the checked applications find after %s", event)
                .isEmpty();
    }

    /** Creates a plan at the first attempt. */
    @CanIgnoreReturnValue
    private Plan plan(String... options) throws IOException {
        environment.prepareChange();
        CommandRun run = operator.tryPlan(options);
        assertThat(run.code()).as("%s", run).isZero();
        return PlanFiles.read(operator.file(Operator.PLAN));
    }

    @CanIgnoreReturnValue
    private Plan planAndApply() throws IOException {
        Plan plan = plan();
        assertThat(plan.steps()).isNotEmpty();
        operator.apply();
        return plan;
    }

    private RunningRegionClients clients() {
        return Objects.requireNonNull(running, "the applications have not started");
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
        findings.assertAll();
    }
}
