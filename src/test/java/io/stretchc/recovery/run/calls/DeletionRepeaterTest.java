package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.ClientDeletion.Purge;
import io.stretchc.cluster.served.ClientDeletion.Single;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The leader has the sequences 1 on {@code a}, 7 on {@code b} and 9 on {@code c}, and its last sequence is 10. */
final class DeletionRepeaterTest {
    private static final Map<Long, String> STORED = new TreeMap<>(Map.of(1L, "a", 7L, "b", 9L, "c"));
    private static final String CREATED = "2026-01-01T00:00:00Z";
    private static final long NO_LIMIT = Long.MAX_VALUE;

    @Test
    void aPurgeEndsBeforeTheFirstMessageThatTheLeaderHas() throws QueryFault {
        assertThat(repeat(new Purge("b", NO_LIMIT))).containsExactly("PURGE {\"seq\":7,\"filter\":\"b\"}");
    }

    @Test
    void aPurgeOfAnEmptySubjectSparesWhatIsPublishedLater() throws QueryFault {
        assertThat(repeat(new Purge("d", NO_LIMIT))).containsExactly("PURGE {\"seq\":11,\"filter\":\"d\"}");
    }

    @Test
    void aPurgeGoesNoFurtherThanTheClientAskedFor() throws QueryFault {
        assertThat(repeat(new Purge("c", 4))).containsExactly("PURGE {\"seq\":4,\"filter\":\"c\"}");
    }

    @Test
    void aPurgeUpToTheFirstSequenceIsNotSentBecauseItWouldRemoveEverything() throws QueryFault {
        assertThat(repeat(new Purge("a", NO_LIMIT), new Purge(Purge.ALL_SUBJECTS, NO_LIMIT)))
                .isEmpty();
    }

    @Test
    void onlyAMessageThatTheLeaderHasRemovedIsDeletedAgain() throws QueryFault {
        assertThat(repeat(single(5), single(7), single(11)))
                .containsExactly("MSG.DELETE {\"seq\":5,\"no_erase\":false}");
    }

    @Test
    void unheardRequestsDeleteOnlyTheGapsOfTheLeader() throws QueryFault {
        assertThat(repeat(ClientDeletion.Unheard.ANY))
                .containsExactlyInAnyOrderElementsOf(Stream.of(2, 3, 4, 5, 6, 8, 10)
                        .map(sequence -> "MSG.DELETE {\"seq\":" + sequence + ",\"no_erase\":false}")
                        .toList());
    }

    @Test
    void nothingIsRemovedFromAStreamThatWasCreatedAgain() throws QueryFault {
        var leader = new Leader(info("2026-01-02T00:00:00Z", "n1"));

        Call.Reply reply = repeat(leader, ClientDeletion.Unheard.ANY, new Purge("d", NO_LIMIT));

        assertThat(leader.removals).isEmpty();
        assertThat(reply).isEqualTo(Call.Reply.transientFailure("the stream was created again"));
    }

    @Test
    void nothingIsRemovedUnderALeaderThatMayLackMessages() throws QueryFault {
        var leader = new Leader(info(CREATED, "n2"));

        Call.Reply reply = repeat(leader, new Purge("b", NO_LIMIT));

        assertThat(leader.removals).isEmpty();
        assertThat(reply).isEqualTo(Call.Reply.transientFailure("the leader of the stream has changed"));
    }

    @Test
    void aDeletedStreamIsNoFailure() throws QueryFault {
        var leader = new Leader("{\"error\":{\"code\":404,\"err_code\":10059,\"description\":\"stream not found\"}}");
        leader.hasReadMessage = true;

        assertThat(repeat(leader, single(5)).mayHaveSucceeded()).isTrue();
        assertThat(leader.removals).isEmpty();
    }

    private static String info(String created, String leader) {
        return """
                {"created":"%s","cluster":{"leader":"%s"},"state":{"last_seq":10,"deleted":[2,3,4,5,6,8,10]}}""".formatted(created, leader);
    }

    private static Single single(long sequence) {
        return new Single(sequence, /* erases= */ true);
    }

    /** Returns the requests that remove messages. */
    private static List<String> repeat(ClientDeletion... deletions) throws QueryFault {
        var leader = new Leader(info(CREATED, "n1"));
        var unused = repeat(leader, deletions);
        return leader.removals;
    }

    private static Call.Reply repeat(Leader leader, ClientDeletion... deletions) throws QueryFault {
        return new DeletionRepeater(new JetStreamApi(leader), new StreamId("APP", "S"), List.of(new ServerName("n1")))
                .repeat(List.of(deletions));
    }

    private static final class Leader implements Cluster, ClusterQuery {
        final List<String> removals = new CopyOnWriteArrayList<>();
        volatile boolean hasReadMessage;
        private final String infoAfterFirstRead;

        Leader(String infoAfterFirstRead) {
            this.infoAfterFirstRead = infoAfterFirstRead;
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            String operation = subject.substring("$JS.API.STREAM.".length(), subject.lastIndexOf('.'));
            return new Reply.Answer(
                    switch (operation) {
                        case "INFO" -> hasReadMessage ? infoAfterFirstRead : info(CREATED, "n1");
                        case "MSG.GET" -> get(JsonText.parseOrMissing(payload));
                        default -> {
                            removals.add(operation + " " + payload);
                            yield "{\"success\":true}";
                        }
                    });
        }

        private String get(JsonNode request) {
            hasReadMessage = true;
            String filter = request.path("next_by_subj").asText();
            return STORED.entrySet().stream()
                    .filter(message -> filter.isEmpty()
                            ? message.getKey() == request.path("seq").asLong()
                            : filter.equals(">") || filter.equals(message.getValue()))
                    .findFirst()
                    .map(message -> "{\"message\":{\"seq\":" + message.getKey() + "}}")
                    .orElse("{\"error\":{\"code\":404,\"err_code\":10037,\"description\":\"no message found\"}}");
        }

        @Override
        public Optional<ClusterQuery> account(String name) {
            return Optional.of(this);
        }

        @Override
        public ClusterQuery system() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterSnapshot look() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
