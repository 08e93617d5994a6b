package io.stretchc.cli.common;

import io.stretchc.application.drill.CommandLineProgram;
import io.stretchc.application.session.Console;
import io.stretchc.language.topology.SiteName;
import picocli.CommandLine.Model.CommandSpec;

/** What the top-level command provides to its subcommands. */
public interface RootCommand {
    Console console();

    /** Makes the {@link #console} read a topology with mirrored clusters as that of one site. */
    void selectSite(SiteName site);

    boolean isVerbose();

    /** Returns what the wait indicator shows for a subcommand, until it reports something more specific. */
    String activityOf(CommandSpec command);

    /** Returns this program for drills, which run the same commands as an operator. */
    CommandLineProgram program();
}
