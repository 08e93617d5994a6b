package io.stretchc.real;

import static io.stretchc.recovery.plan.context.Lists.concat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.snapshot.StreamState;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Keeps an {@link OrdersClient} writing, and checks what became of the messages that were acknowledged to it. */
final class OrdersWriter implements AutoCloseable {
    private static final String OUTPUT = "acknowledged.txt";

    private final Operator operator;
    private final List<String> hosts;
    private final UnaryOperator<List<String>> onClientMachine;
    private final Process process;

    /** The messages that only a lost site may have held. */
    private final Set<String> atRisk = new HashSet<>();

    OrdersWriter(Operator operator, List<String> hosts, UnaryOperator<List<String>> onClientMachine)
            throws IOException {
        this.operator = operator;
        this.hosts = hosts;
        this.onClientMachine = onClientMachine;
        this.process = operator.startWrapped(client("write"), OUTPUT);
    }

    private List<String> client(String mode) {
        return onClientMachine.apply(Operator.java(OrdersClient.class, concat(List.of(mode), hosts)));
    }

    void awaitWrites() throws IOException {
        int before = readAcknowledged().size();
        await().until(() -> readAcknowledged().size() > before + 2);
    }

    /** Waits until a server holds all messages acknowledged so far, and returns them. */
    @CanIgnoreReturnValue
    List<String> awaitReplicationTo(String server) throws IOException {
        List<String> held = readAcknowledged();
        String last = held.get(held.size() - 1);
        long sequence = Long.parseLong(last.substring(0, last.indexOf(' ')));
        await().pollInSameThread().until(() -> lastSequenceOn(server) >= sequence);
        return held;
    }

    /** Allows the loss of the messages acknowledged so far, except for those that a survivor holds. */
    void allowLossExceptOf(List<String> heldBySurvivor) throws IOException {
        atRisk.addAll(readAcknowledged());
        heldBySurvivor.forEach(atRisk::remove);
    }

    void assertNoAcknowledgedMessageIsLost() throws IOException {
        assertAcknowledgedMessagesAreIn(List.of("ORDERS"));
    }

    /** Checks that each message is in one of these streams. */
    void assertAcknowledgedMessagesAreIn(List<String> streams) throws IOException {
        List<String> expected = readAcknowledged().stream()
                .filter(line -> !atRisk.contains(line))
                .toList();
        var held = new HashSet<String>();
        for (String stream : streams) {
            CommandRun stored = operator.runWrapped(client("read=" + stream));
            assertThat(stored.code()).as("%s", stored).isZero();
            stored.out().lines().forEach(held::add);
        }
        assertThat(held).containsAll(expected);
    }

    /** Returns the times of more than a second without an acknowledgement, in order. */
    List<Duration> readPauses() throws IOException {
        return Files.readAllLines(operator.file(OUTPUT)).stream()
                .filter(line -> line.startsWith(OrdersClient.PAUSE))
                .map(line -> Duration.parse(line.substring(OrdersClient.PAUSE.length())))
                .toList();
    }

    private List<String> readAcknowledged() throws IOException {
        return Files.readAllLines(operator.file(OUTPUT)).stream()
                .filter(line -> line.matches("\\d+ \\d+-\\d+"))
                .toList();
    }

    private long lastSequenceOn(String server) throws IOException {
        return operator.observe().stream("APP", "ORDERS").orElseThrow().live().replicas().stream()
                .filter(replica -> replica.server().text().equals(server))
                .mapToLong(StreamState.Replica::lastSequence)
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
