package io.stretchc.drill.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.drill.random.TenantStream.Tenant;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TenantWorkloadTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(Topologies.STRETCH);
    private static final List<Tenant> TENANTS = List.of(
            new Tenant("acc1", "A1", /* managed= */ true),
            new Tenant("tenant2", "A2", /* managed= */ false),
            new Tenant("tenant3", "A3", /* managed= */ false));

    private static TenantWorkload generate(int size, long seed) {
        return TenantWorkload.generate(
                TOPOLOGY, TENANTS, new TenantWorkload.Settings(TENANTS.size(), size, size, seed));
    }

    @Test
    void theSeedDecidesTheWorkload() {
        assertThat(generate(30, 7)).isEqualTo(generate(30, 7)).isNotEqualTo(generate(30, 8));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, -4})
    void aSmallWorkloadHasEveryKind(long seed) {
        TenantWorkload workload = generate(30, seed);

        assertThat(workload.streams()).extracting(TenantStream::kind).contains(TenantStream.Kind.values());
        assertThat(workload.streams()).extracting(TenantStream::replicas).containsOnly(1, 2, 3, 5);
        assertThat(workload.streams()).extracting(TenantStream::inMemory).contains(true, false);
        assertThat(workload.streams().stream().map(stream -> String.join(",", stream.tags())))
                .containsOnly("", "ha:1", "dc:1", "dc:2");
        assertThat(workload.consumers()).extracting(TenantConsumer::kind).contains(TenantConsumer.Kind.values());
    }

    @Test
    void anOriginIsAnEarlierStreamOfTheSameTenant() {
        var earlier = new HashSet<StreamId>();
        for (TenantStream stream : generate(500, 1).streams()) {
            if (stream.origin() != null) {
                assertThat(earlier).contains(new StreamId(stream.tenant().id(), stream.origin()));
            }
            assertThat(earlier.add(stream.id())).isTrue();
        }
    }

    @Test
    void aQueueHasOneDurableConsumer() {
        TenantWorkload workload = generate(500, 1);

        assertThat(workload.consumers().stream()
                        .filter(consumer -> consumer.stream().kind().removesAcknowledged()))
                .allMatch(TenantConsumer::isDurable)
                .extracting(TenantConsumer::stream)
                .containsExactlyElementsOf(workload.streams().stream()
                        .filter(stream -> stream.kind().removesAcknowledged())
                        .toList());
    }
}
