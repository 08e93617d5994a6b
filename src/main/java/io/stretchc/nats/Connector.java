package io.stretchc.nats;

import io.nats.client.AuthenticationException;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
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
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);

    /**
     * How long nats-server waits for credentials by default. It can answer later ones with the same error as wrong
     * ones, so only a prompt rejection that repeats counts as wrong credentials.
     */
    private static final Duration DEFAULT_AUTH_TIMEOUT = Duration.ofSeconds(2);

    private static final int AUTH_ATTEMPTS = 3;

    private Connector() {}

    /**
     * Connects to the first server that accepts the connection, and may later reconnect to any that the cluster
     * announces. Servers that sent a greeting are tried first, and the greeting decides on TLS, as with the {@code
     * nats} CLI.
     *
     * @param customizer sets further options
     */
    public static Connection connect(ConnectionSettings settings, UnaryOperator<Options.Builder> customizer)
            throws QueryFault {
        return connect(settings, Greetings.collect(settings), customizer);
    }

    /** Connects, reusing greetings that were already collected for the same addresses. */
    static Connection connect(
            ConnectionSettings settings, Greetings greetings, UnaryOperator<Options.Builder> customizer)
            throws QueryFault {
        try {
            return connectOnce(settings, greetings, customizer);
        } catch (QueryFault rejection) {
            if (rejection.reason() != QueryFault.Reason.LOGIN
                    || !(settings.credentials() instanceof Credentials.UserPassword login)
                    || login.rotation() == null) {
                throw rejection;
            }
            var passwords = new ArrayList<>(login.rotation().findFormerPasswords());
            passwords.remove(login.password());
            if (!passwords.isEmpty()) {
                passwords.add(login.password()); // The server may have restarted with it since.
            }
            for (String password : passwords) {
                try {
                    return connectOnce(
                            settings.with(new Credentials.UserPassword(login.user(), password)), greetings, customizer);
                } catch (QueryFault e) {
                    if (e.reason() != QueryFault.Reason.LOGIN) {
                        throw e;
                    }
                }
            }
            throw QueryFault.login(
                    rejection.getMessage() + "\n\n" + login.rotation().describeProcedure());
        }
    }

    private static Connection connectOnce(
            ConnectionSettings settings, Greetings greetings, UnaryOperator<Options.Builder> customizer)
            throws QueryFault {
        List<Greeting> candidates = findCandidates(settings, greetings);
        if (candidates.isEmpty()) {
            throw unreachableFailure(settings, greetings.awaitAll());
        }
        for (int attempt = 1; ; attempt++) {
            var errors = new ConnectionErrorListener();
            Options options = buildOptions(settings, candidates, customizer, errors);
            LOG.debug("Connecting to {}, attempt {}", formatUrls(candidates), attempt);
            long start = System.nanoTime();
            Threads.start("connect", () -> attemptConnection(options, errors));
            try {
                Connection connection = errors.outcome.get();
                LOG.debug(
                        "Connected to {} in {} ms",
                        Messages.sanitize(
                                String.valueOf(connection.getServerInfo().getServerName())),
                        Duration.ofNanos(System.nanoTime() - start).toMillis());
                return connection;
            } catch (InterruptedException e) {
                errors.outcome.cancel(false); // a connection that is established later is closed
                throw Threads.restoreInterrupt(QueryFault.unreachable("Interrupted while connecting."));
            } catch (ExecutionException e) {
                boolean rejected = e.getCause() instanceof AuthenticationException || errors.isRejected();
                LOG.debug(
                        "Connecting failed; credentials rejected: {}, authentication timed out: {}",
                        rejected,
                        errors.hasTimedOut());
                if (!rejected && !errors.hasTimedOut()) {
                    throw connectionFailure(settings, candidates, e.getCause(), errors);
                }
                Duration took = Duration.ofNanos(System.nanoTime() - start);
                boolean slow = errors.hasTimedOut() || took.compareTo(DEFAULT_AUTH_TIMEOUT) >= 0;
                if (!slow && attempt > 1) {
                    throw wrongCredentialsFailure(settings, candidates);
                }
                if (attempt == AUTH_ATTEMPTS) {
                    throw slowAuthenticationFailure(candidates, took);
                }
            }
        }
    }

    private static Options buildOptions(
            ConnectionSettings settings,
            List<Greeting> candidates,
            UnaryOperator<Options.Builder> customizer,
            ConnectionErrorListener errors)
            throws QueryFault {
        try {
            checkTlsRequirements(settings, candidates);
            return customizer
                    .apply(baseOptions(settings, candidates))
                    .errorListener(errors)
                    .build();
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
    }

    /**
     * Returns the servers that sent a greeting or, with TLS-first, that accepted a connection and await the handshake.
     * One that seems cut off comes last, since all other servers look down from there.
     */
    private static List<Greeting> findCandidates(ConnectionSettings settings, Greetings greetings) {
        List<Greeting> greeted =
                greetings.awaitPrompt().stream().filter(g -> g.info() != null).toList();
        List<Greeting> candidates = greeted.stream()
                .sorted(Comparator.comparing(g -> g.seemsCutOffFrom(greeted)))
                .toList();
        boolean awaitsHandshake = candidates.isEmpty() && settings.tls().tlsFirst();
        return awaitsHandshake
                ? greetings.awaitAll().stream().filter(Greeting::isHanging).toList()
                : candidates;
    }

    /**
     * Runs in its own thread, so that a rejection is reported at once: the library goes on to try other servers for
     * seconds.
     */
    private static void attemptConnection(Options options, ConnectionErrorListener errors) {
        try {
            Connection connection = Nats.connect(options);
            if (!errors.outcome.complete(connection)) {
                connection.close();
            }
        } catch (IOException | RuntimeException e) {
            errors.outcome.completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether TLS is requested, by a setting or by the scheme of an address. */
    private static boolean wantsTls(ConnectionSettings settings) throws CredentialsException {
        boolean wants = settings.tls().isRequested();
        for (String url : settings.urls()) {
            wants |= ServerAddress.parse(url).tls();
        }
        return wants;
    }

    /** Rejects TLS settings that the greetings show cannot work. */
    private static void checkTlsRequirements(ConnectionSettings settings, List<Greeting> candidates)
            throws QueryFault, CredentialsException {
        boolean offered = candidates.stream()
                .map(Greeting::info)
                .anyMatch(i -> i == null || i.isTLSRequired() || i.isTLSAvailable());
        if (wantsTls(settings) && !offered) {
            throw QueryFault.tls("the server at " + formatUrls(candidates)
                    + " does not offer TLS\n\nYour connection settings require it. To connect without TLS, use a nats://"
                    + " URL and no TLS options.");
        }
        if (settings.tls().cert() == null && candidates.stream().anyMatch(Greeting::requiresClientCertificate)) {
            throw QueryFault.tls("the server at " + formatUrls(candidates)
                    + " requires a client certificate\n\nPass --tlscert and --tlskey.");
        }
    }

    private static Options.Builder baseOptions(ConnectionSettings settings, List<Greeting> candidates)
            throws CredentialsException {
        List<String> greeted = candidates.stream().map(Greeting::url).toList();
        var urls = new ArrayList<>(greeted);
        settings.urls().stream().filter(u -> !greeted.contains(u)).forEach(urls::add);
        for (int i = 0; i < urls.size(); i++) {
            urls.set(i, settings.tunnels().urlFor(urls.get(i)));
        }
        var options = new Options.Builder()
                .servers(urls.toArray(String[]::new))
                .connectionName("stretchc")
                .connectionTimeout(CONNECT_TIMEOUT)
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(100))
                .reconnectJitter(Duration.ofMillis(50))
                .noRandomize()
                .supportUTF8Subjects()
                .hostnameResolveMode(Options.HostnameResolveMode.HappyEyeballs)
                .serverPool(new GreetedServerPool(settings, greeted))
                .dataPortType(HostVerifyingDataPort.class.getName());
        if (wantsTls(settings)
                || candidates.stream()
                        .anyMatch(g -> g.info() != null && g.info().isTLSRequired())) {
            options.sslContext(SslContexts.create(settings.tls()));
        }
        if (!settings.tunnels().localPorts().isEmpty()) {
            options.ignoreDiscoveredServers(); // They announce addresses that have no tunnel.
        }
        if (settings.tls().tlsFirst()) {
            options.tlsFirst();
        }
        if (settings.inboxPrefix() != null) {
            options.inboxPrefix(settings.inboxPrefix());
        }
        authenticate(options, settings.credentials());
        return options;
    }

    private static void authenticate(Options.Builder options, Credentials credentials) throws CredentialsException {
        if (credentials instanceof Credentials.UserPassword user) {
            options.userInfo(user.user(), user.password());
        } else if (credentials instanceof Credentials.Token token) {
            options.token(token.token().toCharArray());
        } else if (credentials instanceof Credentials.NkeySeed nkey) {
            options.authHandler(new NkeyAuthHandler(NkeyAuthHandler.parseSeed(nkey.seed()), null));
        } else if (credentials instanceof Credentials.UserJwt jwt) {
            options.authHandler(new NkeyAuthHandler(
                            jwt.seed() == null ? null : NkeyAuthHandler.parseSeed(jwt.seed()), jwt.jwt()))
                    .maxControlLine(Options.DEFAULT_MAX_CONTROL_LINE + jwt.jwt().length());
        }
    }

    private static QueryFault unreachableFailure(ConnectionSettings settings, List<Greeting> greetings) {
        String reasons =
                greetings.stream().map(Greeting::describeFailure).distinct().collect(Collectors.joining("; "));
        boolean mayBeWrongPort =
                greetings.stream().anyMatch(g -> g.isHanging() || g.failure() == Greeting.Failure.NOT_NATS);
        String advice = mayBeWrongPort
                ? "Check that this is the client port, not the monitoring, route or leaf node port."
                : "Check that the server is up and reachable from this machine, or pass another URL with --server.";
        return QueryFault.unreachable("cannot connect to " + settings.displayUrls() + ": "
                + (reasons.isEmpty() ? "no address" : reasons) + "\n\n" + advice);
    }

    private static QueryFault wrongCredentialsFailure(ConnectionSettings settings, List<Greeting> candidates) {
        return QueryFault.login("authorization failed at " + formatUrls(candidates) + " ("
                + Messages.sanitize(settings.credentials().toString()) + ")");
    }

    private static QueryFault slowAuthenticationFailure(List<Greeting> candidates, Duration lastDuration) {
        return QueryFault.unreachable(
                Messages.format("""
                        authentication timed out at %s

                        The credentials may be valid: %s attempts failed, the last after %s ms. This machine or the
                        server is probably overloaded.

                        Run the command again, or raise `authorization.timeout` on the servers.""", formatUrls(candidates), AUTH_ATTEMPTS, lastDuration.toMillis()));
    }

    private static QueryFault connectionFailure(
            ConnectionSettings settings,
            List<Greeting> candidates,
            @Nullable Throwable cause,
            ConnectionErrorListener errors) {
        String urls = formatUrls(candidates);
        SSLException tls = errors.findTlsFailure(cause);
        if (tls != null) {
            return QueryFault.tls("TLS handshake with " + urls + " failed: " + describeTlsFailure(tls, settings));
        }
        return QueryFault.unreachable(
                "the server at " + urls + " is up, but rejected the connection" + errors.describeLastError());
    }

    private static String describeTlsFailure(SSLException e, ConnectionSettings settings) {
        if (e instanceof SSLPeerUnverifiedException other) {
            return String.valueOf(other.getMessage());
        }
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathValidatorException failure
                    && (failure.getReason() == BasicReason.EXPIRED
                            || failure.getReason() == BasicReason.NOT_YET_VALID)) {
                return describeValidity(failure);
            }
        }
        // The JDK reports trust failures and TLS alerts only in the text of its exceptions.
        String text = (e + " " + e.getCause()).toLowerCase(Locale.ROOT);
        if (text.contains("pkix") || text.contains("trust")) {
            return settings.tls().ca() == null
                    ? "the server certificate is signed by an unknown authority\n\nPass the CA certificate with --tlsca."
                    : "the server certificate is not signed by the CA in "
                            + Messages.quote(settings.tls().ca());
        }
        if (text.contains("expired")
                || text.contains("certificate_required")
                || text.contains("bad_certificate")
                || text.contains("unknown_ca")) {
            return "the server rejected the client certificate"
                    + (text.contains("expired") ? ", which has expired" : "") + "\n\nCheck --tlscert and --tlskey.";
        }
        return "no common protocol version and cipher suite";
    }

    /** Describes a certificate that has expired or is not valid yet. */
    private static String describeValidity(CertPathValidatorException failure) {
        String subject = failure.getIndex() > 0 ? "the CA certificate" : "the server certificate";
        Optional<X509Certificate> certificate = findRejectedCertificate(failure);
        if (failure.getReason() == BasicReason.EXPIRED) {
            String when =
                    certificate.map(c -> " at " + c.getNotAfter().toInstant()).orElse("");
            return subject + " expired" + when + "\n\nRenew the certificates and reload the servers.";
        }
        String when = certificate
                .map(c -> " (valid from " + c.getNotBefore().toInstant() + ")")
                .orElse("");
        return subject + " is not valid yet" + when + "\n\nCheck the clocks of this machine and the server.";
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

    private static String formatUrls(List<Greeting> candidates) {
        return candidates.stream()
                .map(g -> ServerAddress.forDisplay(g.url()))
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
