package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.nats.client.Subscription;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A mirrored stream that has a supported setting, and what its clients can expect because of it.
 *
 * @param row the setting, by its name in the table
 * @param settings its declaration, without the name, the account and the subjects
 */
record StreamCase(String row, String settings, Behaviour behaviour) {
    private static final String LONG_WINDOW = "duplicate_window: 1h";

    static final List<StreamCase> ALL = List.of(
            new StreamCase("description", "description: Orders", StreamCase::stores),
            new StreamCase("subjects", "", StreamCase::stores),
            new StreamCase(
                    "retention",
                    "retention: interest, consumers: [{ name: worker, ack_policy: explicit }]",
                    StreamCase::keepsUntilAcknowledged),
            new StreamCase("storage", "storage: memory", StreamCase::stores),
            new StreamCase("discard", "discard: new, max_msgs: 3", StreamCase::rejectsWhenFull),
            new StreamCase(
                    "discard_new_per_subject",
                    "discard: new, discard_new_per_subject: true, max_msgs_per_subject: 1",
                    StreamCase::rejectsSecondMessageOfSubject),
            new StreamCase("max_msgs", "max_msgs: 3", use -> keepsNewest(use, "x", 3)),
            new StreamCase("max_bytes", "max_bytes: 2500", use -> keepsNewest(use, "x".repeat(1000), 2)),
            new StreamCase("max_age", "max_age: 1s", use -> expires(use)),
            new StreamCase("max_msgs_per_subject", "max_msgs_per_subject: 2", StreamCase::keepsTwoOfSubject),
            new StreamCase("max_msg_size", "max_msg_size: 40, max_msgs: 100, " + LONG_WINDOW, use -> {
                assertRejected(use.client().send(use.subject(), "x".repeat(41)));
                recognizesIds(use);
            }),
            new StreamCase("max_consumers", "max_consumers: 1", StreamCase::allowsOneConsumer),
            new StreamCase("duplicate_window", LONG_WINDOW, StreamCase::recognizesIds),
            new StreamCase("compression", "compression: s2", StreamCase::stores),
            new StreamCase("allow_direct", "allow_direct: true", StreamCase::servesDirectGets),
            new StreamCase("allow_rollup_hdrs", "allow_rollup_hdrs: true", use -> {
                stores(use);
                use.client().store(use.subject(), "sum", "Nats-Rollup", "all");
                use.awaitSubjects(List.of(use.subject()));
            }),
            new StreamCase("deny_delete", "deny_delete: true", use -> {
                stores(use);
                assertRejected(use.client().request("STREAM.MSG.DELETE." + use.stream(), "{\"seq\":1}"));
            }),
            new StreamCase("deny_purge", "deny_purge: true", use -> {
                stores(use);
                assertRejected(use.client().request("STREAM.PURGE." + use.stream(), ""));
            }),
            new StreamCase("no_ack", "no_ack: true", use -> {
                use.client().connection().publish(use.subject(), new byte[1]);
                use.awaitMessagesOnSubject(1);
            }),
            new StreamCase("republish", "republish: { src: \">\", dest: \"copies.>\" }", StreamCase::republishes),
            new StreamCase(
                    "subject_transform",
                    "subject_transform: { src: \">\", dest: \"moved.>\" }",
                    use -> storesUnder(use, "moved." + use.subject())),
            new StreamCase(
                    "republish.src",
                    "republish: { src: \"REPUBLISH_SRC.*\", dest: \"copies.REPUBLISH_SRC.{{wildcard(1)}}\" }",
                    StreamCase::republishes),
            new StreamCase("republish.dest", "republish: { dest: \"copies.>\" }", StreamCase::republishes),
            new StreamCase(
                    "republish.headers_only",
                    "republish: { dest: \"copies.>\", headers_only: true }",
                    StreamCase::republishesNoPayload),
            new StreamCase(
                    "subject_transform.src",
                    "subject_transform: { src: \"SUBJECT_TRANSFORM_SRC.*\", dest: \"moved.{{wildcard(1)}}\" }",
                    use -> storesUnder(use, "moved." + use.round())),
            new StreamCase(
                    "subject_transform.dest",
                    "subject_transform: { dest: \"moved.>\" }",
                    use -> storesUnder(use, "moved." + use.subject())),
            new StreamCase("metadata", "metadata: { team: billing }", StreamCase::stores),
            new StreamCase(
                    "consumer_limits",
                    "consumer_limits: { inactive_threshold: 1h }, consumers: [{ name: heir }]",
                    StreamCase::stores),
            new StreamCase(
                    "consumer_limits.inactive_threshold",
                    "consumer_limits: { inactive_threshold: 10s }, " + LONG_WINDOW,
                    StreamCase::recognizesIds),
            new StreamCase("allow_msg_ttl", "allow_msg_ttl: true", use -> expires(use, "Nats-TTL", "1s")),
            new StreamCase(
                    "subject_delete_marker_ttl",
                    "subject_delete_marker_ttl: 1h, max_msgs_per_subject: 1",
                    StreamCase::leavesMarker),
            new StreamCase("allow_atomic", "allow_atomic: true", StreamCase::commitsAtomicBatch),
            new StreamCase("persist_mode", "persist_mode: async", StreamCase::stores),
            new StreamCase("allow_batched", "allow_batched: true", StreamCase::commitsFastBatch));

