package io.stretchc.cli;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.ConnectionOption;
import io.stretchc.application.session.Console;
import io.stretchc.nats.CredentialsException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Options for the login to a cluster, in the terms of the {@code nats} CLI; they win over its environment variables. Without any, the login is that of a running lab of the topology, then of the topology's own users, then of the selected context.
 */
final class ConnectionOptions extends Options {
    private final List<Value<@Nullable String>> texts = List.of(
            text("-s, --server URLS", "Server addresses, joined by commas ($NATS_URL)."),
            text("--context NAME", "A context of the nats CLI for the system account, or its file ($NATS_CONTEXT)."),
            text("--user USER", "User, or token ($NATS_USER)."),
            text("--password PASSWORD", """
                    Password ($NATS_PASSWORD). Other users of this machine can see command lines; --password-env and
                    --password-file are safe."""),
            text("--password-env VAR", "Environment variable that holds the password."),
            text("--password-file FILE", "File that holds the password."),
            text("--creds FILE", "Credentials file ($NATS_CREDS)."),
            text("--nkey FILE", "File with the seed of an nkey ($NATS_NKEY)."),
            text("--tlscert FILE", "Client certificate, PEM ($NATS_CERT)."),
            text("--tlskey FILE", "Private key of the client certificate, PEM ($NATS_KEY)."),
            text("--tlsca FILE", "Certificate authorities to trust, PEM ($NATS_CA)."),
            text("--tls-name NAME", """
                    The name for which the servers' certificates are, if it is not in the server addresses, as behind a
                    forwarded port."""),
            text("--lab NAME", "Connect to this lab, even if another one runs the topology."));
    private final Value<Boolean> tlsFirst = flag("--tlsfirst", "Do the TLS handshake first, before the server's INFO.");
    private final Value<Map<String, String>> accountContexts = add(named("--account-context ACCOUNT=NAME", """
            A context for an account; may be repeated. Without a login to an account, its streams without copies stay
            unseen.""")
            .type(Map.class)
            .auxiliaryTypes(String.class, String.class)
            .initialValue(new LinkedHashMap<>()));

    /** The topology of the lab that is meant, if that is clear. */
    Optional<String> ofLab(Console console) throws CredentialsException {
        return connection()
                .findDefaultLocalCluster(console)
                .map(l -> l.topologyFile().toString());
    }

    /** The connection that these options ask for. */
    Connection connection() {
        var given = new LinkedHashMap<ConnectionOption, String>();
        for (Value<@Nullable String> option : texts) {
            String value = option.get();
            if (value != null) {
                given.put(ConnectionOption.values()[texts.indexOf(option)], value);
            }
        }
        return new Connection(given, tlsFirst.get(), accountContexts.get());
    }
}
