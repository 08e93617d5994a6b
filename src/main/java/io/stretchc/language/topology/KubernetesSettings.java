package io.stretchc.language.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys of {@code lifecycle} for the kind {@code kubernetes}.
 *
 * @param sites where the pods of each site run
 * @param mirrored set only in the topology of one mirrored site
 */
public record KubernetesSettings(
        Map<SiteName, Target> sites, @Nullable MirroredSites mirrored) {
    public static final KubernetesSettings DEFAULT = new KubernetesSettings(Map.of());

    public KubernetesSettings(Map<SiteName, Target> sites) {
        this(sites, null);
    }

    /**
     * What the driver of one mirrored site needs of the whole topology. The other site keeps the record of its loss.
     *
     * @param name the declared name, after which the Secrets of both sites are named
     * @param otherHosts the hosts of the servers in the other site
     */
    public record MirroredSites(String name, SiteName otherSite, Target otherTarget, List<String> otherHosts) {}

    /**
     * A namespace of a Kubernetes cluster.
     *
     * @param context the context of kubectl; null for the current one
     * @param namespace null for that of the context
     * @param formerName the name of the site when its Secrets were created; null if it has not changed
     */
    public record Target(
            @Nullable String context,
            @Nullable String namespace,
            @Nullable String formerName) {
        public static final Target CURRENT = new Target(null, null);

        public Target(@Nullable String context, @Nullable String namespace) {
            this(context, namespace, null);
        }

        public boolean isSameNamespace(Target other) {
            return Objects.equals(context, other.context) && Objects.equals(namespace, other.namespace);
        }

        /** Returns the command that runs kubectl for this namespace. */
        public List<String> kubectl(List<String> arguments) {
            var command = new ArrayList<>(List.of("kubectl"));
            if (context != null) {
                command.add("--context=" + context);
            }
            if (namespace != null) {
                command.add("--namespace=" + namespace);
            }
            command.addAll(arguments);
            return command;
        }
    }

    public Target targetOf(@Nullable SiteName site) {
        return site == null ? Target.CURRENT : sites.getOrDefault(site, Target.CURRENT);
    }
}
