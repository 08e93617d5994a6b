package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.plan.PlanCommand;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the help of every command, and the completion script. */
class HelpTest {
    private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z-]+)  +\\S");

    private static final List<String> SCENARIO_NAMES = List.of(
            "recover bridge restore return readmit purge fallback replace home refill converge failback upgrade evacuate"
                    .split(" ", -1));

    /** Returns each command that a help lists, as its arguments; the top-level command is the empty list. */
    static Stream<List<String>> listedCommands() {
        return withListedSubcommands(List.of());
    }

    private static Stream<List<String>> withListedSubcommands(List<String> command) {
        String beforeExamples = help(command).out().split("\nExamples?:", 2)[0];
        Stream<List<String>> subcommands = LISTED.matcher(beforeExamples)
                .results()
                .map(name -> Stream.concat(command.stream(), Stream.of(name.group(1)))
                        .toList());
        return Stream.concat(Stream.of(command), subcommands.flatMap(HelpTest::withListedSubcommands));
    }

    static Stream<CommandSpec> subcommandsOfPlan() {
        return new CommandLine(new PlanCommand())
                .getSubcommands().values().stream().distinct().map(CommandLine::getCommandSpec);
    }

    private static Stream<List<String>> scenarioCommands() {
        return SCENARIO_NAMES.stream().map(name -> List.of("plan", name));
    }

    static Stream<List<String>> commands() {
        return Stream.concat(listedCommands(), scenarioCommands());
    }

    @Test
    void helpListsTheCommandsButNotTheScenariosOfPlan() {
        assertThat(listedCommands().map(command -> String.join(" ", command)))
                .contains("init", "validate", "status", "plan", "apply", "lab", "lab fetch", "drill matrix")
                .noneMatch(command -> command.startsWith("plan "));
    }

    @Test
    void everyCommandOfTheOverviewFitsOnOneLineOfANarrowTerminal() {
        List<String> rows = help(List.of())
                .out()
                .lines()
                .filter(line -> LISTED.matcher(line).find())
                .toList();

        assertThat(rows).hasSameSizeAs(CommandCatalog.commandClasses()).allMatch(row -> row.length() <= 80);
    }

    @Test
    void commonOptionsComeBeforeAdvancedAndConnectionOptions() {
        assertThat(help(List.of("backup")).out())
                .containsSubsequence(
                        OptionSection.COMMON.heading(), "--stream",
                        OptionSection.ADVANCED.heading(), "--chunk",
                        OptionSection.CONNECTION.heading(), "--server",
                        OptionSection.GLOBAL.heading(), "--verbose");
    }

    @Test
    void everyAdvancedOptionExists() {
        OptionSection.ADVANCED_OPTIONS.forEach((name, options) -> assertThat(withListedSubcommands(List.of(name))
                        .map(command -> help(command).out())
                        .collect(Collectors.joining()))
                .contains(options));
    }

    @ParameterizedTest
    @CsvSource({"rebuild-site,restore", "remove-stale-peers,purge", "re-replicate,fallback"})
    void anAliasSelectsItsScenario(String alias, String scenario) {
        Invocation run = help(List.of("plan", alias));

        assertThat(run.exit()).isZero();
        assertThat(run.out()).isEqualTo(help(List.of("plan", scenario)).out());
    }

    @Test
    void theCompletionHasHiddenCommands() {
        String script = Invocation.of("generate-completion").out();
        String planFunction =
                script.split("function _picocli_stretchc_plan\\(\\)", 2)[1].split("\n}", 2)[0];

        assertThat(planFunction).contains(SCENARIO_NAMES);
        assertThat(SCENARIO_NAMES).allMatch(name -> script.contains("function _picocli_stretchc_plan_" + name + "()"));
    }

    static Stream<Scenario> scenarios() {
        return PlannedScenario.WORDS.stream()
                .map(w -> PlannedScenario.of(w, "2.10.27").plan().scenario());
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void theArgumentsOfEveryScenarioCanBeParsed(Scenario scenario) {
        var words = new ArrayList<>(List.of("plan"));
        words.addAll(scenario.words());
        words.addAll(List.of("topologies/stretch.yaml", "--snapshot", "none.json"));

        Invocation run = Invocation.of(words.toArray(String[]::new));

        assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.INVALID.number());
        assertThat(run.err()).contains("`none.json`");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpGoesToStandardOutputWithAnExampleOfTheCommand(List<String> command) {
        var run = help(command);

        assertThat(run.exit()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).startsWith("Usage: " + String.join(" ", words(command)));
        assertThat(run.out().lines().filter(l -> l.startsWith("  ")).map(String::strip))
                .as("examples")
                .anyMatch(l -> l.replaceFirst("^source <\\(", "").startsWith(String.join(" ", words(command)))
                        && !l.equals("stretchc"));
        assertThat(run.out().lines()).allMatch(l -> l.length() <= 100 || l.contains("  stretchc "));
    }

    static Invocation help(List<String> command) {
        var args = new ArrayList<>(command);
        args.add("--help");
        return Invocation.of(args.toArray(new String[0]));
    }

    private static List<String> words(List<String> command) {
        var words = new ArrayList<String>(List.of("stretchc"));
        words.addAll(command);
        return words;
    }
}