    /** Uses the stream, and checks the result. It runs once in each primary. */
    interface Behaviour {
        void check(Use use) throws InterruptedException;
    }

    /**
     * One turn of a site as the primary.
     *
     * @param round the number of earlier turns
     */
    record Use(ApiClient client, String stream, int round) {
        String subject() {
            return subjectOf(round);
        }

        String subjectOf(int anyRound) {
            return stream + "." + anyRound;
        }

        void awaitSubjects(List<String> expected) {
            await().untilAsserted(() -> assertThat(client.subjects(stream)).isEqualTo(expected));
        }

        void awaitMessagesOnSubject(int count) {
            await().untilAsserted(() -> assertThat(client.subjects(stream))
                    .filteredOn(subject()::equals)
                    .hasSize(count));
        }
    }

    String stream() {
        return row.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /** Returns the entry in a topology. nats-server persists only a single replica asynchronously. */
    String declare(int replicas) {
        return "{ name: %s, account: APP, subjects: [\"%s.>\"], replicas: %d, %s }"
                .formatted(stream(), stream(), row.equals("persist_mode") ? 1 : replicas, settings);
    }

    private static void assertRejected(JsonNode response) {
        assertThat(response.has("error")).as("%s", response).isTrue();
    }

    private static void stores(Use use) {
        use.client().store(use.subject(), "x", "Nats-Msg-Id", use.subject());
        use.awaitMessagesOnSubject(1);
    }

    /** It uses more IDs than fit into one pull request. */
    static void recognizesIds(Use use) {
        for (int i = 0; i < 8; i++) {
            use.client().store(use.subject(), "", "Nats-Msg-Id", use.round() + "-" + i);
            JsonNode repeated =
                    use.client().send(use.subject(), "", "Nats-Msg-Id", Math.max(0, use.round() - 1) + "-" + i);
            assertThat(repeated.path("duplicate").asBoolean())
                    .as("%s", repeated)
                    .isTrue();
        }
    }

    private static void rejectsWhenFull(Use use) {
        for (int i = 0; use.round() == 0 && i < 3; i++) {
            use.client().store(use.subject(), "x", "Nats-Msg-Id", "id-" + i);
        }
        assertRejected(use.client().send(use.subject(), "x"));
    }

    private static void rejectsSecondMessageOfSubject(Use use) {
        stores(use);
        assertRejected(use.client().send(use.subjectOf(0), "x"));
    }

    private static void keepsNewest(Use use, String payload, int count) {
        for (int i = 0; i <= count; i++) {
            use.client().store(use.subject(), payload, "Nats-Msg-Id", use.round() + "-" + i);
        }
        use.awaitSubjects(Collections.nCopies(count, use.subject()));
    }

    private static void keepsTwoOfSubject(Use use) {
        for (int i = 0; i < 3; i++) {
            use.client().store(use.subject(), "x");
        }
        use.awaitMessagesOnSubject(2);
    }

    private static void expires(Use use, String... headers) {
        use.client().store(use.subject(), "x", headers);
        use.awaitSubjects(List.of());
    }

    private static void leavesMarker(Use use) {
        long sequence = use.client().store(use.subject(), "x", "Nats-TTL", "1s");
        await().untilAsserted(() -> assertThat(use.client().messages(use.stream()))
                .anyMatch(message -> message.path("seq").asLong() > sequence && !message.has("data")));
    }

    private static void allowsOneConsumer(Use use) {
        stores(use);
        JsonNode first = use.client().createConsumer(use.stream(), "first", "{\"durable_name\":\"first\"}", "create");
        assertThat(first.has("error")).as("%s", first).isFalse();
        assertRejected(use.client().createConsumer(use.stream(), "second", "{\"durable_name\":\"second\"}", "create"));
        use.client().succeed("CONSUMER.DELETE." + use.stream() + ".first", "");
    }

    private static void servesDirectGets(Use use) {
        use.client().store(use.subject(), "{\"stored\":true}");
        await().ignoreExceptions()
                .until(() -> use.client()
                        .request("DIRECT.GET." + use.stream() + "." + use.subject(), "")
                        .has("stored"));
    }

    /** The subscription must first reach the server that leads the stream. */
    private static void republishes(Use use) {
        Subscription copies = use.client().connection().subscribe("copies.>");
        await().until(() -> {
            use.client().store(use.subject(), "x");
            Message copy = copies.nextMessage(Duration.ofSeconds(1));
            return copy != null && copy.getSubject().equals("copies." + use.subject());
        });
        copies.unsubscribe();
    }

    private static void commitsAtomicBatch(Use use) {
        String id = "batch" + use.round();
        use.client()
                .connection()
                .publish(
                        use.subject(),
                        ApiClient.headersOf("Nats-Batch-Id", id, "Nats-Batch-Sequence", "1"),
                        new byte[1]);
        JsonNode ack = use.client()
                .send(use.subject(), "x", "Nats-Batch-Id", id, "Nats-Batch-Sequence", "2", "Nats-Batch-Commit", "1");
        assertThat(ack.path("count").asInt()).as("%s", ack).isEqualTo(2);
    }

    /** The reply subject has the batch, its flow, its handling of gaps, the sequence in it, and the operation. */
    private static void commitsFastBatch(Use use) {
        String inbox = use.client().connection().createInbox();
        Subscription replies = use.client().connection().subscribe(inbox + ".>");
        for (String step : List.of("1.0", "2.2")) {
            String reply = "%s.batch%d.10.fail.%s.$FI".formatted(inbox, use.round(), step);
            use.client().connection().publish(use.subject(), reply, "x".getBytes(UTF_8));
        }
        use.awaitMessagesOnSubject(2);
        replies.unsubscribe();
    }

    private static void storesUnder(Use use, String subject) {
        use.client().store(use.subject(), "x", "Nats-Msg-Id", use.subject());
        assertThat(use.client().subjects(use.stream())).endsWith(subject);
    }

    private static void republishesNoPayload(Use use) throws InterruptedException {
        Subscription copies = use.client().connection().subscribe("copies." + use.subject());
        Message copy = await().until(
                        () -> {
                            use.client().store(use.subject(), "x");
                            return Optional.ofNullable(copies.nextMessage(Duration.ofSeconds(1)));
                        },
                        Optional::isPresent)
                .orElseThrow();
        assertThat(copy.getData()).isEmpty();
        copies.unsubscribe();
    }

    /** Each turn finishes the message of the previous one, and leaves one. */
    private static void keepsUntilAcknowledged(Use use) throws InterruptedException {
        use.client().store(use.subject(), "x");
        if (use.round() > 0) {
            Message earlier = ApiClient.next(use.client().pull(use.stream(), "worker", "1"));
            assertThat(earlier.getSubject()).isEqualTo(use.subjectOf(use.round() - 1));
            earlier.ack();
        }
        use.awaitSubjects(List.of(use.subject()));
    }
}
