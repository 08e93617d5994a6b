package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether messages get into a stream from its origins, and out of a work queue. Finding that out can take seconds, so
 * the snapshots from which plans are made and applied do not have it.
 *
 * @param copies one entry for the mirror, or for each source
 * @param strandedMessages a lower bound of the messages of a work queue that none of its consumers will receive; null
 *     for other streams, and if the queue or one of its consumers could not be read
 * @param lacksReply whether a server with a replica of the stream or of its origin did not reply when they were last read
 */
public record MessageFlow(
        @JsonProperty("copies") @Stored(optional = true) List<OriginProgress> copies,
        @JsonProperty("stranded_messages") @Nullable Long strandedMessages,

        @JsonProperty("lacks_reply") @Stored(optional = true)
        boolean lacksReply) {}
