package io.stretchc.cluster.served;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.List;

/**
 * Which of stretchc's credentials a server accepts at its client port.
 *
 * @param accepted the names of their accounts
 */
public record Logins(
        @JsonProperty("port") Port port,
        @JsonProperty("accepted") @Stored(optional = true) List<String> accepted) {
    public static final Logins UNKNOWN = new Logins(Port.UNKNOWN, List.of());
    public static final Logins CLOSED = new Logins(Port.CLOSED, List.of());

    /** The state of the client port. */
    public enum Port {
        @JsonProperty("open")
        OPEN,
        /** Nothing answers at the address where the server did before. */
        @JsonProperty("closed")
        CLOSED,
        /** No address is known to lead to this server, as behind a load balancer. */
        @JsonProperty("unknown")
        UNKNOWN
    }
}
