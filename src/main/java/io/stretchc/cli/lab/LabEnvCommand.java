package io.stretchc.cli.lab;

import io.stretchc.application.lab.LabSites;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.lab.process.LabState;
import io.stretchc.lab.process.ServerSelector;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab env}: prints the credentials of a lab as shell variables for the nats CLI. */
@Command(
        name = "env",
        description = {
            "Print shell variables that connect the nats CLI to a lab.",
            "The output contains the lab's generated password, which works only for this lab. For a lab with"
                    + " tenants, it names a creds file instead."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab env",
            "  eval \"$(stretchc lab env)\" && nats server report jetstream",
            "  eval \"$(stretchc lab env --account acc1)\" && nats stream ls"
        })
final class LabEnvCommand extends AbstractCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "[TOPOLOGY]",
            hideParamSyntax = true,
            description = "Topology file that selects the lab.")
    private List<String> arguments = List.of();

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            description = "Account to connect to (default: the system account).")
    private @Nullable String account;

    @Option(
            names = "--in-site",
            paramLabel = "SITE",
            description = "With mirrored clusters: site to connect to (default: the current primary). In a"
                    + " super-cluster: site or cluster to connect to (default: all).")
    private @Nullable String site;

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = selection.selectWithoutTargets(console, arguments);
        LabState lab = selectSite(selected.state());
        LabState.Cluster cluster = lab.backbone();
        String name = account == null ? cluster.systemAccount() : account;
        LabOperator operator = cluster.operator();
        if (operator == null) {
            if (!name.equals(cluster.systemAccount()) && !cluster.accounts().contains(name)) {
                throw unknownAccount(name, cluster.systemAccount(), cluster.accounts());
            }
            exportUrls(console, lab);
            export(console, "NATS_USER", cluster.userIn(name));
            export(console, "NATS_PASSWORD", lab.password());
        } else {
            LabOperator.Account found = operator.findAccount(name)
                    .orElseThrow(() -> unknownAccount(
                            name,
                            operator.systemAccount().name(),
                            operator.tenants().stream()
                                    .map(LabOperator.Account::name)
                                    .toList()));
            exportUrls(console, lab);
            export(
                    console,
                    "NATS_CREDS",
                    selected.home().credsFile(lab.name(), found).toString());
        }
        return ExitCode.OK;
    }

    private LabState selectSite(LabState lab) throws LocalServerException {
        if (site != null && !lab.memberClustersOf(lab.backbone()).isEmpty()) {
            return lab.withServers(new ServerSelector(lab).servers(List.of(site)));
        }
        if (site != null) {
            return new LabSites(lab).select(new SiteName(site));
        }
        return lab.mirroredSites().isEmpty() ? lab : new LabSites(lab).selectPrimary();
    }

    private static LocalServerException unknownAccount(String name, String systemAccount, List<String> others) {
        return LocalServerException.invalid(Messages.format(
                "the lab has no account `%s`\n\nSystem account: `%s`. Other accounts: %s.",
                name, systemAccount, others));
    }

    private static void exportUrls(Console console, LabState lab) {
        String urls = Lab.members(lab).stream()
                .filter(s -> s.cluster().equals(lab.backbone().name()))
                .map(LocalServer::url)
                .collect(Collectors.joining(","));
        export(console, "NATS_URL", urls);
    }

    private static void export(Console console, String name, String value) {
        console.println("export " + name + "='" + value.replace("'", "'\\''") + "'");
    }
}
