package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.schema.JsonView;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.language.topology.ServerVersion;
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
 * The servers that a file starts: a ConfigMap of Kubernetes, values of the official Helm chart, services of Docker Compose, or a
 * unit of systemd.
 */
public final class Deployment {
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");
    private static final Pattern COMPOSE_VARIABLE = Pattern.compile("\\$\\{(\\w+)(?::?-([^}]*))?}");
    private static final Pattern IMAGE = Pattern.compile("(?:.*/)?nats(?:-server)?(?::.*|@.*)?");

    private final String file;
    private final String cluster;
    private final List<Started> servers = new ArrayList<>();
    private final Manifests manifests = new Manifests();

    private Deployment(String file, @Nullable String cluster) {
        this.file = file;
        this.cluster = cluster == null ? "nats" : cluster;
    }

    /**
     * A server, or several that share a configuration.
     *
     * @param name the name of the container, which is that of a server without another one
     * @param text the text of its configuration; null if it is in a file
     * @param path where the configuration is, from the directory of the file that starts the server; null if it has none
     * @param texts texts that the configuration can include, by name
     * @param environment the variables that the server has
     * @param image the image of its container, whose tag begins with the release of nats-server; empty if it has none
     */
    public record Started(
            String name,
            @Nullable String text,
            @Nullable String path,
            Map<String, String> texts,
            SortedMap<String, String> environment,
            CommandLine options,
            String image) {
        private static final Pattern RELEASE = Pattern.compile(".*:v?(\\d+\\.\\d+\\.\\d+).*");

        /** The release of nats-server; null if the image does not say it. */
        public @Nullable ServerVersion release() {
            Matcher release = RELEASE.matcher(image);
            return release.matches() ? ServerVersion.parse(release.group(1)).orElse(null) : null;
        }

        /** Puts what its command line says into its configuration. */
        public void over(ConfBlock conf, String file) {
            options.over(conf, new Place(file, 1, null, false));
        }
    }

    /**
     * The servers that a file starts.
     *
     * @param cluster the name of the release of the Helm chart, which its values do not have; null if it is not known
     * @return null if the file is none of this kind
     */
    public static @Nullable List<Started> in(String file, String text, @Nullable String cluster) throws ConfException {
        var deployment = new Deployment(file, cluster);
        if (file.endsWith(".service")) {
            deployment.unit(text);
            return deployment.servers;
        }
        if (!file.matches("(?i).*\\.(ya?ml|json)")) {
            return null;
        }
        boolean known = false;
        for (String document : text.split("(?m)^---.*$", -1)) {
            var read = YamlReader.read(file, document).value();
            known |= read != null && deployment.document(JsonView.of(read.root()), 0);
        }
        deployment.servers.addAll(deployment.manifests.servers(file));
        return known ? deployment.servers : null;
    }

    private boolean document(JsonNode node, int depth) throws ConfException {
        if (manifests.take(node)) {
            return true;
        }
        if (node.path("services").isObject()) {
            compose(node);
            return true;
        }
        if (HelmChart.reads(node)) {
            chart(node);
            return true;
        }
        if (node.has("natsbox")
                || node.at("/nats/jetstream/memStorage").isObject()
                || node.at("/nats/image").isValueNode()) {
            throw new ConfException(
                    file,
                    "these are values of an older Helm chart. Import the configuration that it makes of them:"
                            + " `kubectl get configmap -o yaml` shows it.");
        }
        boolean found = false;
        for (JsonNode inner : depth < 6 ? node : List.<JsonNode>of()) {
            found |= document(inner, depth + 1);
        }
        if (node.path("values").asText().contains("\n")) { // as Argo CD has them
            var values = YamlReader.read(file, node.path("values").asText()).value();
            found |= values != null && document(JsonView.of(values.root()), depth + 1);
        }
        return found;
    }

    private void chart(JsonNode values) {
        var chart = new HelmChart(values, cluster);
        String text = chart.configuration();
        for (String pod : chart.pods()) {
            servers.add(new Started(
                    pod, text, null, Map.of(), chart.environment(pod), CommandLine.of(List.of()), ":" + chart.tag()));
        }
    }

