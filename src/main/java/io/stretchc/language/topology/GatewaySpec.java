package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gateways to the other clusters of a super-cluster. */
public record GatewaySpec(boolean rejectUnknownCluster, List<Remote> clusters) {

    /** The clusters other than this one. nats-server ignores its own cluster in the list (2.9 to 2.15). */
    public List<Remote> others(String own) {
        return clusters.stream().filter(c -> !c.name().equals(own)).toList();
    }

    /**
     * Another cluster, with its gateway addresses as {@code host:port}.
     *
     * @param tls how this cluster connects to it; null for the settings of all gateways
     */
    public record Remote(
            String name, List<String> hosts, @Nullable TlsBlock tls) {}
}
