package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.stretchc.Topologies;
import io.stretchc.application.lab.LabDirectory;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.common.SystemClock;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Checks the commands and examples of the README and the guides, without a server. */
class ManualCommandsTest {
    private static final Path README = Path.of("README.md");

    @TempDir
    Path work;

    @Test
    void everyCommandInAShellBlockIsCompleteAndUsesDocumentedOptions() throws IOException {
        int count = 0;
        for (ManualPage page : ManualPage.readAll()) {
            for (List<String> command : page.blockCommands().toList()) {
                assertThatCode(() -> parse(command))
                        .as("%s: stretchc %s", page.path(), command)
                        .doesNotThrowAnyException();
                count++;
            }
        }
        assertThat(count).isGreaterThan(80);
    }

    @Test
    void everyInlineCommandLacksAtMostItsRequiredArguments() throws IOException {
        for (ManualPage page : ManualPage.readAll()) {
            page.inlineCommands()
                    .forEach(command -> assertThat(catchThrowable(() -> parse(command)))
                            .as("%s: stretchc %s", page.path(), command)
                            .matches(failure -> failure == null || lacksOnlyArguments(failure)));
        }
    }

    @Test
    void noPageUsesASubcommandOfPlan() throws IOException {
        List<String> subcommands = HelpTest.subcommandsOfPlan()
                .flatMap(command -> command.names().stream())
                .toList();
        for (ManualPage page : ManualPage.readAll()) {
            assertThat(Stream.concat(page.blockCommands(), page.inlineCommands()))
                    .as("%s", page.path())
                    .noneMatch(command -> command.size() > 1
                            && command.get(0).equals("plan")
                            && subcommands.contains(command.get(1)));
        }
    }

    @Test
    void anUnknownOptionIsDetected() {
        var page = new ManualPage(README, "```sh\nuntil ./stretchc status prod.yaml --nonsense; do :; done\n```\n");

        assertThat(page.blockCommands())
                .singleElement()
                .satisfies(command -> assertThat(catchThrowable(() -> parse(command)))
                        .isInstanceOf(UnmatchedArgumentException.class));
    }

    @Test
    void everyPageWithRunnableBlocksHasAnIntegrationTest() throws IOException {
        var tests = new StringBuilder();
        for (String test : List.of("WalkthroughIT", "ManualGuidesIT", "IncidentRunbookIT", "TakeOverIT")) {
            tests.append(Files.readString(Path.of("src/test/java/io/stretchc/real/" + test + ".java")));
        }

        assertThat(ManualPage.readAll().stream()
                        .filter(page -> !page.blocks("sh").isEmpty())
                        .map(ManualPage::path))
                .allMatch(path -> tests.indexOf("\"" + path + "\"") >= 0);
    }

    @Test
    void everySectionOfTheRunbookWithRunnableBlocksHasAnIntegrationTest() throws IOException {
        Path runbook = Path.of("src/docs/runbook.md");
        String tests = Files.readString(Path.of("src/test/java/io/stretchc/real/IncidentRunbookIT.java"));

        assertThat(List.of(Files.readString(runbook).split("(?m)^#+ ", -1)))
                .filteredOn(section ->
                        !new ManualPage(runbook, section).blocks("sh").isEmpty())
                .map(section -> section.substring(0, section.indexOf('\n')))
                .isNotEmpty()
                .allMatch(heading -> tests.contains("\"" + heading + "\""));
    }

    @Test
    void everyCompleteTopologyIsValid() throws IOException {
        List<String> topologies = ManualPage.readAll().stream()
                .flatMap(page -> page.blocks("yaml").stream())
                .filter(block -> block.startsWith("format: 1\n") && block.contains("\nsites:"))
                .toList();

        assertThat(topologies).contains(ManualPage.read(README).blocks("yaml").get(0));
        for (String topology : topologies) {
            Path file = Files.writeString(work.resolve("topology.yaml"), topology);
            Invocation run = Invocation.of("validate", file.toString());

            assertThat(run.exit()).as("%s%s%s", topology, run.out(), run.err()).isZero();
        }
    }

    /** The README may omit paragraphs of the summary, but must not change one. */
    @Test
    void thePlanSummaryOfTheReadmeIsRealOutput() throws IOException {
        Path topology = writeReadmeTopology();
        ClusterFixture world = ClusterFixture.of(Topologies.resolve(Files.readString(topology)))
                .with("foo", new ClusterFixture.Stream("emea_1", "us_1", "us_2"));
        Path snapshot = work.resolve("lost.json");
        try (OutputStream file = Files.newOutputStream(snapshot)) {
            new SnapshotCodec()
                    .write(world.killed("us_1", "us_2", "us_3").leaderless().snapshot(), file);
        }

        Invocation run = Invocation.of(
                "plan",
                topology.toString(),
                "--lost",
                "us",
                "--snapshot",
                snapshot.toString(),
                "-o",
                work.resolve("recover-us.yaml").toString());

        String documented = ManualPage.read(README).blocks("console").get(0);
        assertThat(run.out())
                .as(run.err())
                .containsSubsequence(Stream.of(documented.strip().split("\n\n", -1))
                        .map(paragraph -> paragraph + "\n\n")
                        .toList());
    }

    private Path writeReadmeTopology() throws IOException {
        return Files.writeString(
                work.resolve("prod.yaml"),
                ManualPage.read(README).blocks("yaml").get(0));
    }

    /** picocli reports missing arguments before unknown ones, so the latter are checked separately. */
    private static boolean lacksOnlyArguments(Throwable failure) {
        return failure instanceof MissingParameterException missing
                && missing.getCommandLine().getUnmatchedArguments().isEmpty();
    }

    private static ParseResult parse(List<String> arguments) {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var console = new Console(
                nowhere,
                nowhere,
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                Terminal.NONE,
                new LabDirectory(Map.of()),
                SystemClock.sinceNow());
        var commandLine = new CommandLine(new StretchcCommand(console));
        StretchcCommand.subcommandsFor(arguments).forEach(commandLine::addSubcommand);
        return commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowSubcommandsAsOptionParameters(true)
                .parseArgs(arguments.toArray(String[]::new));
    }
}
