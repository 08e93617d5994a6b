package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The login of routes, {@code extra.cluster.authorization}, and of gateways, {@code extra.gateway.authorization}. nats-server
 * asks it of every connection that comes in, and sends what stands in the address of one that goes out (2.9 to 2.15). A
 * configuration cannot put a variable into an address, so the whole list of addresses is a variable.
 */
public final class RouteLogin {
    private RouteLogin() {}

    /** The settings of the login; null if routes do not log in. */
    public static Setting.@Nullable Block of(ServerModel server) {
        return of(server, "cluster");
    }

    private static Setting.@Nullable Block of(ServerModel server, String block) {
        return server.extra().block(block).get("authorization") instanceof Setting.Block login ? login : null;
    }

    /** What the variable holds, with the words USER and PASSWORD in place of the login. */
    public static String form(List<?> addresses) {
        return addresses.stream().map(r -> "nats://USER:PASSWORD@" + r).collect(Collectors.joining(", ", "[", "]"));
    }

    /** The environment variable with the list of addresses; null if routes do not log in with a password from one. */
    public static @Nullable String variable(ServerModel server) {
        return variable(of(server), "ROUTES");
    }

    /** What must be done on the hosts when the routes change; empty if no variable has them. */
    public static Optional<String> changed(ClusterModel cluster) {
        return cluster.servers().stream()
                .flatMap(s -> Stream.ofNullable(variable(s)))
                .findFirst()
                .map(v -> Messages.text("""
                        The addresses of the routes change. Servers read them from the variable `%s`, which only the hosts have:
                        first give it the new list, which stands in each compiled configuration, with the login.""", v));
    }

    /** The same for the gateway addresses of another cluster. */
    public static @Nullable String variable(ServerModel server, String cluster) {
        return variable(of(server, "gateway"), cluster.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"));
    }

    private static @Nullable String variable(Setting.@Nullable Block login, String name) {
        return login != null && login.get("password") instanceof Setting.Variable password
                ? password.name() + "_" + name
                : null;
    }
}
