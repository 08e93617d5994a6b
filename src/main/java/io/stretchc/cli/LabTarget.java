package io.stretchc.cli;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.session.Console;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The cluster and the account that a load writes to and an audit reads from. */
final class LabTarget extends Options {
    private final Value<@Nullable String> file = optional("TOPOLOGY", "Topology file of the cluster.");
    private final Value<@Nullable String> account =
            text("--account ACCOUNT", "The account of the streams; needed if there are logins to several accounts.");
    private final ConnectionOptions connection = with(new ConnectionOptions());

    /** The login to the account of the streams. */
    record Account(String name, Login login, Logins logins) {}

    /**
     * Reads the topology and reports its faults; without one, takes the topology of the lab that is meant, if that is clear.
     */
    @Nullable
    ResolvedTopology topology(Console console) throws CredentialsException {
        return Command.read(
                console,
                file.get() != null ? file.get() : connection.ofLab(console).orElse(null));
    }

    /** The lab that runs the cluster, if there is one. */
    Optional<LabState> lab(Console console, @Nullable ResolvedTopology topology) throws CredentialsException {
        return connection.connection().findLocalCluster(console, topology).map(LabAccess::stateOf);
    }

    /**
     * Chooses the login: of the named account, else of the only one. A login that options alone describe is assumed to be to the account of the streams.
     */
    Account account(Console console, @Nullable ResolvedTopology topology, @Nullable String wanted)
            throws CredentialsException {
        Logins logins = connection.connection().logins(console, topology);
        String name = account.get() == null ? wanted : account.get();
        if (logins.accounts().isEmpty() && account.get() == null) {
            return new Account("", logins.system(), logins);
        }
        if (name == null || name.isEmpty()) {
            if (logins.accounts().size() != 1) {
                throw new CredentialsException(
                        "There are logins to " + Messages.all(logins.accounts().keySet())
                                + "; name the account of the streams with --account.");
            }
            name = logins.accounts().firstKey();
        }
        Login login = logins.accounts().get(name);
        if (login == null) {
            throw new CredentialsException("There is no login to the account " + Messages.of(name) + ", only to "
                    + Messages.all(logins.accounts().keySet()) + "; give one with --account-context.");
        }
        return new Account(name, login, logins);
    }
}
