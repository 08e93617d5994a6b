package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;

/**
 * The metadata entry of a stream whose move to another cluster is not known to be persisted. Servers do not report which
 * entries of the meta log are in a Raft snapshot, so only this tells a later plan, on any machine, that it must wait.
 *
 * <p>A step before the move adds it, and one after the wait removes it. That removal need not be persisted:
 * the Raft snapshot before it already has the new peers.
 */
public final class MoveMarker {
    public static final String KEY = "stretchc.unpersisted_move";

    private static final String SETTING = StreamSettings.METADATA + "." + KEY;
    private static final TextNode VALUE = TextNode.valueOf("true");

    private MoveMarker() {}

    /** Returns whether a move on this version gets the marker. On 2.9, streams have no metadata. */
    public static boolean isUsedOn(ServerVersion version) {
        return !ServerFact.REPLAY_KEEPS_NEW_REPLICAS.isTrueFor(version)
                && ServerFact.STREAM_SETTINGS_OF_2_10.isTrueFor(version);
    }

    public static StreamSettingChange addition() {
        return StreamSettingChange.of(SETTING, MissingNode.getInstance(), VALUE);
    }

    public static boolean isIn(String config) {
        return config.contains(KEY) && addition().isAppliedIn(config);
    }

    public static StreamSettingChange removal() {
        return StreamSettingChange.of(SETTING, VALUE, MissingNode.getInstance());
    }
}
