package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Message;
import io.nats.client.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A consumer of the stream {@code EVENTS} that has a supported setting, and what its clients can expect because of it.
 *
 * @param row the setting, by its name in the table. It is also the name of the consumer
 * @param receives selects the events that the consumer gets
 */
record ConsumerCase(String row, String settings, Predicate<Event> receives, Behaviour behaviour) {
    static final String STREAM = "EVENTS";

    private static final String PINNED = "priority_groups: [all], priority_policy: pinned_client";
    private static final int CONFLICT = 409;

    static final List<ConsumerCase> ALL = List.of(
            of("durable_name", "", Reader::drain),
            of("description", "description: Billing", Reader::drain),
            new ConsumerCase("filter_subject", "filter_subject: events.a", event -> event.isOn("a"), Reader::drain),
            new ConsumerCase(
                    "filter_subjects",
                    "filter_subjects: [events.b, events.c]",
                    event -> !event.isOn("a"),
                    Reader::drain),
            of("deliver_policy", "deliver_policy: all", Reader::drain),
            new ConsumerCase(
                    "opt_start_seq",
                    "deliver_policy: by_start_sequence, opt_start_seq: 2",
                    event -> event.sequence() >= 2,
                    Reader::drain),
            of(
                    "opt_start_time",
                    "deliver_policy: by_start_time, opt_start_time: \"2020-01-01T00:00:00Z\"",
                    Reader::drain),
            of("ack_policy", "ack_policy: all", Reader::drain),
            of("ack_wait", "ack_wait: 500ms", ConsumerCase::redelivers),
            of("max_deliver", "max_deliver: 2", ConsumerCase::givesUp),
            of("backoff", "backoff: [500ms, 1s]", ConsumerCase::redelivers),
            of("max_ack_pending", "max_ack_pending: 1", ConsumerCase::deliversOneAtATime),
            of("replay_policy", "replay_policy: original", Reader::drain),
            of("sample_freq", "sample_freq: \"100\"", ConsumerCase::samples),
            of(
                    "headers_only",
                    "headers_only: true",
                    reader -> assertThat(reader.drain()).allMatch(message -> message.getData().length == 0)),
            of("max_waiting", "max_waiting: 1", Reader::drain),
            of("max_batch", "max_batch: 3", reader -> rejects(reader, "{\"batch\":4}", CONFLICT)),
            of(
                    "max_expires",
                    "max_expires: 1m",
                    reader -> rejects(reader, "{\"batch\":1,\"expires\":61000000000}", CONFLICT)),
            of("max_bytes", "max_bytes: 1000", reader -> rejects(reader, "{\"batch\":1,\"max_bytes\":1001}", CONFLICT)),
            of("deliver_subject", "deliver_subject: push.plain, ack_policy: none", Reader::drain),
            of("deliver_group", "deliver_subject: push.group, deliver_group: workers", Reader::drain),
            of("rate_limit_bps", "deliver_subject: push.slow, rate_limit_bps: 100000", Reader::drain),
            of("idle_heartbeat", "deliver_subject: push.heartbeat, idle_heartbeat: 200ms", Reader::drain),
            of("flow_control", "deliver_subject: push.flow, idle_heartbeat: 200ms, flow_control: true", Reader::drain),
            of("inactive_threshold", "inactive_threshold: 1h", Reader::drain),
            of("num_replicas", "num_replicas: 1", reader -> {
                assertThat(reader.info().path("cluster").path("replicas")).isEmpty();
                reader.drain();
            }),
            of("mem_storage", "mem_storage: true", Reader::drain),
            of("metadata", "metadata: { team: billing }, inactive_threshold: 2h", Reader::drain),
            of("pause_until", "pause_until: \"2100-01-01T00:00:00Z\"", reader -> {
                assertThat(reader.info().path("paused").asBoolean()).isTrue();
                assertThat(reader.info().path("num_pending").asLong())
                        .isEqualTo(
                                reader.client().state(STREAM).path("messages").asLong());
            }),
            of(
                    "priority_groups",
                    "priority_groups: [all], priority_policy: overflow",
                    reader -> rejects(reader, "{\"batch\":1}", 400)),
            of("priority_policy", PINNED, ConsumerCase::pins),
            of("priority_timeout", PINNED + ", priority_timeout: 10m", ConsumerCase::pins));

    /** A message in the stream. */
    record Event(long sequence, String subject) {
        boolean isOn(String token) {
            return subject.equals("events." + token);
        }
    }

    /** Processes the events that the consumer has left, and checks how they arrive. It runs once in each primary. */
    interface Behaviour {
        void check(Reader reader) throws InterruptedException;
    }

    private static ConsumerCase of(String row, String settings, Behaviour behaviour) {
        return new ConsumerCase(row, settings, event -> true, behaviour);
    }

