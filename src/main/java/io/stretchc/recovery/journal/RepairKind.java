package io.stretchc.recovery.journal;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A repair, as the journal names it: a call outside the plan's steps that gets a stuck cluster moving again. */
public enum RepairKind {
    /** Restarts a server that is reachable but does not join the meta group. */
    @JsonProperty("restart_server")
    RESTART_SERVER,
    /** Replaces a stream leader that sends nothing more to a replica. */
    @JsonProperty("replace_stalled_leader")
    REPLACE_STALLED_LEADER,
    /** Triggers an election in a Raft group whose term the meta leader does not record. */
    @JsonProperty("reelect_leader")
    REELECT_LEADER,
    /** Scales a stream that lacks replicas down to its peers, and back. */
    @JsonProperty("rescale_stream")
    RESCALE_STREAM,
    /** Sends the unchanged configuration of a stream whose peers do not know each other. */
    @JsonProperty("resend_stream_config")
    RESEND_STREAM_CONFIG,
    /** Transfers leadership to a new peer, so that a move can drop the old ones. */
    @JsonProperty("transfer_to_new_peer")
    TRANSFER_TO_NEW_PEER,
    /** Scales a consumer without a leader or with too few replicas to one replica, and back. */
    @JsonProperty("rescale_consumer")
    RESCALE_CONSUMER,
    /** Deletes and creates a consumer whose only replica is permanently lost. */
    @JsonProperty("recreate_consumer")
    RECREATE_CONSUMER,
    /** Moves a replica of an interest stream that lacks unconsumed messages to another server. */
    @JsonProperty("replace_incomplete_replica")
    REPLACE_INCOMPLETE_REPLICA,
    /** Cancels a stream move that leads to lost servers or that consumers block, and requests the latter again. */
    @JsonProperty("cancel_move")
    CANCEL_MOVE,
    /** Ends a stream move that consumers block which were created during it. */
    @JsonProperty("finish_move")
    FINISH_MOVE,

    /** Removes a server that rejoined the meta group after its removal. */
    @JsonProperty("repeat_removal")
    REPEAT_REMOVAL,
    /** Requests another quorum rescue after one has expired. */
    @JsonProperty("repeat_rescue")
    REPEAT_RESCUE,
    /** Repeats a leader move that an election has undone. */
    @JsonProperty("repeat_leader_move")
    REPEAT_LEADER_MOVE,
    /** Deletes a consumer that a client had deleted, and that a move of its stream has brought back. */
    @JsonProperty("repeat_consumer_deletion")
    REPEAT_CONSUMER_DELETION
}
