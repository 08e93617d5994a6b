package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.application.session.WaitIndicator;
import io.stretchc.golden.GoldenFile;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a program that is slow and talkative through the shell of a drill, and reads the console. */
class DrillProgressTest {
    private static final Terminal TERMINAL = new Terminal(/* out= */ true, /* err= */ true, 80);
    private static final List<String> COMMAND = List.of("lab", "kill", "us");
    private static final String CHATTER = "a line of the command";

    private final StringWriter err = new StringWriter();
    private final SteppedClock clock = new SteppedClock();
    private int exitCode;

    @Test
    void aLogHasOneLineForEachPhaseAndForEachLongWait() {
        DrillShell shell = shell(Terminal.NONE, /* verbose= */ false);

        runPhase(shell, DrillPhase.START_LAB, "2.10.27");
        runPhase(shell, DrillPhase.START_LOAD, "200");
        for (DrillPhase phase : List.of(
                DrillPhase.MOVE_LEADERS,
                DrillPhase.KILL,
                DrillPhase.FAIL_OVER,
                DrillPhase.REBUILD,
                DrillPhase.VERIFY,
                DrillPhase.AUDIT)) {
            runPhase(shell, phase, "site us");
        }

        assertThat(err.toString().lines())
                .hasSize(16)
                .filteredOn(line -> line.startsWith("["))
                .hasSize(8);
        new GoldenFile(Path.of("src/test/golden/lab/drill-phases.txt")).assertMatches(err.toString());
    }

    @Test
    void verboseAddsCommandsDetailsAndWaits() {
        runPhase(shell(Terminal.NONE, /* verbose= */ true), DrillPhase.KILL, "site us");

        assertThat(err.toString()).contains("$ stretchc lab kill us", "a detail", WaitIndicator.PROGRESS_PREFIX);
    }

    @Test
    void aTerminalShowsALongWaitWithoutANewLine() {
        runPhase(shell(TERMINAL, /* verbose= */ false), DrillPhase.KILL, "site us");

        assertThat(err.toString()).containsOnlyOnce("\n").contains("\r").doesNotContain("stretchc lab", CHATTER);
    }

    @Test
    void aFailureNamesTheCommandAndKeepsTheEndOfItsOutput() {
        exitCode = 4;

        assertThatThrownBy(() -> shell(Terminal.NONE, /* verbose= */ false).runOrFail("kill", COMMAND))
                .isInstanceOf(DrillException.class)
                .hasMessageContainingAll("`stretchc lab kill us`", "4", "\n" + CHATTER);
    }

    @Test
    void onlyAProgressLineOfApplyIsShownAsItsWait() {
        String waiting = "  " + WaitIndicator.PROGRESS_PREFIX + "a leader\n";

        assertThat(DrillShell.findCurrentWait(waiting)).contains("a leader");
        assertThat(DrillShell.findCurrentWait(waiting + "Add `generation: 1` to the topology.\n"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(DrillPhase.class)
    void everyPhaseFitsIntoEightyColumns(DrillPhase phase) {
        shell(Terminal.NONE, /* verbose= */ false).progress().begin(phase, "server emea_1");

        assertThat(err.toString()).hasSizeLessThanOrEqualTo(80);
    }

    private static void runPhase(DrillShell shell, DrillPhase phase, String subject) {
        shell.progress().begin(phase, subject);
        shell.progress().detail("a detail");
        shell.run("kill", COMMAND, ExitCode.OK);
    }

    private DrillShell shell(Terminal terminal, boolean verbose) {
        var console = new Console(
                new PrintWriter(Writer.nullWriter()),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                Map.of(),
                terminal,
                Terminal.NONE,
                LocalClusters.NONE,
                clock);
        var program = new CommandLineProgram(DrillProgressTest.class, (captured, arguments) -> {
            clock.pause(Duration.ofSeconds(6));
            captured.say(CHATTER);
            return exitCode;
        });
        return new DrillShell(console, program, new DrillProgress(console, verbose));
    }
}
