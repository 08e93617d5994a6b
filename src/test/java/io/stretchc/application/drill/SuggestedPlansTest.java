package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.drill.codec.CommandOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the real output of the commands after the loss of a site, so that no new wording can mislead a drill. */
class SuggestedPlansTest {
    @TempDir
    private Path directory;

    private String topology;
    private Path snapshot;

    @BeforeEach
    void loseSite() throws IOException {
        topology = Files.writeString(directory.resolve("stretch.yaml"), Topologies.STRETCH)
                .toString();
        snapshot = directory.resolve("lost.json");
        try (OutputStream out = Files.newOutputStream(snapshot)) {
            new SnapshotCodec()
                    .write(
                            ClusterFixture.healthy()
                                    .killed("us_1", "us_2", "us_3")
                                    .leaderless()
                                    .snapshot(),
                            out);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, --lost", "false, --unavailable"})
    void questionWhetherASiteIsLostIsAnsweredWithTheMatchingPlan(boolean permanentLoss, String option) {
        CommandResult refusal = run("plan");

        assertThat(refusal.hasExitCode(ExitCode.REFUSED)).as(refusal.summary()).isTrue();
        assertThat(new SuggestedPlans(topology, permanentLoss).findIn(refusal)).contains(List.of(option, "us"));
    }

    @ParameterizedTest
    @CsvSource({"true, --lost", "false, --unavailable"})
    void planInTheRemedyOfARefusalIsFound(boolean permanentLoss, String option) {
        CommandResult refusal = run("plan", "restore", "--site", "us");

        assertThat(refusal.hasExitCode(ExitCode.REFUSED)).as(refusal.summary()).isTrue();
        assertThat(new SuggestedPlans(topology, permanentLoss).findIn(refusal)).contains(List.of(option, "us"));
    }

    @Test
    void refusalWithoutAPlanCommandSuggestsNothing() {
        CommandResult refusal = run("plan", "recover", "--lost", "us", "--technique", "rescue");

        assertThat(refusal.hasExitCode(ExitCode.REFUSED)).as(refusal.summary()).isTrue();
        assertThat(new SuggestedPlans(topology, /* permanentLoss= */ true).findIn(refusal))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, --lost", "false, --unavailable"})
    void planIsChosenFromTheJsonOfStatus(boolean permanentLoss, String option) {
        CommandOutput.Status status = CommandOutput.read(
                        CommandOutput.Status.class,
                        run("status", "--format", "json").out())
                .orElseThrow();

        assertThat(status.isHealthy()).isFalse();
        assertThat(new SuggestedPlans(topology, permanentLoss).choose(status.planCommands()))
                .contains(List.of(option, "us"));
    }

    @ParameterizedTest
    @CsvSource({
        "stretchc plan --unavailable us t.yaml, --unavailable us",
        "stretchc plan t.yaml --unavailable us -o plan.yaml --lab x, --unavailable us",
        "stretchc plan t.yaml --lab x --drain us, --drain us",
        "stretchc plan --upgrade-to 2.15.1 t.yaml, --upgrade-to 2.15.1",
        "stretchc plan --only re-replicate t.yaml --undo, --only re-replicate --undo",
        "stretchc plan t.yaml --same-names --rebuild us, --same-names --rebuild us",
        "stretchc plan t.yaml -o plan.yaml, ''"
    })
    void argumentsAreFoundInAnyPosition(String command, String arguments) {
        var plans = new SuggestedPlans("t.yaml", /* permanentLoss= */ false);

        for (String details : List.of("  Run `" + command + "` first.", "  Run:\n\n    " + command)) {
            var refusal = new CommandResult(List.of(), ExitCode.REFUSED.number(), "", "Error: no\n\n" + details);

            assertThat(plans.findIn(refusal).map(words -> String.join(" ", words)))
                    .contains(arguments);
        }
    }

    private CommandResult run(String... command) {
        var arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of(topology, "--snapshot", snapshot.toString()));
        var out = new StringWriter();
        var err = new StringWriter();
        int exitCode = Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                arguments.toArray(String[]::new));
        return new CommandResult(arguments, exitCode, out.toString(), err.toString());
    }
}
