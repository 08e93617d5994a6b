package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.Directories;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SafetyCopyDirectoryTest {
    private static final StreamId ONE = new StreamId("APP", "one");
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant SAVED = CREATED.plusSeconds(3600);
    private static final Instant BEFORE = SAVED.minusSeconds(10);
    private static final Instant AFTER = SAVED.plusSeconds(10);

    @TempDir
    Path root;

    @Test
    void laterMessagesWithSavedSequencesShowThatTheStreamWasEmptied() throws IOException {
        SafetyCopyDirectory later = saveInEarlierRun();

        assertThat(later.findEmptied(observe(CREATED, 2, 100, BEFORE))).isEmpty();
        assertThat(later.findEmptied(observe(CREATED, 2, 100, AFTER))).containsOnlyKeys(ONE);
        assertThat(later.release(ONE, observe(CREATED, 2, 100, AFTER))).isEmpty();
        assertThat(later.backupOf(ONE)).exists();
    }

    @Test
    void theCopyOfAContinuedStreamIsDeleted() throws IOException {
        assertThat(saveInEarlierRun().release(ONE, observe(CREATED, 2, 150, BEFORE)))
                .isEmpty();
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void anOutgrownCopyIsDeletedOnlyByTheRunThatMadeIt() throws IOException {
        ClusterSnapshot outgrown = observe(CREATED, 101, 150, AFTER);

        assertThat(save().release(ONE, outgrown)).isEmpty();
        assertThat(root).isEmptyDirectory();
        assertIsSetAside(saveInEarlierRun(), outgrown);
    }

    @Test
    void aRecreatedStreamIsNotEmptied() throws IOException {
        ClusterSnapshot recreated = observe(AFTER, 1, 3, AFTER);

        assertThat(saveInEarlierRun().findRefusal(recreated)).isEmpty();
        assertIsSetAside(open(), recreated);
    }

    @Test
    void anEmptyPeerOfARestoredStreamHasAnotherTimeOfCreation() throws IOException {
        assertThat(saveInEarlierRun().findEmptied(observe(BEFORE, 1, 3, AFTER))).containsOnlyKeys(ONE);
    }

    @Test
    void theCopyOfAMissingStreamIsDeletedOnlyByItsRunAndIfAllServersAnswer() throws IOException {
        SafetyCopyDirectory run = save();

        run.release(ONE, ClusterFixture.healthy().killed("us_3").snapshot());
        run.release(ONE, ClusterFixture.healthy().withoutJszReply("us_3").snapshot());
        assertThat(run.backupOf(ONE)).exists();
        run.release(ONE, ClusterFixture.healthy().snapshot());
        assertThat(root).isEmptyDirectory();
        assertIsSetAside(saveInEarlierRun(), ClusterFixture.healthy().snapshot());
    }

    @Test
    void aCopyOutlastsTheDeletionThatItsRestoreNeeds() throws IOException {
        assertThat(saveInEarlierRun().findRefusal(observe(CREATED, 1, 3, AFTER)))
                .isPresent();

        open().release(ONE, ClusterFixture.healthy().snapshot());

        assertThat(open().backupOf(ONE)).exists();
    }

    @Test
    void theSalvageCommandIsComplete() throws IOException {
        open().add(new SavedStream(ONE, 1, 100, CREATED, SAVED, null, null, "us_3"));

        assertThat(open().findRefusal(observe(CREATED, 1, 3, AFTER)).orElseThrow())
                .contains(
                        "`stretchc salvage STORE --account APP --stream one --server-version 2.10.27 --out salvaged`");
    }

    @Test
    void aLackOfRoomIsFoundWithoutWriting() {
        var directory = new SafetyCopyDirectory(root.resolve("new"), "");

        assertThat(directory.findObstacle(1)).isEmpty();
        assertThat(directory.findObstacle(Long.MAX_VALUE).orElseThrow()).contains("has no room");
        assertThat(root).isEmptyDirectory();
    }

    private void assertIsSetAside(SafetyCopyDirectory directory, ClusterSnapshot snapshot) {
        String warning = directory.release(ONE, snapshot).orElseThrow();
        Path kept = Directories.list(root).get(0).resolve("backup");

        assertThat(kept).exists();
        assertThat(warning).contains(kept.toString());
        assertThat(open().find(ONE)).isEmpty();
    }

    private SafetyCopyDirectory open() {
        return new SafetyCopyDirectory(root, "");
    }

    private SafetyCopyDirectory save() throws IOException {
        SafetyCopyDirectory directory = open();
        Path backup = Files.createDirectories(directory.backupOf(ONE));
        directory.add(new SavedStream(
                ONE, 1, 100, CREATED, SAVED, new AssetIdentity(CREATED, "old"), backup.toString(), null));
        return directory;
    }

    private SafetyCopyDirectory saveInEarlierRun() throws IOException {
        save();
        return open();
    }

    private static ClusterSnapshot observe(Instant created, long first, long last, Instant firstTime) {
        var single = new ClusterFixture.Stream("us_3");
        single.replicas = 1;
        ClusterSnapshot snapshot =
                ClusterFixture.healthy().with(ONE.name(), single).snapshot();
        StreamState stream = ONE.in(snapshot).orElseThrow();
        var server = new ServerName("us_3");
        var replica = new Replica(server, last - first + 1, 1000, first, last, /* renumbered= */ false, firstTime);
        var live = new StreamState.Live(
                true,
                server,
                List.of(replica),
                null,
                List.of(),
                null,
                /* unassigned= */ false,
                created,
                "new",
                null,
                null);
        return snapshot.with(
                snapshot.servers(), snapshot.meta(), List.of(stream.with(stream.members(), List.of(), live)));
    }
}
