package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObsoleteBackupsTest {
    private static final String NOT_FOUND = "{\"error\":{\"code\":404,\"err_code\":10059}}";

    private final FakeAccounts accounts = new FakeAccounts();

    @TempDir
    private Path home = Path.of("");

    @Test
    void backupOfAStreamThatIsNotFoundIsDeleted() throws Exception {
        backUp(home);
        backUp(home.resolve("monday"));
        accounts.info = NOT_FOUND;

        assertThat(delete(backup -> false)).isEmpty();
        assertThat(delete(backup -> true)).extracting(BackupManifest::stream).containsExactly("foo");
        assertThat(home.resolve("APP/foo")).doesNotExist();
        assertThat(home.resolve(".partial")).doesNotExist();
        assertThat(home.resolve("monday/APP/foo")).isNotEmptyDirectory();
    }

    /** No answer, an offline stream, no meta leader, and a stream that exists. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"error\":{\"code\":500,\"err_code\":10118}}",
                "{\"error\":{\"code\":503,\"err_code\":10008}}",
                "{\"state\":{}}"
            })
    void anyOtherAnswerKeepsTheBackup(String answer) throws Exception {
        backUp(home);
        accounts.info = answer;

        assertThat(delete(backup -> true)).isEmpty();
        assertThat(home.resolve("APP/foo")).isNotEmptyDirectory();
    }

    private List<BackupManifest> delete(Predicate<BackupManifest> isSelected) throws Exception {
        try (var directory = BackupDirectory.open(home.toString())) {
            return new ObsoleteBackups(directory, accounts).delete(isSelected);
        }
    }

    private void backUp(Path root) throws Exception {
        var settings = new StreamBackups.Settings(100, 1000, Duration.ofSeconds(1));
        var target = new StreamBackups.Target("APP", "foo", "STRETCH", new ServerVersion(2, 15, 1), List.of());
        try (var directory = BackupDirectory.open(root.toString())) {
            var backups = new StreamBackups(directory, accounts, () -> Instant.EPOCH, settings);
            assertThat(backups.backUp(target, bytes -> {}).manifest()).isNotNull();
        }
    }
}
