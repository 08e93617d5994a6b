package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A directory of backups: what is there is whole, at every moment. */
class BackupDirectoryTest {
    @TempDir
    private Path home = Path.of("");

    @Test
    void whatIsBeingMadeIsNotInItsPlaceYet() throws Exception {
        try (BackupDirectory directory = open()) {
            write(directory.createStaging("APP", "foo"), "new");

            assertThat(home.resolve("APP")).doesNotExist();

            directory.publish("APP", "foo");
            assertThat(home.resolve("APP/foo/backup.json")).hasContent("new");
        }
        assertThat(names(home)).containsExactly("APP");
    }

    @Test
    void aFormerBackupIsReplacedAsAWhole() throws Exception {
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
    void whatAnInterruptedBackupLeftIsNotPartOfTheNextOne() throws Exception {
        try (BackupDirectory directory = open()) {
            Files.writeString(directory.createStaging("APP", "foo").resolve("arriving"), "half");
        }
        try (BackupDirectory directory = open()) {
            assertThat(directory.createStaging("APP", "foo")).isEmptyDirectory();
        }
    }

    /** Killed between the two moves of a publication: the former backup is beside its place, and no other is in it. */
    @Test
    void aFormerBackupIsPutBack() throws Exception {
        write(Files.createDirectories(home.resolve(".partial/APP/foo/former")), "old");

        try (BackupDirectory directory = open()) {
            directory.intactManifest("APP", "foo");

            assertThat(home.resolve("APP/foo/backup.json")).hasContent("old");
        }
    }

    @Test
    void aFormerBackupDoesNotComeBackOverANewOne() throws Exception {
        write(Files.createDirectories(home.resolve(".partial/APP/foo/former")), "old");
        write(Files.createDirectories(home.resolve("APP/foo")), "new");

        try (BackupDirectory directory = open()) {
            directory.intactManifest("APP", "foo");

            assertThat(home.resolve("APP/foo/backup.json")).hasContent("new");
        }
    }

    @Test
    void oneProcessWritesAtATime() throws Exception {
        try (BackupDirectory first = open()) {
            assertThat(first.backupOf("APP", "foo").exists()).isFalse();
            assertThatThrownBy(this::open).isInstanceOf(BackupException.class).hasMessageContaining(home.toString());
        }
        open().close();
        assertThat(names(home)).isEmpty();
    }

    @Test
    void noNameLeadsOutOfTheDirectory() throws Exception {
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
    void whatStreamsHoldIsItsOwnersOnly() throws Exception {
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
    void aFileIsNoDirectory() throws IOException {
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

    private static java.util.List<String> names(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(p -> p.getFileName().toString()).sorted().toList();
        }
    }
}
