package io.stretchc.application.importer;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.UnreadableVariable;
import io.stretchc.importer.DeploymentFile;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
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
 * Reads server configurations, with their includes, from the files and directories that the user names. Deployment
 * files (Kubernetes, Helm, Compose, systemd) count too, for their command lines and embedded configurations.
 */
public final class ConfFiles {
    private static final int MAX_FILE_BYTES = 16 * 1024 * 1024;
    private static final int MAX_DIRECTORY_DEPTH = 8;
    private static final int MAX_FILES = 20_000;

    /** Matches the compiled configurations of standby servers. */
    private static final Pattern STANDBY_FILE = Pattern.compile("/(arbiters|stand-ins|replacements)/[^/]+$");

    private static final Pattern DEPLOYMENT_FILE_NAME = Pattern.compile(".*\\.(ya?ml|service)");

    /** Matches top-level keys that deployment files have and topologies do not. */
    private static final Pattern DEPLOYMENT_KEY =
            Pattern.compile("(?m)^(apiVersion|kind|config|services):|^ExecStart=");

    private final Console console;
    private final @Nullable String cluster;
    /** The normalised paths of the files that other files include or refer to. */
    private final Set<String> included = new HashSet<>();
    /** The keys of {@link #read} that a server runs with, as opposed to fragments. */
    private final Set<String> running = new HashSet<>();

    private final Map<String, ServerConf> read = new LinkedHashMap<>();
    private final List<ConfReader> readers = new ArrayList<>();

    /** How a file was chosen. A file that was only found in a directory may have nothing to do with NATS. */
    private enum Origin {
        NAMED_BY_USER,
        FOUND_IN_DIRECTORY
    }

    private ConfFiles(Console console, @Nullable String cluster) {
        this.console = console;
        this.cluster = cluster;
    }

    /** Returns whether an argument names server configurations rather than a topology. */
    public static boolean namesConfigurations(String name) {
        try {
            return name.endsWith(".conf")
                    || new File(name).isDirectory()
                    || (DEPLOYMENT_FILE_NAME.matcher(name).matches()
                            && new File(name).isFile()
                            && DEPLOYMENT_KEY.matcher(readText(name)).find());
        } catch (ConfException e) {
            return false; // reading it as a topology reports the error
        }
    }

    /**
     * Reads all servers. Files in a directory that are not server configurations are skipped with a message.
     *
     * @param cluster the cluster to select if there are several; null to keep all
     */
    public static List<ServerConf> read(List<String> names, @Nullable String cluster, Console console)
            throws ConfException {
        return new ConfFiles(console, cluster).readServers(names);
    }

    /**
     * Selects the servers of a cluster, and prints a message about each of the others.
     *
     * @param cluster its name; null for the only one
     */
    static List<ServerConf> selectCluster(@Nullable String cluster, List<ServerConf> servers, Console console) {
        List<String> clusters = TopologyImporter.clusterNames(servers);
        String wanted = cluster == null && clusters.size() == 1 ? clusters.get(0) : cluster;
        if (wanted == null || !clusters.contains(wanted)) {
            return servers;
        }
        for (ServerConf server : servers) {
            if (!wanted.equals(server.cluster())) {
                String subject = server.isReported() ? server.name() : server.file();
                String membership =
                        server.cluster() == null ? "no cluster" : "cluster " + Messages.quote(server.cluster());
                console.say("Skipped " + subject + ": the server belongs to " + membership + ".");
            }
        }
        return servers.stream().filter(s -> wanted.equals(s.cluster())).toList();
    }

    private List<ServerConf> readServers(List<String> names) throws ConfException {
        ConfReader reader = createReader(Map.of(), Map.of());
        for (String name : names) {
            Path path = toPath(name);
            if (Files.isDirectory(path)) {
                readDirectory(path, reader);
            } else {
                readFile(name, reader, Origin.NAMED_BY_USER);
            }
        }
        reportUnusableIncludes();
        List<ServerConf> servers = dropFragments(names);
        if (servers.isEmpty()) {
            throw new ConfException(
                    names.get(0), "no nats-server configuration found\n\nPass the configuration file itself.");
        }
        // One configuration may stand for several servers, as in a StatefulSet.
        List<ServerConf> chosen =
                selectCluster(cluster, servers.size() == 1 ? servers.get(0).expandToServers() : servers, console);
        if (TopologyImporter.clusterNames(chosen).size() < 2) {
            rejectDuplicateNames(chosen);
        }
        return chosen;
    }

