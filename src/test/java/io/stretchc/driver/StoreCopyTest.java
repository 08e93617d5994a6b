package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of store directories, on real files. */
class StoreCopyTest {
    @TempDir
    private Path home = Path.of("");

    private Path store = Path.of("");
    private Path target = Path.of("");

    @BeforeEach
    void store() throws IOException {
        store = home.resolve("store");
        target = home.resolve("copies/us_1");
        write(store.resolve("jetstream/APP/streams/foo/msgs/1.blk"), "12345");
        write(store.resolve("jetstream/_meta_/meta.inf"), "123");
    }

    @Test
    void everyFileIsCopiedAndCounted() throws IOException {
        assertThat(StoreCopy.copy(store, target)).startsWith("2 files, 0.0 MB");

        assertThat(target.resolve("jetstream/APP/streams/foo/msgs/1.blk")).hasContent("12345");
        assertThat(target.resolve("jetstream/_meta_/meta.inf")).hasContent("123");
        assertThat(home.resolve("copies"))
                .isDirectoryNotContaining(p -> p.toString().endsWith(".part"));
    }

    @Test
    void anExistingCopyIsNeitherReusedNorOverwritten() throws IOException {
        StoreCopy.copy(store, target);
        write(store.resolve("jetstream/APP/streams/foo/msgs/1.blk"), "changed");

        assertThatThrownBy(() -> StoreCopy.copy(store, target)).isInstanceOf(FileAlreadyExistsException.class);

        assertThat(target.resolve("jetstream/APP/streams/foo/msgs/1.blk")).hasContent("12345");
    }

    @Test
    void checksumsAreWrittenInTheFormatOfSha256sum() throws IOException {
        StoreCopy.copy(store, target);

        assertThat(home.resolve("copies/us_1.sha256"))
                .content()
                .contains(FileHash.of(target.resolve("jetstream/_meta_/meta.inf"))
                        + "  us_1/jetstream/_meta_/meta.inf\n");
    }

    @Test
    void onlyItsOwnerCanReadTheCopy() throws IOException {
        StoreCopy.copy(store, target);

        assertThat(permissions(target)).isEqualTo("rwx------");
        assertThat(permissions(target.resolve("jetstream/_meta_"))).isEqualTo("rwx------");
        assertThat(permissions(target.resolve("jetstream/_meta_/meta.inf"))).isEqualTo("rw-------");
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    /** After a full disk, a partial copy must not keep it full. */
    @Test
    void aCopyThatFailsLeavesNothingBehind() throws IOException {
        write(home.resolve("copies/us_1.sha256/in the way"), "");

        assertThatThrownBy(() -> StoreCopy.copy(store, target)).isInstanceOf(IOException.class);

        assertThat(home.resolve("copies/us_1.part")).doesNotExist();
        assertThat(target).doesNotExist();
    }

    /** A block that the server deleted after the first attempt must not appear in the second copy. */
    @Test
    void anInterruptedCopyLeavesNothingInTheNextOne() throws IOException {
        write(home.resolve("copies/us_1.part/jetstream/APP/streams/foo/msgs/0.blk"), "deleted since");

        StoreCopy.copy(store, target);

        assertThat(target.resolve("jetstream/APP/streams/foo/msgs/1.blk")).exists();
        assertThat(target.resolve("jetstream/APP/streams/foo/msgs/0.blk")).doesNotExist();
    }

    @Test
    void symbolicLinksAreFollowedAtAnyDepth() throws IOException {
        write(home.resolve("volume/streams/bar/msgs/1.blk"), "elsewhere");
        Files.createSymbolicLink(store.resolve("jetstream/OTHER"), home.resolve("volume"));

        StoreCopy.copy(Files.createSymbolicLink(home.resolve("link"), store), target);

        assertThat(target.resolve("jetstream/APP/streams/foo/msgs/1.blk")).hasContent("12345");
        assertThat(target.resolve("jetstream/OTHER/streams/bar/msgs/1.blk")).hasContent("elsewhere");
        assertThat(Files.isSymbolicLink(target.resolve("jetstream/OTHER"))).isFalse();
    }

    @Test
    void aMissingEmptyOrPartlyMissingStoreIsNotCopied() throws IOException {
        Files.createDirectories(home.resolve("empty/jetstream"));
        Files.createSymbolicLink(store.resolve("jetstream/OTHER"), home.resolve("unmounted"));

        for (Path unusable : List.of(home.resolve("missing"), home.resolve("empty"), store)) {
            assertThatThrownBy(() -> StoreCopy.copy(unusable, target))
                    .isInstanceOf(StoreCopy.UnusableStoreException.class);
            assertThat(target).doesNotExist();
        }
    }

    @Test
    void anUnwritableTargetFailsTheCopy() throws IOException {
        write(home.resolve("copies"), "a file, where a directory is needed");

        assertThatThrownBy(() -> StoreCopy.copy(store, target)).isInstanceOf(IOException.class);

        assertThat(home.resolve("copies")).isRegularFile();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
