package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.FileHash;
import io.stretchc.recovery.run.Driver.CopyProgress;
import io.stretchc.recovery.run.Driver.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backs up real files with each kind of {@link StoreFiles}. {@code StoreBackupIT} uses real servers. */
@EnabledOnOs(OS.LINUX)
class StoreBackupsTest {
    private static final ServerName SERVER = new ServerName("us_1");
    private static final String STREAM = "jetstream/it's $APP/streams/foo";
    private static final String INNER_BLOCK = STREAM + "/msgs/9.blk";
    private static final String LAST_BLOCK = STREAM + "/msgs/10.blk";
    private static final String INDEX = STREAM + "/msgs/index.db";
    private static final String RAFT_BLOCK = "jetstream/$SYS/_js_/S-R3F-a/msgs/2.blk";
    private static final List<String> REWRITTEN_FILES = List.of(
            STREAM + "/msgs/8.blk",
            LAST_BLOCK,
            INDEX,
            "jetstream/$SYS/_js_/S-R3F-a/msgs/1.blk",
            RAFT_BLOCK,
            "jetstream/$SYS/_js_/S-R3F-a/msgs/3.blk",
            STREAM + "/obs/c/o.dat");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path home;

    private Path store;

    /** Where the first backup is until it is completed. */
    private Path taken;

    @BeforeEach
    void createStore() {
        store = home.resolve("the store");
        taken = store.resolve("copy.run");
        write(store.resolve(INNER_BLOCK), "original");
        REWRITTEN_FILES.forEach(file -> write(store.resolve(file), "original"));
    }

    abstract class Contract {
        abstract StoreFiles files();

        /** Returns where the first backup is after it is completed. */
        Path completed() {
            return taken;
        }

        Outcome take() {
            return new StoreBackups(SERVER, files()).takeAll("run", CopyProgress.IGNORED);
        }

        Outcome complete() {
            return new StoreBackups(SERVER, files()).complete(CopyProgress.IGNORED);
        }

        @Test
        void contentOfInnerBlocksIsNotCopiedWhileClientsWait() {
            var totals = new ArrayList<Long>();
            write(store.resolve(INNER_BLOCK), "x".repeat(100_000));

            acted(new StoreBackups(SERVER, files()).takeAll("run", (copied, total) -> totals.add(total)));

            assertThat(totals).allMatch(total -> total < 100);
            assertThat(taken.resolve(INNER_BLOCK)).hasSize(100_000);
        }

        @Test
        void backupSurvivesWhatTheServerWritesInPlaceOrDeletes() throws IOException {
            acted(take());

            REWRITTEN_FILES.forEach(file -> write(store.resolve(file), "rewritten"));
            AtomicFile.delete(store.resolve("jetstream"));

            assertThat(taken.resolve(INNER_BLOCK)).hasContent("original");
            REWRITTEN_FILES.forEach(file -> assertThat(taken.resolve(file)).hasContent("original"));
        }

        @Test
        void completedBackupSharesNothingWithTheStore() {
            acted(take());
            assertThat(taken.resolve(StoreFiles.MARKER)).exists();

            assertThat(acted(complete())).endsWith(completed().toString());
            write(store.resolve(INNER_BLOCK), "rewritten");

            assertThat(completed().resolve(INNER_BLOCK)).hasContent("original");
            assertThat(taken.resolve(StoreFiles.MARKER)).doesNotExist();
            assertThat(acted(complete())).as("nothing is left to do").isEmpty();
        }

        @Test
        void blockThatWasRewrittenWhileItWasLinkedIsReported() throws IOException {
            acted(take());
            assumeTrue(Files.isSameFile(store.resolve(INNER_BLOCK), taken.resolve(INNER_BLOCK)), "reflinks are safe");
            Files.setLastModifiedTime(
                    store.resolve(INNER_BLOCK), FileTime.from(Instant.now().plusSeconds(2)));

            assertThat(failed(complete())).contains(INNER_BLOCK);
            assertThat(completed().resolve(LAST_BLOCK)).hasContent("original");
        }

        @Test
        void earlierBackupIsNeitherReusedNorOverwritten() {
            acted(take());
            write(store.resolve(LAST_BLOCK), "later");

            acted(take());

            assertThat(taken.resolve(LAST_BLOCK)).hasContent("original");
            assertThat(store.resolve("copy.run+").resolve(LAST_BLOCK)).hasContent("later");
            assertThat(acted(complete()).lines()).hasSize(2);
        }

