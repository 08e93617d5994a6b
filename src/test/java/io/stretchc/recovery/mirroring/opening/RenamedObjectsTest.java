package io.stretchc.recovery.mirroring.opening;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.FILES;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.stages.Stage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenamedObjectsTest {
    private final ModelOperator operator = new ModelOperator();
    private final ModelSites sites = operator.sites;

    private ModelOperator.Saved planFailoverAfterARenaming() throws StretchcException {
        operator.entries = List.of("{ object: FILES, account: APP }");
        operator.settle();
        sites.publish(EAST, FILES, "chunks");
        sites.describeObject(EAST, "former", "chunks");
        operator.saveCheckpoint();
        sites.describeObject(EAST, "current", "chunks");
        sites.letMirrorsCopy();
        sites.get(EAST, FILES).messages.remove(2L);
        sites.lose(EAST);
        return operator.planWithout(EAST);
    }

    @Test
    void failoverRemovesTheFormerName() throws StretchcException {
        operator.apply(planFailoverAfterARenaming());

        assertThat(sites.listChunksByObject(WEST, FILES)).containsOnlyKeys("current");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newPlanAfterAnInterruptedFailoverRemovesTheFormerName(boolean hasMoveCommand) throws StretchcException {
        operator.hasMoveCommand = hasMoveCommand;
        operator.apply(planFailoverAfterARenaming().without(Stage.Kind.MOVE_CLIENTS));

        operator.apply(operator.planWithout(EAST));

        assertThat(sites.listChunksByObject(WEST, FILES)).containsOnlyKeys("current");
        assertThat(operator.planWithout(EAST).plan().isEmpty()).isEqualTo(!hasMoveCommand);
    }

    @Test
    void failbackAfterAnInterruptedFailoverRemovesTheFormerName() throws StretchcException {
        operator.apply(planFailoverAfterARenaming().without(Stage.Kind.MOVE_CLIENTS));
        sites.bringBack(EAST);
        operator.primary = WEST;

        operator.settle();

        assertThat(sites.listChunksByObject(WEST, FILES)).containsOnlyKeys("current");
        assertThat(sites.listChunksByObject(EAST, FILES)).containsOnlyKeys("current");
    }
}
