package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class StreamBackupsTest {
    private static final StreamBackups.Target TARGET =
            new StreamBackups.Target("APP", "foo", "STRETCH", new ServerVersion(2, 15, 1), List.of());

    private static final StreamBackups.Settings SETTINGS = new StreamBackups.Settings(100, 1000, Duration.ofSeconds(1));

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");

    private final FakeAccounts accounts = new FakeAccounts();

    @TempDir
    private Path home = Path.of("");

    @Test
    void backupConsistsOfTheNatsCliFilesAndAManifest() throws Exception {
        Outcome outcome = backUp();

        assertThat(outcome).isInstanceOf(Outcome.Created.class);
        StoredBackup.Verified verified = stored().verify();
        assertThat(verified.archive()).hasBinaryContent(FakeAccounts.ARCHIVE).hasFileName("stream.arc.s2");
        assertThat(verified.file().counts().messages()).isEqualTo(40);
        assertThat(verified.manifest()).contains(((Outcome.Created) outcome).manifest());
        assertThat(verified.manifest().orElseThrow().createdAt()).isEqualTo("2026-01-02T03:04:05Z");
        assertThat(home.resolve(".partial")).doesNotExist();
        assertThat(files(stored().directory())).containsExactly("backup.json", "stream.arc.s2", "stretchc.json");
    }

    @Test
    void unchangedStreamIsNotBackedUpAgain() throws Exception {
        backUp();

        assertThat(backUp()).isInstanceOf(Outcome.Unchanged.class);
        assertThat(accounts.snapshots).isEqualTo(1);
    }

    @Test
    void changedStreamIsBackedUpAgain() throws Exception {
        backUp();
        accounts.info = FakeAccounts.info(41);

        assertThat(backUp()).isInstanceOf(Outcome.Created.class);
        assertThat(accounts.snapshots).isEqualTo(2);
    }

    @Test
    void damagedBackupIsReplaced() throws Exception {
        backUp();
        Path archive = stored().verify().archive();
        byte[] changed = FakeAccounts.ARCHIVE.clone();
        changed[changed.length / 2] ^= 1;
        Files.write(archive, changed);

        assertThat(backUp()).isInstanceOf(Outcome.Created.class);
        assertThat(archive).hasBinaryContent(FakeAccounts.ARCHIVE);
    }

    /** Without a meta leader the archive can be written, but there is no fingerprint to compare later. */
    @Test
    void streamWithoutInfoIsBackedUpEveryTime() throws Exception {
        accounts.info = "";

        assertThat(backUp()).isInstanceOf(Outcome.Created.class);
        assertThat(backUp()).isInstanceOf(Outcome.Created.class);
        assertThat(stored().verify().manifest().orElseThrow().fingerprint()).isEmpty();
    }

    @Test
    void backupSucceedsAfterTwoRetryableFailures() throws Exception {
        accounts.failures.addAll(Collections.nCopies(2, TransferException.retryable("it stopped")));
        assertThat(backUp()).isInstanceOf(Outcome.Created.class);
        assertThat(accounts.snapshots).isEqualTo(3);
    }

    @Test
    void backupFailsAfterThreeRetryableFailures() throws Exception {
        accounts.failures.addAll(Collections.nCopies(3, TransferException.retryable("it stopped")));

        assertThat(backUp()).isEqualTo(new Outcome.Failed("it stopped"));
        assertThat(accounts.snapshots).isEqualTo(3);
    }

    @Test
    void permanentFailureIsNotRetried() throws Exception {
        accounts.failures.add(TransferException.permanent("400/10052 storage exceeded"));

        assertThat(backUp()).isEqualTo(new Outcome.Failed("400/10052 storage exceeded"));
        assertThat(accounts.snapshots).isEqualTo(1);
    }

    @Test
    void failedBackupKeepsThePreviousOne() throws Exception {
        backUp();
        StoredBackup.Verified previous = stored().verify();
        accounts.info = FakeAccounts.info(41);
        accounts.archive = Arrays.copyOf(FakeAccounts.ARCHIVE, 200);

        assertThat(backUp()).isInstanceOf(Outcome.Failed.class);
        assertThat(stored().verify()).isEqualTo(previous);
    }

    @Test
    void writeErrorAbortsTheBackup() {
        accounts.failures.add(new IOException("no space left on device"));

        assertThatThrownBy(this::backUp).isInstanceOf(BackupException.class);
    }

    @Test
    void restoreSendsTheExactArchiveWithOverriddenPlacement() throws Exception {
        backUp();
        var progress = new AtomicLong();

        stored().verify().restore(accounts.transfer("APP"), List.of("dc:2"), null, 1, progress::addAndGet);

        assertThat(accounts.restored.toByteArray()).isEqualTo(FakeAccounts.ARCHIVE);
        assertThat(progress).hasValue(FakeAccounts.ARCHIVE.length);
        assertThat(accounts.requests)
                .containsExactly("foo {\"config\":{\"name\":\"foo\",\"num_replicas\":1,"
                        + "\"placement\":{\"tags\":[\"dc:2\"]}},"
                        + "\"state\":{\"messages\":40,\"bytes\":4000,\"first_seq\":1,\"last_seq\":40}}");
    }

    @Test
    void restoreRejectedByTheServerFailsWithItsError() throws Exception {
        backUp();
        accounts.restoreAnswer =
                "{\"error\":{\"code\":500,\"err_code\":10062,\"description\":\"could not be restored\"}}";

        assertThatThrownBy(() -> stored().verify().restore(accounts.transfer("APP"), List.of(), null, 0, n -> {}))
                .isInstanceOfSatisfying(
                        TransferException.class,
                        failure -> assertThat(failure.error())
                                .contains(new JetStreamApiError(500, 10062, "could not be restored")))
                .hasMessage("500/10062 could not be restored");
    }

    private Outcome backUp() throws Exception {
        try (var directory = BackupDirectory.open(home.toString())) {
            return new StreamBackups(directory, accounts, InstantSource.fixed(NOW), SETTINGS)
                    .backUp(TARGET, more -> {});
        }
    }

    private StoredBackup stored() {
        return new StoredBackup(home.resolve("APP/foo"));
    }

    private static List<String> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(p -> p.getFileName().toString()).sorted().toList();
        }
    }
}
