package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.recovery.run.Driver.CopyProgress;
import io.stretchc.recovery.run.Driver.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures and deletes real directories with each kind of {@link KeptStoreFiles}. */
@EnabledOnOs(OS.LINUX)
class PruningDriverTest {
    private static final ServerLocation SERVER = new ServerLocation(new ServerName("us_1"), Role.SERVER, "h1");
    private static final ServerLocation NEIGHBOUR = new ServerLocation(new ServerName("us_2"), Role.SERVER, "h1");
    private static final String RUN = "2026-12-18T03.45.10Z-3f2a9c1d07be";
    private static final String BACKUP = "copy." + RUN;
    private static final String OLD_STORE = "set-aside.1";
    private static final String BLOCK = "jetstream/it's $APP/streams/foo/msgs/1.blk";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path home;

    private Path store;

    @BeforeEach
    void createStore() throws IOException {
        store = home.resolve("the store");
        write(store.resolve(BLOCK), "live");
        write(store.resolve(OLD_STORE).resolve(BLOCK), "set aside");
    }

    abstract class Contract {
        private final List<ServerStore> neighbours = new ArrayList<>();

        abstract KeptStoreFiles filesOf(Path directory);

        ServerStore storeOf(ServerLocation server, Path directory) {
            return new ServerStore(server, directory.toString(), filesOf(directory));
        }

        KeptStore find(String name) throws HostException {
            KeptStoreFiles.Directory found = filesOf(store)
                    .measure(List.of(name))
                    .orElseThrow()
                    .directories()
                    .get(0);
            return new KeptStore(SERVER, found.name(), found.path(), found.bytes(), found.modifiedEpochSecond());
        }

        Outcome prune(KeptStore kept) {
            return new PruningDriver(host -> Stream.concat(Stream.of(storeOf(SERVER, store)), neighbours.stream())
                            .toList())
                    .prune(kept);
        }

        @Test
        void sizesTellHardLinksFromCopies() throws Exception {
            write(store.resolve(BACKUP).resolve("index.db"), "12");
            Files.createLink(store.resolve(BACKUP).resolve("1.blk"), store.resolve(BLOCK));

            var measurement =
                    filesOf(store).measure(StoreInspection.KEPT_PREFIXES).orElseThrow();

            assertThat(measurement.directories())
                    .map(found -> found.name() + " " + found.bytes() + " " + found.linkedBytes())
                    .containsExactly(BACKUP + " 6 4", OLD_STORE + " 9 0");
            assertThat(measurement.totalBytes())
                    .isEqualTo(Files.getFileStore(store).getTotalSpace());
            assertThat(filesOf(home.resolve("unmounted")).measure(List.of())).isEmpty();
        }

        @Test
        void onlyTheChosenDirectoryIsDeletedAndARepetitionDoesNothing() throws Exception {
            write(store.resolve("set-aside.10").resolve(BLOCK), "another");
            Files.createSymbolicLink(store.resolve(OLD_STORE).resolve("link"), store.resolve("jetstream"));
            KeptStore kept = find(OLD_STORE);

            assertThat(List.of(prune(kept), prune(kept))).allMatch(Outcome.Acted.class::isInstance);

            assertThat(Directories.list(store))
                    .containsExactly(store.resolve("jetstream"), store.resolve("set-aside.10"));
            assertThat(store.resolve(BLOCK)).hasContent("live");
        }

        @Test
        void interruptedDeletionIsFinished() throws Exception {
            KeptStore kept = find(OLD_STORE);
            Files.move(store.resolve(OLD_STORE), store.resolve(OLD_STORE + ".part"));

            assertThat(prune(kept)).isInstanceOf(Outcome.Acted.class);

            assertThat(Directories.list(store)).containsExactly(store.resolve("jetstream"));
        }

        @Test
        void laterOldStoreWithTheSameNameIsKept() throws Exception {
            KeptStore kept = find(OLD_STORE);
            Files.setLastModifiedTime(
                    store.resolve(OLD_STORE), FileTime.from(Instant.ofEpochSecond(kept.modifiedEpochSecond() + 1)));

            assertIsRefused(kept);
        }

