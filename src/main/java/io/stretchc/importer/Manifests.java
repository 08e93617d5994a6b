package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The servers in manifests of Kubernetes: pods with their command lines, and the ConfigMaps that they read. */
final class Manifests {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private final List<SortedMap<String, String>> configMaps = new ArrayList<>();
    private final List<JsonNode> workloads = new ArrayList<>();

    /** Takes a manifest, if it can have a part in a server. */
    boolean take(JsonNode manifest) {
        String kind = manifest.path("kind").asText();
        if (kind.equals("ConfigMap")) {
            var texts = new TreeMap<String, String>();
            manifest.path("data")
                    .properties()
                    .forEach(e -> texts.put(e.getKey(), e.getValue().asText()));
            configMaps.add(texts);
            return true;
        }
        boolean server = List.of("StatefulSet", "Deployment").contains(kind)
                && container(manifest).isPresent();
        if (server) {
            workloads.add(manifest);
        }
        return server;
    }

    private static Optional<JsonNode> container(JsonNode workload) {
        return workload.at("/spec/template/spec/containers")
                .valueStream()
                .filter(Deployment::server)
                .findFirst();
    }

    /** The servers; without pods, one for each configuration. */
    List<Deployment.Started> servers(String file) throws ConfException {
        var servers = new ArrayList<Deployment.Started>();
        for (JsonNode workload : workloads) {
            JsonNode container = container(workload).orElseThrow();
            String name = workload.at("/metadata/name").asText("nats");
            boolean set = workload.path("kind").asText().equals("StatefulSet");
            for (int i = 0; i < workload.at("/spec/replicas").asInt(1); i++) {
                servers.add(pod(file, container, set ? name + "-" + i : name));
            }
        }
        if (workloads.isEmpty()) {
            configMaps.forEach(texts -> texts.forEach((name, text) -> {
                Pattern include = Pattern.compile("include\\s+\\S*" + Pattern.quote(name));
                if (name.endsWith(".conf")
                        && texts.values().stream()
                                .noneMatch(t -> include.matcher(t).find())) {
                    servers.add(new Deployment.Started(
                            name, text, null, texts, new TreeMap<>(), CommandLine.of(List.of()), ""));
                }
            }));
        }
        return servers;
    }

    private Deployment.Started pod(String file, JsonNode container, String name) throws ConfException {
        var environment = new TreeMap<>(Map.of("HOSTNAME", name));
        for (JsonNode variable : container.path("env")) {
            boolean own = variable.at("/valueFrom/fieldRef/fieldPath").asText().equals("metadata.name");
            if (own || variable.path("value").isValueNode()) {
                String value = own ? name : variable.path("value").asText();
                environment.put(variable.path("name").asText(), value);
            }
        }
        List<String> words = Deployment.arguments(container, "command", "args").stream()
                .map(w -> VARIABLE.matcher(w)
                        .replaceAll(
                                m -> Matcher.quoteReplacement(environment.getOrDefault(m.group(1), "$" + m.group(1)))))
                .toList();
        CommandLine options = CommandLine.of(words);
        String path = options.file();
        String image = container.path("image").asText();
        if (path == null) {
            return new Deployment.Started(name, "", null, Map.of(), environment, options, image);
        }
        String key = path.substring(path.lastIndexOf('/') + 1);
        for (SortedMap<String, String> texts : configMaps) {
            if (texts.containsKey(key)) {
                return new Deployment.Started(name, texts.get(key), null, texts, environment, options, image);
            }
        }
        throw new ConfException(file, Messages.text("""
                the pod `%s` reads `%s`, whose ConfigMap is not here. Put both into one file, with a line `---` between
                them.""", name, path));
    }
}
