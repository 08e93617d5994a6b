package io.stretchc.application.drill;

import io.stretchc.drill.random.TopologyChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a drill that differs between scenarios: the disruption and its plans. {@link DrillSession#run} calls the
 * methods in this order: {@link #prepare}, {@link #createStreams}, {@link #run}, {@link #verifyAfterLoad}.
 */
interface DrillScript {
    /** Describes the drill for its title, such as {@code permanent loss of site us}. */
    String subtitle(DrillTarget target);

    /** Returns the change of the topology that {@link #prepare} makes by default; null for none. */
    default @Nullable TopologyChange initialChange() {
        return null;
    }

    /** Runs before the lab starts. */
    default void prepare(DrillSession session) throws DrillException {
        TopologyChange change = initialChange();
        if (change != null) {
            session.changeTopology(change);
        }
    }

    /** Returns further options for {@code lab up}. */
    default List<String> labOptions(DrillRequest request) {
        return List.of();
    }

    /** Returns false if the script has its own clients and checks. Only {@link #run} is then called in the lab. */
    default boolean usesLoad() {
        return true;
    }

    /** Returns whether applications that delete and overwrite their data run beside the load. */
    default boolean checksContents() {
        return true;
    }

    /** Creates the streams that the script needs, and returns the names of those that the load publishes to. */
    default List<String> createStreams(DrillStreams streams) throws DrillException {
        return streams.createDefaults();
    }

    /** Returns the value of {@code lab load --streams}: the streams that the load creates itself. */
    default String loadStreamKinds() {
        return "r3,kv,wq";
    }

    /** Runs while the load publishes, once every stream has acknowledged a message. */
    void run(DrillSession session) throws DrillException;

    /** Makes the checks that need a cluster without traffic. */
    default void verifyAfterLoad(DrillSession session) throws DrillException {}
}
