package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the servers in the Kubernetes manifests of all files: pods, with the ConfigMaps and Secrets that they read. */
final class KubernetesManifests {
    /** The keys of a kustomization that leave the pods and their configuration as they are. */
    private static final Set<String> HARMLESS_KUSTOMIZE_KEYS =
            Set.of("apiVersion", "kind", "metadata", "resources", "commonLabels", "labels", "commonAnnotations");

    private static final Pattern INCLUDE = Pattern.compile("include\\s++[\"']?([^\\s\"';,}]+)");

    private final ReadContext context;
    private final KubernetesData data;
    private final List<PodWorkload> workloads = new ArrayList<>();
    private final List<String> kustomizations = new ArrayList<>();

    KubernetesManifests(ReadContext context) {
        this.context = context;
        this.data = new KubernetesData(context);
    }

    /** Keeps a manifest if a server may depend on it, and returns whether it did. */
    boolean tryAdd(String file, JsonNode manifest) {
        var workload = new PodWorkload(file, manifest);
        if (FilePaths.nameOf(file).matches("kustomization\\.ya?ml")
                || workload.kind().equals("Kustomization")) {
            if (manifest.propertyStream().anyMatch(entry -> !HARMLESS_KUSTOMIZE_KEYS.contains(entry.getKey()))) {
                kustomizations.add(file);
            }
            return true;
        }
        if (PodWorkload.KINDS.contains(workload.kind()) && manifest.has("spec")) {
            if (!workload.serverContainers().isEmpty()) {
                workloads.add(workload);
            }
            return true;
        }
        return data.tryAdd(file, manifest);
    }

    /** Returns the workloads that run nats-server, except those that another of them creates. */
    List<PodWorkload> workloads() {
        boolean hasOwner = workloads.stream().anyMatch(workload -> !isOwned(workload));
        return workloads.stream()
                .filter(workload -> !hasOwner || !isOwned(workload))
                .toList();
    }

    private static boolean isOwned(PodWorkload workload) {
        return workload.manifest()
                .at("/metadata/ownerReferences")
                .valueStream()
                .anyMatch(owner -> PodWorkload.KINDS.contains(owner.path("kind").asText()));
    }

    /** Reports the kustomizations that may change the manifests. */
    void reportKustomizations() {
        kustomizations.forEach(file -> context.addUnverified(
                file, "this kustomization was not applied", "Import the output of `kubectl kustomize`."));
    }

    /** Returns one server for each pod of a workload. */
    List<DeployedServer> findServers(PodWorkload workload) throws ConfException {
        List<JsonNode> containers = workload.serverContainers();
        String subject = workload.kind() + " " + Messages.quote(workload.name());
        if (containers.size() > 1) {
            context.addUnverified(
                    workload.file(),
                    subject + " has several containers with nats-server, and only the first was imported",
                    "Import the configurations of the others separately.");
        }
        long replicas = countReplicas(workload, subject);
        context.countServers(replicas, workload.file());
        long firstOrdinal = workload.manifest().at("/spec/ordinals/start").asInt(0);
        boolean isNumbered = replicas > 1 || workload.kind().equals("StatefulSet");
        var servers = new ArrayList<DeployedServer>();
        for (long i = firstOrdinal; i < firstOrdinal + replicas; i++) {
            var pod = new PodEnvironment.Pod(workload, isNumbered ? workload.name() + "-" + i : workload.name(), i);
            servers.add(toServer(pod, containers.get(0), subject));
        }
        return servers;
    }

    private long countReplicas(PodWorkload workload, String subject) {
        String count = workload.manifest().at("/spec/replicas").asText("1");
        if (!count.matches("\\d+") || workload.kind().equals("DaemonSet")) {
            context.addUnverified(
                    workload.file(),
                    "the number of pods of " + subject + " is unknown, so one was imported",
                    "Add the other servers to the topology.");
            return 1;
        }
        if (count.equals("0")) {
            context.addNote("Skipped " + subject + ": it has no replicas.");
        }
        return ReplicaCount.parse(count);
    }

    private DeployedServer toServer(PodEnvironment.Pod pod, JsonNode definition, String subject) throws ConfException {
        String file = pod.workload().file();
        PodEnvironment environment = PodEnvironment.of(pod, definition, data, context);
        ServerContainer written = PodWorkload.describe(definition);
        var container = new ServerContainer(
                written.name(),
                written.image(),
                expand(written.entrypoint(), environment),
                expand(written.command(), environment));
        var volumes = new PodVolumes(pod.workload(), definition, data);
        String service = pod.workload().manifest().at("/spec/serviceName").asText();
        List<String> hostNames = service.isEmpty() ? List.of() : List.of(pod.name() + "." + service);
        return container.toServer(
                new DeployedServer.Identity(
                        file, pod.name(), DeployedServer.Platform.KUBERNETES, container.version(context), hostNames),
                new StartCommand(context, file, subject),
                environment.variables(),
                volumes,
                definition.path("workingDir").asText());
    }

    private static @Nullable List<String> expand(@Nullable List<String> words, PodEnvironment environment)
            throws ConfException {
        if (words == null) {
            return null;
        }
        var expanded = new ArrayList<String>();
        for (String word : words) {
            expanded.add(environment.expand(word));
        }
        return expanded;
    }

    /** For ConfigMaps without their pods: returns a server for each configuration that no other includes. */
    List<DeployedServer> findConfigurations() throws ConfException {
        var servers = new ArrayList<DeployedServer>();
        for (KubernetesData.Source configMap : data.configMaps()) {
            Set<String> included = findIncludedNames(configMap);
            for (String key : configMap.entries().keySet()) {
                if (key.endsWith(".conf") && !included.contains(key)) {
                    var environment = new ServerEnvironment();
                    environment.addUnknownSource();
                    servers.add(new DeployedServer(
                            new DeployedServer.Identity(
                                    configMap.file(), key, DeployedServer.Platform.KUBERNETES, null, List.of()),
                            ServerCommandLine.EMPTY,
                            environment,
                            path -> configMap.content(FilePaths.nameOf(path)),
                            key));
                }
            }
        }
        return servers;
    }

    private static Set<String> findIncludedNames(KubernetesData.Source configMap) {
        return configMap.entries().values().stream()
                .flatMap(text -> INCLUDE.matcher(text).results())
                .map(include -> FilePaths.nameOf(include.group(1)))
                .collect(Collectors.toSet());
    }
}
