package io.stretchc.compiler.conf;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The rules of {@link ConfNormalizer} for {@code authorization} blocks, whose effect depends on other settings. */
final class AuthorizationNormalizer {
    private static final String AUTHORIZATION = "authorization";
    private static final String TIMEOUT = "timeout";
    private static final long DEFAULT_TIMEOUT_SECONDS = 2;
    private static final long DEFAULT_TLS_TIMEOUT_SECONDS = 2;

    private AuthorizationNormalizer() {}

    /** Drops the authorization timeout of a listener if nats-server would use the same one without it. */
    static void dropDefaultTimeout(ConfBlock listener, String kind) {
        boolean inheritsClientTimeout = kind.equals("websocket") || kind.equals("mqtt");
        if (!inheritsClientTimeout) {
            listener.block(AUTHORIZATION).remove(TIMEOUT, defaultTimeout(listener));
        }
    }

    /** With TLS, the default is one second more than the timeout of the handshake. */
    private static Object defaultTimeout(ConfBlock listener) {
        if (!listener.containsKey("tls")) {
            return ConfNumbers.normalizeDuration(DEFAULT_TIMEOUT_SECONDS);
        }
        double handshake = ConfNumbers.toSeconds(listener.block("tls").getOrDefault(TIMEOUT, "")) instanceof Number n
                ? n.doubleValue()
                : DEFAULT_TLS_TIMEOUT_SECONDS;
        return ConfNumbers.normalizeDuration(handshake + 1);
    }

    /** Without {@code authorization}, no server asks for the credentials in a route URL. */
    static void dropUnusedRouteCredentials(ConfBlock cluster) {
        List<?> urls = cluster.list("routes");
        if (!cluster.containsKey(AUTHORIZATION)
                && urls.stream().anyMatch(url -> url.toString().contains("@"))) {
            List<?> withoutCredentials = urls.stream()
                    .map(url -> UrlCredentials.removeFrom(url.toString()))
                    .sorted()
                    .toList();
            cluster.put("routes", withoutCredentials, cluster.location("routes"));
        }
    }

    /** Normalizes the top-level block. If its mere presence has an effect, it is left with at least one setting. */
    static void normalizeClientAuthorization(ConfBlock top) {
        if (!(top.get(AUTHORIZATION) instanceof ConfBlock authorization)) {
            return;
        }
        if (!authorization.containsKey("users") && !authorization.containsKey("include")) {
            authorization.remove("default_permissions"); // They apply to a list of users, not to one user or a token.
        }
        convertSingleUserToList(authorization);
        if (authorization.isEmpty() && admitsAnonymousClientsWithoutBlock(top)) {
            authorization.put(TIMEOUT, defaultTimeout(top), top.location(AUTHORIZATION));
        }
    }

    /**
     * If the system account is the only one, nats-server lets clients without credentials into the global account,
     * unless there is an {@code authorization} block.
     */
    private static boolean admitsAnonymousClientsWithoutBlock(ConfBlock top) {
        String systemAccount = Objects.toString(top.get("system_account"), "$SYS");
        return top.block("accounts").keySet().equals(Set.of(systemAccount)) && !top.containsKey("no_auth_user");
    }

    private static void convertSingleUserToList(ConfBlock authorization) {
        if (authorization.containsKey("user")) {
            var user = new ConfBlock();
            for (String name : List.of("user", "password")) {
                Object value = authorization.remove(name);
                if (value != null) {
                    user.put(name, value, authorization.location(name));
                }
            }
            authorization.put("users", List.of(user), authorization.location("user"));
        }
    }
}
