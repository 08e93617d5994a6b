package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.language.schema.JsonView;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the servers in a deployment file: Kubernetes manifests, values of the official Helm chart, a Docker Compose
 * file, or a systemd unit.
 */
public final class DeploymentFile {
    private static final Pattern SHELL_WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");
    private static final Pattern COMPOSE_VARIABLE = Pattern.compile("\\$\\{(\\w+)(?::?-([^}]*))?}");
    private static final Pattern NATS_IMAGE = Pattern.compile("(?:.*/)?nats(?:-server)?(?::.*|@.*)?");

    /** How deep Helm values are searched for inside other documents. */
    private static final int MAX_SEARCH_DEPTH = 6;

    private static final Pattern IMAGE_VERSION = Pattern.compile(".*:v?(\\d+\\.\\d+\\.\\d+).*");
    private static final Pattern EXEC_START = Pattern.compile("(?m)^ExecStart=(.*nats-server.*)$");
    private final String file;
    private final String cluster;
    private final List<DeployedServer> servers = new ArrayList<>();
    private final KubernetesManifests manifests = new KubernetesManifests();

    private DeploymentFile(String file, @Nullable String cluster) {
        this.file = file;
        this.cluster = cluster == null ? "nats" : cluster;
    }

    /**
     * A deployed server, or several that share a configuration.
     *
     * @param name the name of the container, which is used if the configuration has no {@code server_name}
     * @param embeddedConfig its configuration, if the deployment file embeds it
     * @param configPath its configuration file, relative to the deployment file; null if it is embedded or there is none
     * @param embeddedFiles the embedded files that the configuration can include, by name
     * @param version the nats-server version; null if the image does not reveal it
     */
    public record DeployedServer(
            String name,
            @Nullable String embeddedConfig,
            @Nullable String configPath,
            Map<String, String> embeddedFiles,
            SortedMap<String, String> environment,
            ServerCommandLine options,
            @Nullable ServerVersion version) {
        /** Overrides the settings of a configuration with the command line that the given file declares. */
        public void applyCommandLine(ConfBlock conf, String file) {
            options.applyTo(conf, new Location(file, 1, null, /* fromEnvironment= */ false));
        }
    }

    /** Returns the version with which the tag of an image starts, or null. */
    static @Nullable ServerVersion versionOfImage(String image) {
        Matcher version = IMAGE_VERSION.matcher(image);
        return version.matches() ? ServerVersion.parse(version.group(1)).orElse(null) : null;
    }

    /**
     * Returns the servers that a file deploys, or null if it is not a deployment file.
     *
     * @param cluster the name of the Helm release, which the values do not contain; null if it is unknown
     */
    public static @Nullable List<DeployedServer> findServers(String file, String text, @Nullable String cluster)
            throws ConfException {
        var deployment = new DeploymentFile(file, cluster);
        if (file.endsWith(".service")) {
            deployment.readSystemdUnit(text);
            return deployment.servers;
        }
        if (!file.matches("(?i).*\\.(ya?ml|json)")) {
            return null;
        }
        boolean isRecognized = false;
        for (String document : text.split("(?m)^---.*$", -1)) {
            var parsed = YamlReader.read(file, document).value();
            isRecognized |= parsed != null && deployment.tryReadDocument(JsonView.of(parsed.root()), 0);
        }
        deployment.servers.addAll(deployment.manifests.findServers(file));
        return isRecognized ? deployment.servers : null;
    }

    /** Reads a document, or the documents nested in it. Returns whether any was recognized. */
    private boolean tryReadDocument(JsonNode node, int depth) throws ConfException {
        if (manifests.tryAdd(node)) {
            return true;
        }
        if (node.path("services").isObject()) {
            readComposeFile(node);
            return true;
        }
        if (HelmChart.looksLikeValues(node)) {
            readHelmValues(node);
            return true;
        }
        if (node.has("natsbox")
                || node.at("/nats/jetstream/memStorage").isObject()
                || node.at("/nats/image").isValueNode()) {
            throw new ConfException(
                    file,
                    "values of this older Helm chart are not supported\n\nImport the output of `kubectl get configmap -o yaml` instead.");
        }
        boolean found = false;
        if (depth < MAX_SEARCH_DEPTH) {
            for (JsonNode inner : node) {
                found |= tryReadDocument(inner, depth + 1);
            }
        }
        if (node.path("values").asText().contains("\n")) { // Argo CD embeds Helm values as a string
            var values = YamlReader.read(file, node.path("values").asText()).value();
            found |= values != null && tryReadDocument(JsonView.of(values.root()), depth + 1);
        }
        return found;
    }

    private void readHelmValues(JsonNode values) {
        var chart = new HelmChart(values, cluster);
        String text = chart.configuration();
        for (String pod : chart.pods()) {
            servers.add(new DeployedServer(
                    pod, text, null, Map.of(), chart.environment(pod), ServerCommandLine.EMPTY, chart.version()));
        }
    }

    private void readComposeFile(JsonNode root) throws ConfException {
        for (Map.Entry<String, JsonNode> service : root.path("services").properties()) {
            if (isNatsContainer(service.getValue())) {
                servers.add(readService(service.getKey(), service.getValue(), root));
            }
        }
    }

