package io.stretchc.drill.random;

/**
 * A consumer that a tenant's application creates.
 *
 * @param acknowledgements how many messages the application acknowledges
 */
public record TenantConsumer(TenantStream stream, String name, Kind kind, int acknowledgements) {
    /** The kinds of consumers. All but {@link #PUSH} pull, and all but {@link #EPHEMERAL} are durable. */
    public enum Kind {
        PULL,
        PUSH,
        EPHEMERAL,
        ONE_REPLICA,
        IN_MEMORY
    }

    public boolean isDurable() {
        return kind != Kind.EPHEMERAL;
    }

    /** Returns {@code TENANT/STREAM/CONSUMER}, for reports. */
    public String path() {
        return stream.path() + "/" + name;
    }
}
