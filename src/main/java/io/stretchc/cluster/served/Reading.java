package io.stretchc.cluster.served;

import io.stretchc.cluster.snapshot.StreamConfig;
import java.time.Instant;
import java.util.Map;

/**
 * What a server serves, with what a comparison needs of its present state but not of the earlier one.
 *
 * @param time the server's clock when it replied
 * @param apiRequests how many requests of the JetStream API its process has handled
 * @param configs the configuration of each stream
 */
public record Reading(Served served, Instant time, long apiRequests, Map<AssetId, StreamConfig> configs) {}
