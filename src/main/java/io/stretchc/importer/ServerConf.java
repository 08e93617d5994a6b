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
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a running server.
 *
 * @param file where it was read from; empty if the server reported it
 * @param name the name of the server
 * @param named whether the configuration says the name, or it was guessed from that of the file
 * @param meaning its settings in one form
 * @param release the release that runs it; null if that is not known
 * @param digest the digest that a server reports when it runs this file; null if that is not known
 */
public record ServerConf(
        String file,
        String name,
        boolean named,
        ConfBlock meaning,
        @Nullable ServerVersion release,
        @Nullable String digest) {
    private static final List<String> RUNNING = List.of(
            "server_name", "listen", "port", "cluster", "jetstream", "leafnodes", "gateway", "http", "http_port");

    private static final Pattern FILE = Pattern.compile("include|.*_file|credentials");

    /** A configuration whose release is not known. */
    public ServerConf(String file, String name, boolean named, ConfBlock meaning) {
        this(file, name, named, meaning, null, null);
    }

    /** The same configuration, run by this release. */
    public ServerConf on(@Nullable ServerVersion version) {
        return new ServerConf(file, name, named, meaning, version, digest);
    }

    /** This configuration with the digest of its file. */
    public ServerConf withDigest(@Nullable String value) {
        return new ServerConf(file, name, named, meaning, release, value);
    }

    /** Reads what a configuration means; the name of a server that has none is that of its file. */
    public static ServerConf of(String file, ConfBlock conf) {
        return of(file, fileName(file), conf);
    }

    /** Reads what a configuration means; a server without a name in it has another one. */
    public static ServerConf of(String file, String otherwise, ConfBlock conf) {
        ConfBlock meaning = ConfMeaning.of(conf);
        String name = meaning.text("server_name");
        return new ServerConf(file, name == null ? otherwise : name, name != null, meaning);
    }

    /** The settings that a server reported. They contain no users, permissions, secrets and certificate files. */
    public static ServerConf reported(ConfBlock conf) {
        return of("", conf);
    }

    /** Returns whether these are only the settings that the server reported. */
    public boolean reported() {
        return file.isEmpty();
    }

    /**
     * The servers that run with this configuration: those that its routes lead to, if it takes the name of the server from the
     * environment, as in a StatefulSet of Kubernetes; otherwise one.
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
                        .map(n -> new ServerConf(file, n, true, meaning.with("server_name", n), release, null))
                        .toList();
    }

    /** Returns whether a server can run with this: it says on which address, or has a part of a server. */
    public static boolean runs(ConfBlock conf) {
        return conf.keySet().stream().anyMatch(k -> RUNNING.contains(k.toLowerCase(Locale.ROOT)));
    }

    /** Name of the cluster, which is that of its gateway too; null if it is in none. */
    public @Nullable String cluster() {
        String name = meaning.block("cluster").text("name");
        return name == null ? meaning.block("gateway").text("name") : name;
    }

    /** Returns whether the server connects to others as one cluster, even if that has no name. */
    public boolean clustered() {
        return meaning.containsKey("cluster") || meaning.containsKey("gateway");
    }

    /** The environment variables from which it takes values. */
    public Set<String> environment() {
        Set<String> names = SettingChanges.variables(meaning);
        meaning.visit((around, name, value) -> {
            Place place = around.place(name);
            if (place != null && place.outside() && place.variable() != null) {
                names.add(place.variable());
            }
        });
        return names;
    }

    /** The files from which its settings come, and those that it names, such as certificates. */
    public Set<String> files() {
        return files(meaning);
    }

    /** The same of a configuration alone. */
    public static Set<String> files(ConfBlock configuration) {
        var files = new TreeSet<String>();
        configuration.visit((around, name, value) -> {
            Place place = around.place(name);
            if (place != null) {
                files.add(place.file());
            }
            if (value instanceof String text && FILE.matcher(name).matches()) {
                files.addAll(List.of(text.split(", ", -1)));
            }
        });
        return files;
    }

    /** The addresses of its routes, without scheme and login. */
    public List<String> routes() {
        return addresses(meaning.block("cluster").list("routes"));
    }

    /** These addresses, without scheme and login. */
    static List<String> addresses(List<?> urls) {
        return urls.stream().map(u -> address(u.toString())).toList();
    }

    /** The port on which a block listens; null if it does not. */
    static @Nullable Long port(ConfBlock block) {
        return HostPort.port(block.text("listen"));
    }

    /** The host on which a block listens, and {@code 0.0.0.0} for all. */
    static String host(ConfBlock block) {
        String listen = block.text("listen");
        return listen == null ? "0.0.0.0" : HostPort.host(listen);
    }

    static String address(String url) {
        int scheme = url.indexOf("://");
        String rest = scheme < 0 ? url : url.substring(scheme + 3);
        int slash = rest.indexOf('/');
        String address = slash < 0 ? rest : rest.substring(0, slash);
        return address.substring(address.lastIndexOf('@') + 1);
    }

    private static String fileName(String file) {
        String[] parts = file.split("/", -1);
        String last = parts[parts.length - 1].replaceFirst("\\.[a-z0-9]+$", "");
        boolean usual = last.matches("(?i)nats(-server)?|gnatsd|server|config|nats-config");
        String directory = parts.length > 1 ? parts[parts.length - 2] : "";
        String name = usual && directory.matches(".*\\w.*") ? directory : last;
        return name.replaceAll("[^A-Za-z0-9_.-]", "_").replaceFirst("^[.-]+", "_");
    }
}
