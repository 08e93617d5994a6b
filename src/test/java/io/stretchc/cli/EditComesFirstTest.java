package io.stretchc.cli;

import static io.stretchc.cli.SnapshotPlanning.running;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.real.PlanFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of an edit that servers need for another version, or for a restart, is an earlier stage of the same plan. */
final class EditComesFirstTest {
    private static final String VERSION = "2.10.27";

    @TempDir
    private Path work = Path.of("");

    private static String topology(String version, String defaults) {
        return Topologies.STRETCH.replace(VERSION, version).replace("defaults:\n", "defaults:\n  " + defaults + "\n");
    }

    @Test
    void aConnectionLimitThatTheNewVersionReadsAsZeroChangesBeforeTheUpgrade() throws IOException {
        String before = topology("2.11.17", "limits: { max_connections: -1 }");
        String after = topology("2.12.15", "limits: { max_connections: 2147483647 }");

        assertThat(planStages(before, running(before), after)).containsExactly("converge", "upgrade");
    }

    @Test
    void anyOtherEditFollowsTheUpgrade() throws IOException {
        String before = topology("2.11.17", "limits: { max_payload: 1MB }");
        String after = topology("2.12.15", "limits: { max_payload: 2MB }");

        assertThat(planStages(before, running(before), after)).containsExactly("upgrade", "converge");
        assertThat(planStages(before, running(before), after.replace("2.12.15", "2.11.17"), "--upgrade-to", "2.12.15"))
                .containsExactly("upgrade");
    }

    @Test
    void aFeatureFlagIsRemovedBeforeTheRollback() throws IOException {
        String before = topology("2.15.4", "extra: { feature_flags: { js_snapshot_sources: true } }");

        for (String declared : List.of("2.15.4", "2.14.11")) {
            assertThat(planStages(before, running(before), topology(declared, ""), "--upgrade-to", "2.14.11"))
                    .containsExactly("converge", "upgrade");
        }
    }

    @Test
    void aStreamThatTheNewVersionWouldNotLoadIsEditedBeforeTheUpgrade() throws IOException {
        String before = topology(VERSION, "");
        ClusterFixture cluster = running(before);
        cluster.stream("foo").subjects = List.of("*.events");

        assertThat(planStages(before, cluster, topology("2.11.17", ""))).startsWith("converge", "upgrade");
    }

    @Test
    void nothingIsPlannedForAnUpgradeThatStaysImpossible() {
        String before = topology("2.15.4", "extra: { feature_flags: { js_snapshot_sources: true } }");

        assertThatThrownBy(() -> planStages(before, running(before), topology("2.15.4", ""), "--upgrade-to", "2.11.17"))
                .hasMessageContaining("Only the previous minor version");
    }

    @Test
    void aStreamIsEditedBeforeServersRestartWithALimitThatItExceeds() throws IOException {
        String before = topology("2.15.4", "");
        String after = topology("2.15.4", "limits: { max_file_store: 10GB }")
                .replace("- name: APP\n", "- name: APP\n    extra: { jetstream: { max_bytes_required: true } }\n")
                .replace("name: foo,", "name: foo, max_bytes: 1GB,")
                .replace("domain: hub", "domain: other");

        assertThat(planStages(before, running(before), after)).containsExactly("converge", "converge");
    }

    /** Returns the scenario of each stage. */
    private List<String> planStages(String before, ClusterFixture cluster, String after, String... options)
            throws IOException {
        Path plan = SnapshotPlanning.plan(work, before, cluster.snapshot(), after, options);
        return PlanFiles.readStages(plan).stream()
                .map(stage -> stage.scenario().word())
                .toList();
    }
}
