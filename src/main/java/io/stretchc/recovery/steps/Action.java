package io.stretchc.recovery.steps;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaSnapshot;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.ReportOffline;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Step} does. Each kind of action is a record whose components are stored in plan files.
 *
 * <p>Most code does not need to know the kind: it asks for {@linkplain #traits() traits}, or calls one of the accessors
 * below, which return null or an empty list for the kinds that they do not apply to. Code that differs for every kind,
 * such as the effect in the simulator or the requests to a cluster, implements {@link Visitor}.
 */
public sealed interface Action permits ClusterAction, HostAction, Action.OnServer, StreamAction {
    /** Calls the visitor's method for this kind of action. */
    <R> R accept(Visitor<R> visitor);

    /** Returns the title, such as {@code Remove us_1 from the meta group}. Names in it are not escaped. */
    String title();

    /** Returns the traits of this action. For some kinds they depend on the components. */
    Set<Trait> traits();

    /**
     * Returns the {@code nats} commands with which the operator performs the action, in the order of {@link
     * ByHand#commands()}. The list is empty if no command can perform it.
     */
    List<NatsCommand> commands();

    /** Returns whether the action has the trait. */
    default boolean is(Trait trait) {
        return traits().contains(trait);
    }

    /** Returns the actions that have the same effect in the simulator. */
    default List<Action> simulatedActions() {
        return List.of(this);
    }

    /** Returns the title in a form that fits into a sentence. */
    default String describe() {
        return "step `" + title() + "`";
    }

    /** Returns advice for a timeout of the step, as sentences with a leading space, or an empty string. */
    default String hint() {
        return "";
    }

    /** Returns what proves that the action is complete if its step has no postcondition. */
    default CompletionEvidence completionEvidence() {
        return CompletionEvidence.REPLY;
    }

    /** Returns the phase. Steps of one phase that concern different streams may run concurrently. */
    default Phase phase() {
        return Phase.CLUSTER;
    }

    /**
     * Returns a value that is equal for two actions if they differ at most in their stream. The simulator uses it to
     * verify only one of many streams that a plan treats identically.
     */
    default Object equivalenceKey() {
        return this;
    }

    /** Returns the action without the bans of a stand-in, which follow the state of the cluster and need no approval. */
    default Action withoutBans() {
        return this;
    }

    /** Returns whether the action only ends the bans of a stand-in. */
    default boolean liftsBan() {
        return false;
    }

    /** Returns the stream that the action concerns, or null if it concerns servers or the entire cluster. */
    default @Nullable StreamId stream() {
        return null;
    }

    /** Returns the account whose own credentials the action needs; empty if those of the system account are enough. */
    default Optional<String> requiredAccount() {
        return is(Trait.WAITS) || is(Trait.USES_SYSTEM_ACCOUNT)
                ? Optional.empty()
                : Optional.ofNullable(stream()).map(StreamId::account);
    }

    /** Returns the number of replicas that the action gives its stream; empty if it keeps their number. */
    default OptionalInt configuredReplicas() {
        return OptionalInt.empty();
    }

    /** Returns the mirrors and sourcing streams whose leaders the action replaces. */
    default List<StreamId> sourcingStreams() {
        return List.of();
    }

    /** Returns the consumers of its stream that a repair gives other replicas for a while, or their own again. */
    default List<String> rescaledConsumers() {
        return List.of();
    }

    /** Returns the replicas that the {@link #rescaledConsumers} get for a while; empty if they only get their own again. */
    default OptionalInt temporaryConsumerReplicas() {
        return OptionalInt.empty();
    }

    /** Returns the stream settings that the action changes, with their old and new values. */
    default List<StreamSettingChange> settingChanges() {
        return List.of();
    }

    /** Returns whether the action fences a mirrored site from which the other one takes over. */
    default boolean fencesForPromotion() {
        return false;
    }

    /** Returns this action if it concerns one consumer. */
    default Optional<ConsumerAction> consumerAction() {
        return Optional.empty();
    }

    /** Returns this action if it concerns one stream or one of its consumers. */
    default Optional<StreamAction> streamAction() {
        return Optional.empty();
    }

    /** Returns the placement tags that the action moves its stream to; empty if it is not a move. */
    default Optional<List<String>> destinationTags() {
        return Optional.empty();
    }

    /** Returns the cluster of a super-cluster to which the action moves a stream, or in which it creates one. */
    default Optional<String> destinationCluster() {
        return Optional.empty();
    }

    /** Returns whether the action only waits for the replicas of its stream to be current. */
    default boolean awaitsReplication() {
        return is(Trait.WAITS) && awaitedReplicas() > 0;
    }

    /** Returns the tags in the new configuration that the action gives a running server; empty if it gives none. */
    default Optional<List<String>> configuredTags() {
        return Optional.empty();
    }

    /** Returns the backup from which the action restores its stream. */
    default @Nullable Backup backup() {
        return null;
    }

    /** Returns the number of replicas of the stream that the action waits for, including the {@link #unavailableReplicas()} ones. */
    default int awaitedReplicas() {
        return 0;
    }

    /** Returns the number of replicas that are not awaited, because they are unreachable and are replaced next. */
    default int unavailableReplicas() {
        return 0;
    }

    /** Returns the peer that the action removes from its stream. The meta leader chooses the replacement. */
    default @Nullable Peer removedStreamPeer() {
        return null;
    }

    /** Returns the site that the action concerns. */
    default @Nullable SiteName site() {
        return null;
    }

    /** Returns the sites that the action treats as lost. */
    default List<SiteName> lostSites() {
        return List.of();
    }

    /** Returns the server that the action changes or removes, if it is known by name. */
    default @Nullable ServerName server() {
        return null;
    }

    /** Returns the role of {@link #server()}, for the kinds that record it. */
    default @Nullable Role role() {
        return null;
    }

    /** Returns the Raft groups in which the server may not campaign afterwards; empty if the action does not set them. */
    default Optional<List<String>> campaignBan() {
        return Optional.empty();
    }

    /** Returns the server that the action starts. */
    default @Nullable ServerName startedServer() {
        return is(Trait.STARTS_SERVER) ? server() : null;
    }

    /** Returns whether the action starts a server whose store must be empty. */
    default boolean needsEmptyStore() {
        return false;
    }

    /** Returns whether a running server stops, and starts again with an empty store. */
    default boolean restartsEmpty() {
        return is(Trait.RESTARTS_SERVER) && is(Trait.EMPTIES_STORE);
    }

    /** Returns whether the action leaves an interest stream with limits retention. */
    default boolean suspendsRetention() {
        return settingChanges().contains(StreamEdit.toLimitsRetention());
    }

    /** Returns the server that the action stops permanently. */
    default @Nullable ServerName stoppedServer() {
        return is(Trait.STOPS_SERVER) ? server() : null;
    }

    /** Returns the server that the action restarts with its store. */
    default @Nullable ServerName restartedServer() {
        return is(Trait.RESTARTS_SERVER) ? server() : null;
    }

    /** Returns all servers that are down at the same time as the {@link #restartedServer}, and that one. */
    default List<ServerName> restartedServers() {
        return Stream.ofNullable(restartedServer()).toList();
    }

    /** Returns the servers whose host the action reboots. */
    default List<ServerLocation> rebootedServers() {
        return List.of();
    }

    /** Returns whether the action rolls a server back. */
    default boolean installsOlderVersion() {
        return false;
    }

    /** Returns the nats-server version that the restarted server runs afterwards, if the action changes it. */
    default @Nullable ServerVersion installs() {
        return null;
    }

    /** Returns the version of nats-server that the action replaces. */
    default Optional<ServerVersion> replacedVersion() {
        return Optional.empty();
    }

    /** Returns the server whose tags the action sets. */
    default @Nullable ServerName retaggedServer() {
        return is(Trait.RETAGS_SERVER) ? server() : null;
    }

    /** Returns the servers whose stores the action copies. */
    default List<ServerName> serversToCopy() {
        return List.of();
    }

    /** Returns the members of the meta group that a verification allows to be down, although they are not lost. */
    default List<ServerName> unreachableMembers() {
        return List.of();
    }

    /** Returns the servers that the action installs on their hosts. */
    default List<ServerLocation> preparedServers() {
        return List.of();
    }

    /** Returns the version of nats-server with which the {@link #preparedServers} are installed. */
    default Optional<ServerVersion> preparedVersion() {
        return Optional.empty();
    }

    /** Returns the store backup or old store that the action deletes. */
    default Optional<KeptStore> prunedStore() {
        return Optional.empty();
    }

    /** Returns the servers that the action stops and masks. */
    default List<ServerLocation> fencedServers() {
        return List.of();
    }

    /** Returns whether the action only works on hosts, so that no snapshot can show whether it was performed. */
    default boolean changesOnlyHosts() {
        return completionEvidence() == CompletionEvidence.STORE_COPIES
                || completionEvidence() == CompletionEvidence.DRIVER_CHECK;
    }

    /** Returns the peer that the action removes from the meta group. */
    default @Nullable Peer removedMetaPeer() {
        return null;
    }

    /** Returns the servers that must become current members of the meta group before the action ends. */
    default List<ServerName> awaitedMembers() {
        return List.of();
    }

    /** Returns the servers one of which is to be the leader after the action. */
    default List<ServerName> preferredLeaders() {
        return List.of();
    }

    /** What proves that a step without postconditions is complete. */
    enum CompletionEvidence {
        /**
         * The default for ordinary actions. Their postconditions decide; the simulator's rule {@code EFFECT} rejects
         * such a step without any, because a reply alone proves nothing.
         */
        REPLY,
        /** The operator's confirmation, given before the run. */
        OPERATOR_CONFIRMATION,
        /** Copies of the stores, which the driver or the operator made, or which the operator declined. */
        STORE_COPIES,
        /** The success of the driver, which has checked the result on the hosts. */
        DRIVER_CHECK,
        /** A successful check of the cluster's invariants. */
        INVARIANTS
    }

    /** A group of steps that may run concurrently for different streams. */
    enum Phase {
        /** Steps that do not concern a stream. */
        CLUSTER,
        /** Steps that delete a stream or some of its subjects, and so free them for others. */
        DELETE,
        /** Steps that need no order among streams. They run in the group of the step before them. */
        ANY,
        /** Steps that create, edit, move or await a stream. */
        MOVE,
        /** Steps that replace a stream with an empty one. */
        RECREATE,
        /** Steps that replace a stream with its backup. */
        RESTORE,
        /** Steps that transfer the leadership of a stream. They come last. */
        TRANSFER_LEADER
    }

    /** An action on one server. It is performed on the server's host, so no {@code nats} command can do it. */
    sealed interface OnServer extends Action
            permits StartServer, StopServer, RestartServer, UpgradeServer, RetagServer, ConfigureServer, RebootHost {
        @Override
        ServerName server();

        @Override
        default List<NatsCommand> commands() {
            return List.of();
        }
    }

    /** One method for each kind of action, so that a new kind does not compile until every visitor handles it. */
    interface Visitor<R> {
        R preflightCheck(PreflightCheck action);

        R attestLost(AttestLost action);

        R copyStores(CopyStores action);

        R prepareServers(PrepareServers action);

        R fenceServers(FenceServers action);

        R pruneStore(HostAction.PruneStore action);

        R startServer(StartServer action);

        R stopServer(StopServer action);

        R restartServer(RestartServer action);

        R rebootHost(RebootHost action);

        R upgradeServer(UpgradeServer action);

        R retagServer(RetagServer action);

        R configureServer(ConfigureServer action);

        R awaitMetaLeader(AwaitMetaLeader action);

        R awaitMembers(AwaitMembers action);

        R awaitMetaSnapshot(AwaitMetaSnapshot action);

        R awaitNaturalQuorum(AwaitNaturalQuorum action);

        R rescueQuorum(RescueQuorum action);

        R reportOffline(ReportOffline action);

        R removePeer(RemovePeer action);

        R removePeerId(RemovePeerId action);

        R moveMetaLeader(MoveMetaLeader action);

        R moveStream(MoveStream action);

        R scaleStream(ScaleStream action);

        R createStream(CreateStream action);

        R editStream(EditStream action);

        R awaitStream(AwaitStream action);

        R recreateStream(RecreateStream action);

        R restoreStream(RestoreStream action);

        R moveStreamLeader(MoveStreamLeader action);

        R removeStreamPeer(RemoveStreamPeer action);

        R moveReplica(MoveReplica action);

        R moveConsumerLeaders(MoveConsumerLeaders action);

        R resumeSourcing(ResumeSourcing action);

        R deleteStream(DeleteStream action);

        R parkStream(ParkStream action);

        R createConsumer(ConsumerAction.CreateConsumer action);

        R editConsumer(ConsumerAction.EditConsumer action);

        R recreateConsumer(ConsumerAction.RecreateConsumer action);

        R deleteConsumer(ConsumerAction.DeleteConsumer action);

        R resetConsumer(ConsumerAction.ResetConsumer action);

        R verifyCluster(VerifyCluster action);

        /** A visitor that only handles the steps of plans never meets such an action. */
        default R repair(RepairAction action) {
            throw new IllegalArgumentException("no plan has the step " + action.title());
        }
    }
}
