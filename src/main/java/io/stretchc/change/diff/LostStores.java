package io.stretchc.change.diff;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.stream.Stream;

/** Finds the servers that lose their stores in a change, and that a plan therefore restarts empty and refills. */
final class LostStores {
    private static final int MIN_SERVERS = 3;

    private LostStores() {}

    /** Returns the servers that get another encryption key or another directory. */
    static List<ServerName> findRefilled(MeasuredEffects effects, ClusterModel after, List<ServerChange> changes) {
        Stream<ServerName> moved = changes.stream()
                .filter(change -> isMoved(change, after) && DestructiveChange.STORE_DIR.isMeasured(effects))
                .map(ServerChange::name);
        return Stream.concat(EncryptionChanges.findRefilled(effects, after, changes).stream(), moved)
                .distinct()
                .toList();
    }

    /** Returns whether a server gets another {@code store_dir}, in which a plan can refill it. */
    static boolean isMoved(ServerChange change, ClusterModel after) {
        return DestructiveChange.STORE_DIR.appliesTo(change)
                && change.effect() == ServerChange.Effect.RESTART
                && change.cluster().equals(after.name())
                && hasEnoughPeers(change.name(), after);
    }

    /** Returns whether two other servers of its cluster can have the streams of a server while it restarts empty. */
    static boolean hasEnoughPeers(ServerName server, ClusterModel cluster) {
        return cluster.server(server)
                .filter(model -> cluster.serversOfCluster(model.cluster()).stream()
                                .filter(ServerModel::votes)
                                .count()
                        >= MIN_SERVERS)
                .isPresent();
    }
}
