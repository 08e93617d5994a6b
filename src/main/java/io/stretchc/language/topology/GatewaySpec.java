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
     * A remote cluster. Several may have the same name if different clusters list them.
     *
     * @param tls the TLS settings for connections to it; null for those of the gateway listener
     * @param listedBy the clusters whose servers have this entry; empty for all
     * @param urls what the configuration has instead of the URLs that are derived from the hosts; null to derive them
     */
    public record Remote(
            String name,
            List<String> hosts,
            @Nullable TlsBlock tls,
            List<String> listedBy,
            @Nullable Setting urls) {
        /** Creates an entry that all servers have, with derived URLs. */
        public Remote(String name, List<String> hosts, @Nullable TlsBlock tls) {
            this(name, hosts, tls, List.of(), null);
        }

        public boolean isListedBy(String cluster) {
            return listedBy.isEmpty() || listedBy.contains(cluster);
        }

        public boolean hasSameHostsAs(Remote other) {
            return name.equals(other.name) && hosts.equals(other.hosts);
        }

        /** Returns false for an entry that only keeps the gateway from being derived. */
        public boolean hasAddresses() {
            return !hosts.isEmpty() || urls != null;
        }
    }
}
