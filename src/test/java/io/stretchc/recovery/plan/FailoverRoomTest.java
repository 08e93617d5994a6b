package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams that find no room within {@code max_ha_assets} recover without a step that the limit would reject. */
final class FailoverRoomTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void aStreamWithoutRoomIsScaledDownInsteadOfMoved(String version) {
        PlanResult result = FailoverLimitsTest.recover(version, 3);

        assertThat(Warnings.kinds(result))
                .contains(UnderReplicatedWarning.HaAssetsLimitReached.class)
                .doesNotContain(UnderReplicatedWarning.StepRejected.class);
        assertThat(LostSite.ids(LostSite.planned(result)))
                .anyMatch(id -> id.startsWith("scale-APP-foo"))
                .doesNotContain("move-APP-foo");
    }
}
