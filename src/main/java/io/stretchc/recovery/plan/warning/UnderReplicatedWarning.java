package io.stretchc.recovery.plan.warning;

import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Why a stream lacks replicas when a plan is done. */
public sealed interface UnderReplicatedWarning extends PlanWarning {
    record NoCredentials(StreamId stream) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: there are no credentials for its account. Start its servers, or
                use `stretchc plan --lost` if they are permanently lost.""", stream);
        }
    }

    record NoQuorum(StreamId stream, int livePeers, int groupSize, List<ServerName> deadPeers)
            implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: it has no quorum (%s/%s replicas up), so new replicas could
                discard acknowledged messages. Start %s[| (one is enough)]. If [it is|they are] permanently lost,
                use `stretchc plan --lost`.""", stream, livePeers, groupSize, deadPeers);
        }
    }

    record UnnamedPeer(StreamId stream) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: it has a peer with an unknown name. Remove that peer with
                `stretchc plan --remove-stale-peers`.""", stream);
        }
    }

    record PeerCatchingUp(StreamId stream) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format(
                    "Stream `%s` stays under-replicated: a reachable peer is still receiving its replica.", stream);
        }
    }

    record TooFewCandidates(StreamId stream, int peers, int replicas, List<ServerName> candidates)
            implements UnderReplicatedWarning {
        @Override
        public String text() {
            String available =
                    candidates.isEmpty() ? "no other reachable server" : "only " + Messages.quoteAll(candidates);
            return Messages.format("""
                Stream `%s` stays under-replicated: it has %s/%s replicas, and %s can take another. Start the
                servers of its placement, or change the placement.""", stream, peers, replicas, available);
        }
    }

    record CandidateWithTemporaryTags(StreamId stream, int livePeers, int replicas) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: %s/%s replicas are up. A replica could be assigned to a server
                with temporary tags for other streams, leaving this stream in fewer sites. Create another plan when
                those streams have moved.""", stream, livePeers, replicas);
        }
    }

    record UnreachableCandidates(StreamId stream, int livePeers, int replicas, List<ServerName> candidates)
            implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: %s/%s replicas are up. A new replica could be assigned to %s,
                which [is|are] also unreachable: the meta leader takes up to four minutes to mark a crashed server
                offline. Start [it|them], or retry in four minutes.""", stream, livePeers, replicas, candidates);
        }
    }

    record NoFallbacks(StreamId stream, int livePeers, int replicas, List<String> tags)
            implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: %s/%s replicas are up. No other server has the tags %s, and the
                placement has no fallbacks. Start its servers, or add `fallbacks` to the topology.""", stream, livePeers, replicas, tags);
        }
    }

    record FallbacksUnusable(StreamId stream, int livePeers, int replicas, List<PlacementName> fallbacks)
            implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated: %s/%s replicas are up. The fallbacks %s cannot take a replica
                without spanning fewer sites or reusing a unique tag. Start the unreachable servers.""", stream, livePeers, replicas, fallbacks);
        }
    }

    record PeersUnreachable(StreamId stream, List<ServerName> peers) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format(
                    "Stream `%s` accepts writes, but stays under-replicated until you start %s.", stream, peers);
        }
    }

    record TooFewSurvivors(StreamId stream, int survivingReplicas, int replicas) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays under-replicated (%s/%s), because no fallback placement or surviving site has
                enough servers. Add servers to its placement.""", stream, survivingReplicas, replicas);
        }
    }

    /** A stream keeps the replicas that it has. {@code shortage} has a clause about each server without room. */
    record HaAssetsLimitReached(StreamId stream, String shortage) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` gets no new replicas on servers that would reject them: %s. If it must not wait for them until
                the failback, raise that limit on these servers first, and create a new plan.""", stream, shortage);
        }
    }

    /** A step that a failover cannot do without. {@code problem} names its target and the limit. */
    record StepRejected(String problem) implements UnderReplicatedWarning {
        @Override
        public String text() {
            return Messages.format("""
                The failover cannot be completed within a limit. %s Apply the plan to restore the quorum. If it stops, raise
                the limit, and create a new plan.""", problem);
        }
    }
}
