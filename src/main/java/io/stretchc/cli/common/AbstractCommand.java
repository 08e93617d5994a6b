package io.stretchc.cli.common;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The base of all subcommands: provides the console, and turns the result or an expected exception into an exit code.
 */
public abstract class AbstractCommand implements Callable<Integer> {
    /** The footer heading of a command with one example. */
    public static final String EXAMPLE = "%nExample:%n";

    /** The footer heading of a command with several examples. */
    public static final String EXAMPLES = "%nExamples:%n";

    @Spec
    private CommandSpec spec;

    /**
     * Runs the command.
     *
     * @throws StretchcException to print its message and exit with the code for its kind
     * @throws UsageException to print its message and the synopsis of the command
     */
    protected abstract ExitCode run(Console console) throws StretchcException;

    @Override
    public final Integer call() {
        RootCommand root = root();
        if (root.isVerbose()) {
            DebugLogging.enable();
        }
        String site = spec.commandLine().getParseResult().matchedOptionValue(ConnectionOptions.SITE_OPTION, "");
        if (!site.isEmpty()) {
            root.selectSite(new SiteName(site));
        }
        Console console = root.console();
        console.showActivity(root.activityOf(spec));
        return runAndReportErrors(console).number();
    }

    private ExitCode runAndReportErrors(Console console) {
        try {
            PathArguments.rejectUrls(spec.commandLine().getParseResult(), console.environment());
            return run(console);
        } catch (UsageException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        } catch (StretchcException e) {
            logFailureReason(e);
            return console.fail(ExitCode.of(e), e.getMessage());
        } catch (CommandExitException e) {
            return e.getMessage() == null ? e.exit() : console.fail(e.exit(), e.getMessage());
        }
    }

    private static void logFailureReason(StretchcException failure) {
        // No static logger: this class is loaded before the options are parsed.
        Logger log = LoggerFactory.getLogger(AbstractCommand.class);
        failure.failureReason().ifPresent(reason -> log.debug("Failure reason: {}", reason.name()));
    }

    protected final RootCommand root() {
        return (RootCommand) rootSpec().userObject();
    }

    /** Returns whether the command line has an option, as opposed to its default. */
    protected final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    protected final CommandSpec rootSpec() {
        return spec.root();
    }

    public static @Nullable ResolvedTopology readOptionalTopology(Console console, @Nullable String file) {
        return file == null ? null : TopologyLoader.read(console, file, null);
    }
}
