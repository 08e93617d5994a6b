package io.stretchc.backups.store;

import static io.stretchc.binary.FailureAssertions.assertFailsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class StoredBackupTest {
    @TempDir
    private Path home = Path.of("");

    private StoredBackup backup = new StoredBackup(home);
    private Path file = Path.of("");
    private Path archive = Path.of("");
    private Path manifest = Path.of("");

    @BeforeEach
    void createBackup() throws Exception {
        try (var directory = BackupDirectory.open(home.toString())) {
            var target = new StreamBackups.Target("APP", "foo", "STRETCH", new ServerVersion(2, 15, 1), List.of());
            var settings = new StreamBackups.Settings(100, 1000, Duration.ofSeconds(1));
            new StreamBackups(
                            directory,
                            new FakeAccounts(),
                            InstantSource.fixed(Instant.parse("2026-01-02T03:04:05Z")),
                            settings)
                    .backUp(target, more -> {});
        }
        backup = new StoredBackup(home.resolve("APP/foo"));
        file = backup.directory().resolve(StoredBackup.BACKUP_JSON);
        archive = backup.directory().resolve("stream.arc.s2");
        manifest = backup.directory().resolve(StoredBackup.MANIFEST);
    }

    @Test
    void intactBackupIsVerified() throws Exception {
        StoredBackup.Verified verified = backup.verify();

        assertThat(backup.exists()).isTrue();
        assertThat(verified.contents().messages()).isEqualTo(40);
        assertThat(verified.sha256()).isEqualTo(FileHash.of(archive));
        assertThat(backup.isIntact(verified.manifest().orElseThrow())).isTrue();
    }

    /** The nats CLI writes no manifest. */
    @Test
    void backupWithoutManifestIsVerified() throws Exception {
        Files.delete(manifest);

        assertThat(backup.verify().manifest()).isEmpty();
    }

    @Test
    void truncatedArchiveIsRejectedWithOrWithoutManifest() throws Exception {
        Files.write(archive, Arrays.copyOf(FakeAccounts.ARCHIVE, 200));

        assertRejected(BackupDefect.WRONG_SIZE, "stream.arc.s2", "200");
        Files.delete(manifest);
        assertRejected(BackupDefect.DAMAGED_ARCHIVE, "stream.arc.s2");
    }

    @Test
    void modifiedArchiveIsRejectedByChecksum() throws Exception {
        byte[] changed = FakeAccounts.ARCHIVE.clone();
        changed[changed.length / 2] ^= 1;
        Files.write(archive, changed);

        assertRejected(BackupDefect.WRONG_CHECKSUM, "stream.arc.s2");
    }

    @Test
    void modifiedConfigurationIsRejectedByChecksum() throws Exception {
        Files.writeString(file, Files.readString(file).replace("\"num_replicas\": 3", "\"num_replicas\": 1"));

        assertRejected(BackupDefect.WRONG_CHECKSUM, "backup.json");
    }

    @Test
    void missingFileIsNamedInTheError() throws Exception {
        Files.move(archive, home.resolve("archive"));
        assertRejected(BackupDefect.NO_ARCHIVE, "stream.arc.s2");
        Files.move(home.resolve("archive"), archive);

        Files.delete(file);
        assertRejected(BackupDefect.NO_BACKUP_JSON, "backup.json");
    }

    @Test
    void backupWithTwoArchivesIsRejected() throws Exception {
        Files.write(backup.directory().resolve("stream.tar.s2"), FakeAccounts.ARCHIVE);

        assertRejected(BackupDefect.TWO_ARCHIVES);
    }

    @Test
    void editedManifestIsRejected() throws Exception {
        Files.writeString(manifest, Files.readString(manifest).replace("\"messages\" : 40", "\"messages\" : 41"));

        assertRejected(BackupDefect.DAMAGED_MANIFEST, "stretchc.json");
    }

    @Test
    void archiveWithFewerMessagesThanTheStreamIsRejected() throws Exception {
        Files.delete(manifest);
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("\"messages\": 40", "\"messages\": 99")
                        .replace("\"last_seq\": 40", "\"last_seq\": 99"));

        assertRejected(BackupDefect.MESSAGES_MISSING, "40", "99");
    }

    @Test
    void malformedBackupJsonIsRejected() throws Exception {
        Files.delete(manifest);
        for (String text : new String[] {"", "[]", "{\"config\":{}}", "{\"config\":{\"name\":\"foo\"}}"}) {
            Files.writeString(file, text);
            assertRejected(BackupDefect.MALFORMED_BACKUP_JSON, "backup.json");
        }
    }

    /** A link could lead to any file of the machine. */
    @Test
    void symbolicLinkIsNotAcceptedAsArchive() throws Exception {
        Files.move(archive, home.resolve("archive"));
        Files.createSymbolicLink(archive, home.resolve("archive"));
        Files.delete(manifest);

        assertRejected(BackupDefect.NO_ARCHIVE);
    }

    @Test
    void emptyDirectoryIsNotABackup() throws IOException {
        assertThat(new StoredBackup(Files.createDirectories(home.resolve("empty"))).exists())
                .isFalse();
    }

    private void assertRejected(BackupDefect defect, String... namedValues) {
        assertFailsWith(defect, backup::verify)
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(backup.directory().toString())
                .satisfies(failure -> assertThat(namedValues)
                        .allMatch(value -> String.valueOf(failure.getMessage()).contains(value)));
    }
}
