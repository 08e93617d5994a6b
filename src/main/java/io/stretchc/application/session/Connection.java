package io.stretchc.application.session;

import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.Logins;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How to log in to a cluster, in the terms of the {@code nats} CLI. What is not given comes from its environment variables; without any, from a running lab of the topology, then from the topology's own users, then from the selected context.
 *
 * @param options the values of the options that were given, such as {@code --server}
 * @param tlsFirst whether the TLS handshake comes before the server's INFO
 * @param accountContexts a context for each of these accounts
 */
public record Connection(Map<String, String> options, boolean tlsFirst, Map<String, String> accountContexts) {
    /** A connection with nothing but what the environment provides. */
    public static final Connection NONE = new Connection(Map.of(), false, Map.of());

    /** Contains none of the values, so that no password is ever printed. */
    @Override
    public String toString() {
        return "Connection";
    }

    /** The options as they were typed, for another command to the same cluster. A password is never repeated. */
    public String typed() {
        var words = new StringBuilder();
        options.forEach((option, value) -> words.append(' ')
                .append(option)
                .append(' ')
                .append(
                        switch (option) {
                            case "--server" -> ShownWord.of(value.replaceAll("(^|,|://)[^/,]*@", "$1"));
                            case "--password" -> "...";
                            default -> ShownWord.of(value);
                        }));
        accountContexts.forEach(
                (account, name) -> words.append(" --account-context ").append(ShownWord.of(account + "=" + name)));
        return words + (tlsFirst ? " --tlsfirst" : "");
    }

    /** The logins that were asked for, or that are available. */
    public Logins logins(Console console, @Nullable ResolvedTopology topology) throws CredentialsException {
        console.waits("the answers of the servers");
        return new LoginSearch(this, console.environment(), topology).find(lab(console, topology));
    }

    private @Nullable String lab() {
        return options.get("--lab");
    }

    /** The lab to connect to, if any: the one that is named, or without other options the one that runs the topology. */
    public Optional<LabState> lab(Console console, @Nullable ResolvedTopology topology) throws CredentialsException {
        return lab() != null || !new LoginSearch(this, console.environment(), topology).asked()
                ? Labs.find(console.environment(), topology, lab())
                : Optional.empty();
    }

    /** The lab to use: the one that is named, else the one that runs. */
    public Optional<LabState> anyLab(Console console) throws CredentialsException {
        try {
            return lab() != null || !new LoginSearch(this, console.environment(), null).asked()
                    ? Optional.of(Labs.of(console.environment()).select(lab()))
                    : Optional.empty();
        } catch (LocalServerException e) {
            if (lab() == null) {
                return Optional.empty();
            }
            throw new CredentialsException(e.getMessage());
        }
    }
}
