package io.stretchc.nats;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is needed to connect to one account.
 *
 * @param urls server URLs, tried in this order
 * @param inboxPrefix the prefix of reply subjects; null for the default
 * @param apiPrefix the prefix of JetStream requests; {@code $JS.API} unless the account imports the API
 */
public record ConnectionSettings(
        List<String> urls,
        Credentials credentials,
        TlsFiles tls,
        @Nullable String inboxPrefix,
        String apiPrefix,
        Tunnels tunnels) {
    /** The default prefix of the JetStream API. */
    public static final String DEFAULT_API_PREFIX = "$JS.API";

    /**
     * Credentials inside the URLs take precedence, as with the {@code nats} CLI. They are moved out of the URLs, so
     * that they also apply to servers that the cluster announces. URLs with differing credentials keep them.
     */
    public ConnectionSettings {
        List<Credentials> urlCredentials = urls.stream()
                .map(ServerAddress::parseCredentials)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (urlCredentials.size() == 1) {
            urls = urls.stream().map(ServerAddress::withoutCredentials).toList();
            credentials = credentials instanceof Credentials.UserJwt ? credentials : urlCredentials.get(0);
        }
        urls = List.copyOf(urls);
    }

    /**
     * Creates settings without TLS.
     *
     * @param user null to connect without credentials
     */
    public ConnectionSettings(List<String> urls, @Nullable String user, @Nullable String password) {
        this(urls, Credentials.of(user, password), TlsFiles.NONE, null, DEFAULT_API_PREFIX, Tunnels.NONE);
    }

    /** Splits a comma-separated list of URLs. */
    public static List<String> splitUrls(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(u -> !u.isEmpty())
                .toList();
    }

    public ConnectionSettings withUrls(List<String> replacement) {
        return new ConnectionSettings(replacement, credentials, tls, inboxPrefix, apiPrefix, tunnels);
    }

    public ConnectionSettings with(Credentials replacement) {
        return new ConnectionSettings(urls, replacement, tls, inboxPrefix, apiPrefix, tunnels);
    }

    public ConnectionSettings with(TlsFiles replacement) {
        return new ConnectionSettings(urls, credentials, replacement, inboxPrefix, apiPrefix, tunnels);
    }

    public ConnectionSettings with(Tunnels replacement) {
        return new ConnectionSettings(urls, credentials, tls, inboxPrefix, apiPrefix, replacement);
    }

    /** Returns the URLs without credentials, for messages. */
    public String displayUrls() {
        return String.join(", ", urls.stream().map(ServerAddress::forDisplay).toList());
    }

    /** Hides secrets, which must not appear in a log. */
    @Override
    public String toString() {
        return "ConnectionSettings[" + displayUrls() + ", " + credentials + "]";
    }
}
