package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Seeded applications that create, change and delete streams of their own, and a worker that takes jobs from an interest
 * stream. They work between the operations on mirrored clusters, and remember what their calls imply.
 */
final class UndeclaredWork {
    static final String JOBS = "{ name: TASKS, account: APP, subjects: [tasks], retention: interest, replicas: %d,"
            + " consumers: [{ name: worker, ack_policy: explicit, ack_wait: 1s }] }";

    private final Random random;
    private final int replicas;
    private Expected expected = new Expected(new TreeMap<>(), new TreeSet<>());
    private Expected atCheckpoint = expected.copy();
    private Expected atLoss = expected.copy();
    private Set<String> unmirroredJobs = Set.of();
    private int count;

    private record Own(String config, List<String> payloads) {}

    private record Expected(SortedMap<String, Own> streams, SortedSet<String> pendingJobs) {
        Expected copy() {
            var copies = new TreeMap<>(streams);
            copies.replaceAll((name, own) -> new Own(own.config(), new ArrayList<>(own.payloads())));
            return new Expected(copies, new TreeSet<>(pendingJobs));
        }
    }

    UndeclaredWork(long seed, int replicas) {
        this.random = new Random(seed);
        this.replicas = replicas;
    }

    /** Every round has a creation and finishes jobs out of order. The seed chooses the other calls. */
    void work(ApiClient primary) throws InterruptedException {
        create(primary, "OWN_" + count++);
        for (int call = 0; call < 4; call++) {
            List<String> names = List.copyOf(expected.streams().keySet());
            String name = names.get(random.nextInt(names.size()));
            switch (random.nextInt(4)) {
                case 0 -> {
                    if (names.size() > 1) {
                        delete(primary, name);
                    }
                }
                case 1 -> {
                    delete(primary, name);
                    create(primary, name);
                }
                case 2 -> {
                    String config = configOf(name);
                    primary.succeed("STREAM.UPDATE." + name, config);
                    expected.streams().put(name, new Own(config, payloadsOf(name)));
                }
                default -> publish(primary, name);
            }
        }
        workOnJobs(primary);
    }

    /** Each has higher limits than the one before. */
    private String configOf(String name) {
        int number = count++;
        return """
                {"name":"%s","subjects":["own.%1$s.>"],"num_replicas":%d,"description":"version %d","max_msgs":%d,\
                "max_age":%d,"deny_purge":%b,"metadata":{"team":"t%3$d"}}""".formatted(
                        name,
                        replicas,
                        number,
                        1000 + number,
                        Duration.ofHours(1 + number).toNanos(),
                        name.hashCode() % 2 == 0);
    }

    private void create(ApiClient primary, String name) {
        String config = configOf(name);
        primary.succeed("STREAM.CREATE." + name, config);
        expected.streams().put(name, new Own(config, new ArrayList<>()));
        publish(primary, name);
    }

    private List<String> payloadsOf(String name) {
        return Objects.requireNonNull(expected.streams().get(name)).payloads();
    }

    private void delete(ApiClient primary, String name) {
        primary.succeed("STREAM.DELETE." + name, "");
        expected.streams().remove(name);
    }

