package io.stretchc.real;

import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.real.FlowClient.Stored;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A stream with one consumer, which is partly through its messages at each change. */
final class RandomConsumer implements RandomFlow {
    private static final String CONSUMER = "worker";

    private final String name;
    private final FlowClient client;
    private final Random random;
    private final String retention;
    private final int replicas;

    /** Where a plan refuses to update the filter, the consumer is recreated with it. */
    private final boolean isFilterFixed;

    private final Set<Long> delivered = new HashSet<>();

    /** The messages that the consumer should receive after the change. */
    private final Set<Long> due = new HashSet<>();

    private Optional<Message> unacknowledged = Optional.empty();
    private List<String> subjects;
    private String start = "deliver_policy: all";
    private long firstSequence = 1;
    private int maxWaiting = 100;
    private int maxDeliver = 100;
    private boolean isPresent = true;

    RandomConsumer(String name, FlowClient client, Random random, ServerVersion version) {
        this.name = name;
        this.client = client;
        this.random = random;
        retention = RandomFlow.pick(List.of("limits", "limits", "interest", "workqueue", "workqueue"), random);
        replicas = RandomFlow.pick(List.of(1, 3), random);
        isFilterFixed = retention.equals("interest")
                && replicas > 1
                && ServerFact.FILTER_UPDATE_SKIPS_FOLLOWERS.isTrueFor(version);
        subjects = RandomFlow.pickSubjects(name, random);
    }

    @Override
    public String toYaml() {
        String consumer =
                "{ name: %s, state: %s, filter_subjects: %s, %s, max_waiting: %s, max_deliver: %s, ack_wait: 1h }"
                        .formatted(CONSUMER, isPresent ? "present" : "absent", subjects, start, maxWaiting, maxDeliver);
        return "{ name: %1$s, account: APP, subjects: ['%1$s.*'], retention: %2$s, replicas: %3$s, consumers: [%4$s] }"
                .formatted(name, retention, replicas, consumer);
    }

    @Override
    public void useAndChange() throws Exception {
        long last = 0;
        due.clear();
        for (int left = 4 + random.nextInt(8); left > 0; left--) {
            String subject = name + "." + RandomFlow.pick(TOKENS, random);
            last = client.publish(subject);
            if (subjects.contains(subject)) {
                due.add(last);
            }
        }
        if (!isPresent) {
            isPresent = true;
            return;
        }
        await(name)
                .pollDelay(Duration.ZERO)
                .until(() -> client.cluster()
                                .consumerInfo(name, CONSUMER)
                                .path("num_pending")
                                .asInt()
                        >= due.size());
        delivered.addAll(client.consume(name, CONSUMER, random.nextInt(6)));
        due.removeAll(delivered);
        unacknowledged = random.nextInt(3) == 0 && maxDeliver > 1 ? client.fetch(name, CONSUMER) : Optional.empty();
        change(last);
    }

    private void change(long last) throws IOException, JetStreamApiException {
        switch (random.nextInt(7)) {
            case 0 -> maxDeliver = maxDeliver == 1 ? 100 : 1;
            case 1 -> recreate(last);
            case 2 -> {
                isPresent = !retention.equals("workqueue");
                subjects = RandomFlow.pickSubjects(name, random);
                recreate(last);
            }
            default -> {
                List<String> before = subjects;
                subjects = RandomFlow.pickSubjects(name, random);
                client.read(name).stream()
                        .filter(message -> message.sequence() >= firstSequence
                                && subjects.contains(message.subject())
                                && !before.contains(message.subject()))
                        .forEach(message -> due.add(message.sequence()));
                if (isFilterFixed) {
                    recreate(last);
                }
            }
        }
    }

    private void recreate(long last) throws IOException, JetStreamApiException {
        maxWaiting++;
        unacknowledged = Optional.empty();
        if (!retention.equals("limits")) {
            return;
        }
        Stored first = RandomFlow.pick(client.read(name), random);
        switch (random.nextInt(4)) {
            case 0 -> startAt("all", 1);
            case 1 -> startAt("by_start_sequence, opt_start_seq: " + first.sequence(), first.sequence());
            case 2 -> startAt("by_start_time, opt_start_time: '" + first.time() + "'", first.sequence());
            default -> startAt(RandomFlow.pick(List.of("new", "last", "last_per_subject"), random), last + 1);
        }
    }

    private void startAt(String policy, long sequence) {
        start = "deliver_policy: " + policy;
        firstSequence = sequence;
    }

    @Override
    public List<Result> observe() throws Exception {
        var arrived = new ArrayList<Long>();
        Optional<Message> next =
                unacknowledged.isPresent() ? client.rejectAndFetch(unacknowledged.get()) : Optional.empty();
        if (next.isPresent()) {
            next.get().ackSync(FlowClient.TIMEOUT);
            arrived.add(next.get().metaData().streamSequence());
        }
        if (isPresent) {
            arrived.addAll(client.consume(name, CONSUMER, Integer.MAX_VALUE));
        }
        long repeated = arrived.stream()
                .filter(delivered::contains)
                .filter(sequence -> !due.contains(sequence))
                .count();
        delivered.addAll(arrived);
        arrived.forEach(due::remove);
        return List.of(new Result(name, null, due.size(), 0, repeated));
    }
}
