package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The gateways of a super-cluster, as far as they are declared.
 *
 * @param clusters the clusters of other topologies, and those of this one whose addresses are not derived
 */
public record GatewaySpec(
        boolean rejectUnknownCluster, @Nullable RouteCredentials credentials, List<Remote> clusters) {
    /** The gateways of a super-cluster whose topology has no {@code gateway}. */
    public static final GatewaySpec DEFAULT = new GatewaySpec(/* rejectUnknownCluster= */ false, null, List.of());

    /**
     * A remote cluster.
     *
     * @param hosts its gateway addresses, as {@code host:port}
     * @param tls the TLS settings for connecting to it; null to use those of the gateway listener
     */
    public record Remote(
            String name, List<String> hosts, @Nullable TlsBlock tls) {}
}