    /** Returns the entry of the stream in a topology, with all consumers. */
    static String declareStream(int replicas) {
        return "{ name: %s, account: APP, subjects: [\"events.>\"], replicas: %d, consumers: [%s] }"
                .formatted(
                        STREAM,
                        replicas,
                        ALL.stream()
                                .map(consumer -> "{ name: %s, %s }".formatted(consumer.row, consumer.settings))
                                .collect(Collectors.joining(", ")));
    }

    void check(ApiClient client, List<Event> unprocessed) throws InterruptedException {
        behaviour.check(new Reader(
                client,
                row,
                unprocessed.stream().filter(receives).map(Event::sequence).toList()));
    }

    /**
     * A client of one consumer.
     *
     * @param expected the sequences that it has not processed yet
     */
    record Reader(ApiClient client, String name, List<Long> expected) {

        JsonNode info() {
            return client.consumer(STREAM, name);
        }

        /** Receives and acknowledges the expected messages. No other may arrive, and none may be left. */
        @CanIgnoreReturnValue
        List<Message> drain() throws InterruptedException {
            JsonNode config = info().path("config");
            var left = new TreeSet<>(expected);
            var received = new ArrayList<Message>();
            while (!left.isEmpty()) {
                Subscription subscription = open(config, left.size());
                for (int i = left.size(); i > 0; i--) {
                    Message message = nextDelivery(subscription);
                    if (!config.path("ack_policy").asText().equals("none")) {
                        client.send(message.getReplyTo(), "+ACK");
                    }
                    left.remove(message.metaData().streamSequence());
                    received.add(message);
                }
                subscription.unsubscribe();
            }
            awaitIdle();
            return received;
        }

        /** Receives messages without acknowledging them. */
        List<Message> take(int count) throws InterruptedException {
            Subscription subscription = open(info().path("config"), count);
            var messages = new ArrayList<Message>();
            while (messages.size() < count) {
                messages.add(nextDelivery(subscription));
            }
            subscription.unsubscribe();
            return messages;
        }

        private Subscription open(JsonNode config, int count) {
            String subject = config.path("deliver_subject").asText();
            if (subject.isEmpty()) {
                String group = config.has("priority_groups") ? ",\"group\":\"all\"" : "";
                return client.pull(STREAM, name, "{\"batch\":" + count + group + "}");
            }
            return config.has("deliver_group")
                    ? client.connection()
                            .subscribe(subject, config.path("deliver_group").asText())
                    : client.connection().subscribe(subject);
        }

        private Message nextDelivery(Subscription subscription) throws InterruptedException {
            Message message = ApiClient.next(subscription);
            while (message.isStatusMessage() && message.getStatus().isHeartbeat()) {
                message = ApiClient.next(subscription);
            }
            assertThat(message.isStatusMessage()).as("%s", message).isFalse();
            assertThat(message.metaData().streamSequence()).isIn(expected);
            return message;
        }

        void awaitIdle() {
            await().untilAsserted(() -> {
                JsonNode info = info();
                assertThat(Stream.of("num_pending", "num_ack_pending", "push_bound"))
                        .as("%s", info)
                        .noneMatch(field -> info.path(field).asBoolean());
            });
        }
    }

    private static void redelivers(Reader reader) throws InterruptedException {
        assertThat(reader.take(1)).allMatch(message -> message.metaData().deliveredCount() == 1);
        assertThat(reader.drain()).anyMatch(message -> message.metaData().deliveredCount() > 1);
    }

    private static void givesUp(Reader reader) throws InterruptedException {
        for (int delivery = 0; delivery < 2; delivery++) {
            reader.take(reader.expected().size())
                    .forEach(message -> reader.client().send(message.getReplyTo(), "-NAK"));
        }
        Subscription rest = reader.client().pull(STREAM, reader.name(), "{\"batch\":1,\"expires\":100000000}");
        assertThat(ApiClient.next(rest).isStatusMessage()).isTrue();
        reader.awaitIdle();
    }

    private static void deliversOneAtATime(Reader reader) throws InterruptedException {
        Message first = reader.take(1).get(0);
        Subscription second = reader.client().pull(STREAM, reader.name(), "{\"batch\":1,\"expires\":100000000}");
        assertThat(ApiClient.next(second).isStatusMessage()).isTrue();
        reader.client().send(first.getReplyTo(), "-NAK");
        reader.drain();
    }

    private static void samples(Reader reader) throws InterruptedException {
        Subscription samples =
                reader.client().connection().subscribe("$JS.EVENT.METRIC.CONSUMER.ACK." + STREAM + "." + reader.name());
        reader.drain();
        assertThat(ApiClient.next(samples).getData()).isNotEmpty();
        samples.unsubscribe();
    }

    private static void rejects(Reader reader, String request, int status) throws InterruptedException {
        Message response = ApiClient.next(reader.client().pull(STREAM, reader.name(), request));
        assertThat(response.getStatus().getCode()).isEqualTo(status);
        reader.drain();
    }

    private static void pins(Reader reader) throws InterruptedException {
        assertThat(reader.drain()).allMatch(message -> message.getHeaders().containsKey("Nats-Pin-Id"));
    }
}