    private DeployedServer readService(String name, JsonNode service, JsonNode root) throws ConfException {
        List<String> arguments = serverArguments(service, "entrypoint", "command");
        ServerCommandLine options = ServerCommandLine.parse(arguments);
        if (arguments.isEmpty() && mountsOf(service).isEmpty()) {
            throw new ConfException(file, Messages.format("""
                    service `%s` uses the configuration built into its image

                    Copy the configuration out of the container, and import that file.""", name));
        }
        String containerPath = arguments.isEmpty() ? "nats-server.conf" : options.configFile();
        MountedFile mounted =
                containerPath == null ? new MountedFile(null, null) : findMountedFile(service, root, containerPath);
        if (mounted == null) {
            throw new ConfException(file, Messages.format("""
                    service `%s` reads `%s`, which exists only in its container

                    Copy the configuration out of the container, and import that file.
                    """, name, containerPath));
        }
        ServerVersion version =
                versionOfImage(expandVariables(service.path("image").asText()));
        return new DeployedServer(
                name, mounted.text(), mounted.path(), Map.of(), readEnvironment(service), options, version);
    }

    /** Compose accepts the environment as a mapping, or as a list of {@code NAME=value}. */
    private static SortedMap<String, String> readEnvironment(JsonNode service) {
        var environment = new TreeMap<String, String>();
        JsonNode variables = service.path("environment");
        if (variables.isArray()) {
            for (JsonNode variable : variables) {
                String[] nameAndValue = variable.asText().split("=", 2);
                if (nameAndValue.length == 2) {
                    environment.put(nameAndValue[0], expandVariables(nameAndValue[1]));
                }
            }
        } else {
            variables
                    .properties()
                    .forEach(v -> environment.put(
                            v.getKey(), expandVariables(v.getValue().asText())));
        }
        return environment;
    }

    /** A file in a container: embedded text, or a path on the host. Both are null if the server reads no file. */
    private record MountedFile(
            @Nullable String text, @Nullable String path) {}

    /** Returns whether a container runs nats-server. */
    static boolean isNatsContainer(JsonNode container) {
        return NATS_IMAGE.matcher(container.path("image").asText()).matches()
                || Stream.of("entrypoint", "command", "args")
                        .flatMap(k -> splitWords(container.path(k)).stream())
                        .anyMatch(w -> w.endsWith("nats-server"));
    }

    /** Returns the arguments of nats-server from two keys of a container, even if a shell command starts it. */
    static List<String> serverArguments(JsonNode container, String commandKey, String argumentsKey) {
        var words = new ArrayList<String>();
        for (String key : List.of(commandKey, argumentsKey)) {
            splitWords(container.path(key))
                    .forEach(w -> words.addAll(w.contains("nats-server ") ? splitWords(w) : List.of(w)));
        }
        int program = IntStream.range(0, words.size())
                .filter(i -> words.get(i).endsWith("nats-server"))
                .reduce(-1, (one, other) -> other);
        return words.subList(program + 1, words.size());
    }

    private static List<JsonNode> mountsOf(JsonNode service) {
        var all = new ArrayList<JsonNode>();
        List.of("volumes", "configs", "secrets").forEach(k -> service.path(k).forEach(all::add));
        return all;
    }

    /** Returns what is mounted at a path in the container, or null if the file comes from the image. */
    private static @Nullable MountedFile findMountedFile(JsonNode service, JsonNode root, String containerPath) {
        String absolutePath = containerPath.startsWith("/") ? containerPath : "/" + containerPath;
        for (JsonNode mount : mountsOf(service)) {
            String source = mountSource(mount);
            String target = mountTarget(mount, source);
            for (String kind : List.of("configs", "secrets")) {
                JsonNode declared = root.path(kind).path(source);
                if (!declared.isMissingNode() && containerPath.endsWith(target)) {
                    String text = declared.path("content").asText(null);
                    return new MountedFile(
                            text, text == null ? declared.path("file").asText() : null);
                }
            }
            String directory = target.replaceFirst("/$", "") + "/";
            if (target.endsWith(absolutePath)) {
                return new MountedFile(null, source);
            }
            if (absolutePath.startsWith(directory)) {
                return new MountedFile(null, source + "/" + absolutePath.substring(directory.length()));
            }
        }
        return null;
    }

    /** A mount is a mapping or "source:target". A leading variable such as $PWD is taken for the file's directory. */
    private static String mountSource(JsonNode mount) {
        String source = mount.isObject()
                ? mount.path("source").asText()
                : expandVariables(mount.asText()).split(":", -1)[0];
        return source.replaceFirst("^\\$\\w+/", "").replaceFirst("/$", "");
    }

    private static String mountTarget(JsonNode mount, String source) {
        if (mount.isObject()) {
            return mount.path("target").asText("/" + source);
        }
        String[] parts = expandVariables(mount.asText()).split(":", -1);
        return parts.length > 1 ? parts[1] : "/" + source;
    }

    private void readSystemdUnit(String text) {
        Matcher start = EXEC_START.matcher(text.replaceAll("\\\\\r?\n", " "));
        while (start.find()) {
            ServerCommandLine options = ServerCommandLine.parse(splitWords(String.valueOf(start.group(1))));
            String name = file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.service$", "");
            servers.add(new DeployedServer(name, null, options.configFile(), Map.of(), new TreeMap<>(), options, null));
        }
    }

    private static List<String> splitWords(JsonNode command) {
        if (!command.isArray()) {
            return splitWords(expandVariables(command.asText("")));
        }
        var words = new ArrayList<String>();
        command.forEach(w -> words.addAll(
                command.size() == 1 ? splitWords(expandVariables(w.asText())) : List.of(expandVariables(w.asText()))));
        return words;
    }

    private static List<String> splitWords(String line) {
        var words = new ArrayList<String>();
        Matcher word = SHELL_WORD.matcher(line);
        while (word.find()) {
            words.add(word.group().replaceAll("[\"']", ""));
        }
        return words;
    }

    /** Replaces Compose variables by their defaults. One without a default becomes a variable of the configuration. */
    private static String expandVariables(String text) {
        return COMPOSE_VARIABLE
                .matcher(text)
                .replaceAll(m -> Matcher.quoteReplacement(m.group(2) == null ? "$" + m.group(1) : m.group(2)));
    }
}
