package io.stretchc.importer;

import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.compiler.conf.RemoteGateway;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.importer.deployment.DeployedServer;
import io.stretchc.language.topology.ServerVersion;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a running server.
 *
 * @param file where it was read from; empty if the server reported it
 * @param hasExplicitName whether the configuration sets {@code server_name}; otherwise the name is a guess
 * @param settings its settings, normalized by {@link ConfNormalizer}
 * @param version the nats-server version; null if it is unknown
 * @param digest the digest that a server reports when it runs this file; null if it is unknown
 * @param hostNames the names by which its deployment makes it reachable
 * @param traits what else is known about the server
 * @param gateways its remote gateways, as they are written
 * @param fingerprints those in its files
 */
public record ServerConf(
        String file,
        String name,
        boolean hasExplicitName,
        ConfBlock settings,
        @Nullable ServerVersion version,
        @Nullable String digest,
        List<String> hostNames,
        Set<Trait> traits,
        List<RemoteGateway> gateways,
        Fingerprints fingerprints) {
    /** A fact about a server that its settings do not show. */
    public enum Trait {
        /** It runs in Kubernetes, where secrets come from the environment and not from files. */
        POD,
        /** It is one of several servers that share a file, and its name is derived from the routes. */
        NAMED_AFTER_ROUTE,

        /** The timeout of an authorization is written as a string. */
        TIMEOUT_AS_STRING,

        /** It has no JetStream, but a setting of its domain. */
        DOMAIN_WITHOUT_JETSTREAM
    }

    static final String ALL_INTERFACES = "0.0.0.0";
    /** Joins the files under {@code include}, where the reader lists those that it could not find. */
    static final String INCLUDE_SEPARATOR = ", ";

    private static final long DEFAULT_ROUTE_PORT = 6222;
    private static final List<String> SERVER_KEYS = List.of(
            "server_name", "listen", "port", "cluster", "jetstream", "leafnodes", "gateway", "http", "http_port");

    private static final Pattern FILE_SETTING = Pattern.compile("include|.*_file|credentials");

    public ServerConf withDigest(@Nullable String newDigest) {
        return new ServerConf(
                file, name, hasExplicitName, settings, version, newDigest, hostNames, traits, gateways, fingerprints);
    }

    public ServerConf withSettings(ConfBlock newSettings) {
        return new ServerConf(
                file, name, hasExplicitName, newSettings, version, digest, hostNames, traits, gateways, fingerprints);
    }

    /** Normalizes a configuration. A server without {@code server_name} is named after its file. */
    public static ServerConf of(String file, ConfBlock conf) {
        return of(file, nameFromFile(file), conf);
    }

    /** Normalizes a configuration, with a default name for a server without {@code server_name}. */
    public static ServerConf of(String file, String defaultName, ConfBlock conf) {
        ConfBlock normalized = ConfNormalizer.normalize(conf);
        String name = normalized.text("server_name");
        return new ServerConf(
                file,
                name == null ? defaultName : name,
                name != null,
                normalized,
                null,
                null,
                List.of(),
                LostDetails.findTraits(conf, normalized),
                RemoteGateway.listIn(conf),
                Fingerprints.of(conf));
    }

    /** Normalizes the configuration of a deployed server, to which its command line has been applied. */
    public static ServerConf of(DeployedServer server, ConfBlock conf) {
        DeployedServer.Identity identity = server.identity();
        ServerConf named = of(server.configurationOrigin(), identity.name(), conf);
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        traits.addAll(named.traits);
        if (identity.platform() == DeployedServer.Platform.KUBERNETES) {
            traits.add(Trait.POD);
        }
        return new ServerConf(
                named.file,
                named.name,
                named.hasExplicitName,
                named.settings,
                identity.version(),
                null,
                identity.hostNames(),
                traits,
                named.gateways,
                named.fingerprints);
    }

    /** Wraps the settings that a server reported. They contain no users, permissions, secrets or certificate files. */
    public static ServerConf fromReport(ConfBlock conf) {
        return of("", conf);
    }

    /** Returns whether the server reported these settings, as opposed to their being read from a file. */
    public boolean isReported() {
        return file.isEmpty();
    }

    /**
     * Returns the servers that run with this configuration. If it takes {@code server_name} from the environment, as in
     * a Kubernetes StatefulSet, that is one server for each route; otherwise it is this one.
     */
    public List<ServerConf> expandToServers() throws ConfException {
        List<String> names = routes().stream()
                .map(r -> r.replaceFirst("[.:].*", ""))
                .filter(n -> n.matches("[A-Za-z][A-Za-z0-9_-]*"))
                .distinct()
                .toList();
        if (!(settings.get("server_name") instanceof UnresolvedVariable) || names.size() < 2) {
            return List.of(this);
        }
        InputLimit.SERVERS.check(names.size(), file);
        Set<Trait> newTraits = EnumSet.of(Trait.NAMED_AFTER_ROUTE);
        newTraits.addAll(traits);
        return names.stream()
                .map(n -> new ServerConf(
                        file,
                        n,
                        /* hasExplicitName= */ true,
                        settings.with("server_name", n),
                        version,
                        null,
                        List.of(),
                        newTraits,
                        gateways,
                        fingerprints))
                .toList();
    }

    /** Returns whether a file looks like the main configuration of a server, and not like an included fragment. */
    public static boolean isServerConfiguration(ConfBlock conf) {
        return conf.keySet().stream().anyMatch(k -> SERVER_KEYS.contains(k.toLowerCase(Locale.ROOT)));
    }

    /** Returns the name of the cluster, or else that of the gateway; null if there is neither. */
    public @Nullable String cluster() {
        String name = settings.block("cluster").text("name");
        return name == null ? settings.block("gateway").text("name") : name;
    }

    /** Returns the entry that the server uses for a gateway: the last one with this name. */
    Optional<RemoteGateway> gateway(String cluster) {
        return gateways.stream().filter(remote -> remote.name().equals(cluster)).reduce((first, last) -> last);
    }

    /** Returns whether the server has routes or gateways, even if its cluster has no name. */
    public boolean isClustered() {
        return settings.containsKey("cluster") || settings.containsKey("gateway");
    }

    /** Returns whether this is the server of that name, and has neither routes nor gateways. */
    public boolean isStandalone(@Nullable String serverName) {
        return name.equals(serverName) && !isClustered();
    }

    /** Returns whether others know the server by its name: its JetStream peers, or the hub of a leaf node. */
    public boolean isKnownByName() {
        boolean hasPeers = Stream.of("cluster", "gateway")
                .anyMatch(name -> settings.block(name).containsKey("listen"));
        return (hasPeers && settings.containsKey("jetstream"))
                || settings.block("leafnodes").containsKey("remotes");
    }

    /** Returns the environment variables that the configuration reads. */
    public Set<String> environmentVariables() {
        Set<String> names = SettingChanges.environmentVariables(settings);
        settings.visit((parent, name, value) -> {
            Location location = parent.location(name);
            if (location != null && location.fromEnvironment() && location.variable() != null) {
                names.add(location.variable());
            }
        });
        gateways.stream()
                .flatMap(remote -> Stream.ofNullable(remote.variable()))
                .forEach(names::add);
        return names;
    }

    /** Returns the files that the settings come from, and those that they refer to, such as certificates. */
    public Set<String> referencedFiles() {
        return referencedFiles(settings);
    }

    /** Returns the files that a configuration comes from or refers to. */
    public static Set<String> referencedFiles(ConfBlock configuration) {
        var files = new TreeSet<String>();
        configuration.visit((parent, name, value) -> {
            Location location = parent.location(name);
            if (location != null) {
                files.add(location.file());
            }
            if (value instanceof String text && FILE_SETTING.matcher(name).matches()) {
                files.addAll(List.of(text.split(INCLUDE_SEPARATOR, -1)));
            }
        });
        return files;
    }

    /** Returns the routes as {@code host:port}. */
    public List<String> routes() {
        return routesIn(settings);
    }

    /** Returns the addresses of the routes in normalized settings. */
    public static List<String> routesIn(ConfBlock normalized) {
        return addressesOf(normalized.block("cluster").list("routes"));
    }

    static List<String> addressesOf(List<?> urls) {
        return urls.stream().map(u -> addressOf(u.toString())).toList();
    }

    /** Returns the port on which a block listens, or null. */
    static @Nullable Long listenPort(ConfBlock block) {
        return HostPort.parsePort(block.text("listen"));
    }

    /** Returns the host on which a block listens. */
    static String listenHost(ConfBlock block) {
        String listen = block.text("listen");
        return listen == null ? ALL_INTERFACES : HostPort.parseHost(listen);
    }

    /** Returns the {@code host:port} of a URL, without its scheme, credentials and path. */
    static String addressOf(String url) {
        int scheme = url.indexOf("://");
        String rest = scheme < 0 ? url : url.substring(scheme + 3);
        int slash = rest.indexOf('/');
        String address = slash < 0 ? rest : rest.substring(0, slash);
        return address.substring(address.lastIndexOf('@') + 1);
    }

    /** Derives a server name from a file name or, if that is a generic one like nats.conf, from its directory. */
    private static String nameFromFile(String file) {
        String[] parts = file.split("/", -1);
        String baseName = parts[parts.length - 1].replaceFirst("\\.[a-z0-9]+$", "");
        boolean isGeneric = baseName.matches("(?i)nats(-server)?|gnatsd|server|config|nats-config");
        String directory = parts.length > 1 ? parts[parts.length - 2] : "";
        String name = isGeneric && directory.matches(".*\\w.*") ? directory : baseName;
        return name.replaceAll("[^A-Za-z0-9_.-]", "_").replaceFirst("^[.-]+", "_");
    }

    /** Returns the port on which the server listens for routes. */
    long routePort() {
        return Objects.requireNonNullElse(listenPort(settings.block("cluster")), DEFAULT_ROUTE_PORT);
    }

    /** Returns whether leaf nodes join a fixed account without credentials, which {@code leaf_listener} expresses. */
    boolean hasAnonymousLeafAccount() {
        return settings.block("leafnodes").block("authorization").keySet().equals(Set.of("account"));
    }

    /** Replaces the server's name in a value by its placeholder, so that several servers can share the value. */
    String insertPlaceholder(String value) {
        if (!hasExplicitName || name.length() < 2) {
            return value;
        }
        return replaceWord(value, name, "{server}");
    }

    static String replaceWord(String text, String word, String placeholder) {
        return text.replaceAll("(?<![A-Za-z0-9])" + Pattern.quote(word) + "(?![A-Za-z0-9])", placeholder);
    }
}
