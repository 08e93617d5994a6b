package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.kubernetes.PortForwards;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.Greeting;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.Tunnels;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides how one command reaches the pods of the Kubernetes driver: directly, as from a Job, or else through port
 * forwarding. Addresses other than the topology's, such as those of {@code --server}, are used as they are.
 */
public final class PodAccess implements AutoCloseable {
    private final Map<String, String> environment;
    private final Map<String, ClusterAccess> clusters = new ConcurrentHashMap<>();
    private final Set<Integer> localPorts = ConcurrentHashMap.newKeySet();

    PodAccess(Map<String, String> environment) {
        this.environment = environment;
    }

    Tunnels findTunnels(ResolvedTopology topology, ConnectionSettings settings) throws CredentialsException {
        if (topology.source().lifecycle().kind() != Lifecycle.Kind.KUBERNETES
                || settings.urls().stream().noneMatch(topology.backbone().clientUrls()::contains)) {
            return Tunnels.NONE;
        }
        return clusters.computeIfAbsent(topology.backbone().name(), name -> new ClusterAccess())
                .findTunnels(topology, settings);
    }

    @Override
    public void close() {
        clusters.values().forEach(ClusterAccess::close);
    }

    /** Each of two mirrored clusters is reached in its own way, and does not wait for the other. */
    private final class ClusterAccess {
        private boolean isDirect;
        private @Nullable PortForwards forwards;

        synchronized Tunnels findTunnels(ResolvedTopology topology, ConnectionSettings settings)
                throws CredentialsException {
            if (forwards == null) {
                isDirect = isDirect
                        || Greetings.collect(settings).awaitPrompt().stream().anyMatch(Greeting::hasReachedHost);
                if (isDirect) {
                    return Tunnels.NONE;
                }
                try {
                    forwards = PortForwards.open(topology, environment, localPorts);
                } catch (IOException e) {
                    throw new CredentialsException(
                            "cannot forward ports to the pods: this machine has no free loopback port");
                }
            }
            return new Tunnels(forwards.localPorts());
        }

        synchronized void close() {
            if (forwards != null) {
                forwards.close();
            }
        }
    }
}
