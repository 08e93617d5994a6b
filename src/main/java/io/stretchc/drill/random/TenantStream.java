package io.stretchc.drill.random;

import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream that a tenant's application creates, and that the topology does not declare.
 *
 * @param baseName the name of the stream or, for a key-value bucket or an object store, of the bucket
 * @param tags the placement tags; empty for no placement
 * @param origin the stream that it mirrors or sources; null for other kinds
 */
public record TenantStream(
        Tenant tenant,
        String baseName,
        Kind kind,
        int replicas,
        List<String> tags,
        boolean inMemory,
        @Nullable String origin) {
    /**
     * An account with applications.
     *
     * @param id the public key of the account
     * @param managed whether stretchc has credentials for it
     */
    public record Tenant(String name, String id, boolean managed) {}

    /** What an application uses a stream for. */
    public enum Kind {
        LIMITS,
        INTEREST,
        WORK_QUEUE,
        KEY_VALUE,
        OBJECT_STORE,
        MIRROR,
        /** Has subjects of its own, and a source. */
        SOURCING;

        /** Returns whether nats-server removes messages once they are acknowledged. */
        public boolean removesAcknowledged() {
            return this == INTEREST || this == WORK_QUEUE;
        }
    }

    public String name() {
        return switch (kind) {
            case KEY_VALUE -> "KV_" + baseName;
            case OBJECT_STORE -> "OBJ_" + baseName;
            case LIMITS, INTEREST, WORK_QUEUE, MIRROR, SOURCING -> baseName;
        };
    }

    public StreamId id() {
        return new StreamId(tenant.id(), name());
    }

    /** Returns {@code TENANT/STREAM}, for reports. */
    public String path() {
        return StreamPath.of(tenant.name(), name());
    }
}
