package io.stretchc.application.importer;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.importer.Deployment;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImport;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.InputFile;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the configurations of servers, with the files that they include, from the files and directories that a person names.
 * Files that start servers count too: their command lines, and configurations inside them.
 */
public final class ConfFiles {
    private static final int LARGEST = 16 << 20;
    private static final int DEEPEST = 8;
    private static final int MOST = 20_000;

    /** Compiled configurations of servers that only run after a loss. */
    private static final Pattern RESERVE = Pattern.compile("/(arbiters|stand-ins|replacements)/[^/]+$");

    private static final Pattern STARTING = Pattern.compile(".*\\.(ya?ml|service)");

    /** A key that only files of Kubernetes, Helm, Docker Compose or systemd begin a line with, and no topology. */
    private static final Pattern DEPLOYED = Pattern.compile("(?m)^(apiVersion|kind|config|services):|^ExecStart=");

    private final Console console;
    private final @Nullable String cluster;
    private final Set<String> included = new HashSet<>();
    private final Set<String> running = new HashSet<>();
    private final Map<String, ServerConf> read = new LinkedHashMap<>();
    private final List<ConfReader> readers = new ArrayList<>();

    private ConfFiles(Console console, @Nullable String cluster) {
        this.console = console;
        this.cluster = cluster;
    }

    /** Returns whether this names configurations of servers, and no topology. */
    public static boolean named(String name) {
        try {
            return name.endsWith(".conf")
                    || new File(name).isDirectory()
                    || (STARTING.matcher(name).matches()
                            && new File(name).isFile()
                            && DEPLOYED.matcher(required(name)).find());
        } catch (ConfException e) {
            return false; // whoever reads it says why
        }
    }

    /**
     * Reads all servers; what is no configuration of a server in a directory is skipped with a message.
     *
     * @param cluster the cluster to take where there are several; null to take all
     */
    public static List<ServerConf> read(List<String> names, @Nullable String cluster, Console console)
            throws ConfException {
        return new ConfFiles(console, cluster).servers(names);
    }

    /**
     * The servers of a cluster, with a message about each of the others.
     *
     * @param cluster its name; null for the only one
     */
    static List<ServerConf> of(@Nullable String cluster, List<ServerConf> servers, Console console) {
        List<String> clusters = TopologyImport.clusters(servers);
        String wanted = cluster == null && clusters.size() == 1 ? clusters.get(0) : cluster;
        if (wanted == null || !clusters.contains(wanted)) {
            return servers;
        }
        servers.stream()
                .filter(s -> !wanted.equals(s.cluster()))
                .forEach(s -> console.say("skipped " + (s.reported() ? s.name() : s.file()) + ": this server is "
                        + (s.cluster() == null
                                ? "in no cluster."
                                : "in the cluster " + Messages.of(s.cluster()) + ".")));
        return servers.stream().filter(s -> wanted.equals(s.cluster())).toList();
    }

    private List<ServerConf> servers(List<String> names) throws ConfException {
        ConfReader reader = reader(Map.of(), Map.of());
        for (String name : names) {
            Path path = path(name);
            if (!Files.isDirectory(path)) {
                read(name, reader, true);
                continue;
            }
            for (String file : inside(path)) {
                try {
                    if (!read.containsKey(file)) {
                        read(file, reader, false);
                    }
                } catch (ConfException e) {
                    console.say("skipped " + e.getMessage());
                }
            }
        }
        readers.stream()
                .flatMap(r -> r.unread().stream())
                .distinct()
                .forEach(f -> console.say(
                        "The included file " + Messages.of(f) + " is not here, so nothing is known of its settings."));
        readers.stream().flatMap(r -> r.broken().stream()).distinct().forEach(console::say);
        read.keySet().removeIf(f -> !names.contains(f) && included.contains(normal(f)));
        boolean alone = read.size() == 1; // nothing tells on which address, but nats-server has defaults
        var servers = new ArrayList<ServerConf>();
        read.forEach((file, conf) -> {
            if (alone || running.contains(file)) {
                servers.add(conf);
            } else {
                console.say("skipped " + file + ": no server runs with it, and none includes it.");
            }
        });
        if (servers.isEmpty()) {
            throw new ConfException(names.get(0), "there is no configuration of a nats-server here; name its file.");
        }
        List<ServerConf> chosen =
                of(cluster, servers.size() == 1 ? servers.get(0).servers() : servers, console);
        if (TopologyImport.clusters(chosen).size() < 2) {
            distinct(chosen);
        }
        return chosen;
    }

    /** Refuses two configurations of the same server, as of a test and a production cluster. */
    private static void distinct(List<ServerConf> servers) throws ConfException {
        var files = new HashMap<String, String>();
        for (ServerConf s : servers) {
            String other = files.putIfAbsent(s.name(), s.file());
            if (other != null) {
                throw new ConfException(
                        s.file(),
                        "the server " + Messages.of(s.name())
                                + (other.equals(s.file())
                                        ? " runs twice with this configuration; give each its own `server_name`."
                                        : " has another configuration in " + Messages.of(other)
                                                + "; name only the files of the servers that run."));
            }
        }
    }

