package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The life of mirrored clusters with {@linkplain MirroredClients busy applications}: deploy, switch over, switch back, cut
 * the link, lose the primary, fail over, let it return, and fail back. Every command must succeed at its first attempt.
 *
 * <p>The topology has the sites {@code east} and {@code west}, the line {@code primary: east}, the user {@code app} in the
 * account {@code APP}, and the {@link #STREAMS}. With TLS, the directory {@code authority} has the CA.
 */
final class MirroredSequence implements AutoCloseable {
    static final String EAST = "east";
    static final String WEST = "west";

    /** The streams of the topology. */
    static final String STREAMS = """
            streams:
              - name: ORDERS
                account: APP
                subjects: ["orders.>"]
                replicas: 3
                max_age: 24h
                consumers: [{ name: billing, ack_wait: 5s }]
              - { kv: SETTINGS, account: APP, replicas: 3, history: 5 }
              - { object: INVOICES, account: APP, replicas: 3 }
            """;

    private static final String WORK_FILE = "clients.txt";

    /** Where the clusters run. */
    interface Environment {
        Operator operator();

        List<String> clientUrls(String site);

        /** Wraps a command so that it reaches the client ports of both sites, also while the link is cut. */
        default List<String> onClientMachine(List<String> command) {
            return operator().onOperatorMachine(command);
        }

        /** Drops the packets between the sites. */
        void cutLink() throws Exception;

        /** Ends the servers of site east at once. */
        void loseEast() throws Exception;

        /** Restores the link, and brings site east to the state in which an operator would plan the failback. */
        void bringBackEast() throws Exception;

        /** Returns whether the driver keeps a former primary from accepting writes. */
        boolean fences();
    }

    private record Ack(String writer, String site, long millis, String id) {}

    private final Environment environment;
    private final Operator operator;
    private @Nullable Process clients;

    MirroredSequence(Environment environment) {
        this.environment = environment;
        this.operator = environment.operator();
    }

    /** Runs all of it. The methods below are its parts, for tests that do more in between. */
    void run() throws Exception {
        deploy();
        startApplications();
        switchOverAndBack();
        failOver();
        failBack();
    }

    void deploy() throws IOException {
        planAndApply(StagedPlan.Operation.CHANGE);
    }

    void startApplications() throws IOException {
        clients = operator.startWrapped(client("work", WORK_FILE, EAST, WEST), "clients.log");
        awaitWritesIn(EAST);
    }

    void switchOverAndBack() throws IOException {
        assertThat(isDuplicateIn(EAST, "before-switchover")).isFalse();
        switchOver(EAST, WEST);
        assertThat(isDuplicateIn(WEST, "before-switchover"))
                .as("deduplication after a switchover")
                .isTrue();
        switchOver(WEST, EAST);
        assertEastHasEveryAcknowledgedMessage();
    }

    void assertEastHasEveryAcknowledgedMessage() throws IOException {
        List<String> acknowledged = readAcks().stream().map(Ack::id).toList();
        assertThat(readStored().of(EAST)).as("a switchover loses nothing").containsAll(acknowledged);
    }

    private void switchOver(String from, String to) throws IOException {
        operator.edit("primary: " + from, "primary: " + to);
        planAndApply(StagedPlan.Operation.SWITCHOVER);
        awaitWritesIn(to);
    }

    void failOver() throws Exception {
        succeed("checkpoint", Operator.TOPOLOGY);
        assertThat(isDuplicateIn(EAST, "before-failover")).isFalse();
        awaitWritesIn(EAST); // The mirror has that message by now.
        environment.cutLink();
        awaitWritesIn(EAST);
        environment.loseEast();

        StagedPlan plan = plan(StagedPlan.Operation.FAILOVER, "--lost", EAST);
        assertThat(plan.outlooks()).anyMatch(outlook -> outlook.outcome() == StreamOutlook.Outcome.CUT);
        operator.apply("--attest-lost", EAST, "--reason", "the test has stopped it");
        assertThat(isDuplicateIn(WEST, "before-failover"))
                .as("deduplication after a failover")
                .isTrue();
        awaitWritesIn(WEST);
        assertThat(plan(StagedPlan.Operation.CHANGE, "--lost", EAST).stages()).isEmpty();
    }

    void failBack() throws Exception {
        long failedOverAt = System.currentTimeMillis();
        environment.bringBackEast();
        CommandRun failback = planAndApply(StagedPlan.Operation.FAILBACK);
        assertThat(failback.err()).contains("ORDERS_TAIL_", "$JS.API.STREAM.UPDATE.ORDERS");
        awaitWritesIn(EAST);
        assertThat(plan(StagedPlan.Operation.CHANGE).stages()).isEmpty();

        List<Ack> acks = readAcks();
        Stored stored = readStored();
        assertThat(stored.saved()).as("the messages from after the cut").isNotEmpty();
        assertThat(Lists.concat(stored.of(EAST), stored.saved()))
                .as("every acknowledged message is in the stream or saved")
                .containsAll(acks.stream().map(Ack::id).toList());
        assertThat(stored.of(EAST))
                .filteredOn(id -> id.startsWith(MirroredClients.FOLLOWER))
                .doesNotHaveDuplicates();
        assertThat(stored.of(WEST)).as("the mirror").containsSubsequence(stored.of(EAST));
        for (String consumer : List.of(MirroredClients.DECLARED_CONSUMER, MirroredClients.UNDECLARED_CONSUMER)) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(readReceived(consumer))
                            .as("what consumer %s has received", consumer)
                            .containsAll(stored.of(EAST)));
        }
        if (environment.fences()) {
            assertThat(acks.stream()
                            .filter(ack -> ack.site().equals(EAST) && ack.millis() > failedOverAt)
                            .map(Ack::id))
                    .as("a fenced site accepts no write until it is the primary again")
                    .doesNotContainAnyElementsOf(stored.saved());
        }
    }

    /** Returns the times of more than a second for which the writer that follows the primary got no acknowledgement. */
    List<Duration> readPauses() throws IOException {
        List<Ack> acks = readAcks().stream()
                .filter(ack -> ack.writer().equals(MirroredClients.FOLLOWER))
                .toList();
        return IntStream.range(1, acks.size())
                .mapToObj(i ->
                        Duration.ofMillis(acks.get(i).millis() - acks.get(i - 1).millis()))
                .filter(pause -> pause.toSeconds() > 0)
                .toList();
    }

    /** Creates a plan at the first attempt, and checks what it is for. */
    @CanIgnoreReturnValue
    StagedPlan plan(StagedPlan.Operation expected, String... options) throws IOException {
        CommandRun run = operator.tryPlan(options);
        assertThat(run.code()).as("%s", run).isZero();
        try (InputStream in = Files.newInputStream(operator.file(Operator.PLAN))) {
            StagedPlan plan = StagedPlanCodec.read(in, 1 << 24).plan();
            assertThat(plan.operation()).as("%s", run).isEqualTo(expected);
            return plan;
        }
    }

    @CanIgnoreReturnValue
    CommandRun planAndApply(StagedPlan.Operation expected, String... options) throws IOException {
        assertThat(plan(expected, options).stages()).isNotEmpty();
        return operator.apply();
    }

    private void succeed(String... arguments) {
        CommandRun run = operator.run(arguments);
        assertThat(run.code()).as("%s", run).isZero();
    }

    /** Waits until the writer that follows the primary has had ten more messages acknowledged in a site. */
    void awaitWritesIn(String site) throws IOException {
        long wanted = countAcks(site) + 10;
        await().until(() -> countAcks(site) >= wanted);
    }

    private long countAcks(String site) throws IOException {
        return readAcks().stream()
                .filter(ack -> ack.writer().equals(MirroredClients.FOLLOWER)
                        && ack.site().equals(site))
                .count();
    }

    private List<Ack> readAcks() throws IOException {
        return readLines(WORK_FILE, "ack", 5)
                .map(fields -> new Ack(fields.get(1), fields.get(2), Long.parseLong(fields.get(3)), fields.get(4)))
                .toList();
    }

    private Set<String> readReceived(String consumer) throws IOException {
        return readLines(WORK_FILE, "got", 3)
                .filter(fields -> fields.get(1).equals(consumer))
                .map(fields -> fields.get(2))
                .collect(Collectors.toSet());
    }

    /** The fields of the lines {@code stored SITE STREAM ID}. */
    private record Stored(List<List<String>> lines) {
        List<String> of(String site) {
            return ids(fields -> fields.get(1).equals(site) && fields.get(2).equals(MirroredClients.STREAM));
        }

        List<String> saved() {
            return ids(fields -> !fields.get(2).equals(MirroredClients.STREAM));
        }

        private List<String> ids(Predicate<List<String>> isWanted) {
            return lines.stream().filter(isWanted).map(fields -> fields.get(3)).toList();
        }
    }

    /** Reads site east first, so that its mirror has those messages by the time it is read. */
    private Stored readStored() throws IOException {
        runClient("read", "stored.txt", EAST, WEST);
        return new Stored(readLines("stored.txt", "stored", 4).toList());
    }

    private boolean isDuplicateIn(String site, String id) throws IOException {
        runClient(id, "repeated.txt", site);
        return readLines("repeated.txt", "duplicate", 2)
                .anyMatch(fields -> fields.get(1).equals("true"));
    }

    private void runClient(String mode, String file, String... sites) {
        CommandRun run = operator.runWrapped(client(mode, file, sites));
        assertThat(run.code()).as("%s", run).isZero();
    }

    private List<String> client(String mode, String file, String... sites) {
        List<String> addresses = Stream.of(sites)
                .map(site -> site + "=" + String.join(",", environment.clientUrls(site)))
                .toList();
        return environment.onClientMachine(Operator.java(
                MirroredClients.class,
                Lists.concat(List.of(mode, operator.file(file).toString()), addresses)));
    }

    /** The last line may be incomplete while the clients run, so it is left out unless it has its line break. */
    private Stream<List<String>> readLines(String name, String kind, int fieldCount) throws IOException {
        Path file = operator.file(name);
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(fields -> fields.size() == fieldCount && fields.get(0).equals(kind));
    }

    @Override
    public void close() {
        if (clients != null) {
            clients.descendants().forEach(ProcessHandle::destroyForcibly);
            clients.destroyForcibly();
        }
    }
}