    private void publish(ApiClient primary, String name) {
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            String payload = "message " + count++;
            primary.store("own." + name + ".x", payload);
            payloadsOf(name).add(payload);
        }
    }

    private void workOnJobs(ApiClient primary) throws InterruptedException {
        for (int left = 6; left > 0; left--) {
            String job = "job " + count++;
            primary.store("tasks", job);
            expected.pendingJobs().add(job);
        }
        List<Message> jobs = receiveJobs(primary);
        for (Message job : jobs.subList(1, jobs.size())) {
            if (random.nextBoolean()) {
                primary.connection().request(job.getReplyTo(), new byte[0], ApiClient.TIMEOUT);
                expected.pendingJobs().remove(payloadOf(job));
            }
        }
    }

    /** Returns each job that the worker can get, and acknowledges none. */
    private static List<Message> receiveJobs(ApiClient primary) throws InterruptedException {
        var jobs = new TreeMap<Long, Message>();
        JsonNode worker = primary.consumer("TASKS", "worker");
        long total = worker.path("num_pending").asLong()
                + worker.path("num_ack_pending").asLong();
        while (jobs.size() < total) {
            Message job = ApiClient.next(primary.pull("TASKS", "worker", "1"));
            jobs.put(job.metaData().streamSequence(), job);
        }
        return List.copyOf(jobs.values());
    }

    private static String payloadOf(Message job) {
        return new String(job.getData(), UTF_8);
    }

    void recordCheckpoint() {
        atCheckpoint = expected.copy();
    }

    /** The streams are the same, their start-up code works, and the worker gets exactly the pending jobs. */
    void check(ApiClient primary, String operation) throws InterruptedException {
        assertThat(listStreams(primary))
                .as("streams after %s", operation)
                .containsExactlyInAnyOrderElementsOf(expected.streams().keySet());
        expected.streams().forEach((name, own) -> {
            primary.succeed("STREAM.CREATE." + name, own.config());
            assertThat(readPayloads(primary, name))
                    .as("%s after %s", name, operation)
                    .isEqualTo(own.payloads());
        });
        assertThat(receiveJobs(primary).stream().map(UndeclaredWork::payloadOf))
                .as("jobs after %s", operation)
                .containsExactlyInAnyOrderElementsOf(expected.pendingJobs());
    }

    /** Checks that a failover has kept what the last checkpoint saw, and continues from what the new primary has. */
    void checkFailover(ApiClient primary) throws InterruptedException {
        assertThat(listStreams(primary))
                .containsExactlyInAnyOrderElementsOf(atCheckpoint.streams().keySet());
        atLoss = expected;
        expected = atCheckpoint.copy();
        expected.streams().replaceAll((name, own) -> {
            List<String> payloads = readPayloads(primary, name);
            assertThat(payloads).as(name).containsAll(own.payloads());
            return new Own(own.config(), new ArrayList<>(payloads));
        });

        List<String> jobs =
                receiveJobs(primary).stream().map(UndeclaredWork::payloadOf).toList();
        assertThat(jobs).containsAll(expected.pendingJobs());
        expected.pendingJobs().addAll(jobs);
        unmirroredJobs =
                atLoss.pendingJobs().stream().filter(job -> !jobs.contains(job)).collect(Collectors.toSet());
    }

    /** Runs the start-up code for the streams that only the lost primary had, so that their messages can be replayed. */
    void recreateLostStreams(ApiClient primary) {
        atLoss.streams().forEach((name, own) -> {
            if (!expected.streams().containsKey(name)) {
                primary.succeed("STREAM.CREATE." + name, own.config());
                boolean wasMirrored = atCheckpoint.streams().containsKey(name);
                expected.streams().put(name, new Own(own.config(), wasMirrored ? List.of() : own.payloads()));
            }
        });
    }

    /** Checks that a replay has brought back the jobs that were pending in the lost primary, and has taken nothing. */
    void checkReplay(ApiClient primary) throws InterruptedException {
        assertThat(receiveJobs(primary).stream().map(UndeclaredWork::payloadOf))
                .containsAll(expected.pendingJobs())
                .containsAll(unmirroredJobs)
                .doesNotHaveDuplicates();
        expected.streams()
                .forEach((name, own) -> assertThat(readPayloads(primary, name))
                        .as(name)
                        .containsAll(own.payloads())
                        .doesNotHaveDuplicates());
    }

    private static List<String> listStreams(ApiClient primary) {
        return JsonText.texts(primary.succeed("STREAM.NAMES", "").path("streams")).stream()
                .filter(name -> name.matches("OWN_[0-9]+"))
                .toList();
    }

    private static List<String> readPayloads(ApiClient primary, String stream) {
        return primary.messages(stream).stream()
                .map(message -> new String(
                        Base64.getDecoder().decode(message.path("data").asText()), UTF_8))
                .toList();
    }
}
