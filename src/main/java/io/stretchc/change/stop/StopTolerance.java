package io.stretchc.change.stop;

/** An obstacle to stopping servers that the operator accepts. */
public enum StopTolerance {
    /** Streams and consumers with one replica may pause while their server is down. */
    SINGLE_REPLICA_PAUSE,
    /** The servers may run different versions, as they do during an upgrade. */
    MIXED_VERSIONS
}
