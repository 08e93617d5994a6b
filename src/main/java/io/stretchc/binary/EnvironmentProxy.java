package io.stretchc.binary;

import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the proxy of {@code https_proxy}, except for the hosts in {@code no_proxy}. Both names may be in upper case.
 */
final class EnvironmentProxy extends ProxySelector {
    private static final Logger LOG = LoggerFactory.getLogger(EnvironmentProxy.class);
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final URI proxy;
    private final List<String> noProxyEntries;

    private EnvironmentProxy(URI proxy, String noProxy) {
        this.proxy = proxy;
        this.noProxyEntries = Stream.of(noProxy.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /**
     * Makes a client use the proxy of this environment, if it has one.
     *
     * @throws BinarySourceException if the proxy cannot be used; it is never bypassed
     */
    static void configure(HttpClient.Builder client, Map<String, String> environment) throws BinarySourceException {
        String address = variable(environment, "https_proxy");
        if (address.isEmpty()) {
            return;
        }
        URI proxy = parse(address);
        client.proxy(new EnvironmentProxy(proxy, variable(environment, "no_proxy")));
        if (proxy.getUserInfo() != null) {
            // by default, Java refuses Basic authentication for the tunnel of an HTTPS request
            System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
            client.authenticator(new ProxyCredentials(proxy.getUserInfo()));
        }
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "").strip();
        return value.isEmpty()
                ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "").strip()
                : value;
    }

    private static URI parse(String address) throws BinarySourceException {
        try {
            URI uri = new URI(address.contains("://") ? address : "http://" + address);
            if (uri.getHost() == null
                    || uri.getPort() > 65_535
                    || !uri.getScheme().matches("(?i)https?")) {
                throw unusable();
            }
            return uri;
        } catch (URISyntaxException e) {
            throw unusable();
        }
    }

    /** The address is not quoted, since it may contain a password. */
    private static BinarySourceException unusable() {
        return new BinarySourceException(
                SourceFailure.INVALID_PROXY, "https_proxy must have the form http://[USER:PASSWORD@]HOST[:PORT]");
    }

    @Override
    public List<Proxy> select(URI target) {
        if (noProxyEntries.stream().anyMatch(entry -> matches(entry, target))) {
            return List.of(Proxy.NO_PROXY);
        }
        int port = proxy.getPort() < 0 ? HTTP_PORT : proxy.getPort();
        LOG.debug("Connecting to {} through the proxy {}:{}", target.getHost(), proxy.getHost(), port);
        return List.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.getHost(), port)));
    }

    /** An entry is {@code *}, or a host or domain with an optional port. */
    private static boolean matches(String entry, URI target) {
        String host = "." + target.getHost().toLowerCase(Locale.ROOT);
        int port = target.getPort() < 0 ? HTTPS_PORT : target.getPort();
        return entry.equals("*") || host.endsWith("." + entry) || (host + ":" + port).endsWith("." + entry);
    }

    @Override
    public void connectFailed(URI target, SocketAddress address, IOException failure) {
        // The download reports the failure.
    }

    /** Gives the credentials to the proxy, and to no other server. */
    private static final class ProxyCredentials extends Authenticator {
        private final PasswordAuthentication credentials;

        ProxyCredentials(String userInfo) {
            String[] parts = userInfo.split(":", 2);
            credentials = new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray());
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return getRequestorType() == RequestorType.PROXY ? credentials : null;
        }
    }
}
