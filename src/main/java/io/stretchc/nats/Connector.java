package io.stretchc.nats;

import io.nats.client.AuthenticationException;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens NATS connections, and turns the library's failures into messages that name the cause and a remedy. */
public final class Connector {
    private static final Logger LOG = LoggerFactory.getLogger(Connector.class);
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /**
     * How long nats-server waits for credentials by default. It can answer later ones with the same error as wrong ones,
     * so only a prompt rejection that repeats counts as wrong credentials.
     */
    private static final Duration DEFAULT_AUTH_TIMEOUT = Duration.ofSeconds(2);

    private static final int AUTH_ATTEMPTS = 3;

    private Connector() {}

    /**
     * Connects to the first server that accepts the connection, and may later reconnect to any that the cluster
     * announces. Servers that sent a greeting are tried first, and the greeting decides on TLS, as with the {@code
     * nats} CLI.
     *
     * @param more sets further options
     */
    public static Connection connect(Login login, UnaryOperator<Options.Builder> more) throws QueryFault {
        return connect(login, Greetings.at(login.urls()), more);
    }

    /** Connects, reusing greetings that were already collected for the same addresses. */
    static Connection connect(Login login, Greetings greetings, UnaryOperator<Options.Builder> more) throws QueryFault {
        List<Greeting> heard = heard(login, greetings);
        if (heard.isEmpty()) {
            throw silent(login, greetings.all());
        }
        for (int attempt = 1; ; attempt++) {
            var watch = new Watch();
            Options options = options(login, heard, more, watch);
            LOG.debug("Connecting to {}, attempt {}", place(heard), attempt);
            long begun = System.nanoTime();
            Threads.start("connect", () -> attempt(options, watch));
            try {
                Connection connection = watch.outcome.get();
                LOG.debug(
                        "Connected to {} in {} ms",
                        Messages.plain(connection.getServerInfo().getServerName()),
                        Duration.ofNanos(System.nanoTime() - begun).toMillis());
                return connection;
            } catch (InterruptedException e) {
                watch.outcome.cancel(false); // a connection that is established later is closed
                throw Threads.interrupted(QueryFault.unreachable("Interrupted while connecting."));
            } catch (ExecutionException e) {
                boolean rejected = e.getCause() instanceof AuthenticationException || watch.refused();
                LOG.debug(
                        "Connecting failed; credentials rejected: {}, authentication timed out: {}",
                        rejected,
                        watch.timedOut());
                if (!rejected && !watch.timedOut()) {
                    throw fault(login, heard, e.getCause(), watch);
                }
                Duration took = Duration.ofNanos(System.nanoTime() - begun);
                boolean slow = watch.timedOut() || took.compareTo(DEFAULT_AUTH_TIMEOUT) >= 0;
                if (!slow && attempt > 1) {
                    throw wrongCredentials(login, heard);
                }
                if (attempt == AUTH_ATTEMPTS) {
                    throw slowAuthentication(heard, took);
                }
            }
        }
    }

