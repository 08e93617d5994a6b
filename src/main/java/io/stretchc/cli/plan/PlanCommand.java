package io.stretchc.cli.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.CompareOption;
import io.stretchc.cli.common.UsageException;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code stretchc plan}: creates the plan that the state of the cluster calls for, or the one that its
 * {@link PlanChoices} select.
 */
@Command(
        name = "plan",
        description = {
            "Create a plan that brings the cluster to the state that the topology declares.",
            CompareOption.CHANGES_HELP
                    + " Review the plan, then run `apply`. If servers are unreachable, say whether they are"
                    + " permanently lost (--lost) or will return (--unavailable)."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan prod.yaml -o plan.yaml                       # deploy changes",
            "  stretchc plan prod.yaml --lost us -o plan.yaml             # fail over",
            "  stretchc plan prod.yaml --drain us_1 -o plan.yaml          # maintenance",
            "  stretchc plan prod.yaml --upgrade-to 2.15.3 -o plan.yaml   # rolling upgrade"
        },
        customSynopsis = "stretchc plan [OPTION...] [TOPOLOGY]",
        subcommands = {
            PlanSubcommand.Recover.class,
            PlanSubcommand.Bridge.class,
            PlanSubcommand.Restore.class,
            PlanSubcommand.Return.class,
            PlanSubcommand.Readmit.class,
            PlanSubcommand.Purge.class,
            PlanSubcommand.Fallback.class,
            PlanSubcommand.Replace.class,
            PlanSubcommand.Home.class,
            PlanSubcommand.Refill.class,
            PlanSubcommand.Converge.class,
            PlanSubcommand.Failback.class,
            PlanSubcommand.Upgrade.class,
            PlanSubcommand.Evacuate.class
        })
public final class PlanCommand extends AbstractCommand {
    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "TOPOLOGY",
            hideParamSyntax = true,
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the running lab).")
    private List<String> arguments = List.of();

    @Mixin
    private final PlanChoices choices = new PlanChoices();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Override
    protected ExitCode run(Console console) throws CredentialsException {
        if (arguments.size() > 1) {
            throw new UsageException("Expected one topology file, but got " + Messages.quoteAll(arguments) + "."
                    + NameSuggester.didYouMean(
                            arguments.get(0), spec.subcommands().keySet()));
        }
        return choices.createPlan(console, options, arguments.isEmpty() ? null : arguments.get(0));
    }
}
