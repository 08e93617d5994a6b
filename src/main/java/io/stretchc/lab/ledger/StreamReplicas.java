package io.stretchc.lab.ledger;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What could be read from the replicas of a stream.
 *
 * @param leader the leader's replica, from which clients read; null if it could not be read, so that nothing can be
 *     concluded
 * @param followers the replicas of the followers
 * @param unread the reason for each replica that could not be read, by server
 * @param ackFloors the current ack floors, by consumer
 */
public record StreamReplicas(
        String stream,
        @Nullable ReplicaContent leader,
        List<ReplicaContent> followers,
        SortedMap<String, String> unread,
        SortedMap<String, Long> ackFloors) {}
