package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A declared stream that an edit may change, and a {@link LedgerApplication} that uses it meanwhile. It has a history with a
 * deleted message, of which the consumer {@code reader} has read some.
 */
record EditedStream(Form before, Form after) {
    private static final int HISTORY = 24;
    private static final int READ = 4;
    private static final int DELETED = 10;

    /** What the topology declares. The stream also has the subjects that begin with its first name. */
    record Form(String account, String name, String storage, String retention, List<String> subjects) {
        static Form named(String name) {
            return new Form("APP", name, "file", "limits", List.of());
        }

        Form inMemory() {
            return new Form(account, name, "memory", retention, subjects);
        }

        Form asWorkQueue() {
            return new Form(account, name, storage, "workqueue", subjects);
        }

        Form with(String subject) {
            return new Form(account, name, storage, retention, List.of(subject));
        }

        Form in(String otherAccount) {
            return new Form(otherAccount, name, storage, retention, subjects);
        }

        boolean keepsMessages() {
            return retention.equals("limits");
        }
    }

    String declare(Form form) {
        boolean isRenamed =
                !form.name().equals(before.name()) || !form.account().equals(before.account());
        return "{ name: %s, account: %s, replicas: 3, subjects: %s, storage: %s, retention: %s%s }"
                .formatted(
                        form.name(),
                        form.account(),
                        subjectsOf(form),
                        form.storage(),
                        form.retention(),
                        isRenamed ? ", renamed_from: " + before.account() + "/" + before.name() : "");
    }

    private String subjectsOf(Form form) {
        return Stream.concat(Stream.of(before.name() + ".*"), form.subjects().stream())
                .collect(Collectors.joining("\",\"", "[\"", "\"]"));
    }

    /** Creates the stream with a history of messages of this size, and starts its application. */
    Use start(OnePlanCluster cluster, int messageBytes) throws InterruptedException {
        String name = before.name();
        ApiClient client = cluster.clientOf(before.account());
        String config = """
                {"name":"%s","subjects":%s,"num_replicas":3,"storage":"%s","retention":"%s","duplicate_window":%s}""".formatted(
                        name,
                        subjectsOf(before),
                        before.storage(),
                        before.retention(),
                        duplicateWindow().toNanos());
        await().until(() -> cluster.servers.api("STREAM.CREATE." + name, config).has("created"));
        // A repeated creation succeeds before the first election has ended (2.12.15).
        await().until(() -> !cluster.servers
                .api("STREAM.INFO." + name, "")
                .at("/cluster/leader")
                .asText()
                .isEmpty());
        createConsumer(client, "reader", "old");
        createConsumer(client, "worker", "new");
        for (int number = 1; number <= HISTORY; number++) {
            client.store(name + ".old", "x".repeat(messageBytes), "Nats-Msg-Id", "old" + number);
        }
        client.succeed("STREAM.MSG.DELETE." + name, "{\"seq\":" + DELETED + ",\"no_erase\":true}");
        List<JsonNode> history = client.messages(name);
        for (int number = 1; number <= READ; number++) {
            assertThat(takeNext(client, name)).isEqualTo(number);
        }
        var application = new LedgerApplication(
                Stream.of(before.account(), after.account())
                        .distinct()
                        .map(account -> cluster.clientOf(account).connection())
                        .toList(),
                name + ".new",
                Stream.of(name, after.name()).distinct().toList());
        boolean keepsAll = before.keepsMessages() && after.keepsMessages();
        return new Use(cluster, this, keepsAll ? history : history.subList(READ, history.size()), application);
    }

    /** The replacement of a work queue waits until the IDs of its removed messages have expired. */
    private Duration duplicateWindow() {
        return before.keepsMessages() ? Duration.ofHours(1) : Duration.ofSeconds(10);
    }

    /** With one message in flight, a redelivery after a restart does not change the order. */
    private void createConsumer(ApiClient client, String consumer, String subject) {
        String config = """
                {"durable_name":"%s","ack_policy":"explicit","filter_subject":"%s.%s","max_ack_pending":1,"ack_wait":%s}""".formatted(
                        consumer, before.name(), subject, Duration.ofSeconds(3).toNanos());
        await().until(() ->
                client.createConsumer(before.name(), consumer, config, "create").has("created"));
    }

    private static long takeNext(ApiClient client, String stream) throws InterruptedException {
        Message message = ApiClient.next(client.pull(stream, "reader", "{\"batch\":1}"));
        client.connection().request(message.getReplyTo(), "+ACK".getBytes(UTF_8), ApiClient.TIMEOUT);
        return message.metaData().streamSequence();
    }

    /**
     * The running application.
     *
     * @param history the old messages that the stream must keep
     */
    record Use(OnePlanCluster cluster, EditedStream stream, List<JsonNode> history, LedgerApplication application)
            implements OnePlanApplications.Use {
        @Override
        public void awaitTraffic() {
            application.awaitTraffic();
        }

        @Override
        public void close() {
            application.close();
        }

        @Override
        public void assertKept() throws InterruptedException {
            Form form = stream.after();
            ApiClient client = cluster.clientOf(form.account());
            application.assertWorkedOffInOrder();

            JsonNode config = client.succeed("STREAM.INFO." + form.name(), "").path("config");
            assertThat(config.path("storage").asText()).isEqualTo(form.storage());
            assertThat(config.path("retention").asText()).isEqualTo(form.retention());
            if (form.keepsMessages()) {
                assertStored(client.messages(form.name()));
            } else {
                await().untilAsserted(
                                () -> assertThat(client.messages(form.name())).isEqualTo(history));
            }
            assertThat(takeNext(client, form.name()))
                    .as("position of the reader")
                    .isEqualTo(READ + 1);
            if (stream.before().keepsMessages()) {
                assertThat(client.send(stream.before().name() + ".old", "again", "Nats-Msg-Id", "old" + HISTORY)
                                .path("duplicate")
                                .asBoolean())
                        .as("duplicate in %s", form.name())
                        .isTrue();
            }
            for (String subject : form.subjects()) {
                assertThat(client.send(subject, "").path("stream").asText()).isEqualTo(form.name());
            }
        }

        /** A former work queue has deleted the messages that were worked off until its replacement. */
        private void assertStored(List<JsonNode> messages) {
            assertThat(IntStream.range(0, history.size())
                            .filter(index -> !history.get(index).equals(messages.get(index))))
                    .as("old messages of %s that differ", stream.after().name())
                    .isEmpty();
            Map<String, Long> later = messages.stream()
                    .skip(history.size())
                    .collect(Collectors.toMap(
                            message -> new String(
                                    Base64.getDecoder()
                                            .decode(message.path("data").asText()),
                                    UTF_8),
                            message -> message.path("seq").asLong()));
            long first = stream.before().keepsMessages()
                    ? 0
                    : messages.get(history.size()).path("seq").asLong();
            assertThat(later)
                    .isEqualTo(application.acknowledged().entrySet().stream()
                            .filter(entry -> entry.getValue() >= first)
                            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        }
    }
}
