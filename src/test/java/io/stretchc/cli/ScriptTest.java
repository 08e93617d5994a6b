package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.golden.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts in {@code src/test/scripts}; {@link Script} describes their language. */
class ScriptTest {
    private static final Path SCRIPTS = Path.of("src/test/scripts");

    @TempDir
    Path temporary = Path.of("");

    @TestFactory
    Stream<DynamicTest> everyScriptPasses() throws IOException {
        try (Stream<Path> all = Files.list(SCRIPTS)) {
            return all.sorted().toList().stream()
                    .map(s -> DynamicTest.dynamicTest(s.getFileName().toString(), () -> run(s)));
        }
    }

    private void run(Path script) throws IOException {
        assertThat(script.toString()).endsWith(".txtar");
        Path work = temporary.resolve(script.getFileName().toString());
        Files.createDirectory(work);
        new Script(script, work, GoldenFile.isRewriting() ? Script.Mode.REWRITE : Script.Mode.COMPARE).run();
    }

    @Test
    void aRunThatFailsUnexpectedlyFailsTheScript() throws IOException {
        Path script = Files.writeString(temporary.resolve("s.txtar"), "exec stretchc validate $WORK/none.yaml\n");

        assertThatThrownBy(() -> new Script(script, temporary, Script.Mode.COMPARE).run())
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void anOutputThatDiffersFailsTheScript() throws IOException {
        String text = "exec stretchc explain XX123\nexit 2\nstdout -\nstderr err\n-- err --\nall is well\n";
        Path script = Files.writeString(temporary.resolve("s.txtar"), text);

        assertThatThrownBy(() -> new Script(script, temporary, Script.Mode.COMPARE).run())
                .hasMessageContaining("s.txtar:4");
    }

    @Test
    void rewritingStoresTheOutputThatDiffersAndStillFails() throws IOException {
        String unchanged = "exec stretchc explain XX123\nexit 2\nstderr err\n-- other --\nkept\n-- err --\n";
        Path script = Files.writeString(temporary.resolve("s.txtar"), unchanged + "outdated\n");

        assertThatThrownBy(() -> new Script(script, temporary, Script.Mode.REWRITE).run())
                .isInstanceOf(AssertionError.class);

        assertThat(Files.readString(script))
                .isEqualTo(unchanged + Invocation.of("explain", "XX123").err());
        new Script(script, temporary, Script.Mode.COMPARE).run();
    }
}
