package io.stretchc.render.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnifiedDiffTest {
    @TempDir
    private Path dir = Path.of("");

    @Test
    void equalTextsHaveNoDiff() {
        assertThat(UnifiedDiff.render("a", "a", "x\n", "x\n")).isEmpty();
        assertThat(UnifiedDiff.render("a", "a", "", "")).isEmpty();
    }

    @Test
    void changeIsShownWithFileNameAndThreeContextLines() {
        assertThat(UnifiedDiff.render(
                        "out/x.conf", "out/x.conf", "1\n2\n3\n4\n5\n6\n7\n8\n9\n", "1\n2\n3\n4\nfive\n6\n7\n8\n9\n"))
                .isEqualTo("--- a/out/x.conf\n+++ b/out/x.conf\n@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+five\n 6\n 7\n 8\n");
    }

    @Test
    void createdAndDeletedFilesAreComparedWithDevNull() {
        assertThat(UnifiedDiff.render("", "x", "", "1\n2\n"))
                .isEqualTo("--- /dev/null\n+++ b/x\n@@ -0,0 +1,2 @@\n+1\n+2\n");
        assertThat(UnifiedDiff.render("x", "", "1\n", "")).isEqualTo("--- a/x\n+++ /dev/null\n@@ -1,1 +0,0 @@\n-1\n");
    }

    @Test
    void missingFinalNewlineIsMarked() {
        assertThat(UnifiedDiff.render("x", "x", "1", "1\n"))
                .isEqualTo("--- a/x\n+++ b/x\n@@ -1,1 +1,1 @@\n-1\n\\ No newline at end of file\n+1\n");
    }

    @Test
    void aCarriageReturnIsADifference() {
        assertThat(UnifiedDiff.render("x", "x", "1\r\n2\n", "1\n2\n")).contains("-1\r\n+1\n");
    }

    @Test
    void absolutePathIsMadeRelative() {
        assertThat(UnifiedDiff.render("/o/x", "/o/x", "1\n", "2\n")).startsWith("--- a/o/x\n+++ b/o/x\n");
    }

    @ParameterizedTest
    @CsvSource({
        "'',1|2|",
        "1|2|,''",
        "1,1|",
        "1|,1",
        "1|2|3|,1|3|",
        "a|b|c|,x|a|b|c|y|",
        "a%|b|,a|b|",
        "|||,||",
        "--- x|,+++ y|"
    })
    void patchAppliesTheDiffOfEdgeCases(String before, String after) throws Exception {
        assertPatchApplies(decodeLineBreaks(before), decodeLineBreaks(after));
    }

    @Test
    void patchAppliesTheDiffOfRandomTexts() throws Exception {
        for (long seed = 0; seed < 30; seed++) {
            var random = new Random(seed);
            assertPatchApplies(randomText(random), randomText(random));
        }
    }

    @Test
    void patchFindsAFileWhosePathHasSpaces() throws Exception {
        Files.createDirectories(dir.resolve("my out"));
        assertPatchApplies("my out/x y.conf", "1\n", "2\n");
    }

    private static String randomText(Random random) {
        String[] lines = {"a", "b", "", "  }", "+", "-", "@@ -1 +1 @@", "\\ x", "é🦊", "x\r"};
        var text = new StringBuilder();
        int count = random.nextInt(25);
        for (int i = 0; i < count; i++) {
            text.append(lines[random.nextInt(lines.length)]).append('\n');
        }
        return random.nextInt(3) == 0 ? text.append("end").toString() : text.toString();
    }

    private static String decodeLineBreaks(String csv) {
        return csv.replace('|', '\n').replace('%', '\r');
    }

    private void assertPatchApplies(String before, String after) throws Exception {
        assertPatchApplies("x.conf", before, after);
    }

    private void assertPatchApplies(String name, String before, String after) throws IOException, InterruptedException {
        Path file = dir.resolve(name);
        Files.writeString(file, before);
        String diff = UnifiedDiff.render(name, name, before, after);
        Path patch = Files.writeString(dir.resolve("diff"), diff);
        if (!diff.isEmpty()) {
            Process process = new ProcessBuilder("patch", "--binary", "-p1", "-i", patch.toString())
                    .directory(dir.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(dir.resolve("log").toFile())
                    .start();
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue())
                    .as("%s%n%s", diff, Files.readString(dir.resolve("log")))
                    .isZero();
        }
        assertThat(Files.exists(file) ? Files.readString(file) : "").as(diff).isEqualTo(after);
    }
}
