package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gateways to the other clusters of a super-cluster. */
public record GatewaySpec(boolean rejectUnknownCluster, List<Remote> clusters) {

    /** Returns the remotes except the given cluster. nats-server ignores its own entry in the list (2.9 to 2.15). */
    public List<Remote> remotesExcept(String clusterName) {
        return clusters.stream().filter(c -> !c.name().equals(clusterName)).toList();
    }

    /**
     * A remote cluster.
     *
     * @param hosts its gateway addresses, as {@code host:port}
     * @param tls the TLS settings for connecting to it; null to use those of the gateway listener
     */
    public record Remote(
            String name, List<String> hosts, @Nullable TlsBlock tls) {}
}
