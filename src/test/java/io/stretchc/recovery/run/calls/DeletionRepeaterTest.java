package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.ClientDeletion.Purge;
import io.stretchc.cluster.served.ClientDeletion.Single;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.json.JsonText;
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

    private static Single single(long sequence) {
        return new Single(sequence, /* erases= */ true);
    }

    /** Returns the requests that remove messages. */
    private static List<String> repeat(ClientDeletion... deletions) throws QueryFault {
        var leader = new Leader();
        var unused =
                new DeletionRepeater(new JetStreamApi(leader), new StreamId("APP", "S")).repeat(List.of(deletions));
        return leader.removals;
    }

    private static final class Leader implements Cluster, ClusterQuery {
        final List<String> removals = new CopyOnWriteArrayList<>();

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            String operation = subject.substring("$JS.API.STREAM.".length(), subject.lastIndexOf('.'));
            return new Reply.Answer(
                    switch (operation) {
                        case "INFO" -> "{\"state\":{\"last_seq\":10,\"deleted\":[2,3,4,5,6,8,10]}}";
                        case "MSG.GET" -> get(JsonText.parseOrMissing(payload));
                        default -> {
                            removals.add(operation + " " + payload);
                            yield "{\"success\":true}";
                        }
                    });
        }

        private static String get(JsonNode request) {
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
