package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Setting;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Kubernetes objects in which a server runs. A regular server has the name of its pod, and all its generations share
 * that pod. A standby server has a StatefulSet and a headless Service of its own.
 *
 * @param statefulSet for a regular server, also the full name of its Helm release
 */
public record Workload(String statefulSet, int ordinal, boolean isStandby) {
    /** Where the official chart mounts the JetStream volume. */
    public static final String DEFAULT_STORE = "/data";

    /** nats-server waits a second between attempts. CoreDNS remembers for 30 s that a name did not exist. */
    private static final Setting.Block STANDBY_ROUTE_RETRIES =
            Setting.Block.of("cluster", Setting.Block.of("connect_retries", new Setting.Literal("120")));

    /** The official chart probes this port. */
    public static final int DEFAULT_MONITOR_PORT = 8222;

    /** Kubernetes appends a hash to the name of a StatefulSet, and the result must fit into a label. */
    private static final int MAX_STATEFUL_SET_LENGTH = 52;

    private static final Pattern POD_NAME = Pattern.compile("(.+)-(0|[1-9]\\d{0,3})");
    private static final Pattern DNS_LABEL = Pattern.compile("[a-z]([a-z0-9-]*[a-z0-9])?");

    /** Returns the workload of a server. It is meaningful only if {@link #canRun} accepts the server. */
    public static Workload of(ServerName server, Role role) {
        String name = StandbyFactory.withoutGeneration(server.text());
        if (role.votesOnly()) {
            return new Workload(toObjectName(name + "-" + role.title()), 0, /* isStandby= */ true);
        }
        Matcher pod = POD_NAME.matcher(name);
        return pod.matches()
                ? new Workload(pod.group(1), Integer.parseInt(pod.group(2)), /* isStandby= */ false)
                : new Workload(name, 0, /* isStandby= */ false);
    }

    public static Workload of(ServerModel server) {
        return of(server.name(), server.role());
    }

    /** Returns whether Kubernetes accepts the names of a server's objects, and a regular server is named after its pod. */
    public static boolean canRun(ServerModel server) {
        Workload workload = of(server);
        return DNS_LABEL.matcher(workload.statefulSet).matches()
                && workload.statefulSet.length() <= MAX_STATEFUL_SET_LENGTH
                && (workload.isStandby
                        || workload.pod()
                                .equals(StandbyFactory.withoutGeneration(
                                        server.name().text())));
    }

    /**
     * Returns the extra settings that the pod needs. Standby servers learn of each other from the other servers.
     * By default, they try such a route only once, which is before the name of a new pod resolves (2.12.15).
     */
    Setting.Block defaultExtra() {
        return isStandby ? STANDBY_ROUTE_RETRIES : Setting.Block.EMPTY;
    }

    /** Replaces the characters that the name of a Kubernetes object cannot have. */
    public static String toObjectName(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }

    /** Returns a name for a server whose cluster needs a release of its own in its site. */
    public static String suggestPod(ServerModel server) {
        return toObjectName(server.cluster() + "-" + server.declaredSite()) + "-0";
    }

    public String pod() {
        return statefulSet + "-" + ordinal;
    }

    /** Returns the DNS name of the pod. Without a namespace, it resolves only within the pod's own. */
    public String defaultHost(KubernetesSettings.Target target) {
        String local = isStandby ? statefulSet : pod() + "." + statefulSet + "-headless";
        return target.namespace() == null ? local : local + "." + target.namespace() + ".svc";
    }
}
