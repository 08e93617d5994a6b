package io.stretchc.recovery.steps;

/** The purpose of a {@code nats} CLI command in the manual instructions of a step. */
public enum NatsCommand {
    /** Lists the servers. */
    LIST,
    /** Reports the meta group. */
    REPORT,
    /** Lowers the meta quorum. */
    RESCUE,
    /** Removes a peer from the meta group or from a stream. */
    REMOVE,
    /** Updates the configuration of a stream. */
    EDIT,
    /** Shows the configuration and state of a stream. */
    INFO,
    /** Sends a raw request to the JetStream API. */
    REQUEST,
    /** Publishes an event in the system account. */
    PUBLISH,

    /** Deletes a stream or a consumer. */
    DELETE,
    /** Restores a stream from a backup. */
    RESTORE,
    /** Makes the leader of a Raft group step down. */
    STEP_DOWN
}
