package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects deployment files, and finds their servers once all are known, because one file may override another or
 * supply its ConfigMaps.
 */
public final class Deployments {
    private static final Pattern YAML_OR_JSON = Pattern.compile("(?i).*\\.(ya?ml|json)");

    /** How a file was chosen. A file that was only found in a directory may have nothing to do with NATS. */
    public enum Origin {
        NAMED_BY_USER,
        FOUND_IN_DIRECTORY
    }

    private final ReadContext context;
    private final ComposeFiles compose;
    private final KubernetesManifests manifests;
    private final HelmValueFiles helm;
    private final List<DeployedServer> units = new ArrayList<>();
    private final Set<String> recognized = new HashSet<>();
    private final Set<String> foundInDirectory = new HashSet<>();

    public Deployments(ReadContext context, ReleaseNaming naming) {
        this.context = context;
        this.compose = new ComposeFiles(context);
        this.manifests = new KubernetesManifests(context);
        this.helm = new HelmValueFiles(context, naming);
    }

    /** Returns whether a file has the name of a deployment file. A JSON file may also be a server configuration. */
    public static boolean hasDeploymentName(String file) {
        return file.endsWith(".service") || YAML_OR_JSON.matcher(file).matches();
    }

    /** Adds a file that {@linkplain #hasDeploymentName has such a name}. */
    public void add(String file, String text, Origin origin) throws ConfException {
        if (origin == Origin.FOUND_IN_DIRECTORY) {
            foundInDirectory.add(file);
        }
        if (file.endsWith(".service")) {
            SystemdUnit.read(file, text, context).ifPresent(units::add);
            recognized.add(file);
            return;
        }
        for (JsonNode document : DeploymentYaml.read(file, text, DeploymentYaml.Dialect.KUBERNETES)) {
            boolean isList = document.path("kind").asText().endsWith("List");
            for (JsonNode item : isList ? document.path("items") : List.of(document)) {
                if (manifests.tryAdd(file, item) || addOther(file, item, origin) || PodWorkload.isManifest(item)) {
                    recognized.add(file);
                }
            }
        }
    }

    /** A parent chart may have a key {@code services} too. */
    private boolean addOther(String file, JsonNode document, Origin origin) throws ConfException {
        boolean hasChartValues =
                document.path("config").isObject() || document.path("nats").isObject();
        return (!hasChartValues && compose.tryAdd(file, document, origin)) || helm.add(file, document, origin);
    }

    /** Returns whether a file is one of the supported kinds. Call it after all files are added. */
    public boolean isRecognized(String file) throws ConfException {
        return recognized.contains(file) || helm.isLayerOfRelease(file);
    }

    /** Returns the servers of all files. */
    public List<DeployedServer> findServers() throws ConfException {
        var servers = new ArrayList<>(units);
        for (ComposeProject project : compose.loadProjects()) {
            servers.addAll(skipOnError(project.file(), () -> new ComposeServers(project, context).findServers()));
        }
        for (HelmRelease release : helm.findReleases()) {
            HelmChart.render(release, context).forEach(manifest -> manifests.tryAdd(release.file(), manifest));
        }
        for (PodWorkload workload : manifests.workloads()) {
            servers.addAll(skipOnError(workload.file(), () -> manifests.findServers(workload)));
        }
        manifests.reportKustomizations();
        return servers;
    }

    private interface ServerSearch {
        List<DeployedServer> run() throws ConfException;
    }

    /** An error in a file that was only found in a directory is reported, but does not end the command. */
    private List<DeployedServer> skipOnError(String file, ServerSearch search) throws ConfException {
        try {
            return search.run();
        } catch (ConfException e) {
            if (e.exceedsLimit() || !foundInDirectory.contains(file)) {
                throw e;
            }
            context.addSkipped(e);
            return List.of();
        }
    }

    /** If no pod is declared, returns what may be the configurations of servers in ConfigMaps. Call it last. */
    public List<DeployedServer> findConfigurationsWithoutPods() throws ConfException {
        return manifests.workloads().isEmpty() ? manifests.findConfigurations() : List.of();
    }

    /** Returns the servers of one Helm values file that refers to no other file. */
    public static List<DeployedServer> ofHelmValues(String file, String text, ReadContext context)
            throws ConfException {
        var deployments = new Deployments(context, ReleaseNaming.UNKNOWN);
        deployments.add(file, text, Origin.NAMED_BY_USER);
        return deployments.findServers();
    }
}
