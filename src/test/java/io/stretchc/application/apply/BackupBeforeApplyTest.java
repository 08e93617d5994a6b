package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.cluster.status.World;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.render.BackupView;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupBeforeApplyTest {
    private static final BackupView FAILED =
            new BackupView(List.of(new BackupView.Line("APP", "foo", new Outcome.Failed("it failed"))));

    private final World world = LostSite.of("2.10.27");

    @Test
    void aStreamWithALeaderThatWasNotSavedStopsApply() {
        world.stream("foo").leader = "emea_1";

        assertThatThrownBy(() -> BackupBeforeApply.requireStreamsWithLeader(FAILED, world.look(), "backups"))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("APP/foo");
    }

    @Test
    void aStreamWithoutALeaderDoesNot() {
        world.stream("foo").leader = null;

        assertThatCode(() -> BackupBeforeApply.requireStreamsWithLeader(FAILED, world.look(), "backups"))
                .doesNotThrowAnyException();
    }
}