    private void compose(JsonNode root) throws ConfException {
        for (Map.Entry<String, JsonNode> e : root.path("services").properties()) {
            JsonNode service = e.getValue();
            if (!server(service)) {
                continue;
            }
            List<String> words = arguments(service, "entrypoint", "command");
            CommandLine options = CommandLine.of(words);
            if (words.isEmpty() && mounts(service).isEmpty()) {
                throw new ConfException(file, Messages.text("""
                        the service `%s` runs with the configuration that its image has. Copy it from the container, and
                        import the copy.""", e.getKey()));
            }
            String inside = words.isEmpty() ? "nats-server.conf" : options.file();
            Mounted mounted = inside == null ? new Mounted(null, null) : mounted(service, root, inside);
            if (mounted == null) {
                throw new ConfException(file, Messages.text("""
                        the service `%s` reads `%s`, which is in its container. Copy it from there, and import the copy.
                        """, e.getKey(), inside));
            }
            var environment = new TreeMap<String, String>();
            JsonNode variables = service.path("environment");
            variables
                    .properties()
                    .forEach(
                            v -> environment.put(v.getKey(), filled(v.getValue().asText())));
            for (JsonNode variable : variables.isArray() ? variables : List.<JsonNode>of()) {
                String[] parts = variable.asText().split("=", 2);
                if (parts.length == 2) {
                    environment.put(parts[0], filled(parts[1]));
                }
            }
            String image = filled(service.path("image").asText());
            servers.add(new Started(e.getKey(), mounted.text(), mounted.path(), Map.of(), environment, options, image));
        }
    }

    /** What a container has at a path: a text, or a file of the host; nothing if it needs none. */
    private record Mounted(@Nullable String text, @Nullable String path) {}

    /** Returns whether a container runs nats-server. */
    static boolean server(JsonNode container) {
        return IMAGE.matcher(container.path("image").asText()).matches()
                || Stream.of("entrypoint", "command", "args")
                        .flatMap(k -> words(container.path(k)).stream())
                        .anyMatch(w -> w.endsWith("nats-server"));
    }

    /** The words after the name of the program, which a shell may start. */
    static List<String> arguments(JsonNode container, String first, String second) {
        var words = new ArrayList<String>();
        for (String key : List.of(first, second)) {
            words(container.path(key)).forEach(w -> words.addAll(w.contains("nats-server ") ? words(w) : List.of(w)));
        }
        int program = IntStream.range(0, words.size())
                .filter(i -> words.get(i).endsWith("nats-server"))
                .reduce(-1, (one, other) -> other);
        return words.subList(program + 1, words.size());
    }

    private static List<JsonNode> mounts(JsonNode service) {
        var all = new ArrayList<JsonNode>();
        List.of("volumes", "configs", "secrets").forEach(k -> service.path(k).forEach(all::add));
        return all;
    }

    /** What a container has at this path; null if it is in the image. */
    private static @Nullable Mounted mounted(JsonNode service, JsonNode root, String inside) {
        String wanted = inside.startsWith("/") ? inside : "/" + inside;
        for (JsonNode mount : mounts(service)) {
            String[] parts = filled(mount.asText()).split(":", -1);
            String source = (mount.isObject() ? mount.path("source").asText() : parts[0])
                    .replaceFirst("^\\$\\w+/", "")
                    .replaceFirst("/$", "");
            String target = mount.isObject()
                    ? mount.path("target").asText("/" + source)
                    : parts.length > 1 ? parts[1] : "/" + source;
            for (String kind : List.of("configs", "secrets")) {
                JsonNode declared = root.path(kind).path(source);
                if (!declared.isMissingNode() && inside.endsWith(target)) {
                    String text = declared.path("content").asText(null);
                    return new Mounted(
                            text, text == null ? declared.path("file").asText() : null);
                }
            }
            String directory = target.replaceFirst("/$", "") + "/";
            if (target.endsWith(wanted)) {
                return new Mounted(null, source);
            }
            if (wanted.startsWith(directory)) {
                return new Mounted(null, source + "/" + wanted.substring(directory.length()));
            }
        }
        return null;
    }

    private void unit(String text) {
        Matcher start = Pattern.compile("(?m)^ExecStart=(.*nats-server.*)$").matcher(text.replaceAll("\\\\\r?\n", " "));
        while (start.find()) {
            CommandLine options = CommandLine.of(words(String.valueOf(start.group(1))));
            String name = file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.service$", "");
            servers.add(new Started(name, null, options.file(), Map.of(), new TreeMap<>(), options, ""));
        }
    }

    private static List<String> words(JsonNode command) {
        if (!command.isArray()) {
            return words(filled(command.asText("")));
        }
        var words = new ArrayList<String>();
        command.forEach(
                w -> words.addAll(command.size() == 1 ? words(filled(w.asText())) : List.of(filled(w.asText()))));
        return words;
    }

    private static List<String> words(String line) {
        var words = new ArrayList<String>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            words.add(word.group().replaceAll("[\"']", ""));
        }
        return words;
    }

    /** A text with the defaults of its variables; others stay, as variables of the configuration. */
    private static String filled(String text) {
        return COMPOSE_VARIABLE
                .matcher(text)
                .replaceAll(m -> Matcher.quoteReplacement(m.group(2) == null ? "$" + m.group(1) : m.group(2)));
    }
}
