package io.stretchc.application.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SavedStreamsTest {
    private static final Instant MONDAY = Instant.parse("2026-01-05T00:00:00Z");
    private static final Instant TUESDAY = Instant.parse("2026-01-06T00:00:00Z");
    private static final Instant NOW = Instant.parse("2026-01-09T00:00:00Z");

    @TempDir
    private Path home = Path.of("");

    /**
     * The stream {@code foo} ends at sequence 5. The stream in memory is ignored, because not every version can back it
     * up.
     */
    @Test
    void streamIsSavedUntilItsNewestBackupOrUntilNowIfUnchanged() throws Exception {
        ClusterFixture world = ClusterFixture.healthy()
                .with("bar", new ClusterFixture.Stream("us_1", "us_2", "emea_1"))
                .with("passing", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        world.stream("passing").storage = "memory";
        StreamId foo = new StreamId("APP", "foo");
        StreamId bar = new StreamId("APP", "bar");

        writeBackup("monday", 3, MONDAY);
        writeBackup("tuesday", 4, TUESDAY);
        assertThat(SavedStreams.below(home.toString()).savedUntil(world.snapshot(), NOW))
                .containsExactlyInAnyOrderEntriesOf(Map.of(foo, TUESDAY, bar, Instant.EPOCH));

        writeBackup("tuesday", 5, TUESDAY);
        assertThat(SavedStreams.below(home.toString()).savedUntil(world.snapshot(), NOW))
                .containsEntry(foo, NOW);
    }

    private void writeBackup(String day, int last, Instant made) throws Exception {
        Path file = Files.createDirectories(home.resolve(day + "/APP/foo")).resolve("backup.json");
        Files.writeString(file, "{\"config\":{\"name\":\"foo\"},\"state\":{\"last_seq\":" + last + "}}");
        Files.setLastModifiedTime(file, FileTime.from(made));
    }
}
