package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.RouteCredentials;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authorization of routes and of gateways. In a resolved server, both are among the extra settings, as {@code
 * cluster.authorization} and {@code gateway.authorization}, wherever the topology declares them.
 * nats-server requires the credentials from every inbound connection, and takes those for an outbound one from its URL
 * (2.9 to 2.15). A configuration cannot use a variable inside a URL, so the complete list of URLs is one variable.
 */
public final class RouteAuthorization {
    private RouteAuthorization() {}

    /**
     * Adds declared credentials, if there are any, to the default settings of a cluster's servers.
     *
     * @param block the listener that requires them: {@code cluster} or {@code gateway}
     */
    static ServerSettings addTo(ServerSettings defaults, String block, @Nullable RouteCredentials credentials) {
        if (credentials == null) {
            return defaults;
        }
        var entries = new ArrayList<Setting.Entry>();
        entries.add(new Setting.Entry("user", new Setting.Text(credentials.user())));
        if (credentials.password() != null) {
            entries.add(new Setting.Entry(
                    "password", new Setting.Variable(credentials.password().variable())));
        }
        if (credentials.timeoutSeconds() != null) {
            entries.add(new Setting.Entry(
                    "timeout", new Setting.Literal(credentials.timeoutSeconds().toString())));
        }
        var authorization = Setting.Block.of(block, Setting.Block.of("authorization", new Setting.Block(entries)));
        return defaults.withExtra(authorization.mergeOver(defaults.extra()));
    }

    /** Returns the {@code authorization} block of the routes, or null if there is none. */
    public static Setting.@Nullable Block of(ServerModel server) {
        return of(server, "cluster");
    }

    private static Setting.@Nullable Block of(ServerModel server, String block) {
        return server.extra().block(block).get("authorization") instanceof Setting.Block authorization
                ? authorization
                : null;
    }

    /** Returns whether the listener {@code cluster} or {@code gateway} asks for a user. A timeout alone admits anyone. */
    public static boolean requiresUser(ServerModel server, String block) {
        Setting authorization = server.extra().block(block).get("authorization");
        return authorization instanceof Setting.Block settings
                ? Stream.of("user", "username", "include").anyMatch(name -> settings.get(name) != null)
                : authorization != null;
    }

    /** Returns whether only a certificate can name the user of the listener {@code cluster} or {@code gateway}. */
    public static boolean hasUserWithoutPassword(ServerModel server, String block) {
        Setting.Block authorization = of(server, block);
        return authorization != null
                && requiresUser(server, block)
                && Stream.of("password", "pass", "include").allMatch(name -> authorization.get(name) == null);
    }

    /** Returns the value that the variable must have, with USER and PASSWORD as placeholders. */
    public static String urlListTemplate(List<?> addresses) {
        return addresses.stream().map(r -> "nats://USER:PASSWORD@" + r).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Returns the environment variable with the route password; empty if there is none. */
    public static Optional<String> findPasswordVariable(ServerModel server) {
        Setting.Block authorization = of(server);
        return authorization != null && authorization.get("password") instanceof Setting.Variable password
                ? Optional.of(password.name())
                : Optional.empty();
    }

    /** Returns the environment variable with the route URLs, or null unless the route password is a variable. */
    public static @Nullable String routesVariable(ServerModel server) {
        return variable(of(server), RouteAuthorization::nameRoutesVariable);
    }

    /** Returns the name of the variable with the route URLs, given that with the route password. */
    public static String nameRoutesVariable(String passwordVariable) {
        return passwordVariable + "_ROUTES";
    }

    /** Returns the name of the variable with the gateway URLs of a cluster, given that with the gateway password. */
    public static String nameGatewayVariable(String passwordVariable, String cluster) {
        return passwordVariable + "_" + cluster.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    /** Describes how to give the new routes to the variable that holds them. */
    public static String describeVariableUpdate(String variable) {
        return Messages.format("""
                The route addresses change. Servers read them from the environment variable `%s`, so update it on
                every host first. Each compiled configuration shows the new list in a comment; fill in the route
                credentials.""", variable);
    }

    /** Returns the environment variable from which servers of a cluster read their routes; empty if there is none. */
    public static Optional<String> findRoutesVariable(ClusterModel cluster) {
        return cluster.servers().stream()
                .flatMap(s -> Stream.ofNullable(routesVariable(s)))
                .findFirst();
    }

    /** Returns the routes variable unless a driver derives it, as all do in a super-cluster, where it has no one value. */
    public static Optional<String> findRoutesVariableToUpdate(ResolvedTopology topology) {
        boolean isDerived = topology.backbone().isSuperCluster()
                && topology.source().lifecycle().kind() != Lifecycle.Kind.MANUAL;
        return isDerived ? Optional.empty() : findRoutesVariable(topology.backbone());
    }

    /**
     * Returns the environment variable with the gateway URLs of another cluster, or null unless the gateway password is
     * a variable.
     */
    public static @Nullable String variable(ServerModel server, String cluster) {
        return variable(of(server, "gateway"), password -> nameGatewayVariable(password, cluster));
    }

    /** Returns the variable from which a server reads all URLs of a gateway, or null if its configuration lists them. */
    public static @Nullable String urlsVariable(ServerModel server, GatewaySpec.Remote remote) {
        if (remote.urls() == null) {
            return variable(server, remote.name());
        }
        return remote.urls() instanceof Setting.Variable declared ? declared.name() : null;
    }

    private static @Nullable String variable(Setting.@Nullable Block authorization, UnaryOperator<String> naming) {
        return authorization != null && authorization.get("password") instanceof Setting.Variable password
                ? naming.apply(password.name())
                : null;
    }
}
