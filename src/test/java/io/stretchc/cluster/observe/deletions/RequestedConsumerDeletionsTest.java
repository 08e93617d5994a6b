package io.stretchc.cluster.observe.deletions;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestedConsumerDeletionsTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.foo.dur";
    private static final String APP = "{\"acc\":\"APP\"}";

    private final RequestedConsumerDeletions deletions = new RequestedConsumerDeletions();

    @Test
    void aRequestCountsUntilAClientCreatesTheConsumerAgain() {
        observe(ClusterFixture.healthy());

        deletions.accept(DELETE, APP, "");
        assertThat(deletions.accepted())
                .containsExactly(new ConsumerDeletion("APP", "foo", "dur", CREATED, /* isFollowed= */ true));

        deletions.accept("$JS.API.CONSUMER.CREATE.foo.dur", APP, """
                {"stream_name":"foo","config":{"durable_name":"dur"}}""");
        assertThat(deletions.accepted()).isEmpty();
    }

    @Test
    void aRequestWithoutAMetaLeaderHasFailed() {
        observe(ClusterFixture.healthy().leaderless());
        deletions.accept(DELETE, APP, "");

        observe(ClusterFixture.healthy());
        deletions.accept("$JS.API.CONSUMER.DELETE.foo.other", APP, "");

        assertThat(deletions.accepted()).isEmpty();
    }

    @Test
    void aRequestInAnotherAccountIsAboutAnotherConsumer() {
        observe(ClusterFixture.healthy());

        deletions.accept(DELETE, "{\"acc\":\"SHOP\"}", "");

        assertThat(deletions.accepted()).isEmpty();
    }

    private void observe(ClusterFixture cluster) {
        ClusterSnapshot snapshot = cluster.snapshot();
        StreamState foo = snapshot.stream("APP", "foo").orElseThrow();
        StreamState identified =
                foo.with(foo.members(), List.of(foo.consumers().get(0).createdAt(CREATED)), foo.live());
        deletions.observe(snapshot.with(snapshot.servers(), snapshot.meta(), List.of(identified)), "APP"::equals);
    }
}
