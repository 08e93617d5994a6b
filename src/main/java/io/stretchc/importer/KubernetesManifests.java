package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the servers in Kubernetes manifests: pods with their command lines, and the ConfigMaps that they read. */
final class KubernetesManifests {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private final List<SortedMap<String, String>> configMaps = new ArrayList<>();
    private final List<JsonNode> workloads = new ArrayList<>();

    /** Keeps a manifest if it is a ConfigMap or runs nats-server, and returns whether it did. */
    boolean tryAdd(JsonNode manifest) {
        String kind = manifest.path("kind").asText();
        if (kind.equals("ConfigMap")) {
            var files = new TreeMap<String, String>();
            manifest.path("data")
                    .properties()
                    .forEach(e -> files.put(e.getKey(), e.getValue().asText()));
            configMaps.add(files);
            return true;
        }
        boolean runsNats = List.of("StatefulSet", "Deployment").contains(kind)
                && findNatsContainer(manifest).isPresent();
        if (runsNats) {
            workloads.add(manifest);
        }
        return runsNats;
    }

    private static Optional<JsonNode> findNatsContainer(JsonNode workload) {
        return workload.at("/spec/template/spec/containers")
                .valueStream()
                .filter(DeploymentFile::isNatsContainer)
                .findFirst();
    }

    /** Returns one server for each pod. Without any workload, each configuration that no other includes is a server. */
    List<DeploymentFile.DeployedServer> findServers(String file) throws ConfException {
        var servers = new ArrayList<DeploymentFile.DeployedServer>();
        for (JsonNode workload : workloads) {
            JsonNode container = findNatsContainer(workload).orElseThrow();
            String name = workload.at("/metadata/name").asText("nats");
            boolean isStatefulSet = workload.path("kind").asText().equals("StatefulSet");
            for (int i = 0; i < workload.at("/spec/replicas").asInt(1); i++) {
                servers.add(readPod(file, container, isStatefulSet ? name + "-" + i : name));
            }
        }
        if (workloads.isEmpty()) {
            configMaps.forEach(files -> files.forEach((name, text) -> {
                Pattern include = Pattern.compile("include\\s+\\S*" + Pattern.quote(name));
                if (name.endsWith(".conf")
                        && files.values().stream()
                                .noneMatch(t -> include.matcher(t).find())) {
                    servers.add(new DeploymentFile.DeployedServer(
                            name, text, null, files, new TreeMap<>(), ServerCommandLine.EMPTY, null));
                }
            }));
        }
        return servers;
    }

    private DeploymentFile.DeployedServer readPod(String file, JsonNode container, String name) throws ConfException {
        var environment = new TreeMap<>(Map.of("HOSTNAME", name));
        for (JsonNode variable : container.path("env")) {
            boolean isPodName =
                    variable.at("/valueFrom/fieldRef/fieldPath").asText().equals("metadata.name");
            if (isPodName || variable.path("value").isValueNode()) {
                String value = isPodName ? name : variable.path("value").asText();
                environment.put(variable.path("name").asText(), value);
            }
        }
        List<String> arguments = DeploymentFile.serverArguments(container, "command", "args").stream()
                .map(w -> VARIABLE.matcher(w)
                        .replaceAll(
                                m -> Matcher.quoteReplacement(environment.getOrDefault(m.group(1), "$" + m.group(1)))))
                .toList();
        ServerCommandLine options = ServerCommandLine.parse(arguments);
        String path = options.configFile();
        ServerVersion version =
                DeploymentFile.versionOfImage(container.path("image").asText());
        if (path == null) {
            return new DeploymentFile.DeployedServer(name, "", null, Map.of(), environment, options, version);
        }
        String key = path.substring(path.lastIndexOf('/') + 1);
        for (SortedMap<String, String> files : configMaps) {
            if (files.containsKey(key)) {
                return new DeploymentFile.DeployedServer(
                        name, files.get(key), null, files, environment, options, version);
            }
        }
        throw new ConfException(file, Messages.format("""
                pod `%s` reads `%s` from a ConfigMap that is not in this file

                Add the ConfigMap to this file, after a line `---`.""", name, path));
    }
}
