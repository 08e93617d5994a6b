package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ServerState;

/**
 * A server together with its view of the meta group.
 *
 * @param meta the {@code meta_cluster} of its JSZ reply; a missing node if there was none
 * @param isInOperatorMode false also if its configuration was not read
 */
public record ServerReport(ServerState state, JsonNode meta, boolean isInOperatorMode) {
    ServerReport(ServerState state, JsonNode meta) {
        this(state, meta, /* isInOperatorMode= */ false);
    }
}
