package io.stretchc.cli.common;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.ConnectionOption;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.nats.CredentialsException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for connecting to a cluster, named as in the nats CLI. They override its environment variables. */
public final class ConnectionOptions {
    /** Also selects the site for which the command reads its topology; see {@link AbstractCommand#call}. */
    static final String SITE_OPTION = "--in-site";

    @Option(
            names = {"-s", "--server"},
            paramLabel = "URLS",
            description = "Server URLs, separated by commas ($NATS_URL).")
    private @Nullable String server;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "nats CLI context for the system account: a name or a file ($NATS_CONTEXT).")
    private @Nullable String context;

    @Option(names = "--user", paramLabel = "USER", description = "User name or token ($NATS_USER).")
    private @Nullable String user;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            description = "Password ($NATS_PASSWORD). Visible in the process list; prefer --password-env or"
                    + " --password-file.")
    private @Nullable String password;

    @Option(
            names = "--password-env",
            paramLabel = "VAR",
            description = "Read the password from this environment variable.")
    private @Nullable String passwordVariable;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Read the password from this file.")
    private @Nullable String passwordFile;

    @Option(names = "--creds", paramLabel = "FILE", description = "Credentials file ($NATS_CREDS).")
    private @Nullable String credsFile;

    @Option(names = "--nkey", paramLabel = "FILE", description = "Nkey seed file ($NATS_NKEY).")
    private @Nullable String nkeyFile;

    @Option(names = "--tlscert", paramLabel = "FILE", description = "Client certificate, PEM ($NATS_CERT).")
    private @Nullable String tlsCertFile;

    @Option(
            names = "--tlskey",
            paramLabel = "FILE",
            description = "Private key of the client certificate, PEM ($NATS_KEY).")
    private @Nullable String tlsKeyFile;

    @Option(names = "--tlsca", paramLabel = "FILE", description = "CA certificates to trust, PEM ($NATS_CA).")
    private @Nullable String tlsCaFile;

    @Option(
            names = "--tls-name",
            paramLabel = "NAME",
            description = "Host name to expect in server certificates, if it differs from the URL (for example with"
                    + " port forwarding).")
    private @Nullable String tlsName;

    @Option(names = "--lab", paramLabel = "NAME", description = "Connect to the lab with this name.")
    private @Nullable String lab;

    @Option(
            names = SITE_OPTION,
            paramLabel = "SITE",
            description = "With mirrored clusters: work only on the servers of this site.")
    private @Nullable String site;

    @Option(names = "--tlsfirst", description = "Perform the TLS handshake before the server's INFO.")
    private boolean tlsFirst;

    @Option(
            names = "--account-context",
            paramLabel = "ACCOUNT=NAME",
            description = "nats CLI context for another account; repeatable. Needed to change or back up its streams,"
                    + " and to detect streams that lost all replicas.")
    private Map<String, String> accountContexts = new LinkedHashMap<>();

    /** Has the effect of {@code --in-site} on the connection. */
    public void selectSite(String name) {
        site = name;
    }

    public Connection connection() {
        var given = new EnumMap<ConnectionOption, String>(ConnectionOption.class);
        for (ConnectionOption option : ConnectionOption.values()) {
            String value = valueOf(option);
            if (value != null) {
                given.put(option, value);
            }
        }
        return new Connection(given, tlsFirst, accountContexts);
    }

    private @Nullable String valueOf(ConnectionOption option) {
        return switch (option) {
            case SERVER -> server;
            case CONTEXT -> context;
            case USER -> user;
            case PASSWORD -> password;
            case PASSWORD_ENV -> passwordVariable;
            case PASSWORD_FILE -> passwordFile;
            case CREDS -> credsFile;
            case NKEY -> nkeyFile;
            case TLS_CERT -> tlsCertFile;
            case TLS_KEY -> tlsKeyFile;
            case TLS_CA -> tlsCaFile;
            case TLS_NAME -> tlsName;
            case LAB -> lab;
            case SITE -> site;
        };
    }

    /** Returns the topology argument, or else {@code STRETCHC_TOPOLOGY}, or else the topology of the default lab. */
    public String chooseTopologyFile(Console console, @Nullable String argument) throws CredentialsException {
        if (argument != null) {
            return argument;
        }
        String fromEnvironment = console.environment().getOrDefault("STRETCHC_TOPOLOGY", "");
        if (!fromEnvironment.isEmpty()) {
            return fromEnvironment;
        }
        return findLabTopologyFile(console)
                .orElseThrow(() ->
                        new UsageException("no topology given\n\nPass a topology file, or set STRETCHC_TOPOLOGY."));
    }

    /** Finds the topology file of the lab that {@code --lab} names, or of the only running lab. */
    public Optional<String> findLabTopologyFile(Console console) throws CredentialsException {
        return connection()
                .findDefaultLocalCluster(console)
                .map(cluster -> cluster.topologyFile().toString());
    }

    /**
     * Reads the chosen topology, which must have mirrored clusters.
     *
     * @param purpose what needs it, such as "a replay"
     */
    public MirroredFile readMirrored(Console console, @Nullable String topologyFile, String purpose)
            throws CredentialsException {
        String file = chooseTopologyFile(console, topologyFile);
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, file);
        if (mirrored.isEmpty()) {
            TopologyLoader.read(console, file, null); // Reports the errors of the file, if that is the cause.
            throw new UsageException(
                    purpose + " needs a topology file with `cluster.mirroring`, and both of its sites");
        }
        return mirrored.get();
    }
}
