package io.stretchc.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.stretchc.cli.Main;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Starts {@code apply}, and kills it at one of its changes: the reload of a server, a request that changes a stream, or a restart,
 * when the server has stopped listening. A change that an earlier run has reached does not count again.
 */
final class KilledApply {
    private static final String JOURNALS = Operator.PLAN + ".journal*";

    private static final int KILLED = 137;

    /** A replacement creates, parks, promotes and deletes a stream. */
    private static final int CHANGES_PER_REPLACEMENT = 4;

    private final OnePlanCluster cluster;
    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    KilledApply(OnePlanCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns how many changes the plan makes at least. */
    int countChanges() throws IOException {
        Path file = cluster.servers.file(Operator.PLAN);
        long steps = PlanFiles.readStages(file).stream()
                .flatMap(plan -> plan.steps().stream())
                .filter(step -> isAboutServer(step.id().text())
                        || step.action().is(Trait.CREATES_STREAM)
                        || !step.action().settingChanges().isEmpty())
                .count();
        return (int) steps + CHANGES_PER_REPLACEMENT * PlanFiles.countReplacements(file);
    }

    private static boolean isAboutServer(String step) {
        return step.matches("(configure|restart|upgrade|unflag)-.*");
    }

    /** Returns false if {@code apply} has succeeded before it made that many further changes. */
    boolean tryToKillAfter(int changes) throws IOException, InterruptedException {
        int limit = reached.size() + changes;
        Connection connection = cluster.clientOf("APP").connection();
        Dispatcher watcher = connection.createDispatcher(
                request -> reached.add(request.getSubject() + Arrays.hashCode(request.getData())));
        Stream.of("CREATE", "UPDATE", "DELETE").forEach(verb -> watcher.subscribe("$JS.API.STREAM." + verb + ".*"));
        Process apply = cluster.servers.start(Main.class, cluster.servers.applyArguments(), "killed.log");
        try {
            await().forever().pollInterval(Duration.ofMillis(50)).until(() -> {
                readJournals();
                return !apply.isAlive() || reached.size() >= limit;
            });
        } finally {
            apply.destroyForcibly().waitFor();
            connection.closeDispatcher(watcher);
        }
        String output = Files.readString(cluster.servers.file("killed.log"));
        cluster.servers.appendToTranscript(List.of("apply"), new CommandRun(apply.exitValue(), output, ""));
        assertThat(apply.exitValue()).as(output).isIn(0, KILLED);
        return apply.exitValue() == KILLED;
    }

    private void readJournals() throws IOException {
        try (var journals = Files.newDirectoryStream(cluster.servers.file(""), JOURNALS + ".stage-*")) {
            for (Path journal : journals) {
                readJournal(journal, journal.getFileName().toString().replaceAll(".*(stage-\\d+).*", "$1"));
            }
            readJournal(cluster.servers.file(Operator.PLAN + ".journal.jsonl"), "");
        } catch (NoSuchFileException e) {
            // That of a stage is renamed when it ends, and the first has yet to be created.
        }
    }

    private void readJournal(Path journal, String stage) throws IOException {
        for (String line : Files.readAllLines(journal, ISO_8859_1)) {
            JsonNode entry = JsonText.parseOrMissing(line);
            String step = entry.path("step").asText();
            String event = entry.path("event").asText();
            if (isAboutServer(step)
                    && !reached.contains(stage + step)
                    && (event.equals("done") || (event.equals("call") && !cluster.doAllListen()))) {
                reached.add(stage + step);
            }
        }
    }

    /** Leaves what another runner of a pipeline has: the plan, and the files that it has compiled. */
    void loseJournals() throws IOException {
        try (var journals = Files.newDirectoryStream(cluster.servers.file(""), JOURNALS)) {
            for (Path journal : journals) {
                Files.delete(journal);
            }
        }
        cluster.servers.compile();
    }
}
