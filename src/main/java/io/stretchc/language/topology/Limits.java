package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/** The resource limits of a server. Null means the default of nats-server. */
public record Limits(
        @Nullable Bytes maxMemoryStore,
        @Nullable Bytes maxFileStore,
        @Nullable Integer maxConnections,
        @Nullable Bytes maxPayload,
        @Nullable Bytes maxPending) {
    public static final Limits NONE = new Limits(null, null, null, null, null);

    /** Returns these limits, with the unset ones inherited from the enclosing level. */
    public Limits inheritFrom(Limits base) {
        return new Limits(
                ServerSettings.ownOrInherited(maxMemoryStore, base.maxMemoryStore),
                ServerSettings.ownOrInherited(maxFileStore, base.maxFileStore),
                ServerSettings.ownOrInherited(maxConnections, base.maxConnections),
                ServerSettings.ownOrInherited(maxPayload, base.maxPayload),
                ServerSettings.ownOrInherited(maxPending, base.maxPending));
    }

    /** Returns the limit of {@code file} or {@code memory} storage; 0 if none is set. */
    public long storage(String storage) {
        return Bytes.limitOrZero(storage.equals("memory") ? maxMemoryStore : maxFileStore);
    }
}
