package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ClusterModel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs {@code plan} for an edit of {@link Topologies#STRETCH}, on a snapshot. */
final class SnapshotPlanning {
    private SnapshotPlanning() {}

    /** Returns the healthy cluster, with the version of a topology. */
    static ClusterFixture running(String topology) {
        ClusterFixture cluster = ClusterFixture.healthy();
        ClusterModel declared = Topologies.resolve(topology).backbone();
        declared.servers()
                .forEach(server -> cluster.server(server.name().text()).version = String.valueOf(declared.version()));
        return cluster;
    }

    /** Returns the plan file. */
    static Path plan(Path work, String before, ClusterSnapshot cluster, String after, String... options)
            throws IOException {
        Path snapshot = work.resolve("snapshot.json");
        try (OutputStream output = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(cluster, output);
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
        assertThat(run.exit()).as("%s", run.err()).isZero();
        return plan;
    }
}
