package io.stretchc.application.drill;

import io.stretchc.drill.random.TopologyChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a drill between the start and the end of its load: the fault, the plans, the way back. Before it, the lab is up, the load runs and every stream has taken messages; after it, the invariants are checked and the ledger is audited.
 */
interface DrillScript {
    /** A few words that follow the scenario's name in titles, such as {@code without us}. */
    String subtitle(DrillTarget target);

    /** The change of the topology with which the lab starts; null for none. */
    default @Nullable TopologyChange initialChange() {
        return null;
    }

    /** Changes the topology before the lab starts, if the drill needs that. */
    default void prepare(DrillSession session) throws DrillException {
        if (initialChange() != null) {
            session.changeTopology(initialChange());
        }
    }

    /** Creates the streams that the drill needs besides those of the load; returns the names of those to load. */
    default List<String> createStreams(DrillStreams streams) throws DrillException {
        return streams.create(false);
    }

    /** The streams that the load makes by itself, as {@code lab load --streams} names them. */
    default String loadStreamKinds() {
        return "r3,kv,wq";
    }

    void run(DrillSession session) throws DrillException;

    /** Checks what only shows when nothing is sent any more. */
    default void verifyAfterLoad(DrillSession session) throws DrillException {}
}
