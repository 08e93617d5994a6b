package io.stretchc.recovery.mirroring.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.MirroredState;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlanningScaleTest {

    /** Every observation takes time in proportion to the streams, so their number must not grow with the streams too. */
    @Test
    void switchoverNeedsAsManyObservationsForManyStreamsAsForOne() throws StretchcException {
        assertThat(countObservations(100)).isEqualTo(countObservations(1));
    }

    private static int countObservations(int streams) throws StretchcException {
        var count = new AtomicInteger();
        ModelOperator deployed = deploy(streams);
        ModelOperator operator = deployed.on(new ModelSites(deployed.sites) {
            @Override
            public MirroredState observe(List<SiteName> sites) throws QueryFault {
                count.incrementAndGet();
                return super.observe(sites);
            }
        });
        operator.changePrimary();
        operator.apply(operator.plan());
        return count.get();
    }

    private static ModelOperator deploy(int streams) throws StretchcException {
        var operator = new ModelOperator();
        operator.entries = IntStream.range(0, streams)
                .mapToObj(i -> "{ name: S" + i + ", account: APP }")
                .toList();
        operator.settle();
        return operator;
    }
}
