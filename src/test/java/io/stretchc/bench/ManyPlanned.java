package io.stretchc.bench;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.plan.LostSite;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes snapshots with as many R3 streams as wanted, each with a consumer. */
final class ManyPlanned {
    private ManyPlanned() {}

    /** Writes a snapshot after the loss of a site, with one replica left of each stream. */
    static void writeAfterSiteLoss(int streams, Path file) throws IOException {
        ClusterFixture world = LostSite.of("2.10.27");
        for (int i = 0; i < streams; i++) {
            var stream = new ClusterFixture.Stream("emea_" + (i % 3 + 1), "us_1", "us_2");
            stream.leader = null;
            stream.placement = List.of(i % 3 == 0 ? "ha:1" : "ha:2");
            stream.messages.remove("us_1");
            stream.messages.remove("us_2");
            world.with("s" + i, stream);
        }
        write(world, file);
    }

    /** A healthy {@link LargeTopology}, with each stream in three of its ten sites. */
    static void writeHealthy(String topology, int streams, Path file) throws IOException {
        ClusterFixture world = ClusterFixture.of(Topologies.resolve(topology));
        for (int i = 0; i < streams; i++) {
            int at = i / 10 % 5;
            var stream = new ClusterFixture.Stream(
                    "s" + i % 10 + "_" + at, "s" + (i + 3) % 10 + "_" + at, "s" + (i + 6) % 10 + "_" + at);
            stream.placement = List.of("ha:" + at);
            world.with("s" + i, stream);
        }
        write(world, file);
    }

    private static void write(ClusterFixture world, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            new SnapshotCodec().write(world.snapshot(), out);
        }
    }
}