    private static Options options(Login login, List<Greeting> heard, UnaryOperator<Options.Builder> more, Watch watch)
            throws QueryFault {
        try {
            check(login, heard);
            return more.apply(options(login, heard)).errorListener(watch).build();
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
    }

    /**
     * Returns the servers that sent a greeting or, with TLS-first, that accepted a connection and await the handshake.
     */
    private static List<Greeting> heard(Login login, Greetings greetings) {
        List<Greeting> heard =
                greetings.soon().stream().filter(g -> g.info() != null).toList();
        boolean waiting = heard.isEmpty() && login.tls().first();
        return waiting ? greetings.all().stream().filter(Greeting::hangs).toList() : heard;
    }

    /**
     * Runs in its own thread, so that a rejection is reported at once: the library goes on to try other servers for
     * seconds.
     */
    private static void attempt(Options options, Watch watch) {
        try {
            Connection connection = Nats.connect(options);
            if (!watch.outcome.complete(connection)) {
                connection.close();
            }
        } catch (IOException | RuntimeException e) {
            watch.outcome.completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether TLS is requested, by a setting or by the scheme of an address. */
    private static boolean wantsTls(Login login) throws CredentialsException {
        boolean wants = login.tls().wanted();
        for (String url : login.urls()) {
            wants |= ServerAddress.of(url).tls();
        }
        return wants;
    }

    /** Rejects TLS settings that the greetings show cannot work. */
    private static void check(Login login, List<Greeting> heard) throws QueryFault, CredentialsException {
        boolean offered =
                heard.stream().map(Greeting::info).anyMatch(i -> i == null || i.isTLSRequired() || i.isTLSAvailable());
        if (wantsTls(login) && !offered) {
            throw QueryFault.tls("The login asks for TLS, but the server at " + place(heard)
                    + " offers none. If the cluster is meant to have none, use nats:// and no TLS files.");
        }
        if (login.tls().cert() == null && heard.stream().anyMatch(Greeting::verifies)) {
            throw QueryFault.tls(
                    "The server at " + place(heard) + " requires a client certificate. Pass --tlscert and --tlskey.");
        }
    }

    private static Options.Builder options(Login login, List<Greeting> heard) throws CredentialsException {
        List<String> greeted = heard.stream().map(Greeting::url).toList();
        var urls = new ArrayList<>(greeted);
        login.urls().stream().filter(u -> !greeted.contains(u)).forEach(urls::add);
        var options = new Options.Builder()
                .servers(urls.toArray(String[]::new))
                .connectionName("stretchc")
                .connectionTimeout(PATIENCE)
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(100))
                .reconnectJitter(Duration.ofMillis(50))
                .noRandomize()
                .hostnameResolveMode(Options.HostnameResolveMode.HappyEyeballs)
                .serverPool(new Servers(login, greeted))
                .dataPortType(ServerPort.class.getName());
        if (wantsTls(login)
                || heard.stream().anyMatch(g -> g.info() != null && g.info().isTLSRequired())) {
            options.sslContext(TlsSettings.context(login.tls()));
        }
        if (login.tls().first()) {
            options.tlsFirst();
        }
        if (login.inboxPrefix() != null) {
            options.inboxPrefix(login.inboxPrefix());
        }
        authenticate(options, login.credentials());
        return options;
    }

    private static void authenticate(Options.Builder options, Credentials credentials) throws CredentialsException {
        if (credentials instanceof Credentials.UserPassword user) {
            options.userInfo(user.user(), user.password());
        } else if (credentials instanceof Credentials.Token token) {
            options.token(token.token().toCharArray());
        } else if (credentials instanceof Credentials.NkeySeed nkey) {
            options.authHandler(new KeyLogin(KeyLogin.key(nkey.seed()), null));
        } else if (credentials instanceof Credentials.UserJwt jwt) {
            options.authHandler(new KeyLogin(jwt.seed() == null ? null : KeyLogin.key(jwt.seed()), jwt.jwt()))
                    .maxControlLine(Options.DEFAULT_MAX_CONTROL_LINE + jwt.jwt().length());
        }
    }

    private static QueryFault silent(Login login, List<Greeting> greetings) {
        String reasons = greetings.stream().map(Greeting::silence).distinct().collect(Collectors.joining("; "));
        boolean mayBeWrongPort =
                greetings.stream().anyMatch(g -> g.hangs() || g.failure() == Greeting.Failure.NOT_NATS);
        String advice = mayBeWrongPort
                ? "Check that this is the client port: monitoring, routes and leaf nodes use other ports."
                : "Check that the server runs and that this machine can reach it, or name another one with --server.";
        return QueryFault.unreachable("No server can be reached at " + login.place() + ": "
                + (reasons.isEmpty() ? "no address" : reasons) + ". " + advice);
    }

    private static QueryFault wrongCredentials(Login login, List<Greeting> heard) {
        return QueryFault.login("The server at " + place(heard) + " refuses the credentials ("
                + Messages.plain(login.credentials().toString()) + ").");
    }

    private static QueryFault slowAuthentication(List<Greeting> heard, Duration last) {
        return QueryFault.unreachable(Messages.text("""
                Authentication with the server at %s was too slow to tell whether the credentials are valid: %s attempts
                failed, the last after %s ms. This machine or the server is probably overloaded. Run the command again,
                or raise `authorization.timeout` on the servers.""", place(heard), AUTH_ATTEMPTS, last.toMillis()));
    }

    private static QueryFault fault(Login login, List<Greeting> heard, @Nullable Throwable cause, Watch watch) {
        String place = place(heard);
        SSLException tls = watch.tls(cause);
        if (tls != null) {
            return QueryFault.tls("TLS with the server at " + place + " fails: " + tls(tls, login) + ".");
        }
        return QueryFault.unreachable(
                "The server at " + place + " answers, but accepts no connection" + watch.lastWords() + ".");
    }

    private static String tls(SSLException e, Login login) {
        if (e instanceof SSLPeerUnverifiedException other) {
            return String.valueOf(other.getMessage());
        }
        for (Throwable t = e; t != null; t = t.getCause()) {
            if (t instanceof CertPathValidatorException fault
                    && (fault.getReason() == BasicReason.EXPIRED || fault.getReason() == BasicReason.NOT_YET_VALID)) {
                return outdated(fault);
            }
        }
        // The JDK reports trust failures and TLS alerts only in the text of its exceptions.
        String text = (e + " " + e.getCause()).toLowerCase(Locale.ROOT);
        if (text.contains("pkix") || text.contains("trust")) {
            return login.tls().ca() == null
                    ? "Java does not trust the authority of its certificate; name the authority with --tlsca"
                    : "its certificate was not issued by the authority in "
                            + Messages.of(login.tls().ca());
        }
        if (text.contains("expired")
                || text.contains("certificate_required")
                || text.contains("bad_certificate")
                || text.contains("unknown_ca")) {
            return "it does not accept the client certificate" + (text.contains("expired") ? ", which has expired" : "")
                    + "; check --tlscert and --tlskey";
        }
        return "the two sides agree on no protocol version and cipher";
    }

    /** Describes a certificate that has expired or is not valid yet. */
    private static String outdated(CertPathValidatorException failure) {
        String subject = failure.getIndex() > 0 ? "the certificate of its authority" : "its certificate";
        Optional<X509Certificate> certificate = findRejectedCertificate(failure);
        if (failure.getReason() == BasicReason.EXPIRED) {
            String when =
                    certificate.map(c -> ", at " + c.getNotAfter().toInstant()).orElse("");
            return subject + " has expired" + when + ". Give the servers new certificates and reload them";
        }
        String when = certificate
                .map(c -> ", only from " + c.getNotBefore().toInstant())
                .orElse("");
        return subject + " is not valid yet" + when + ". Check the clocks of this machine and of the server";
    }

    private static Optional<X509Certificate> findRejectedCertificate(CertPathValidatorException failure) {
        if (failure.getCertPath() != null
                && failure.getIndex() >= 0
                && failure.getCertPath().getCertificates().get(failure.getIndex())
                        instanceof X509Certificate certificate) {
            return Optional.of(certificate);
        }
        return Optional.empty();
    }

    private static String place(List<Greeting> heard) {
        return heard.stream()
                .map(g -> ServerAddress.shown(g.url()))
                .distinct()
                .limit(3)
                .collect(Collectors.joining(", "));
    }

    public static void close(Connection connection) {
        try {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
