package io.stretchc.application.lab;

import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import java.util.List;

/** Chooses the streams for a load on mirrored clusters, where only declared streams have mirrors. */
public final class MirroredLoadStreams {
    private MirroredLoadStreams() {}

    /** Returns the mirrored streams and key-value buckets to which clients publish, in all accounts. */
    public static List<StreamSpec> of(Topology topology) {
        return topology.streams().stream()
                .filter(stream ->
                        stream.isMirrored() && stream.config().origins().isEmpty())
                // A stream with several bucket subjects is an object store, whose messages have a format of their own.
                .filter(stream -> stream.name().bucketSubjects().size() < 2)
                .toList();
    }

    public static List<String> namesIn(Topology topology, String account) {
        return of(topology).stream()
                .filter(stream -> stream.account().text().equals(account))
                .map(stream -> stream.name().text())
                .toList();
    }
}
