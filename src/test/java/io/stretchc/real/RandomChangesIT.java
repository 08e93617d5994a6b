package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of a stream or consumer is refused before anything changes, or it is applied and leaves no drift. */
@Tag("long")
@Tag("settings")
final class RandomChangesIT {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int STREAMS = 15;
    private static final int CHANGES_PER_STREAM = 6;
    private static final int INVALID = 1;
    private static final int REFUSED = 4;

    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.12.15", "2.15.4"})
    void whatIsPlannedIsAppliedInFull(String version, @TempDir Path directory) throws IOException {
        var random = new Random(SEED);
        int applied = 0;
        try (var cluster = StreamCluster.start(version, directory)) {
            for (int stream = 0; stream < STREAMS; stream++) {
                var current = RandomDeclaration.named("S" + stream, random);
                for (int change = 0; change < CHANGES_PER_STREAM; change++) {
                    RandomDeclaration next = current.change(random);
                    if (applyUnlessRefused(cluster, next.toYaml())) {
                        current = next;
                        applied++;
                    }
                }
            }
        }
        assertThat(applied).isGreaterThan(STREAMS);
    }

    private static boolean applyUnlessRefused(StreamCluster cluster, String stream) throws IOException {
        String topology = cluster.writeTopology(RandomDeclaration.ORIGINS + ", " + stream);
        String plan = cluster.newFile();
        CommandRun planning = cluster.stretchc("plan", topology, "-o", plan);
        if (planning.code() == INVALID || planning.code() == REFUSED) {
            return false;
        }
        assertSucceeds(planning, stream);
        assertSucceeds(cluster.apply(plan), stream);
        assertSucceeds(cluster.stretchc("drift", topology), stream);
        return true;
    }

    private static void assertSucceeds(CommandRun result, String stream) {
        assertThat(result.code())
                .as("%s with -Dseed=%s: %s", stream, SEED, result)
                .isZero();
    }
}
