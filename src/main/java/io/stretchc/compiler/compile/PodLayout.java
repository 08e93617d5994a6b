package io.stretchc.compiler.compile;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.SiteName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a pod of the Kubernetes driver finds its configuration. The Helm values and the driver both build on this.
 *
 * <p>Each site has a Secret for each of its clusters, with one file for each pod that is to run a server. The container waits until its file
 * exists. So removing the file fences a server, whatever Helm does, and the driver can reach the store of a pod before
 * its server starts. A file can come with a boot check, which the container must pass first. Every pod also serves its
 * site's record of lost servers, for the boot checks of the other sites.
 *
 * <p>No name depends on the super-cluster, so a release stays as it is when its topology is merged into another.
 *
 * @param cluster the cluster of the servers; for mirrored clusters, the declared name that both share
 * @param site the name of the site in those of its objects
 */
public record PodLayout(String cluster, String site) {
    public static final String CONTAINER = "nats";
    public static final String VOLUME = "stretchc";
    public static final String DIRECTORY = "/etc/stretchc";

    /** The chart mounts an empty directory here, which lasts as long as the pod. */
    static final String RUN_DIRECTORY = "/var/run/nats";

    public static final String PID_FILE = RUN_DIRECTORY + "/nats.pid";

    /** If this file exists when a pod is deleted, its server stops at once instead of in lame duck mode. */
    public static final String PLANNED_STOP_FILE = RUN_DIRECTORY + "/planned-stop";

    /** The key of the Secret with the site's record of lost servers, and the port on which each pod serves it. */
    public static final String LOSS_RECORD = "stretchc-losses";

    public static final int LOSS_RECORD_PORT = 6229;

    /** The boot check of a pod has the name of its file, with this suffix. */
    public static final String BOOT_CHECK_SUFFIX = ".check";

    private static final String START_SCRIPT =
            """
            trap 'exit 0' TERM
            while :; do nc -l -p %1$s -e cat %2$s || sleep 5; done >/dev/null 2>&1 &
            [ -e "$1" ] || echo 'Waiting until stretchc apply starts a server in this pod.'
            may_start() { [ -e "$1" ] && { [ ! -e "$1%3$s" ] || sh "$1%3$s"; }; }
            until may_start "$1" & wait $!; do sleep 1 & wait $!; done
            exec nats-server --config "$1" --pid %4$s
            """.formatted(LOSS_RECORD_PORT, DIRECTORY + "/" + LOSS_RECORD, BOOT_CHECK_SUFFIX, PID_FILE);

    private static final String STOP_SCRIPT = "[ -e " + PLANNED_STOP_FILE + " ] || [ ! -e " + PID_FILE + " ]"
            + " || nats-server --signal ldm=" + PID_FILE;

    private static final String ACCOUNTS_INCLUDE = "include \"../accounts.conf\"";
    private static final Pattern INCLUDE_DIRECTORY = Pattern.compile("(?m)^(\\s*include\\s+\"?)[^\"\\s]*/");

    /** Returns the layout of the pod of a declared server. */
    public static PodLayout of(ResolvedTopology topology, ServerModel server) {
        KubernetesSettings settings = topology.source().lifecycle().kubernetes();
        SiteName site = Objects.requireNonNull(server.declaredSite());
        String cluster = topology.isMirrored() ? topology.name() : server.cluster();
        return of(settings.mirrored() == null ? cluster : settings.mirrored().name(), site, settings.targetOf(site));
    }

    public static PodLayout of(String cluster, SiteName site, KubernetesSettings.Target target) {
        return new PodLayout(cluster, Objects.requireNonNullElse(target.formerName(), site.text()));
    }

    /** Returns the Secret with the configurations, which stretchc owns. */
    public String serversSecret() {
        return Workload.toObjectName(cluster + "-" + site + "-servers");
    }

    /** Returns the Secret with the environment variables of the servers, which the user owns. */
    public String variablesSecret() {
        return Workload.toObjectName(cluster + "-variables");
    }

    /** Returns the Secret with included files, certificates and keys, which the user owns. */
    public String filesSecret() {
        return Workload.toObjectName(cluster + "-files");
    }

    /** Returns whether the command of a container runs the boot check. Earlier versions compiled none. */
    public static boolean runsBootCheck(List<String> command) {
        return command.stream().anyMatch(word -> word.contains("$1" + BOOT_CHECK_SUFFIX));
    }

    public static String fileOf(String pod) {
        return pod + ".conf";
    }

    /** Joins a compiled configuration and its accounts in one file. A Secret has no subdirectories for includes. */
    public static String flatten(String configuration, String accounts) {
        String joined = configuration.replace(ACCOUNTS_INCLUDE, accounts.stripTrailing());
        Matcher includes = INCLUDE_DIRECTORY.matcher(joined);
        return includes.replaceAll("$1");
    }

    /** Returns the fields that replace those of the chart's container. */
    public Map<String, Object> containerFields() {
        return object(
                "command", List.of("sh", "-c", START_SCRIPT),
                "args", arguments(),
                "lifecycle", Map.of("preStop", Map.of("exec", Map.of("command", List.of("sh", "-c", STOP_SCRIPT)))));
    }

    /** Returns the container's item of {@code envFrom}. */
    public Map<String, Object> variablesSource() {
        return Map.of("secretRef", optionalSecret(variablesSecret()));
    }

    /** Returns the arguments of the container, by which the driver recognizes a pod that it can operate. */
    public static List<String> arguments() {
        return List.of("stretchc", DIRECTORY + "/" + fileOf("$(POD_NAME)"));
    }

    public Map<String, Object> volume() {
        List<Object> sources = List.of(
                Map.of("secret", optionalSecret(serversSecret())), Map.of("secret", optionalSecret(filesSecret())));
        return object("name", VOLUME, "projected", Map.of("sources", sources));
    }

    public static Map<String, Object> volumeMount() {
        return object("name", VOLUME, "mountPath", DIRECTORY);
    }

    private static Map<String, Object> optionalSecret(String name) {
        return object("name", name, "optional", true);
    }

    /** Returns a map that keeps the order of its keys and values, which alternate. */
    static Map<String, Object> object(Object... keysAndValues) {
        var object = new LinkedHashMap<String, Object>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            object.put(keysAndValues[i].toString(), keysAndValues[i + 1]);
        }
        return object;
    }
}
