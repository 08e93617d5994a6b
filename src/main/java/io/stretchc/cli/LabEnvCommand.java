package io.stretchc.cli;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code stretchc lab env}: the login to a lab, for other tools. */
final class LabEnvCommand extends Command {
    final String help = says("""
            Print the environment variables with which the nats CLI logs in to an account of a lab, for a shell
            to read.

            They contain the lab's password, which is useless outside this machine.

              stretchc lab env
              eval "$(stretchc lab env)" && nats server report jetstream
              eval "$(stretchc lab env --account acc1)" && nats stream ls
            """);
    private final Value<List<String>> topology = arguments("0..1", "[TOPOLOGY]", "Topology of the lab.");
    private final Value<@Nullable String> account =
            text("--account ACCOUNT", "The account (default: the system account).");
    private final LabSelection selection = with(new LabSelection());

    @Override
    ExitCode run(Console console) throws LocalServerException {
        LabState lab = selection.only(LabCatalog.of(console.environment()), topology.get());
        LabState.Cluster cluster = lab.backbone();
        String name = account.get() == null ? cluster.system() : account.get();
        if (!name.equals(cluster.system()) && !cluster.accounts().contains(name)) {
            throw LocalServerException.invalid("The lab has no account " + Messages.of(name) + "; it has "
                    + Messages.of(cluster.system()) + " and " + Messages.all(cluster.accounts()) + ".");
        }
        String urls = Lab.members(lab).stream()
                .filter(s -> s.cluster().equals(cluster.name()))
                .map(LocalServer::url)
                .collect(Collectors.joining(","));
        export(console, "NATS_URL", urls);
        export(console, "NATS_USER", cluster.userIn(name));
        export(console, "NATS_PASSWORD", lab.password());
        return ExitCode.OK;
    }

    private static void export(Console console, String name, String value) {
        console.println("export " + name + "='" + value.replace("'", "'\\''") + "'");
    }
}
