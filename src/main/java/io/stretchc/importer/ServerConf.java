package io.stretchc.importer;

import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.compiler.conf.ConfMeaning;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a running server.
 *
 * @param file where it was read from; empty if the server reported it
 * @param named whether the configuration sets {@code server_name}; otherwise the name is a guess
 * @param meaning its settings, normalized by {@link ConfMeaning}
 * @param release the nats-server version; null if it is unknown
 * @param digest the digest that a server reports when it runs this file; null if it is unknown
 */
public record ServerConf(
        String file,
        String name,
        boolean named,
        ConfBlock meaning,
        @Nullable ServerVersion release,
        @Nullable String digest) {
    static final String ALL_INTERFACES = "0.0.0.0";
    /** Joins the files under {@code include}, where the reader lists those that it could not find. */
    static final String INCLUDE_SEPARATOR = ", ";

    private static final long DEFAULT_ROUTE_PORT = 6222;
    private static final List<String> SERVER_KEYS = List.of(
            "server_name", "listen", "port", "cluster", "jetstream", "leafnodes", "gateway", "http", "http_port");

    private static final Pattern FILE_SETTING = Pattern.compile("include|.*_file|credentials");

    /** Creates a configuration with an unknown version and digest. */
    public ServerConf(String file, String name, boolean named, ConfBlock meaning) {
        this(file, name, named, meaning, null, null);
    }

    public ServerConf on(@Nullable ServerVersion version) {
        return new ServerConf(file, name, named, meaning, version, digest);
    }

    public ServerConf withDigest(@Nullable String newDigest) {
        return new ServerConf(file, name, named, meaning, release, newDigest);
    }

    /** Normalizes a configuration. A server without {@code server_name} is named after its file. */
    public static ServerConf of(String file, ConfBlock conf) {
        return of(file, nameFromFile(file), conf);
    }

    /** Normalizes a configuration, with a default name for a server without {@code server_name}. */
    public static ServerConf of(String file, String defaultName, ConfBlock conf) {
        ConfBlock normalized = ConfMeaning.of(conf);
        String name = normalized.text("server_name");
        return new ServerConf(file, name == null ? defaultName : name, name != null, normalized);
    }

    /** Wraps the settings that a server reported. They contain no users, permissions, secrets or certificate files. */
    public static ServerConf reported(ConfBlock conf) {
        return of("", conf);
    }

    /** Returns whether the server reported these settings, as opposed to their being read from a file. */
    public boolean reported() {
        return file.isEmpty();
    }

    /**
     * Returns the servers that run with this configuration. If it takes {@code server_name} from the environment, as in
     * a Kubernetes StatefulSet, that is one server for each route; otherwise it is this one.
     */
    public List<ServerConf> servers() {
        List<String> names = routes().stream()
                .map(r -> r.replaceFirst("[.:].*", ""))
                .filter(n -> n.matches("[A-Za-z][A-Za-z0-9_-]*"))
                .distinct()
                .toList();
        return !(meaning.get("server_name") instanceof Unset) || names.size() < 2
                ? List.of(this)
                : names.stream()
                        .map(n -> new ServerConf(
                                file, n, /* named= */ true, meaning.with("server_name", n), release, null))
                        .toList();
    }

    /** Returns whether a file looks like the main configuration of a server, and not like an included fragment. */
    public static boolean runs(ConfBlock conf) {
        return conf.keySet().stream().anyMatch(k -> SERVER_KEYS.contains(k.toLowerCase(Locale.ROOT)));
    }

    /** Returns the name of the cluster, or else that of the gateway; null if there is neither. */
    public @Nullable String cluster() {
        String name = meaning.block("cluster").text("name");
        return name == null ? meaning.block("gateway").text("name") : name;
    }

    /** Returns whether the server has routes or gateways, even if its cluster has no name. */
    public boolean clustered() {
        return meaning.containsKey("cluster") || meaning.containsKey("gateway");
    }

    /** Returns the environment variables that the configuration reads. */
    public Set<String> environment() {
        Set<String> names = SettingChanges.variables(meaning);
        meaning.visit((parent, name, value) -> {
            Place location = parent.place(name);
            if (location != null && location.outside() && location.variable() != null) {
                names.add(location.variable());
            }
        });
        return names;
    }

    /** Returns the files that the settings come from, and those that they refer to, such as certificates. */
    public Set<String> files() {
        return files(meaning);
    }

    /** Returns the files that a configuration comes from or refers to. */
    public static Set<String> files(ConfBlock configuration) {
        var files = new TreeSet<String>();
        configuration.visit((parent, name, value) -> {
            Place location = parent.place(name);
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
        return addressesOf(meaning.block("cluster").list("routes"));
    }

    static List<String> addressesOf(List<?> urls) {
        return urls.stream().map(u -> addressOf(u.toString())).toList();
    }

    /** Returns the port on which a block listens, or null. */
    static @Nullable Long listenPort(ConfBlock block) {
        return HostPort.port(block.text("listen"));
    }

    /** Returns the host on which a block listens. */
    static String listenHost(ConfBlock block) {
        String listen = block.text("listen");
        return listen == null ? ALL_INTERFACES : HostPort.host(listen);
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
        return Objects.requireNonNullElse(listenPort(meaning.block("cluster")), DEFAULT_ROUTE_PORT);
    }

    /** Returns whether leaf nodes join a fixed account without credentials, which {@code leaf_listener} expresses. */
    boolean hasAnonymousLeafAccount() {
        return meaning.block("leafnodes").block("authorization").keySet().equals(Set.of("account"));
    }

    /** Replaces the server's name in a value by its placeholder, so that several servers can share the value. */
    String insertPlaceholder(String value) {
        if (!named || name.length() < 2) {
            return value;
        }
        return value.replaceAll("(?<![A-Za-z0-9])" + Pattern.quote(name) + "(?![A-Za-z0-9])", "{server}");
    }
}
