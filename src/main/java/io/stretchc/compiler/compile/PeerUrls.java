package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.VariableText;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.compiler.resolve.MemberCluster;
import io.stretchc.compiler.resolve.PreviousRouteCredentials;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Messages;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An environment variable from which a server reads the URLs of its routes, or of its gateways to a cluster of the same
 * topology. Its value follows from the addresses and the password. The credentials of other gateways are unknown.
 *
 * @param authorization what the listeners at these addresses require
 * @param previous the listeners among them that still require other credentials; null if there are none
 */
public record PeerUrls(
        String variable,
        List<String> addresses,
        Setting.Block authorization,
        @Nullable Previous previous) {
    private static final Pattern BCRYPT_HASH = Pattern.compile("\\$2[abxy]\\$\\d\\d\\$.*");

    private static final Pattern LOGIN = Pattern.compile("(?<=://)[^/\\s\",]+@");

    /** Addresses that are dialled with the previous credentials. */
    public record Previous(PreviousRouteCredentials credentials, List<String> addresses) {}

    /** Returns the variables of a server. */
    public static List<PeerUrls> of(ClusterModel cluster, ServerModel server) {
        var all = new ArrayList<PeerUrls>();
        String routesVariable = RouteVariables.find(cluster, server).orElse(null);
        if (routesVariable != null && cluster.hasRoutePort(server)) {
            List<String> routes =
                    cluster.routesOf(server).stream().map(Object::toString).toList();
            all.add(new PeerUrls(
                    routesVariable, routes, authorizationOf(server, "cluster"), findPrevious(cluster, server)));
        }
        for (GatewaySpec.Remote remote : cluster.gatewaysOf(server)) {
            String variable = RouteAuthorization.variable(server, remote.name());
            List<ServerModel> listeners = cluster.serversOfCluster(remote.name());
            if (variable != null && remote.urls() == null && !listeners.isEmpty()) {
                all.add(new PeerUrls(
                        variable,
                        new GatewayUrls(cluster, server).of(remote),
                        authorizationOf(listeners.get(0), "gateway"),
                        null));
            }
        }
        return all;
    }

    private static @Nullable Previous findPrevious(ClusterModel cluster, ServerModel server) {
        List<String> addresses = RouteVariables.findPreviousPeers(cluster, server).stream()
                .map(Object::toString)
                .toList();
        return cluster.memberOf(server)
                .map(MemberCluster::previousCredentials)
                .filter(credentials -> !addresses.isEmpty())
                .map(credentials -> new Previous(credentials, addresses))
                .orElse(null);
    }

    /** Returns whether a password is only a hash, with which no server can connect. */
    public static boolean isHash(String value) {
        return BCRYPT_HASH.matcher(VariableText.of(value)).matches();
    }

    /** Finds one variable of a server. */
    public static Optional<PeerUrls> find(ClusterModel cluster, ServerModel server, String variable) {
        return of(cluster, server).stream()
                .filter(urls -> urls.variable.equals(variable))
                .findFirst();
    }

    /**
     * Returns the values that a server needs in addition to an environment, or instead of its values. They are secret. A
     * variable that is set stays as it is, unless it {@linkplain #findAmbiguousVariables differs between clusters}, or is
     * that of an intermediate configuration. One whose password is unknown is left out.
     */
    public static SortedMap<String, String> derive(
            ClusterModel cluster, ServerModel server, UnaryOperator<@Nullable String> environment) {
        SortedSet<String> ambiguous = findAmbiguousVariables(cluster);
        var values = new TreeMap<String, String>();
        for (PeerUrls urls : of(cluster, server)) {
            if (ambiguous.contains(urls.variable)
                    || RouteVariables.isIntermediate(urls.variable)
                    || environment.apply(urls.variable) == null) {
                urls.findValue(environment).ifPresent(value -> values.put(urls.variable, value));
            }
        }
        return values;
    }

    /** Returns an environment that also has the values that {@link #derive} finds for a server. */
    public static UnaryOperator<@Nullable String> addTo(
            UnaryOperator<@Nullable String> environment, ClusterModel cluster, ServerModel server) {
        SortedMap<String, String> derived = derive(cluster, server, environment);
        return name -> derived.containsKey(name) ? derived.get(name) : environment.apply(name);
    }

    /** Returns the variables from which several clusters read their routes. No one value suits all their servers. */
    public static SortedSet<String> findAmbiguousVariables(ClusterModel cluster) {
        var firstClusters = new TreeMap<String, String>();
        var ambiguous = new TreeSet<String>();
        for (ServerModel server : cluster.servers()) {
            String variable = RouteAuthorization.routesVariable(server);
            if (variable != null
                    && !firstClusters
                            .computeIfAbsent(variable, key -> server.cluster())
                            .equals(server.cluster())) {
                ambiguous.add(variable);
            }
        }
        return ambiguous;
    }

    private static Setting.Block authorizationOf(ServerModel server, String listener) {
        return server.extra().block(listener).block("authorization");
    }

    /** Returns the variable with the password; empty if the topology has the password itself, or there is none. */
    public Optional<String> passwordVariable() {
        return password() instanceof Setting.Variable password ? Optional.of(password.name()) : Optional.empty();
    }

    /** Returns the user as a URL has it; empty if there is none, or it is unknown. */
    public Optional<String> findUser(UnaryOperator<@Nullable String> environment) {
        return findText(user(), environment).map(PeerUrls::encode);
    }

    /** Returns the value of the variable; empty if the credentials are unknown, or only the hash of the password is. */
    public Optional<String> findValue(UnaryOperator<@Nullable String> environment) {
        Optional<String> login = findLogin(environment).or(() -> findLoginOfDeclaredUrls(environment));
        Optional<String> previousLogin = findPreviousLogin(environment);
        if (login.isEmpty() || previousLogin.isEmpty()) {
            return Optional.empty();
        }
        List<String> previousAddresses = previous == null ? List.of() : previous.addresses();
        return Optional.of(addresses.stream()
                .map(address -> "\"nats://" + (previousAddresses.contains(address) ? previousLogin : login).get()
                        + address + "\"")
                .collect(Collectors.joining(", ", "[", "]")));
    }

    /** Returns whether the operator has set the variable, and its first URL has other credentials than the listeners require. */
    public boolean isSetWithOtherCredentials(UnaryOperator<@Nullable String> environment) {
        Optional<String> given = findFirstLogin(environment.apply(variable)).map(PeerUrls::decode);
        Optional<String> required = findLogin(environment).map(PeerUrls::decode);
        return given.isPresent() && required.isPresent() && !given.equals(required);
    }

    /** Returns whether some of the URLs need a previous password, which is unknown. */
    public boolean lacksPreviousPassword(UnaryOperator<@Nullable String> environment) {
        return findPreviousLogin(environment).isEmpty();
    }

    /** Returns the credentials as they precede the host of a URL. */
    private Optional<String> findLogin(UnaryOperator<@Nullable String> environment) {
        if (user() == null && authorization.get("include") == null) {
            return Optional.of("");
        }
        return findUser(environment).flatMap(user -> findLogin(user, password(), environment));
    }

    private static Optional<String> findLogin(
            String encodedUser, @Nullable Setting password, UnaryOperator<@Nullable String> environment) {
        return findText(password, environment)
                .filter(text -> !BCRYPT_HASH.matcher(text).matches())
                .map(text -> encodedUser + ":" + encode(text) + "@");
    }

    /** An operator who gives the servers only a hash of the password supplies their declared URLs. */
    private Optional<String> findLoginOfDeclaredUrls(UnaryOperator<@Nullable String> environment) {
        return passwordVariable()
                .filter(name -> RouteVariables.isIntermediate(variable))
                .map(RouteAuthorization::nameRoutesVariable)
                .flatMap(name -> findFirstLogin(environment.apply(name)));
    }

    private static Optional<String> findFirstLogin(@Nullable String urls) {
        return Stream.ofNullable(urls)
                .flatMap(text -> LOGIN.matcher(text).results())
                .map(MatchResult::group)
                .findFirst();
    }

    private Optional<String> findPreviousLogin(UnaryOperator<@Nullable String> environment) {
        if (previous == null) {
            return Optional.of("");
        }
        PreviousRouteCredentials credentials = previous.credentials();
        return Stream.of(credentials.variableOfDriver(), credentials.passwordVariable())
                .filter(name -> !passwordVariable().equals(Optional.of(name)))
                .flatMap(
                        name -> findLogin(encode(credentials.user()), new Setting.Variable(name), environment).stream())
                .findFirst();
    }

    private static String decode(String login) {
        return URLDecoder.decode(
                login.replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
    }

    private @Nullable Setting user() {
        return firstOf("user", "username");
    }

    private @Nullable Setting password() {
        return firstOf("password", "pass");
    }

    private @Nullable Setting firstOf(String... names) {
        return Stream.of(names)
                .map(authorization::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static Optional<String> findText(@Nullable Setting setting, UnaryOperator<@Nullable String> environment) {
        if (setting instanceof Setting.Variable variable) {
            return Optional.ofNullable(environment.apply(variable.name()))
                    .filter(value -> !value.isEmpty())
                    .map(VariableText::of);
        }
        return setting instanceof Setting.Text text ? Optional.of(text.value()) : Optional.empty();
    }

    private static String encode(String text) {
        return Messages.percentEncode(text, "-_.");
    }
}