        @Test
        void interruptedBackupLeavesNothingInTheNextOne() {
            write(store.resolve("copy.run.part/" + STREAM + "/msgs/7.blk"), "deleted since");

            acted(take());

            assertThat(taken.resolve(STREAM + "/msgs/7.blk")).doesNotExist();
            assertThat(Directories.list(store)).containsExactly(taken, store.resolve("jetstream"));
        }

        @Test
        void onlyItsOwnerCanReadTheBackup() throws IOException {
            acted(take());
            assertThat(Files.getPosixFilePermissions(taken)).isEqualTo(PosixFilePermissions.fromString("rwx------"));

            acted(complete());
            assertThat(Files.getPosixFilePermissions(completed()))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }

        @Test
        void symbolicLinksAreFollowed() throws IOException {
            List<String> blocks = List.of("1.blk", "2.blk", "3.blk");
            blocks.forEach(block -> write(home.resolve("volume/streams/bar/msgs/" + block), "elsewhere"));
            Files.createSymbolicLink(store.resolve("jetstream/OTHER"), home.resolve("volume"));

            acted(take());
            AtomicFile.delete(home.resolve("volume"));

            blocks.forEach(block -> assertThat(taken.resolve("jetstream/OTHER/streams/bar/msgs/" + block))
                    .hasContent("elsewhere"));
        }

        @Test
        void partlyMissingEmptyOrMissingStoreIsNoSuccess() throws IOException {
            Files.createSymbolicLink(store.resolve("jetstream/OTHER"), home.resolve("unmounted"));
            assertThat(failed(take())).contains("jetstream/OTHER");

            AtomicFile.delete(store.resolve("jetstream"));
            Files.createDirectories(store.resolve("jetstream/APP"));
            assertThat(failed(take())).contains("empty or missing");
            assertThat(Directories.list(store)).containsExactly(store.resolve("jetstream"));

            AtomicFile.delete(store);
            assertThat(failed(new StoreBackups(SERVER, files()).take(List.of(STREAM), "run", CopyProgress.IGNORED)))
                    .contains("empty or missing");
        }

        @Test
        void streamWithoutFilesIsNamed() {
            String inMemory = "jetstream/APP/streams/MEMORY";

            String result = acted(
                    new StoreBackups(SERVER, files()).take(List.of(STREAM, inMemory), "run", CopyProgress.IGNORED));

            assertThat(result).contains(inMemory);
            assertThat(taken.resolve(LAST_BLOCK)).exists();
            assertThat(taken.resolve(RAFT_BLOCK)).doesNotExist();
        }

        @Test
        void fileThatTheServerDeletesIsNoFailure() throws HostException, IOException {
            StoreFiles files = files();
            var listed = files.list(".", List.of("jetstream")).files();
            Files.delete(store.resolve(INDEX));

            files.copy(listed, "copy.run", CopyProgress.IGNORED);

            assertThat(files.list("copy.run", List.of("jetstream")).files()).hasSize(listed.size() - 1);
        }

        @Test
        void copyThatStaysShorterThanItsBlockIsNoSuccess() {
            assumeFalse(hasReflinks(), "reflinks copy nothing");
            CopyProgress truncation = (copied, total) -> write(store.resolve("copy.run.part/" + LAST_BLOCK), "cut");

            Outcome outcome = new StoreBackups(SERVER, files()).takeAll("run", truncation);

            assertThat(failed(outcome)).contains(LAST_BLOCK);
            assertThat(Directories.list(store)).containsExactly(store.resolve("jetstream"));
        }
    }

    @Nested
    class OnThisMachine extends Contract {
        @Override
        StoreFiles files() {
            return new LocalStoreFiles(SERVER, store, home.resolve("copies"));
        }

        @Override
        Path completed() {
            return home.resolve("copies/run/us_1");
        }

        @Test
        void completedBackupLeavesTheStoreAndHasChecksums() throws IOException {
            acted(take());
            acted(complete());

            assertThat(taken).doesNotExist();
            assertThat(home.resolve("copies/run/us_1.sha256"))
                    .content()
                    .contains(FileHash.of(store.resolve(INNER_BLOCK)) + "  us_1/" + INNER_BLOCK + "\n");
        }