    private void readDirectory(Path directory, ConfReader reader) throws ConfException {
        for (String file : listWithoutStandbys(directory)) {
            try {
                if (!read.containsKey(file)) {
                    readFile(file, reader, Origin.FOUND_IN_DIRECTORY);
                }
            } catch (ConfException e) {
                console.say("Skipped " + Messages.toOneLine(String.valueOf(e.getMessage())));
            }
        }
    }

    private void reportUnusableIncludes() {
        readers.stream()
                .flatMap(reader -> reader.missingIncludes().stream())
                .distinct()
                .forEach(file -> console.say("Warning: the included file " + Messages.quote(file)
                        + " was not found, so its settings are ignored."));
        readers.stream()
                .flatMap(reader -> reader.unreadableVariables().stream())
                .map(UnreadableVariable::describe)
                .distinct()
                .forEach(console::say);
    }

    /** Returns the configurations that servers run with, without included files and unused fragments. */
    private List<ServerConf> dropFragments(List<String> names) {
        read.keySet().removeIf(file -> !names.contains(file) && included.contains(normalize(file)));
        // The only file counts even without an address, since nats-server has defaults.
        boolean isOnlyFile = read.size() == 1;
        var servers = new ArrayList<ServerConf>();
        read.forEach((file, conf) -> {
            if (isOnlyFile || running.contains(file)) {
                servers.add(conf);
            } else {
                console.say("Skipped " + file + ": it is not a server configuration, and none includes it.");
            }
        });
        return servers;
    }

    /** Rejects two configurations with the same server name, such as those of a test and a production cluster. */
    private static void rejectDuplicateNames(List<ServerConf> servers) throws ConfException {
        var fileByName = new HashMap<String, String>();
        for (ServerConf server : servers) {
            String otherFile = fileByName.putIfAbsent(server.name(), server.file());
            if (otherFile != null) {
                String problem = otherFile.equals(server.file())
                        ? " is deployed twice with this configuration\n\nGive each server its own `server_name`."
                        : " is also configured in " + Messages.quote(otherFile)
                                + "\n\nPass only the files of the servers that are in use.";
                throw new ConfException(server.file(), "server " + Messages.quote(server.name()) + problem);
            }
        }
    }

    /** Reads a server configuration or a deployment file. */
    private void readFile(String file, ConfReader reader, Origin origin) throws ConfException {
        String text = readText(file);
        if (origin == Origin.NAMED_BY_USER && text.isBlank()) {
            throw new ConfException(file, "the file is empty\n\nCopy it from the server's host again.");
        }
        List<DeploymentFile.DeployedServer> deployed = DeploymentFile.findServers(file, text, cluster);
        if (deployed != null) {
            for (DeploymentFile.DeployedServer server : deployed) {
                readDeployedServer(file, server, origin);
            }
        } else if (origin == Origin.NAMED_BY_USER
                || !DEPLOYMENT_FILE_NAME.matcher(file).matches()) {
            ConfBlock conf = parseConfiguration(file, text, reader);
            String digest = ConfigDigest.of(conf, reader).orElse(null);
            add(file, ServerConf.of(file, conf).withDigest(digest), conf, origin);
        }
    }

    private static ConfBlock parseConfiguration(String file, String text, ConfReader reader) throws ConfException {
        try {
            return reader.read(file, text);
        } catch (ConfException e) {
            if (DEPLOYMENT_FILE_NAME.matcher(file).matches()) {
                throw new ConfException(
                        file,
                        "no nats-server configuration found\n\nSupported deployment files are Kubernetes ConfigMaps and pods, values of the official Helm chart, Compose files and systemd units.");
            }
            throw e;
        }
    }

    private void readDeployedServer(String file, DeploymentFile.DeployedServer server, Origin origin)
            throws ConfException {
        String key = file + "/" + server.name();
        String configFile = server.configPath() == null ? null : locateConfiguration(file, server);
        ConfReader reader = createReader(server.embeddedFiles(), server.environment());
        String location = Objects.requireNonNullElse(configFile, key);
        String text =
                configFile == null ? Objects.requireNonNullElse(server.embeddedConfig(), "") : readText(configFile);
        ConfBlock conf = reader.read(location, text);
        server.applyCommandLine(conf, file);
        add(key, ServerConf.of(location, server.name(), conf).withVersion(server.version()), conf, origin);
    }

