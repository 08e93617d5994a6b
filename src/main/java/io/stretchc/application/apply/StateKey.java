package io.stretchc.application.apply;

import io.stretchc.application.session.LiveTopology;
import io.stretchc.platform.hash.Sha256;
import java.nio.file.Path;
import java.util.HexFormat;

/** Names files in the state directory. */
final class StateKey {
    private static final int KEY_BYTES = 8;

    private StateKey() {}

    /** Clusters of the same name differ in the directory of their topology, or one of them is a lab. */
    static String ofCluster(LiveTopology topology, Path topologyFile) {
        return of(
                topology.topology().backbone().name(),
                String.valueOf(topologyFile.toAbsolutePath().normalize().getParent()),
                String.valueOf(topology.localCluster().isPresent()));
    }

    static String of(String... identity) {
        return HexFormat.of().formatHex(Sha256.bytes(String.join("\n", identity)), 0, KEY_BYTES);
    }
}
