package io.stretchc.cluster.status;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads a remedy in the notation of the manual, in which a command for the cluster is in backticks and has the word
 * {@code TOPOLOGY}, as in {@code `stretchc plan --lost us TOPOLOGY -o plan.yaml`}. Everything else is text.
 */
public final class RemedyTemplate {
    public static final String TOPOLOGY = "TOPOLOGY";

    private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*+'|\\\\.|[^\\s`'\\\\]++)++");
    private static final Pattern COMMAND = Pattern.compile("(?<=`)stretchc (?<subcommand>[a-z-]+)(?<options>(?: "
            + SHELL_WORD.pattern() + ")*) " + TOPOLOGY + "(?![\\w.-])(?: -o (?<outputFile>[\\w.-]+))?");

    private RemedyTemplate() {}

    static List<Instruction> parse(String template) {
        var instructions = new ArrayList<Instruction>();
        var command = COMMAND.matcher(template);
        int position = 0;
        while (command.find()) {
            List<String> options = SHELL_WORD
                    .matcher(command.group("options"))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            instructions.add(new Instruction.Manual(template.substring(position, command.start())));
            instructions.add(
                    new Instruction.Stretchc(command.group("subcommand"), options, command.group("outputFile")));
            position = command.end();
        }
        instructions.add(new Instruction.Manual(template.substring(position)));
        return instructions;
    }
}