    /**
     * Reads a configuration, or a file that starts servers.
     *
     * @param named whether a person named the file; one of a directory need not be for servers at all
     */
    private void read(String file, ConfReader reader, boolean named) throws ConfException {
        String text = required(file);
        if (named && text.isBlank()) {
            throw new ConfException(file, "the file is empty. Copy it from the host of the server again.");
        }
        List<Deployment.Started> started = Deployment.in(file, text, cluster);
        if (started == null) {
            boolean starting = STARTING.matcher(file).matches();
            if (named || !starting) {
                ConfBlock conf;
                try {
                    conf = reader.read(file, text);
                } catch (ConfException e) {
                    throw !starting
                            ? e
                            : new ConfException(
                                    file,
                                    "there is no configuration of a nats-server here. `import` takes ConfigMaps and pods of"
                                            + " Kubernetes, values of the official Helm chart, and compose files.");
                }
                String digest = ConfigDigest.of(conf, reader).orElse(null);
                read.put(file, ServerConf.of(file, conf).withDigest(digest));
                if (named || ServerConf.runs(conf)) {
                    running.add(file);
                }
            }
            return;
        }
        for (Deployment.Started server : started) {
            String path = server.path() == null ? null : beside(file, server);
            ConfReader own = reader(server.texts(), server.environment());
            String place = path == null ? file + "/" + server.name() : path;
            String written = path == null ? Objects.requireNonNullElse(server.text(), "") : required(path);
            ConfBlock conf = own.read(place, written);
            server.over(conf, file);
            read.put(
                    file + "/" + server.name(),
                    ServerConf.of(place, server.name(), conf).on(server.release()));
            if (named || ServerConf.runs(conf)) {
                running.add(file + "/" + server.name());
            }
        }
    }

    private ConfReader reader(Map<String, String> texts, Map<String, String> environment) {
        var reader = new ConfReader(
                path -> {
                    String text = texts.get(path.substring(path.lastIndexOf('/') + 1));
                    return text == null ? text(path) : text;
                },
                name -> environment.getOrDefault(name, console.environment().get(name)));
        readers.add(reader);
        return reader;
    }

    /** The configuration that a file of another kind names: where that says, or else beside it. */
    private String beside(String file, Deployment.Started server) throws ConfException {
        String path = Objects.requireNonNull(server.path());
        String directory = file.substring(0, file.lastIndexOf('/') + 1);
        for (String place : List.of(
                path.startsWith("/") ? path : directory + path.replaceFirst("^(\\./)+", ""),
                directory + path.substring(path.lastIndexOf('/') + 1))) {
            if (Files.isRegularFile(path(place))) {
                included.add(normal(place));
                return place;
            }
        }
        throw new ConfException(
                file,
                "the server " + Messages.of(server.name()) + " reads " + Messages.of(path)
                        + ", which is not here. Put a copy beside this file, and import again.");
    }

    private @Nullable String text(String file) throws ConfException {
        included.add(normal(file));
        return Files.exists(path(file)) ? required(file) : null;
    }

    private static String required(String file) throws ConfException {
        try {
            byte[] bytes = InputFile.read(path(file), LARGEST);
            String code = encoding(bytes);
            if (code != null) {
                throw new ConfException(
                        file,
                        "the file is saved as " + code + ", which nats-server cannot read. Save it as UTF-8 without"
                                + " a byte-order mark (BOM), and import again.");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (InputFile.Unreadable e) {
            throw new ConfException(file, "the file cannot be read: " + e.why() + ".");
        }
    }

    /** An encoding that no nats-server reads (2.9 to 2.15), as Windows saves texts; null if it is another one. */
    private static @Nullable String encoding(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        boolean wide = first == 0xfeff || first == 0xfffe || (first != 0 && ((first & 0xff) == 0 || first >> 8 == 0));
        return wide ? "UTF-16" : first == 0xefbb ? "UTF-8 with a byte-order mark (BOM)" : null;
    }

    private static Path path(String file) throws ConfException {
        try {
            return InputFile.path(file);
        } catch (InputFile.Unreadable e) {
            throw new ConfException(file, "the file cannot be read: " + e.why() + ".");
        }
    }

    private static String normal(String file) {
        return Path.of(file).toAbsolutePath().normalize().toString();
    }

    private List<String> inside(Path directory) throws ConfException {
        var running = new ArrayList<String>();
        for (String file : configurations(directory)) {
            Matcher reserve = RESERVE.matcher(file);
            if (reserve.find()) {
                console.say("skipped " + file
                        + ": its server runs only after a loss; the topology declares it under `"
                        + reserve.group(1).replace('-', '_') + "`.");
            } else {
                running.add(file);
            }
        }
        return running;
    }

    private static List<String> configurations(Path directory) throws ConfException {
        try (Stream<Path> files = Files.walk(directory, DEEPEST)) {
            return files.filter(Files::isRegularFile)
                    .map(Path::toString)
                    .filter(f -> f.matches(".*\\.(conf|cfg|config)")
                            || STARTING.matcher(f).matches())
                    .limit(MOST)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new ConfException(directory.toString(), "the directory cannot be read; check its permissions.");
        }
    }
}
