package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.stretchc.recovery.plan.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The executor acts on the steps of a plan and their traits. Only the classes named here read its scenario. */
class ScenarioReadersTest {
    private static final List<String> EXECUTOR_PACKAGES = List.of(
            "io.stretchc.recovery.run",
            "io.stretchc.recovery.journal",
            "io.stretchc.application.apply",
            "io.stretchc.render.shell");

    @Test
    void onlyTheClassesThatNeedTheGoalReadTheScenario() {
        List<String> readers = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages(EXECUTOR_PACKAGES).stream()
                        .filter(type ->
                                type.getAccessesFromSelf().stream().anyMatch(ScenarioReadersTest::readsScenario))
                        .map(JavaClass::getSimpleName)
                        .toList();

        assertThat(readers)
                .as("decide from the steps of the plan, or ask PlanGoal for what they cannot show")
                .containsExactlyInAnyOrder(
                        "PlanGoal",
                        // These plan again, and compare the result with the approved plan.
                        "PlanSelection",
                        "PlanDifferences",
                        "SuccessorPlanner",
                        // This prints the command that plans again.
                        "ReplanCommand",
                        // This checks that the goal was reached, independently of the steps.
                        "PlannedEnd");
    }

    private static boolean readsScenario(JavaAccess<?> access) {
        return access.getTargetOwner().isEquivalentTo(Plan.class)
                && access.getName().equals("scenario");
    }
}
