package io.stretchc.recovery.mirroring.stages;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelApply;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.run.Recorder;
import java.util.HashSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Lets the journal fail, or interrupts the run, at each of its entries. */
class StoppedRunTest {
    private static final String UNDONE = "The switchover was undone";

    @Test
    void switchoverWithAFullDiskAlwaysLeavesOneSiteOpen() throws StretchcException {
        ModelOperator start = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = start.plan();
        var primaries = new HashSet<SiteName>();
        for (int entries = 0; entries < 2 * plan.plan().stages().size(); entries++) {
            ModelOperator operator = start.copy();

            assertThatThrownBy(new ModelApply(operator, plan.withoutJournal(), fullAfter(entries))::run)
                    .hasMessageStartingWith("disk full");

            SiteName primary = operator.roles().primary();
            primaries.add(primary);
            assertThat(STREAMS)
                    .as("after %s entries", entries)
                    .allMatch(id -> operator.sites.acceptsWrites(primary, id));
            assertThat(operator.sites.clients).isEqualTo(primary);
        }
        assertThat(primaries).containsExactlyInAnyOrder(EAST, WEST);
    }

    @Test
    void failoverWithAFullDiskOpensTheStreamsOnceItHasRecordedTheRoles() throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        ModelOperator.Saved plan = start.planWithout(EAST);
        var primaries = new HashSet<SiteName>();
        for (int entries = 0; entries < 2 * plan.plan().stages().size(); entries++) {
            ModelOperator operator = start.copy();

            assertThatThrownBy(new ModelApply(operator, plan.withoutJournal(), fullAfter(entries))::run)
                    .hasMessageStartingWith("disk full");

            SiteName primary = operator.roles().primary();
            primaries.add(primary);
            assertThat(STREAMS).allMatch(id -> operator.sites.acceptsWrites(WEST, id) == primary.equals(WEST));
        }
        assertThat(primaries).containsExactlyInAnyOrder(EAST, WEST);
    }

    private static Recorder fullAfter(int entries) {
        var left = new AtomicInteger(entries);
        return entry -> {
            if (left.getAndDecrement() <= 0) {
                throw new Recorder.RecorderFault("disk full");
            }
        };
    }

    @Test
    void interruptedSwitchoverIsUndone() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        var apply = new ModelApply(operator, operator.plan());
        var isUndoAnnounced = new AtomicBoolean();
        operator.sites.hook = step -> {
            if (step.startsWith("east")) {
                operator.sites.hook = later -> {};
                isUndoAnnounced.set(apply.coordinator.interrupt());
            }
        };

        assertThatThrownBy(apply::run)
                .hasMessageStartingWith("apply was interrupted")
                .hasMessageContaining(UNDONE);

        assertThat(isUndoAnnounced).isTrue();
        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(EAST, stream));
    }

    @Test
    void interruptAfterTheDecisionSaysThatStreamsAreClosed() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        var apply = new ModelApply(operator, operator.plan());
        operator.sites.hook = step -> {
            if (operator.sites.get(WEST, ORDERS).describe().isParked()) {
                assertThat(apply.coordinator.interrupt()).isFalse();
            }
        };

        assertThatThrownBy(apply::run).hasMessageContaining("may reject writes").hasMessageNotContaining(UNDONE);

        assertThat(STREAMS).noneMatch(stream -> operator.sites.acceptsWrites(EAST, stream));
    }
}
