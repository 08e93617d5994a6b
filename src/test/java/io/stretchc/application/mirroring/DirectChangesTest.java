package io.stretchc.application.mirroring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.run.SimulatedRun;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DirectChangesTest {
    private static final SiteName WEST = new SiteName("west");

    /** These only read, or have the engine make their calls. Every other method counts as a change. */
    private static final Set<String> WITHOUT_DIRECT_CHANGE = Set.of(
            "observe",
            "history",
            "control",
            "apply",
            "applySitePlan",
            "checkStopped",
            "countIfSaved",
            "backUp",
            "keptBackups",
            "archive");

    @Test
    void anApplyThatBeginsMeanwhileEndsTheStageEvenIfItHasFinishedSince() throws Exception {
        SimulatedCluster cluster = SimulatedRun.of("home", "2.15.1").cluster();
        var changes = new DirectChanges(site -> cluster, cluster);
        changes.permit(WEST);
        changes.stopIfRefused();

        cluster.otherRun = "alice";
        cluster.passTime(Duration.ofSeconds(1));
        assertThatThrownBy(() -> changes.permit(WEST)).isInstanceOf(QueryFault.class);
        cluster.otherRun = null;

        assertThatThrownBy(() -> changes.permit(WEST)).isInstanceOf(QueryFault.class);
        assertThatThrownBy(changes::stopIfRefused)
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.hasReason(ApplyFailure.Reason.LOCK_HELD))
                                .isTrue());
    }

    @Test
    void everyChangeOfASiteAsksForPermission() {
        assertThat(findUnguarded(Sites.class, LiveSites.class))
                .isSubsetOf(WITHOUT_DIRECT_CHANGE)
                .contains("history");
        assertThat(findUnguarded(ControlStreams.class, LiveControlStreams.class))
                .isEmpty();
    }

    private static List<String> findUnguarded(Class<?> contract, Class<?> implementation) {
        var importer = new ClassFileImporter();
        JavaClass declared = importer.importClass(contract);
        return importer.importClass(implementation).getMethods().stream()
                .filter(method -> declared.getMethods().stream()
                        .anyMatch(other -> other.getName().equals(method.getName())))
                .filter(method -> !asksForPermission(method))
                .map(JavaMethod::getName)
                .toList();
    }

    private static boolean asksForPermission(JavaCodeUnit method) {
        return method.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(DirectChanges.class)
                        && call.getName().startsWith("permit"));
    }
}
