package io.stretchc.cli;

import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.DebugLogging;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The headings under which the help of a command lists its options, in their order. */
enum OptionSection {
    COMMON("Options:"),
    ADVANCED("Advanced options:"),
    CONNECTION("Connection options:"),
    GLOBAL("Global options:");

    /** The options that few users need, by top-level command. They also apply to its subcommands. */
    static final Map<String, Set<String>> ADVANCED_OPTIONS = Map.of(
            "plan",
                    Set.of(
                            "--only",
                            "--by",
                            "--stream",
                            "--undo",
                            "--technique",
                            "--target",
                            "--restart",
                            "--direct",
                            "--rebuild",
                            "--same-names",
                            "--rejoin",
                            "--keep-stores",
                            "--remove-stale-peers",
                            "--prune",
                            "--snapshot"),
            "apply",
                    Set.of(
                            "--copies",
                            "--copies-made",
                            "--no-copy-stores",
                            "--stores-empty",
                            "--no-lock",
                            "--pause-after",
                            "--out",
                            "--moves",
                            "--move-bytes"),
            "backup", Set.of("--parallel", "--chunk", "--window"),
            "ok-to-stop", Set.of("--max", "--singles-may-pause", "--mixed-versions", "--snapshot"),
            "lab", Set.of("--writers", "--deadline", "--drain", "--patience", "--delay", "--jitter", "--loss"),
            "drill",
                    Set.of(
                            "--kill-apply",
                            "--no-applications",
                            "--rate",
                            "--tenants",
                            "--streams",
                            "--consumers",
                            "--ports",
                            "--netns",
                            "--delay",
                            "--jitter",
                            "--loss"));

    private final String heading;

    OptionSection(String heading) {
        this.heading = heading;
    }

    String heading() {
        return heading;
    }

    static OptionSection of(OptionSpec option, CommandSpec command) {
        if (option.usageHelp() || option.versionHelp() || option.longestName().equals(DebugLogging.OPTION)) {
            return GLOBAL;
        }
        if (isConnectionOption(option, command)) {
            return CONNECTION;
        }
        Set<String> advanced = ADVANCED_OPTIONS.getOrDefault(topLevelName(command), Set.of());
        return Stream.of(option.names()).anyMatch(advanced::contains) ? ADVANCED : COMMON;
    }

    private static boolean isConnectionOption(OptionSpec option, CommandSpec commandOrMixin) {
        if (commandOrMixin.userObject() instanceof ConnectionOptions) {
            return commandOrMixin.optionsMap().containsKey(option.longestName());
        }
        return commandOrMixin.mixins().values().stream().anyMatch(mixin -> isConnectionOption(option, mixin));
    }

    private static String topLevelName(CommandSpec command) {
        CommandSpec parent = command.parent();
        return parent == null || parent.parent() == null ? command.name() : topLevelName(parent);
    }
}
