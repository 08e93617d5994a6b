package io.stretchc.cli;

import io.stretchc.render.Screen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the help of every command: a short synopsis, the description, the commands, the options by {@link
 * OptionSection}, and the examples.
 */
final class HelpLayout {
    private static final String INDENT = "  ";

    /** A longer name gets a line of its own, above its description. */
    private static final int MAX_NAME_WIDTH = 28;

    private static final String CREDENTIALS_NOTE = "Credentials for the system account come from the first of: these"
            + " options, a running lab of the topology, the topology's users, the selected nats CLI context.";

    private record Row(String name, String description) {}

    private final CommandSpec command;
    private final Help help;
    private final Screen screen;

    private HelpLayout(Help help) {
        this.command = help.commandSpec();
        this.help = help;
        this.screen = new Screen(command.usageMessage().width(), /* colour= */ false);
    }

    /** Applies the layout to a command and to the subcommands that it has so far. */
    static void install(CommandLine commandLine) {
        IHelpSectionRenderer renderer = help -> new HelpLayout(help).render();
        commandLine.setHelpSectionKeys(List.of(UsageMessageSpec.SECTION_KEY_DESCRIPTION));
        commandLine.setHelpSectionMap(Map.of(UsageMessageSpec.SECTION_KEY_DESCRIPTION, renderer));
    }

    /** Returns the usage line, which names only the required options. */
    static String synopsis(CommandSpec command) {
        String[] custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return "Usage: " + String.join("\n", custom) + "\n";
        }
        var words = new ArrayList<>(List.of("Usage:", command.qualifiedName()));
        if (!command.subcommands().isEmpty() && command.positionalParameters().isEmpty()) {
            words.add("COMMAND");
        }
        command.options().stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + " " + option.paramLabel()));
        words.add("[OPTION...]");
        command.positionalParameters().forEach(parameter -> words.add(label(parameter)));
        return String.join(" ", words) + "\n";
    }

    private String render() {
        var blocks = new ArrayList<>(List.of(synopsis(command)));
        for (String paragraph : command.usageMessage().description()) {
            blocks.add(screen.wrapParagraph("", "", paragraph));
        }
        blocks.addAll(command.parent() == null ? commandGroups() : List.of(subcommands()));
        blocks.add(section(
                "Arguments:",
                command.positionalParameters().stream()
                        .map(parameter -> new Row(label(parameter), describe(parameter)))
                        .toList()));
        Stream.of(OptionSection.values()).map(this::options).forEach(blocks::add);
        blocks.add(footer());
        blocks.removeIf(String::isBlank);
        return String.join("\n", blocks);
    }

    private List<String> commandGroups() {
        int nameWidth = command.subcommands().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return CommandCatalog.GROUPS.stream()
                .map(group -> heading(group.title() + ":")
                        + table(
                                group.entries().stream()
                                        .map(entry -> new Row(entry.name(), entry.summary()))
                                        .toList(),
                                nameWidth))
                .toList();
    }

    private String subcommands() {
        return section(
                "Commands:",
                command.subcommands().values().stream()
                        .distinct()
                        .map(subcommand -> subcommand.getCommandSpec())
                        .filter(subcommand -> !subcommand.usageMessage().hidden())
                        .map(subcommand -> new Row(
                                subcommand.name(), subcommand.usageMessage().description()[0]))
                        .toList());
    }

    private String options(OptionSection section) {
        List<Row> rows = command.options().stream()
                .filter(option -> OptionSection.of(option, command) == section)
                .sorted(Comparator.comparing(option -> !option.required()))
                .map(option -> new Row(label(option), describe(option)))
                .toList();
        String text = section(section.heading(), rows);
        boolean hasNote = section == OptionSection.CONNECTION && !rows.isEmpty();
        return hasNote ? text + screen.wrapParagraph(INDENT, INDENT, CREDENTIALS_NOTE) : text;
    }

    /** Examples are not wrapped, so that they can be copied. */
    private String footer() {
        UsageMessageSpec usage = command.usageMessage();
        String title = usage.footerHeading().replace("%n", "");
        return heading(title) + String.join("\n", usage.footer()).replace("%%", "%") + "\n";
    }

    private String section(String title, List<Row> rows) {
        int nameWidth = rows.stream()
                .mapToInt(row -> row.name().length())
                .filter(width -> width <= MAX_NAME_WIDTH)
                .max()
                .orElse(0);
        return rows.isEmpty() ? "" : heading(title) + table(rows, nameWidth);
    }

    private String heading(String title) {
        return help.ansi().string("@|bold " + title + "|@") + "\n";
    }

    private String table(List<Row> rows, int nameWidth) {
        String descriptionIndent = " ".repeat(nameWidth + 2 * INDENT.length());
        var text = new StringBuilder();
        for (Row row : rows) {
            String start = INDENT + row.name();
            if (row.name().length() > nameWidth) {
                text.append(start).append('\n');
                start = "";
            }
            String padded = start + descriptionIndent.substring(start.length());
            text.append(screen.wrapParagraph(padded, descriptionIndent, row.description()));
        }
        return text.toString();
    }

    private static String describe(ArgSpec argument) {
        return String.join(" ", argument.description()).replace("%%", "%");
    }

    /** Shows the short name and the long name. */
    private static String label(OptionSpec option) {
        String shortName = option.shortestName().length() == 2 ? option.shortestName() + ", " : "    ";
        String longName = option.longestName();
        if (option.arity().max() == 0) {
            return shortName + longName;
        }
        String value = option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : " " + option.paramLabel();
        return shortName + longName + value;
    }

    private static String label(PositionalParamSpec parameter) {
        boolean needsDots = parameter.isMultiValue() && !parameter.hideParamSyntax();
        String label = parameter.paramLabel() + (needsDots ? "..." : "");
        boolean needsBrackets = parameter.arity().min() == 0 && !label.startsWith("[");
        return needsBrackets ? "[" + label + "]" : label;
    }
}
