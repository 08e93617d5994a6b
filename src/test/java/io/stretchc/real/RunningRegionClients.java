package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.lab.load.CheckedStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the {@link RegionClients}, gives them commands, and reads what they record. */
final class RunningRegionClients implements AutoCloseable {
    private static final String WORK_FILE = "clients.txt";
    private static final String LOG_FILE = "clients.log";

    private final Operator operator;
    private final Process process;
    private int commands;

    /** A message that a stream has acknowledged to the writer of a topic in a region. */
    record Ack(String topic, String region, String stream, Instant at, String id) {}

    /** The answer to a command. */
    record Answer(List<String> problems, List<String> stored) {}

    RunningRegionClients(SuperClusterSequence.Environment environment, List<CheckedStream> streams) throws IOException {
        this.operator = environment.operator();
        var arguments = new ArrayList<>(List.of(
                operator.file(WORK_FILE).toString(),
                streams.stream().map(CheckedStream::name).collect(Collectors.joining(","))));
        for (String region : SuperClusterSequence.REGIONS) {
            arguments.add(region + "=" + String.join(",", environment.clientUrls(region)));
        }
        this.process = operator.startWrapped(
                environment.onClientMachine(Operator.java(RegionClients.class, arguments)), LOG_FILE);
    }

    /** Sends a command with its arguments, and waits for the answer. */
    Answer ask(String command) throws IOException {
        String number = Integer.toString(++commands);
        process.getOutputStream().write((number + " " + command + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(250))
                .until(() -> !process.isAlive() || readLines("done ").anyMatch(number::equals));
        assertThat(process.isAlive())
                .as(Files.readString(operator.file(LOG_FILE)))
                .isTrue();
        return new Answer(
                readLines("problem " + number + " ").toList(),
                readLines("stored " + number + " ").toList());
    }

    List<Ack> readAcks(Predicate<Ack> isWanted) throws IOException {
        return readLines("ack ")
                .map(line -> line.split(" ", -1))
                .map(fields -> new Ack(
                        fields[0], fields[1], fields[2], Instant.ofEpochMilli(Long.parseLong(fields[3])), fields[4]))
                .filter(isWanted)
                .toList();
    }

    /** Returns the IDs of the messages that a consumer has received, once for each delivery. */
    List<String> readReceived(String consumer) throws IOException {
        return readLines("got " + consumer + " ").toList();
    }

    /** Returns what follows a prefix. The last line may be incomplete, so it is left out unless it has its line break. */
    private Stream<String> readLines(String prefix) throws IOException {
        Path file = operator.file(WORK_FILE);
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
