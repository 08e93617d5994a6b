package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.real.PlanFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    void aStreamIsEditedBeforeServersRestartWithALimitThatItExceeds() throws IOException {
        String before = topology("2.15.4", "");
        String after = topology("2.15.4", "limits: { max_file_store: 10GB }")
                .replace("- name: APP\n", "- name: APP\n    extra: { jetstream: { max_bytes_required: true } }\n")
                .replace("name: foo,", "name: foo, max_bytes: 1GB,")
                .replace("domain: hub", "domain: other");

        assertThat(planStages(before, running(before), after)).containsExactly("converge", "converge");
    }

    private static ClusterFixture running(String topology) {
        ClusterFixture cluster = ClusterFixture.healthy();
        ClusterModel declared = Topologies.resolve(topology).backbone();
        declared.servers()
                .forEach(server -> cluster.server(server.name().text()).version = String.valueOf(declared.version()));
        return cluster;
    }

    /** Returns the scenario of each stage. */
    private List<String> planStages(String before, ClusterFixture cluster, String after, String... options)
            throws IOException {
        Path snapshot = work.resolve("snapshot.json");
        try (OutputStream output = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(cluster.snapshot(), output);
        }
        Path plan = work.resolve("plan.yaml");
        Stream<Object> arguments = Stream.of(
                "plan",
                Files.writeString(work.resolve("after.yaml"), after),
                "--from",
                Files.writeString(work.resolve("before.yaml"), before),
                "--snapshot",
                snapshot,
                "-o",
                plan);
        Invocation run = Invocation.of(
                Map.of(),
                Stream.concat(arguments.map(Object::toString), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(run.exit()).as("%s", run).isZero();
        return PlanFiles.readStages(plan).stream()
                .map(stage -> stage.scenario().word())
                .toList();
    }
}
