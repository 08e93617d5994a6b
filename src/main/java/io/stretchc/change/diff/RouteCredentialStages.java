package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.PreviousRouteCredentials;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the {@link PreviousRouteCredentials} of a stage.
 *
 * @param running finds the configuration that a server runs; empty if only values of variables are known to differ
 */
public record RouteCredentialStages(ClusterModel cluster, Function<ServerName, Optional<ConfBlock>> running) {
    /** Some of the URLs of such a server are rejected. It ignores what it learns about those peers, so they must list it. */
    static final ClassifiedChange DROPS_PREVIOUS_PASSWORD = ClassifiedChange.ofInstalled(
            SettingChange.changed(
                    SettingChange.nameOfVariable(RouteVariables.WITH_PREVIOUS_PASSWORD), "(in use)", "(not in use)"),
            /* needsRestart= */ true);

    /** The variable that is named to the operator if the configurations have the password itself. */
    private static final String DEFAULT_VARIABLE = "ROUTE_PASSWORD";

    private record Login(String user, String passwordVariable) {}

    /**
     * Corrects the change of a server by the file that it has loaded. After an interrupted plan, it may have the new credentials
     * although the previous topology says otherwise, and may still dial with the previous ones.
     */
    static ServerChange correct(ServerChange change, ConfBlock before, ConfBlock after) {
        if (!hasPreviousPassword(before)) {
            return change;
        }
        boolean hasDeclared = findAuthorization(before).equals(findAuthorization(after));
        List<ClassifiedChange> settings = change.settings().stream()
                .filter(setting -> !hasDeclared || !setting.change().kind().startsWith("cluster.authorization"))
                .toList();
        var corrected = new ServerChange(
                change.name(), change.cluster(), change.effect(), settings, change.accountSettings(), change.former());
        return hasPreviousPassword(after) ? corrected : corrected.withSettings(List.of(DROPS_PREVIOUS_PASSWORD));
    }

    /** Returns the change of a server that still requires the previous password, because it has not loaded this file yet. */
    public static Optional<ClassifiedChange> findAwaitedPassword(ConfBlock installed) {
        return findVariable(findAuthorization(installed), "password")
                .filter(variable -> hasPreviousPassword(installed))
                .map(variable -> ClassifiedChange.ofInstalled(
                        SettingChange.changed(
                                SettingChange.nameOfVariable(variable), "(of the server)", "(on the host)"),
                        /* needsRestart= */ true));
    }

    private static ConfBlock findAuthorization(ConfBlock configuration) {
        return ConfNormalizer.normalize(configuration).block("cluster").block("authorization");
    }

    private static boolean hasPreviousPassword(ConfBlock configuration) {
        return findVariable(configuration.block("cluster"), "routes")
                .filter(RouteVariables.WITH_PREVIOUS_PASSWORD::equals)
                .isPresent();
    }

    /**
     * Returns the credentials of some servers; empty unless all have the same user with a password.
     *
     * @param servers those that require other credentials than the declared ones
     */
    Optional<PreviousRouteCredentials> find(List<ServerName> servers, Map<ServerName, HostPort> formerAddresses) {
        List<ServerModel> models = cluster.servers().stream()
                .filter(server -> servers.contains(server.name()))
                .toList();
        List<Optional<Login>> known = servers.stream()
                .flatMap(server -> running.apply(server).stream())
                .map(this::findLogin)
                .distinct()
                .toList();
        List<Optional<Login>> logins = known.isEmpty() ? List.of(findDeclaredLogin()) : known;
        List<PreviousRouteCredentials.Peer> peers = models.stream()
                .map(server -> {
                    HostPort address = formerAddresses.getOrDefault(server.name(), server.routeAddress());
                    return new PreviousRouteCredentials.Peer(server.name(), address.host(), address.port());
                })
                .toList();
        return logins.size() == 1
                ? logins.get(0)
                        .map(login -> new PreviousRouteCredentials(login.user(), login.passwordVariable(), peers))
                : Optional.empty();
    }

    private Optional<Login> findDeclaredLogin() {
        return Optional.ofNullable(RouteAuthorization.of(cluster.servers().get(0)))
                .flatMap(authorization -> authorization.text("user").or(() -> authorization.text("username")))
                .map(user -> new Login(user, findDeclaredVariable()));
    }

    private String findDeclaredVariable() {
        return RouteAuthorization.findPasswordVariable(cluster.servers().get(0)).orElse(DEFAULT_VARIABLE);
    }

    private Optional<Login> findLogin(ConfBlock configuration) {
        ConfBlock authorization = findAuthorization(configuration);
        return authorization.get("user") instanceof String user && authorization.containsKey("password")
                ? Optional.of(
                        new Login(user, findVariable(authorization, "password").orElseGet(this::findDeclaredVariable)))
                : Optional.empty();
    }

    private static Optional<String> findVariable(ConfBlock block, String setting) {
        if (block.get(setting) instanceof ConfBlock.UnresolvedVariable unresolved) {
            return Optional.of(unresolved.variable());
        }
        return Optional.ofNullable(block.location(setting))
                .filter(ConfBlock.Location::fromEnvironment)
                .map(ConfBlock.Location::variable);
    }
}
