package io.stretchc.nats;

import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.platform.text.Messages;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A parsed server URL: {@code nats://host:4222}, {@code tls://host} or {@code host:4222}.
 *
 * @param tls whether the scheme requests TLS
 */
public record ServerAddress(String host, int port, boolean tls) {
    private static final int DEFAULT_PORT = 4222;

    public static ServerAddress parse(String url) throws CredentialsException {
        String text = url.contains("://") ? url : "nats://" + url;
        try {
            var uri = new URI(text.strip());
            String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
            String host = uri.getHost();
            if (host == null || !(scheme.equals("nats") || scheme.equals("tls") || scheme.equals("opentls"))) {
                throw invalid(url);
            }
            return new ServerAddress(
                    host.replaceAll("^\\[|\\]$", ""),
                    uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort(),
                    !scheme.equals("nats"));
        } catch (URISyntaxException e) {
            throw invalid(url);
        }
    }

    String hostAndPort() {
        return new HostPort(host, port).toString();
    }

    private static CredentialsException invalid(String url) {
        return new CredentialsException("invalid server URL " + Messages.quote(forDisplay(url))
                + ": expected nats://HOST:PORT or tls://HOST:PORT");
    }

    /** Returns a URL for display, without credentials or control characters. */
    public static String forDisplay(String url) {
        return Messages.sanitize(withoutCredentials(url));
    }

    /** Removes everything between the scheme and the last {@code @}, since a password may contain any character. */
    static String withoutCredentials(String url) {
        return url.replaceFirst("^(\\s*\\w+://)?.*@", "$1");
    }

    /** Returns the user and password, or the token, inside a URL; null if there is none. */
    static @Nullable Credentials parseCredentials(String url) {
        String bare = withoutCredentials(url);
        if (bare.equals(url)) {
            return null;
        }
        String userInfo = url.substring(url.indexOf("://") < 0 ? 0 : url.indexOf("://") + 3, url.lastIndexOf('@'));
        int colon = userInfo.indexOf(':');
        return colon < 0
                ? new Credentials.Token(decode(userInfo))
                : new Credentials.UserPassword(
                        decode(userInfo.substring(0, colon)), decode(userInfo.substring(colon + 1)));
    }

    /** Decodes percent escapes. Unlike in a query string, a plus sign is not a space. */
    private static String decode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
