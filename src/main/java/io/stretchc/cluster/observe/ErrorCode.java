package io.stretchc.cluster.observe;

/** The {@code err_code} values of the JetStream API that stretchc acts on. */
public enum ErrorCode {
    /**
     * No servers match the placement. Also returned just after an election, until the leader knows the tags and free
     * space of all servers (2.10.27).
     */
    NO_SUITABLE_PEERS(10005),
    /** JetStream is temporarily unavailable, usually because the meta group has no leader. */
    CLUSTER_UNAVAILABLE(10008),
    CONSUMER_NOT_FOUND(10014),
    INSUFFICIENT_RESOURCES(10023),
    NO_MESSAGE_FOUND(10037),
    NOT_ENABLED_FOR_ACCOUNT(10039),
    /** The peer is not a member of the stream's Raft group. */
    PEER_NOT_MEMBER(10040),
    /** The server is not a member of the meta group. */
    SERVER_NOT_MEMBER(10044),
    STREAM_NAME_IN_USE(10058),
    STREAM_NOT_FOUND(10059),
    WRONG_LAST_SEQUENCE(10071),
    REPLICAS_NOT_SUPPORTED(10074),
    /** No server can replace the peer that was removed from a stream. */
    PEER_REMAP_FAILED(10075),
    JETSTREAM_NOT_ENABLED(10076),
    /** The rollup header of a message is invalid, or not allowed. */
    ROLLUP_FAILED(10111),
    /** The meta leader has marked all peers of the stream as offline. */
    ALL_PEERS_OFFLINE(10118),
    STREAM_MOVE_IN_PROGRESS(10124),
    /** Returned when a move is cancelled just after it has ended. */
    STREAM_MOVE_NOT_IN_PROGRESS(10129),
    /** A stream cannot be restored because one of that name exists. */
    RESTORE_NAME_IN_USE(10130),
    /** A consumer cannot be created because one of that name has other settings. */
    CONSUMER_ALREADY_EXISTS(10148),
    /** A consumer cannot be updated because it does not exist. */
    CONSUMER_DOES_NOT_EXIST(10149),
    /** The {@code inactive_threshold} of a consumer is above the one in the {@code consumer_limits} of its stream. */
    INACTIVE_THRESHOLD_EXCEEDS_LIMIT(10153),
    DUPLICATE_IN_PROGRESS(10158),
    LAST_SEQUENCE_IN_PROGRESS(10164),

    /** The servers have the stream but refuse to serve it, for example after a downgrade (2.12.15). */
    STREAM_OFFLINE(10194),
    /** Another change of the meta group's membership is in progress. */
    MEMBERSHIP_CHANGE_IN_PROGRESS(10202),
    /** The stream is still being moved or scaled (2.15). */
    STREAM_RECONFIGURATION_IN_PROGRESS(10226);

    private final int number;

    ErrorCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
