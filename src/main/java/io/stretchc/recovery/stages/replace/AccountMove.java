package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.ServerFact;

/**
 * What distinguishes the replacement of a stream by one in another account. nats-server restores an archive there, under the
 * same name and with the same immutable settings. For anything else, it is a temporary stream that moves: a mirror in the
 * former account fills it, and one in the new account takes it over.
 *
 * @param holdSeconds how long consumers are paused before the stream is parked. A stream that removes acknowledged messages
 *     then stores all those of its duplicate window, and its copy learns their IDs
 */
public record AccountMove(
        @JsonProperty("from_account") String formerAccount,

        @JsonProperty("through_temporary") @Stored(optional = true)
        boolean isThroughTemporary,

        @JsonProperty("hold_seconds") @Stored(optional = true)
        long holdSeconds) {
    /** Returns whether a version can make an archive of a stream with this storage. */
    public static boolean canArchive(String storage, ServerVersion version) {
        return !storage.equals("memory") || ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(version);
    }
}
