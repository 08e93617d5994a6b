package io.stretchc.cli.common;

import io.stretchc.application.drill.CommandLineProgram;
import io.stretchc.application.session.Console;
import picocli.CommandLine.Model.CommandSpec;

/** What the top-level command provides to its subcommands. */
public interface RootCommand {
    Console console();

    boolean isVerbose();

    /** Returns what the wait indicator shows for a subcommand, until it reports something more specific. */
    String activityOf(CommandSpec command);

    /** Returns this program for drills, which run the same commands as an operator. */
    CommandLineProgram program();
}
