package io.stretchc.cluster.observe.deletions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerDeletionsTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant DELETED = CREATED.plusSeconds(20);
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.foo.dur";
    private static final String REQUEST = """
            {"stream_name":"foo","action":"%s","config":{"durable_name":"dur"}}""";
    private static final String SUCCESS = "{\"success\":true}";
    private static final ConsumerDeletion DELETION =
            new ConsumerDeletion("APP", "foo", "dur", CREATED, /* isFollowed= */ true);

    private final ConsumerDeletions deletions = new ConsumerDeletions("APP");

    @Test
    void deletionCountsOnlyOnceTheServerReportsItsSuccess() {
        observe(CREATED);
        deletions.accept(DELETE, "");
        audit("{\"error\":{\"code\":503}}");
        assertThat(deletions.confirmed()).isEmpty();

        audit(SUCCESS);
        assertThat(deletions.confirmed()).containsExactly(DELETION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE.foo", "CREATE.foo.dur", "CREATE.foo.dur.orders.paid", "DURABLE.CREATE.foo.dur"})
    void consumerThatAClientCreatesAgainIsNotDeletedEvenIfTheAdvisoryIsLate(String operation) {
        observe(CREATED);
        deletions.accept(DELETE, "");
        deletions.accept("$JS.API.CONSUMER." + operation, REQUEST.formatted(""));
        audit(SUCCESS);

        assertThat(deletions.confirmed()).isEmpty();
    }

    @Test
    void theUpdateOfARepairIsNoCreation() {
        hearDeletionOf(CREATED);
        deletions.accept("$JS.API.CONSUMER.DURABLE.CREATE.foo.dur", REQUEST.formatted("update"));

        assertThat(deletions.confirmed()).containsExactly(DELETION);
    }

    @Test
    void aConsumerThatIsCreatedUnheardIsNotTheDeletedOne() {
        hearDeletionOf(CREATED);
        observe(DELETED.plusMillis(1));

        assertThat(deletions.confirmed()).containsExactly(DELETION);
    }

    @Test
    void aLateRequestIsNotTakenForTheDeletionOfALaterConsumer() {
        hearDeletionOf(DELETED.plusMillis(1));

        assertThat(deletions.confirmed()).isEmpty();
    }

    @Test
    void anInterruptionKeepsTheDeletionButNotTheProofThatNoClientWantsTheConsumer() {
        hearDeletionOf(CREATED);
        deletions.recordInterruption();

        assertThat(deletions.confirmed())
                .extracting(ConsumerDeletion::isFollowed)
                .containsExactly(false);
    }

    private void hearDeletionOf(Instant created) {
        observe(created);
        deletions.accept(DELETE, "");
        audit(SUCCESS);
    }

    private void observe(Instant created) {
        StreamState foo =
                ClusterFixture.healthy().snapshot().stream("APP", "foo").orElseThrow();
        deletions.observe(foo.with(foo.members(), List.of(foo.consumers().get(0).createdAt(created)), foo.live()));
    }

    private void audit(String response) {
        deletions.accept(
                "$JS.EVENT.ADVISORY.API",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("timestamp", DELETED.toString())
                        .put("subject", DELETE)
                        .put("response", response)
                        .toString());
    }
}
