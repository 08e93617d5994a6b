package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class BackupSearchTest {
    private static final Instant TAKEN = Instant.parse("2026-01-02T03:04:05Z");

    @TempDir
    private Path home = Path.of("");

    @Test
    void backupWithManifestIsIdentifiedByIt() throws Exception {
        writeBackup("monday", "a b", "foo");

        assertThat(BackupSearch.findBelow(home.toString())).singleElement().satisfies(found -> {
            assertThat(found.backup().directory()).isEqualTo(home.resolve("monday/a%20b/foo"));
            assertThat(found.account()).isEqualTo("a b");
            assertThat(found.stream()).isEqualTo("foo");
            assertThat(found.createdAt()).isEqualTo(TAKEN);
            assertThat(found.problem()).isEmpty();
        });
    }

    /** The nats CLI records neither the account nor the time. */
    @Test
    void natsCliBackupIsIdentifiedByParentDirectoryAndFileTime() throws Exception {
        Path file = writeCliBackup("APP/foo");
        Files.setLastModifiedTime(file, FileTime.from(TAKEN));

        BackupSearch.Candidate found = BackupSearch.findBelow(home.toString()).get(0);

        assertThat(found.account()).isEqualTo("APP");
        assertThat(found.stream()).isEqualTo("foo");
        assertThat(found.createdAt()).isEqualTo(TAKEN);
        assertThat(found.problem()).isEmpty();
    }

    @Test
    void backupAtTheSearchRootHasNoAccount() throws Exception {
        writeCliBackup("APP/foo");

        assertThat(BackupSearch.findBelow(home.resolve("APP/foo").toString()))
                .singleElement()
                .extracting(BackupSearch.Candidate::account)
                .isEqualTo("");
    }

    @Test
    void backupsAreFoundInPathOrder() throws Exception {
        writeCliBackup("b/APP/foo");
        writeCliBackup("a/APP/foo");
        writeBackup("c", "APP", "bar");

        assertThat(BackupSearch.findBelow(home.toString()))
                .extracting(f -> home.relativize(f.backup().directory()).toString())
                .containsExactly("a/APP/foo", "b/APP/foo", "c/APP/bar");
    }

    @Test
    void unfinishedBackupIsNotFound() throws Exception {
        writeCliBackup(".partial/APP/foo/fresh");

        assertThat(BackupSearch.findBelow(home.toString())).isEmpty();
    }

    @Test
    void backupWithDamagedManifestIsFoundWithItsProblem() throws Exception {
        writeCliBackup("APP/foo");
        Files.writeString(home.resolve("APP/foo/stretchc.json"), "{}");

        assertThat(BackupSearch.findBelow(home.toString()))
                .singleElement()
                .satisfies(f -> assertThat(f.problem()).contains("stretchc.json"));
    }

    /** A link could form a cycle, or lead to another user's files. */
    @Test
    void symbolicLinksAreNotFollowed() throws Exception {
        writeCliBackup("a/APP/foo");
        Files.createSymbolicLink(home.resolve("a/circle"), home.resolve("a"));

        assertThat(BackupSearch.findBelow(home.toString())).hasSize(1);
    }

    @Test
    void searchOfAMissingOrInvalidDirectoryFails() {
        for (String name : new String[] {home.resolve("missing").toString(), "\u0000"}) {
            assertThatThrownBy(() -> BackupSearch.findBelow(name)).isInstanceOf(BackupException.class);
        }
    }

    /** Writes a backup as the nats CLI does, and returns its {@code backup.json}. */
    private Path writeCliBackup(String path) throws IOException {
        Path directory = Files.createDirectories(home.resolve(path));
        Files.write(directory.resolve("stream.arc.s2"), FakeAccounts.ARCHIVE);
        return Files.writeString(directory.resolve("backup.json"), FakeAccounts.SNAPSHOT);
    }

    private void writeBackup(String below, String account, String stream) throws Exception {
        try (var directory = BackupDirectory.open(home.resolve(below).toString())) {
            var backups = new StreamBackups(
                    directory,
                    new FakeAccounts(),
                    InstantSource.fixed(TAKEN),
                    new StreamBackups.Settings(100, 1000, Duration.ofSeconds(1)));
            backups.backUp(
                    new StreamBackups.Target(account, stream, "STRETCH", new ServerVersion(2, 15, 1), List.of()),
                    more -> {});
        }
    }
}
