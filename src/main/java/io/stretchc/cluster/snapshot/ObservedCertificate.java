package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * The expiry of a certificate that stretchc has read itself.
 *
 * @param listener the kind of connection, as a key of {@code tls} in the topology
 */
public record ObservedCertificate(
        @JsonProperty("listener") String listener,
        @JsonProperty("source") Source source,
        @JsonProperty("expires") Instant expiry) {
    /** Which certificate it is. */
    public enum Source {
        /** The one that the server presents in a TLS handshake. */
        @JsonProperty("handshake")
        HANDSHAKE,
        /** The one in a configured file, which the server may not have loaded yet. */
        @JsonProperty("file")
        FILE,
        /** One of the certificate authorities that have signed either. */
        @JsonProperty("authority")
        AUTHORITY
    }
}
