package io.stretchc.recovery.run;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.steps.StreamId;

/** A change that {@code apply} has made to the simulated servers, and that needs an approval. */
sealed interface Effect {
    record PeerRemoved(ServerName server) implements Effect {}

    record StoreEmptied(ServerName server) implements Effect {}

    record QuorumLowered(int quorum) implements Effect {}

    record VersionInstalled(ServerName server, ServerVersion version) implements Effect {}

    /** A survivor is a replica on a server that runs, or that can be started again. */
    record StreamDeleted(StreamId stream, boolean hadSurvivor) implements Effect {}

    /** A survivor is a replica on a server that runs, or that can be started again. */
    record ConsumerDeleted(StreamId stream, String consumer, boolean hadSurvivor, boolean wasCreatedDuringMove)
            implements Effect {}

    /** The placement, the number of replicas and the metadata that records them do not count as settings. */
    record SettingChanged(StreamId stream, String setting) implements Effect {}
}
