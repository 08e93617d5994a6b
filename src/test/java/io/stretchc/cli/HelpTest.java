package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the help of every command that {@code --help} lists. */
class HelpTest {
    private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z-]+)  +\\S");

    /** Returns each command as its list of arguments; the top-level command is the empty list. */
    static Stream<List<String>> commands() {
        var found = new ArrayList<List<String>>(List.of(List.of()));
        for (int i = 0; i < found.size(); i++) {
            String help = help(found.get(i)).out();
            int from = help.indexOf("Commands:\n");
            Matcher matcher = LISTED.matcher(from < 0 ? "" : help.substring(from));
            while (matcher.find()) {
                var longer = new ArrayList<>(found.get(i));
                longer.add(matcher.group(1));
                found.add(longer);
            }
        }
        return found.stream();
    }

    @Test
    void helpListsTheMainCommands() {
        assertThat(commands().map(c -> String.join(" ", c)))
                .contains(
                        "init",
                        "validate",
                        "explain",
                        "compile",
                        "arbiter",
                        "observe",
                        "status",
                        "verify",
                        "plan",
                        "plan recover",
                        "plan bridge",
                        "show",
                        "lab",
                        "lab fetch");
    }

    static Stream<Scenario> scenarios() {
        return PlannedScenario.WORDS.stream()
                .map(w -> PlannedScenario.of(w, "2.10.27").plan().scenario());
    }

    /** {@code apply} suggests this command when a plan is stale. */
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

    private static Invocation help(List<String> command) {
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
