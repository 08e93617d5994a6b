package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.probe.RaftGroupProbe.Undercount;
import io.stretchc.cluster.observe.probe.ServedProbe;
import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.Reading;
import io.stretchc.cluster.served.Removals;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The engine's access to the live cluster. Implementations must be thread-safe. */
public interface Cluster {
    /** Takes a snapshot. A server that does not respond within about a second is left out of it. */
    ClusterSnapshot look() throws QueryFault;

    /** Takes a snapshot as {@code plan} does, with the streams and consumers that only the meta leader knows. */
    default ClusterSnapshot lookWithListings() throws QueryFault {
        return look();
    }

    /** Returns the connection to the system account. */
    ClusterQuery system() throws QueryFault;

    /**
     * Restores a missing stream from its backup, which was verified before the first step.
     *
     * @param sending is notified when the cluster is ready for the content, before any of it is sent
     */
    default Call.Reply restore(RestoreStream action, Sending sending) throws QueryFault {
        throw new UnsupportedOperationException(action.stream().toString());
    }

    /**
     * Returns the call that creates the consumers missing from a restored stream's archive; empty if none is missing.
     */
    default Optional<Call> restoreConsumers(StreamId stream) {
        return Optional.empty();
    }

    /** Is notified before the content of a backup is sent, so that the journal can record it. */
    interface Sending {
        void begins() throws RecorderFault;
    }

    /** Asks the meta leader for the streams that have no replica on any reachable server. */
    default LostStreams findLostStreams() throws QueryFault {
        return new LostStreams(List.of(), List.of());
    }

    /**
     * The streams that have no replica on any reachable server.
     *
     * @param unlistedAccounts one sentence for each account whose streams could not be listed, with the reason
     */
    record LostStreams(List<StreamState> streams, List<String> unlistedAccounts) {}

    /**
     * Returns access to the messages that streams hold now. If it is empty, the engine does not check before a step
     * which messages that step skips or repeats.
     */
    default Optional<StreamContents.Provider> streamContents() throws QueryFault {
        return Optional.empty();
    }

    /** Returns how many committed changes a server has yet to apply to its view of the meta group; 0 if unknown. */
    default long metaBacklog(ServerState server) throws QueryFault {
        return 0;
    }

    /** Returns the snapshot with its {@linkplain EnlargedGroup enlarged Raft groups}, which polling leaves out. */
    default ClusterSnapshot withEnlargedGroups(ClusterSnapshot snapshot) throws QueryFault {
        return snapshot;
    }

    /** Returns the snapshot with the replicas that have stopped after a write error, which polling leaves out. */
    default ClusterSnapshot withStoppedReplicas(ClusterSnapshot snapshot) throws QueryFault {
        return snapshot;
    }

    /**
     * Returns a stream of the snapshot with the {@linkplain GapComparison comparison of its gaps}, which polling leaves out.
     * The stream is unchanged if it needs none or allows none, and empty while the comparison is under way.
     *
     * @throws QueryFault from a failed attempt on, until one of the further attempts has a result
     */
    default Optional<StreamState> compareGaps(ClusterSnapshot snapshot, StreamState stream) throws QueryFault {
        return Optional.of(stream);
    }

    /** Returns those of the groups that have a member which counts too few peers. */
    default Undercount countPeers(List<ReplicaGroup> groups, ClusterSnapshot snapshot) throws QueryFault {
        return new Undercount(List.of(), List.of());
    }

    /** Returns the deletions of consumers that were heard during this run, unless a client has created them again. */
    default List<ConsumerDeletion> consumerDeletions() {
        return List.of();
    }

    /** Returns the accounts in which the watch of those deletions has failed to connect during this run. */
    default Set<String> accountsWithUnheardDeletions() {
        return Set.of();
    }

    /** Reads what a running server serves. */
    default Reading readServed(ServerState server) throws QueryFault {
        return new ServedProbe(system(), Timeouts.DEFAULT).read(server, tryLogins(server.name()));
    }

    /** Logs in at the client port of one server, with all credentials of this run. */
    default Logins tryLogins(ServerName server) throws QueryFault {
        return Logins.UNKNOWN;
    }

    /** Begins to watch what clients remove, in a way that outlasts a restart of this server. */
    default void watchRemovals(ServerName changing) throws QueryFault {}

    /** Returns what clients have removed since the first {@link #watchRemovals}. */
    default Removals removals() {
        return Removals.UNKNOWN;
    }

    /** Describes another run of {@code apply} that holds the cluster lock; empty if there is none. */
    default Optional<String> otherRun() throws QueryFault {
        return Optional.empty();
    }

    /**
     * Returns a connection that goes on working if this server stalls; empty if no other server can be reached.
     *
     * @param account its name; empty for the system account
     */
    default Optional<Lease> connectApartFrom(ServerState server, String account) throws QueryFault {
        Optional<ClusterQuery> shared = account.isEmpty() ? Optional.of(system()) : account(account);
        return shared.filter(query -> !query.serverId().equals(server.live().id()))
                .map(query -> new Lease(query, () -> {}));
    }

    /** A connection that the caller may use until it closes this. */
    record Lease(ClusterQuery query, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    /** Returns the connection to an account; empty if there are no credentials for it. */
    Optional<ClusterQuery> account(String name) throws QueryFault;
}
