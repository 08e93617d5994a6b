package io.stretchc.recovery.run.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ComparedGapsTest {
    @Test
    void onlyTheFirstListingOfAStreamExtendsTheTimeout() {
        var stream = new StreamId("APP", "foo");
        var gaps = new ComparedGaps(ClusterFixture.healthy().snapshot(), Set.of(), List.of(stream), Optional.empty());

        assertThat(gaps.awaitsFirstResult(Set.of())).isTrue();
        assertThat(gaps.awaitsFirstResult(Set.of(stream))).isFalse();
    }
}
