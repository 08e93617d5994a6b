package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan names its topology without the directory, so {@code apply} searches only a few directories. */
class TopologyElsewhereTest {
    @Test
    void planSuggestsTheTopologyOptionIfApplyWouldNotFindTheFile(@TempDir Path home) throws Exception {
        Path topology = Files.writeString(home.resolve("own.yaml"), Topologies.STRETCH);
        try (var out = Files.newOutputStream(home.resolve("lost.json"))) {
            new SnapshotCodec()
                    .write(
                            ClusterFixture.healthy()
                                    .killed("us_1", "us_2", "us_3")
                                    .leaderless()
                                    .snapshot(),
                            out);
        }

        assertThat(plan(home, "plan.yaml").err()).doesNotContain("--topology");
        assertThat(plan(home, Files.createDirectory(home.resolve("plans")) + "/plan.yaml")
                        .err())
                .contains("`--topology " + topology + "`");
    }

    private static Invocation plan(Path home, String file) {
        Invocation run = Invocation.of(
                "plan",
                "--lost",
                "us",
                home.resolve("own.yaml").toString(),
                "--snapshot",
                home.resolve("lost.json").toString(),
                "-o",
                home.resolve(file).toString());
        assertThat(run.exit()).as(run.err()).isZero();
        return run;
    }
}
