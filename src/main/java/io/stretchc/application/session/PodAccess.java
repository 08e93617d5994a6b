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
import org.jspecify.annotations.Nullable;

/**
 * Decides how one command reaches the pods of the Kubernetes driver: directly, as from a Job, or else through port
 * forwarding. Addresses other than the topology's, such as those of {@code --server}, are used as they are.
 */
public final class PodAccess implements AutoCloseable {
    private final Map<String, String> environment;
    private boolean isDirect;
    private @Nullable PortForwards forwards;

    PodAccess(Map<String, String> environment) {
        this.environment = environment;
    }

    synchronized Tunnels findTunnels(ResolvedTopology topology, ConnectionSettings settings)
            throws CredentialsException {
        if (isDirect
                || topology.source().lifecycle().kind() != Lifecycle.Kind.KUBERNETES
                || settings.urls().stream().noneMatch(topology.backbone().clientUrls()::contains)) {
            return Tunnels.NONE;
        }
        if (forwards == null) {
            isDirect = Greetings.collect(settings).awaitPrompt().stream().anyMatch(Greeting::hasReachedHost);
            if (isDirect) {
                return Tunnels.NONE;
            }
            try {
                forwards = PortForwards.open(topology, environment);
            } catch (IOException e) {
                throw new CredentialsException(
                        "cannot forward ports to the pods: this machine has no free loopback port");
            }
        }
        return new Tunnels(forwards.localPorts());
    }

    @Override
    public synchronized void close() {
        if (forwards != null) {
            forwards.close();
        }
    }
}