        @Test
        void oldStoreOnWhichAnotherServerRunsIsKept() throws Exception {
            neighbours.add(storeOf(NEIGHBOUR, store.resolve(OLD_STORE)));

            assertIsRefused(find(OLD_STORE));
        }

        @ParameterizedTest
        @ValueSource(strings = {"jetstream", "jetstream/it's $APP/streams/foo"})
        void oldStoreThatTheLiveStoreLinksToIsKept(String link) throws Exception {
            AtomicFile.delete(store.resolve(link));
            Files.createSymbolicLink(
                    store.resolve(link), store.resolve(OLD_STORE).resolve(link));

            assertIsRefused(find(OLD_STORE));
        }

        @Test
        void directoryThatStretchcDidNotNameIsKept() throws Exception {
            write(store.resolve("copy.mine").resolve(BLOCK), "by hand");

            assertIsRefused(find("jetstream"));
            assertIsRefused(find("copy.mine"));
            assertThat(store.resolve(BLOCK)).exists();
            assertThat(store.resolve("copy.mine").resolve(BLOCK)).exists();
        }

        void assertIsRefused(KeptStore kept) {
            assertThat(prune(kept)).isInstanceOf(Outcome.Failed.class);
            assertThat(store.resolve(OLD_STORE).resolve(BLOCK)).hasContent("set aside");
        }
    }

    @Nested
    class OnThisMachine extends Contract {
        @Override
        KeptStoreFiles filesOf(Path directory) {
            return new LocalKeptStoreFiles(directory);
        }

        @Test
        void backupThatHasLeftTheStoreIsFoundAndDeletedWithItsChecksums() throws Exception {
            var backups = new StoreBackups(
                    SERVER.server(), new LocalStoreFiles(SERVER.server(), store, home.resolve("copies")));
            assertThat(List.of(backups.takeAll(RUN, CopyProgress.IGNORED), backups.complete(CopyProgress.IGNORED)))
                    .allMatch(Outcome.Acted.class::isInstance);
            KeptStore kept = find(BACKUP);
            assertThat(kept.path())
                    .isEqualTo(home.resolve("copies/" + RUN + "/us_1").toString());

            assertThat(prune(kept)).isInstanceOf(Outcome.Acted.class);

            assertThat(home.resolve("copies")).isEmptyDirectory();
            assertThat(Directories.list(store)).containsExactly(store.resolve("jetstream"), store.resolve(OLD_STORE));
        }

        @Test
        void recordThatNamesAnotherDirectoryIsIgnored() throws Exception {
            write(store.resolve("moved." + BACKUP), store.resolve("jetstream").toString());

            assertThat(filesOf(store).measure(List.of(BACKUP)).orElseThrow().directories())
                    .isEmpty();
        }
    }

    @Nested
    class OnAHost extends Contract {
        @Override
        KeptStoreFiles filesOf(Path directory) {
            return inShell(System.getenv(), directory);
        }
    }

    /** The official image has only the programs of BusyBox. */
    @Nested
    class InAPod extends Contract {
        @BeforeEach
        void installBusyBox() throws IOException {
            Path programs = Files.createDirectory(home.resolve("bin"));
            ProcessResult result = ProcessRunner.run(TIMEOUT, "busybox", "--install", "-s", programs.toString());
            assumeTrue(result.isSuccess(), "BusyBox is not installed");
        }

        /** JUnit would warn about each symbolic link. */
        @AfterEach
        void removeBusyBox() throws IOException {
            AtomicFile.delete(home.resolve("bin"));
        }

        @Override
        KeptStoreFiles filesOf(Path directory) {
            return inShell(Map.of("PATH", home.resolve("bin").toString()), directory);
        }
    }

    private static KeptStoreFiles inShell(Map<String, String> environment, Path directory) {
        var runner = new ProcessRunner(environment);
        return new ShellStoreFiles(
                (script, timeout) -> runner.exchange(
                        List.of(runner.locate("sh"), "-s"),
                        new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)),
                        TIMEOUT),
                "h1",
                directory.toString());
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