    private void add(String key, ServerConf server, ConfBlock conf, Origin origin) {
        read.put(key, server);
        if (origin == Origin.NAMED_BY_USER || ServerConf.isServerConfiguration(conf)) {
            running.add(key);
        }
    }

    /**
     * Creates a reader that prefers the files and variables of a deployment to those of this machine.
     *
     * @param texts the content of embedded files, by file name
     */
    private ConfReader createReader(Map<String, String> texts, Map<String, String> environment) {
        var reader = new ConfReader(
                path -> {
                    String text = texts.get(path.substring(path.lastIndexOf('/') + 1));
                    return text == null ? readInclude(path) : text;
                },
                name -> environment.getOrDefault(name, console.environment().get(name)));
        readers.add(reader);
        return reader;
    }

    /** Finds the configuration that a deployment file refers to: at that path, or else beside the deployment file. */
    private String locateConfiguration(String file, DeploymentFile.DeployedServer server) throws ConfException {
        String path = Objects.requireNonNull(server.configPath());
        String directory = file.substring(0, file.lastIndexOf('/') + 1);
        for (String candidate : List.of(
                path.startsWith("/") ? path : directory + path.replaceFirst("^(\\./)+", ""),
                directory + path.substring(path.lastIndexOf('/') + 1))) {
            if (Files.isRegularFile(toPath(candidate))) {
                included.add(normalize(candidate));
                return candidate;
            }
        }
        throw new ConfException(
                file,
                "cannot find " + Messages.quote(path) + ", the configuration of server " + Messages.quote(server.name())
                        + "\n\nCopy it next to this file, and run this command again.");
    }

    private @Nullable String readInclude(String file) throws ConfException {
        included.add(normalize(file));
        return Files.exists(toPath(file)) ? readText(file) : null;
    }

    private static String readText(String file) throws ConfException {
        try {
            byte[] bytes = InputFile.read(toPath(file), MAX_FILE_BYTES);
            String encoding = detectUnsupportedEncoding(bytes);
            if (encoding != null) {
                throw new ConfException(
                        file,
                        "nats-server cannot read files encoded as " + encoding
                                + "\n\nSave the file as UTF-8 without a byte-order mark (BOM), and run this command again.");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (InputFile.UnreadableException e) {
            throw new ConfException(file, "cannot read the file: " + e.reason());
        }
    }

    /** Detects the encodings that Windows editors write and nats-server cannot read (2.9 to 2.15); null for others. */
    private static @Nullable String detectUnsupportedEncoding(byte[] bytes) {
        if (bytes.length < 2) {
            return null;
        }
        int firstTwoBytes = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        boolean hasUtf16Mark = firstTwoBytes == 0xfeff || firstTwoBytes == 0xfffe;
        boolean isUtf16Ascii = (bytes[0] == 0) != (bytes[1] == 0);
        if (hasUtf16Mark || isUtf16Ascii) {
            return "UTF-16";
        }
        return firstTwoBytes == 0xefbb ? "UTF-8 with a byte-order mark (BOM)" : null;
    }

    private static Path toPath(String file) throws ConfException {
        try {
            return InputFile.path(file);
        } catch (InputFile.UnreadableException e) {
            throw new ConfException(file, "cannot read the file: " + e.reason());
        }
    }

    private static String normalize(String file) {
        return Path.of(file).toAbsolutePath().normalize().toString();
    }

    private List<String> listWithoutStandbys(Path directory) throws ConfException {
        var files = new ArrayList<String>();
        for (String file : listCandidates(directory)) {
            Matcher standby = STANDBY_FILE.matcher(file);
            if (standby.find()) {
                console.say("Skipped " + file + ": it configures a standby server. Declare standby servers under `"
                        + standby.group(1).replace('-', '_') + "`.");
            } else {
                files.add(file);
            }
        }
        return files;
    }

    private static List<String> listCandidates(Path directory) throws ConfException {
        try (Stream<Path> files = Files.walk(directory, MAX_DIRECTORY_DEPTH)) {
            return files.filter(Files::isRegularFile)
                    .map(Path::toString)
                    .filter(f -> f.matches(".*\\.(conf|cfg|config)")
                            || DEPLOYMENT_FILE_NAME.matcher(f).matches())
                    .limit(MAX_FILES)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new ConfException(directory.toString(), "cannot read the directory\n\nCheck its permissions.");
        }
    }
}