        @Test
        void backupStaysInTheStoreIfItCannotBeCompleted() {
            write(home.resolve("copies/run/us_1.sha256/in the way"), "");
            acted(take());

            assertThat(failed(complete())).contains(taken.toString());

            assertThat(taken.resolve(INNER_BLOCK)).hasContent("original");
            assertThat(taken.resolve(StoreFiles.MARKER)).exists();
            assertThat(Directories.list(home.resolve("copies/run"))).hasSize(1);
        }
    }

    @Nested
    class OnAHost extends Contract {
        @Override
        StoreFiles files() {
            return new ShellStoreFiles((script, timeout) -> runShell(System.getenv(), script), "h1", store.toString());
        }

        /** The transports remove noise before it gets here. */
        @ParameterizedTest
        @EnumSource(names = "NOISE", mode = EnumSource.Mode.EXCLUDE)
        @Tag("exhaustive")
        void aFailedCallIsReportedAndTheNextRunMakesAnIndependentBackup(CallFaults.Fault fault) {
            var faults = new CallFaults(1);
            ShellStoreFiles.Shell shell = (script, timeout) -> faults.call(() -> runShell(System.getenv(), script));
            var backups = new StoreBackups(SERVER, new ShellStoreFiles(shell, "h1", store.toString()));
            for (int call = 0; ; call++) {
                String run = "run" + call;
                faults.failCall(call, fault);
                Outcome taking = backups.takeAll(run, CopyProgress.IGNORED);
                Outcome outcome = taking instanceof Outcome.Acted ? backups.complete(CopyProgress.IGNORED) : taking;
                if (!faults.end()) {
                    assertThat(call).as("calls of a backup").isGreaterThan(3);
                    return;
                }
                assertThat(outcome).as("call %s", call).isInstanceOf(Outcome.Failed.class);

                if (taking instanceof Outcome.Failed) {
                    acted(backups.takeAll(run, CopyProgress.IGNORED));
                }
                acted(backups.complete(CopyProgress.IGNORED));
                write(store.resolve(INNER_BLOCK), "rewritten");
                assertThat(store.resolve("copy." + run).resolve(INNER_BLOCK)).hasContent("original");
                write(store.resolve(INNER_BLOCK), "original");
            }
        }

        @Test
        void listingThatWasCutShortIsNoSuccess() {
            ShellStoreFiles.Shell cutting = (script, timeout) -> {
                ProcessResult result = runShell(System.getenv(), script);
                return new ProcessResult(result.ending(), 0, result.out().substring(0, 76), "");
            };

            var backups = new StoreBackups(SERVER, new ShellStoreFiles(cutting, "h1", store.toString()));

            assertThat(failed(backups.takeAll("run", CopyProgress.IGNORED))).contains("unreadable");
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
        StoreFiles files() {
            var environment = Map.of("PATH", home.resolve("bin").toString());
            return new ShellStoreFiles((script, timeout) -> runShell(environment, script), "p1", store.toString());
        }
    }

    @Test
    void scriptInTheManualLinksOnlyTheInnerBlocks() throws IOException {
        Matcher script = Pattern.compile("(?s)```bash\ncd STORE\n(.*?)```")
                .matcher(Files.readString(Path.of("src/docs/reference/stores.md")));
        assertThat(script.find()).isTrue();

        ProcessResult result = runShell(System.getenv(), "set -e; cd '" + store + "'\n" + script.group(1));

        assertThat(result.isSuccess()).as(result.err()).isTrue();
        Path backup = Directories.list(store).get(0);
        assertThat(Files.isSameFile(store.resolve(INNER_BLOCK), backup.resolve(INNER_BLOCK)))
                .isTrue();
        REWRITTEN_FILES.forEach(file -> write(store.resolve(file), "rewritten"));
        assertThat(REWRITTEN_FILES)
                .filteredOn(file -> file.startsWith(STREAM))
                .allSatisfy(file -> assertThat(backup.resolve(file)).hasContent("original"));
    }

    private boolean hasReflinks() {
        String clone = home.resolve("clone").toString();
        return ProcessRunner.run(
                        TIMEOUT, "cp", "--reflink=always", store.resolve(INDEX).toString(), clone)
                .isSuccess();
    }

    private static ProcessResult runShell(Map<String, String> environment, String script) {
        var runner = new ProcessRunner(environment);
        return runner.exchange(
                List.of(runner.locate("sh"), "-s"),
                new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)),
                TIMEOUT);
    }

    private static String acted(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Acted.class);
        return ((Outcome.Acted) outcome).what();
    }

    private static String failed(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Failed.class);
        return ((Outcome.Failed) outcome).why();
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
