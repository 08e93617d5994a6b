package io.stretchc.compiler.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.compiler.files.FileChange.Kind;
import io.stretchc.compiler.files.OutputException.Obstacle;
import io.stretchc.language.diag.Code;
import io.stretchc.platform.hash.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputDirectoryTest {
    @TempDir
    private Path dir = Path.of("");

    private Path root = Path.of("");
    private Path elsewhere = Path.of("");

    @BeforeEach
    void createDirectories() throws IOException {
        root = dir.resolve("out/STRETCH");
        elsewhere = Files.createDirectories(dir.resolve("elsewhere"));
    }

    @Test
    void compileWritesOnlyTheFilesAndAManifest() throws Exception {
        compile("accounts.conf", "a\n", "servers/us_1.conf", "1\n");

        assertThat(readTree()).containsOnlyKeys("accounts.conf", "servers/us_1.conf", "manifest.json");
        assertThat(readTree()).containsEntry("servers/us_1.conf", "1\n");
    }

    @Test
    void aSecondCompileChangesNothing() throws Exception {
        compile("accounts.conf", "a\n");

        assertThat(changes("accounts.conf", "a\n")).isEmpty();
    }

    @Test
    void changesAreAdditionsChangesAndRemovalsWithTheManifestLast() throws Exception {
        compile("a", "1\n", "b", "1\n", "c/d", "1\n");

        assertThat(changes("a", "1\n", "b", "2\n", "e", "1\n"))
                .extracting(FileChange::path, FileChange::kind)
                .containsExactly(
                        tuple("b", Kind.CHANGE),
                        tuple("e", Kind.ADD),
                        tuple("c/d", Kind.REMOVE),
                        tuple("manifest.json", Kind.CHANGE));
    }

    @Test
    void obsoleteFileIsRemovedWithItsEmptyDirectory() throws Exception {
        compile("a", "1\n", "c/d", "1\n");
        compile("a", "1\n");

        assertThat(readTree()).containsOnlyKeys("a", "manifest.json");
        assertThat(root.resolve("c")).doesNotExist();
    }

    @Test
    void obsoleteDirectoryWithOtherFilesIsKept() throws Exception {
        compile("a", "1\n", "c/d", "1\n");
        Files.writeString(root.resolve("c/notes.txt"), "mine");
        compile("a", "1\n");

        assertThat(readTree()).containsOnlyKeys("a", "c/notes.txt", "manifest.json");
    }

    @Test
    void obsoleteFileThatWasEditedByHandIsKept() throws Exception {
        compile("a", "1\n", "b", "1\n");
        Files.writeString(root.resolve("b"), "by hand\n");

        assertThat(changes("a", "1\n"))
                .extracting(FileChange::path, FileChange::kind)
                .contains(tuple("b", Kind.KEEP));
        compile("a", "1\n");
        assertThat(readTree()).containsEntry("b", "by hand\n");
    }

    @Test
    void fileOutsideTheManifestIsKept() throws Exception {
        compile("a", "1\n");
        Files.writeString(root.resolve("servers.txt"), "mine");
        compile("b", "1\n");

        assertThat(readTree()).containsOnlyKeys("b", "servers.txt", "manifest.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mine", "", "#", "# Made by hand from the topology."})
    void fileThatStretchcDidNotWriteIsNeverOverwritten(String text) throws Exception {
        compile("a", "1\n");
        Files.writeString(root.resolve("b"), text);

        assertThatThrownBy(() -> compile("a", "2\n", "b", "1\n"))
                .isInstanceOfSatisfying(
                        OutputException.class, e -> assertThat(e.code()).isEqualTo(Code.FS104))
                .hasMessageContaining(root.resolve("b").toString());
        assertThat(readTree()).containsEntry("a", "1\n").containsEntry("b", text);
    }

    @Test
    void fileWithTheGeneratedHeaderIsOverwrittenWithoutAManifestEntry() throws Exception {
        Files.createDirectories(root);
        Files.writeString(root.resolve("a"), "# Made by stretchc from the topology. Change that, not this file.\n");
        compile("a", "1\n");

        assertThat(readTree()).containsEntry("a", "1\n");
    }

    @Test
    void partialCompileKeepsOtherFilesAndTheirManifestEntries() throws Exception {
        compile("a", "1\n", "b", "1\n");
        var directory = new OutputDirectory(root, "t.yaml");
        directory.apply(directory.findPartialChanges(files("c", "1\n")));

        assertThat(readTree()).containsOnlyKeys("a", "b", "c", "manifest.json");
        assertThat(readTree().get("manifest.json")).contains("\"a\"", "\"b\"").doesNotContain("\"c\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../victim",
                "a/../../victim",
                "..",
                "/victim",
                "./victim",
                "a//victim",
                "a/./victim",
                "C:\\\\victim",
                "~/victim",
                ""
            })
    void unsafeManifestPathIsIgnored(String path) throws Exception {
        Files.createDirectories(root);
        Path victim = Files.writeString(dir.resolve("out/victim"), "x");
        Files.writeString(root.resolve("victim"), "x");
        Files.writeString(
                root.resolve("manifest.json"),
                "{\"topology\":\"t.yaml\",\"files\":{\"%s\":\"%s\"}}".formatted(path, Sha256.hex("x")));
        compile("a", "1\n");

        assertThat(victim).exists();
        assertThat(root.resolve("victim")).exists();
        assertThat(readTree().get("manifest.json")).doesNotContain("victim");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "null",
                "{\"files\":{}}",
                "{\"topology\":\"t.yaml\"}",
                "{\"topology\":1,\"files\":{}}"
            })
    void damagedManifestPreventsAllWrites(String manifest) throws Exception {
        Files.createDirectories(root);
        Files.writeString(root.resolve("manifest.json"), manifest);

        assertThatThrownBy(() -> compile("a", "1\n"))
                .satisfies(e -> assertObstacle(e, Obstacle.DAMAGED_MANIFEST, root.resolve("manifest.json")));
        assertThat(root.resolve("a")).doesNotExist();
    }

    @Test
    void manifestEntryForTheManifestItselfIsIgnored() throws Exception {
        Files.createDirectories(root);
        Files.writeString(
                root.resolve("manifest.json"), "{\"topology\":\"t.yaml\",\"files\":{\"manifest.json\":\"0\"}}");

        assertThat(changes("a", "1\n"))
                .extracting(FileChange::path, FileChange::kind)
                .containsExactly(tuple("a", Kind.ADD), tuple("manifest.json", Kind.CHANGE));
    }

    @Test
    void directoryOfAnotherTopologyIsRefused() throws Exception {
        compile("a", "1\n");

        assertThatThrownBy(() -> new OutputDirectory(root, "other.yaml").findChanges(files("b", "1\n")))
                .isInstanceOfSatisfying(OutputException.class, e -> {
                    assertThat(e.code()).isEqualTo(Code.FS102);
                    assertThat(e.remedy()).contains("--out");
                })
                .hasMessageContaining("t.yaml")
                .hasMessageContaining("other.yaml");
    }

    @Test
    void nothingIsWrittenIfATargetIsADirectory() throws Exception {
        Files.createDirectories(root.resolve("b/c"));

        assertThatThrownBy(() -> compile("a", "1\n", "b", "1\n"))
                .satisfies(e -> assertObstacle(e, Obstacle.DIRECTORY_IN_PLACE_OF_FILE, root.resolve("b")));
        assertThat(readTree()).isEmpty();
    }

    @Test
    void nothingIsWrittenIfAParentIsAFile() throws Exception {
        Files.createDirectories(root);
        Files.writeString(root.resolve("servers"), "mine");

        assertThatThrownBy(() -> compile("a", "1\n", "servers/us_1.conf", "1\n"))
                .satisfies(e -> assertObstacle(e, Obstacle.NOT_A_DIRECTORY, root.resolve("servers")));
        assertThat(readTree()).containsOnlyKeys("servers");
    }

    @Test
    void aFailureHalfWayLeavesNeitherNewNorTemporaryFiles() throws Exception {
        compile("a", "1\n", "z/z", "1\n");
        List<FileChange> changes = changes("a", "2\n", "b", "2\n", "z/z", "2\n");
        Files.delete(root.resolve("z/z"));
        Files.createDirectories(root.resolve("z/z/in-the-way"));
        SortedMap<String, String> before = readTree();

        assertThatThrownBy(() -> new OutputDirectory(root, "t.yaml").apply(changes))
                .isInstanceOf(OutputException.class);
        assertThat(readTree()).isEqualTo(before);
    }

    @Test
    void aFileInPlaceOfTheOutputDirectoryIsReported() throws Exception {
        Files.createDirectories(dir.resolve("out"));
        Files.writeString(root, "mine");

        assertThatThrownBy(() -> compile("a", "1\n")).satisfies(e -> assertObstacle(e, Obstacle.NOT_A_DIRECTORY, root));
    }

    @Test
    void linkInPlaceOfAFileIsReplacedWithoutTouchingItsTarget() throws Exception {
        Path target = Files.writeString(elsewhere.resolve("passwd"), "root\n");
        compile("a", "1\n");
        Files.delete(root.resolve("a"));
        Files.createSymbolicLink(root.resolve("a"), target);

        assertThat(changes("a", "2\n"))
                .filteredOn(c -> c.path().equals("a"))
                .singleElement()
                .satisfies(c -> assertThat(c.before()).doesNotContain("root"));
        compile("a", "2\n");

        assertThat(root.resolve("a")).isRegularFile().hasContent("2\n");
        assertThat(Files.isSymbolicLink(root.resolve("a"))).isFalse();
        assertThat(target).hasContent("root\n");
    }

    @Test
    void linkInPlaceOfAnObsoleteFileIsKept() throws Exception {
        Path target = Files.writeString(elsewhere.resolve("target"), "1\n");
        compile("a", "1\n", "b", "1\n");
        Files.delete(root.resolve("b"));
        Files.createSymbolicLink(root.resolve("b"), target);
        compile("a", "1\n");

        assertThat(root.resolve("b")).isSymbolicLink();
        assertThat(target).hasContent("1\n");
    }

    @Test
    void nothingIsWrittenThroughALinkedDirectory() throws Exception {
        Files.createDirectories(root);
        Files.createSymbolicLink(root.resolve("servers"), elsewhere);

        assertThatThrownBy(() -> compile("servers/us_1.conf", "1\n"))
                .isInstanceOfSatisfying(
                        OutputException.class, e -> assertThat(e.remedy()).contains("--out"))
                .satisfies(e -> assertObstacle(e, Obstacle.SYMBOLIC_LINK, root.resolve("servers")));
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void nothingIsRemovedThroughALinkedDirectory() throws Exception {
        compile("a", "1\n", "servers/us_1.conf", "1\n");
        Files.move(root.resolve("servers"), elsewhere.resolve("servers"));
        Files.createSymbolicLink(root.resolve("servers"), elsewhere.resolve("servers"));

        assertThatThrownBy(() -> new OutputDirectory(root, "t.yaml")
                        .apply(List.of(new FileChange("servers/us_1.conf", Kind.REMOVE, "1\n", ""))))
                .isInstanceOf(OutputException.class);
        compile("a", "1\n");

        assertThat(elsewhere.resolve("servers/us_1.conf")).hasContent("1\n");
    }

    @Test
    void linkInPlaceOfTheClusterDirectoryIsRefused() throws Exception {
        Files.createDirectories(dir.resolve("out"));
        Files.createSymbolicLink(root, elsewhere);

        assertThatThrownBy(() -> compile("a", "1\n")).isInstanceOf(OutputException.class);
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void theOutputDirectoryItselfMayBeALink() throws Exception {
        Files.createSymbolicLink(dir.resolve("out"), elsewhere);
        compile("a", "1\n");

        assertThat(elsewhere.resolve("STRETCH/a")).hasContent("1\n");
    }

    @Test
    void danglingLinkInPlaceOfACompiledFileIsReplaced() throws Exception {
        compile("a", "0\n");
        Files.delete(root.resolve("a"));
        Files.createSymbolicLink(root.resolve("a"), elsewhere.resolve("nothing"));
        compile("a", "1\n");

        assertThat(root.resolve("a")).isRegularFile();
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void invalidUtf8InPlaceOfACompiledFileIsReplaced() throws Exception {
        compile("a", "0\n");
        Files.write(root.resolve("a"), new byte[] {(byte) 0xff, (byte) 0xfe});
        compile("a", "1\n");

        assertThat(root.resolve("a")).hasContent("1\n");
    }

    @Test
    void writtenFilesAreReadableByTheServersUser() throws Exception {
        compile("a", "1\n");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a"))))
                .isEqualTo("rw-r--r--");
    }

    private static org.assertj.core.groups.Tuple tuple(Object... values) {
        return org.assertj.core.groups.Tuple.tuple(values);
    }

    private void compile(String... files) throws OutputException {
        new OutputDirectory(root, "t.yaml").apply(changes(files));
    }

    private List<FileChange> changes(String... files) throws OutputException {
        return new OutputDirectory(root, "t.yaml").findChanges(files(files));
    }

    private static SortedMap<String, String> files(String... files) {
        var map = new TreeMap<String, String>();
        for (int i = 0; i < files.length; i += 2) {
            map.put(files[i], files[i + 1]);
        }
        return map;
    }

    private SortedMap<String, String> readTree() throws IOException {
        var files = new TreeMap<String, String>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path p : paths.filter(Files::isRegularFile).toList()) {
                files.put(root.relativize(p).toString(), Files.readString(p));
            }
        }
        return files;
    }

    private static void assertObstacle(Throwable thrown, Obstacle obstacle, Path named) {
        assertThat(thrown).hasMessageContaining(named.toString()).isInstanceOfSatisfying(OutputException.class, e -> {
            assertThat(e.code()).isEqualTo(Code.FS101);
            assertThat(e.obstacle()).contains(obstacle);
        });
    }
}
