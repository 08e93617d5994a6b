package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.process.ProcessResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads and changes the Kubernetes objects of one site. A site with servers of several clusters has one of these for each.
 *
 * @param servers the regular and standby servers that the topology puts into the site
 * @param superCluster the sites that its Secret must list
 * @param urls with the operator's password of the link, for pods that do not get theirs from the Secret of variables
 */
record KubernetesSite(
        SiteName name,
        Kubectl kubectl,
        PodLayout layout,
        List<CompiledServer> servers,
        BootChecks bootChecks,
        List<KnownSite> superCluster,
        UrlVariables urls) {
    private static final int SAVE_ATTEMPTS = 3;

    /** The objects of a site at one moment, by name. */
    record Objects(
            ServersSecret secret, Map<String, StatefulSet> statefulSets, Map<String, Pod> pods, UrlVariables urls) {
        Optional<Pod> pod(Workload workload) {
            return Optional.ofNullable(pods.get(workload.pod()));
        }

        Optional<StatefulSet> statefulSet(Workload workload) {
            return Optional.ofNullable(statefulSets.get(workload.statefulSet()));
        }
    }

    /** What tells the sites of a topology apart. */
    record Id(SiteName name, PodLayout layout) {
        static final Comparator<Id> ORDER =
                Comparator.comparing(Id::name).thenComparing(id -> id.layout().cluster());
    }

    Id id() {
        return new Id(name, layout);
    }

    boolean isMirrored() {
        return bootChecks.cluster().isMirroredSite();
    }

    PodShell shell(String pod) {
        return new PodShell(kubectl, pod);
    }

    /** Reads the objects of the declared servers, and of those that only the Secret still knows. */
    Objects read() throws HostException {
        List<Workload> declared =
                servers.stream().map(server -> Workload.of(server.model())).toList();
        var names = new TreeSet<>(objectNames(declared));
        names.add("secret/" + layout.serversSecret());
        if (urls.areNeeded()) {
            names.add("secret/" + layout.variablesSecret());
        }
        var found = new ArrayList<>(kubectl.get(names));
        Map<String, JsonNode> secrets = ofKind(found, "Secret");
        ServersSecret secret =
                ServersSecret.read(layout.serversSecret(), Optional.ofNullable(secrets.get(layout.serversSecret())));
        JsonNode variables = secrets.getOrDefault(layout.variablesSecret(), MissingNode.getInstance());

        List<Workload> undeclared = secret.entries().values().stream()
                .map(entry -> Workload.of(entry.location().server(), entry.role()))
                .filter(workload -> !declared.contains(workload))
                .toList();
        if (!undeclared.isEmpty()) {
            found.addAll(kubectl.get(objectNames(undeclared)));
        }
        var statefulSets = new TreeMap<String, StatefulSet>();
        ofKind(found, "StatefulSet").forEach((name, json) -> statefulSets.put(name, new StatefulSet(json)));
        var pods = new TreeMap<String, Pod>();
        ofKind(found, "Pod").forEach((name, json) -> pods.put(name, new Pod(json)));
        List<PodTemplate> releases = declared.stream()
                .filter(workload -> !workload.isStandby())
                .flatMap(workload -> Stream.ofNullable(statefulSets.get(workload.statefulSet())))
                .map(StatefulSet::template)
                .toList();
        return new Objects(secret, statefulSets, pods, urls.withSecret(ServersSecret.decode(variables), releases));
    }

    private static Collection<String> objectNames(List<Workload> workloads) {
        var names = new TreeSet<String>();
        for (Workload workload : workloads) {
            names.add("statefulset/" + workload.statefulSet());
            names.add("pod/" + workload.pod());
        }
        return names;
    }

    private static Map<String, JsonNode> ofKind(List<JsonNode> objects, String kind) {
        var byName = new TreeMap<String, JsonNode>();
        objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind))
                .forEach(object -> byName.put(object.at("/metadata/name").asText(), object));
        return byName;
    }

    Optional<Pod> findPod(String name) throws HostException {
        return kubectl.find("pod/" + name).map(Pod::new);
    }

    /** Returns the content of a Secret of the user; empty if it does not exist. */
    Map<String, String> readSecret(String name) throws HostException {
        return kubectl.find("secret/" + name).map(ServersSecret::decode).orElseGet(TreeMap::new);
    }

    /** Edits the site's Secret in one request. If somebody else has changed it meanwhile, the edit is repeated. */
    void update(Consumer<ServersSecret> edit) throws HostException {
        String secretName = layout.serversSecret();
        for (int attempt = 1; ; attempt++) {
            ServersSecret secret = ServersSecret.read(secretName, kubectl.find("secret/" + secretName));
            edit.accept(secret);
            secret.remember(superCluster);
            bootChecks.writeTo(secret, layout);
            ProcessResult result = kubectl.save(secret.toManifest());
            if (result.isSuccess()) {
                return;
            }
            if (attempt == SAVE_ATTEMPTS) {
                throw kubectl.failure("replace", result);
            }
        }
    }

    /**
     * Returns whether the Secret knows the other sites, for the sake of a server. It does not after a merge of topologies,
     * which changes no configuration.
     */
    boolean knowsOtherSites(ServersSecret secret, ServerLocation server) {
        return secret.knownSites().containsAll(superCluster)
                && bootChecks.asksOtherSites(
                        secret, SiteInspection.workloadOf(server).pod());
    }

    /** Hides the values of the servers' variables, which nats-server quotes in some errors. */
    String redact(String output) throws HostException {
        String redacted = UrlVariables.redact(output);
        for (String value : readSecret(layout.variablesSecret()).values()) {
            redacted = value.isBlank() ? redacted : redacted.replace(value.strip(), "***");
        }
        return redacted;
    }
}
