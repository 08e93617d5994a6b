package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackupDirectoryTest {
    @TempDir
    private Path home = Path.of("");

    @Test
    void stagedBackupIsInvisibleUntilPublished() throws Exception {
        try (BackupDirectory directory = open()) {
            write(directory.createStaging("APP", "foo"), "new");

            assertThat(home.resolve("APP")).doesNotExist();

            directory.publish("APP", "foo");
            assertThat(home.resolve("APP/foo/backup.json")).hasContent("new");
        }
        assertThat(names(home)).containsExactly("APP");
    }

    @Test
    void publishingReplacesAllFilesOfThePreviousBackup() throws Exception {
        try (BackupDirectory directory = open()) {
            Path first = directory.createStaging("APP", "foo");
            write(first, "old");
            Files.writeString(first.resolve("stream.tar.s2"), "old");
            directory.publish("APP", "foo");
            write(directory.createStaging("APP", "foo"), "new");
            assertThat(home.resolve("APP/foo/backup.json")).hasContent("old");

            directory.publish("APP", "foo");
        }
        assertThat(home.resolve("APP/foo/backup.json")).hasContent("new");
        assertThat(names(home.resolve("APP/foo"))).containsExactly("backup.json");
        assertThat(names(home)).containsExactly("APP");
    }

    @Test
    void stagingDirectoryOfAnInterruptedBackupIsEmptied() throws Exception {
        try (BackupDirectory directory = open()) {
            Files.writeString(directory.createStaging("APP", "foo").resolve("arriving"), "half");
        }
        try (BackupDirectory directory = open()) {
            assertThat(directory.createStaging("APP", "foo")).isEmptyDirectory();
        }
    }

    /** The process was killed between the two renames of a publication, so the backup's directory is missing. */
    @Test
    void previousBackupIsMovedBackAfterAnInterruptedPublication() throws Exception {
        write(Files.createDirectories(home.resolve(".partial/APP/foo/former")), "old");

        try (BackupDirectory directory = open()) {
            directory.intactManifest("APP", "foo");

            assertThat(home.resolve("APP/foo/backup.json")).hasContent("old");
        }
    }

    @Test
    void previousBackupDoesNotOverwriteAPublishedOne() throws Exception {
        write(Files.createDirectories(home.resolve(".partial/APP/foo/former")), "old");
        write(Files.createDirectories(home.resolve("APP/foo")), "new");

        try (BackupDirectory directory = open()) {
            directory.intactManifest("APP", "foo");

            assertThat(home.resolve("APP/foo/backup.json")).hasContent("new");
        }
    }

    @Test
    void lockedDirectoryCannotBeOpenedAgainUntilClosed() throws Exception {
        try (BackupDirectory first = open()) {
            assertThat(first.backupOf("APP", "foo").exists()).isFalse();
            assertThatThrownBy(this::open).isInstanceOf(BackupException.class).hasMessageContaining(home.toString());
        }
        open().close();
        assertThat(names(home)).isEmpty();
    }

    @Test
    void noAccountOrStreamNameEscapesTheDirectory() throws Exception {
        try (BackupDirectory directory = open()) {
            for (String name : new String[] {"..", ".", "../../etc", "a/b", "/etc", "", "\u0000", ".partial", "ü"}) {
                Path inside = home.relativize(
                        directory.backupOf(name, name).directory().normalize());
                assertThat(inside.getNameCount()).as(name).isEqualTo(2);
                assertThat(inside.startsWith("..")).as(name).isFalse();
                assertThat(directory.backupOf(name, name).directory())
                        .as(name)
                        .doesNotHaveToString(home + "/.partial/.partial");
            }
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void backupDirectoriesAreAccessibleOnlyToTheirOwner() throws Exception {
        try (BackupDirectory directory = open()) {
            write(directory.createStaging("APP", "foo"), "new");
            directory.publish("APP", "foo");
        }
        for (String path : new String[] {"APP", "APP/foo"}) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(path))))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    void fileOrInvalidPathCannotBeOpenedAsBackupDirectory() throws IOException {
        Path file = Files.writeString(home.resolve("file"), "");

        assertThatThrownBy(() -> BackupDirectory.open(file.toString()))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(file.toString());
        assertThatThrownBy(() -> BackupDirectory.open("\u0000")).isInstanceOf(BackupException.class);
    }

    private BackupDirectory open() throws BackupException {
        return BackupDirectory.open(home.toString());
    }

    private static void write(Path directory, String text) throws IOException {
        Files.writeString(directory.resolve("backup.json"), text);
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(p -> p.getFileName().toString()).sorted().toList();
        }
    }
}
