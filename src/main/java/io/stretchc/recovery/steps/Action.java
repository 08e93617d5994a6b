package io.stretchc.recovery.steps;

import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.TakeCensus;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeCopying;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The action of a step. A kind is a record: its components are what plan files contain, and its methods describe it. Code that judges, shows or carries out steps calls these methods, and never asks for the kind of a step. What differs completely between kinds, the effect in the simulator and the calls to a cluster, is a {@link Visitor}.
 */
public sealed interface Action permits ClusterAction, Action.OnServer, StreamAction {
    /** Calls the visitor's method for this kind. */
    @SuppressWarnings("unchecked") // all methods of a visitor return the same type
    default <R> R accept(Visitor<R> visitor) {
        return (R) Visit.accept(Visitor.class, this, visitor);
    }

    /** Returns whether this is true of it. */
    default boolean is(Trait trait) {
        return traits().all().contains(trait);
    }

    /** The title: {@code Remove us_1 from the meta group}. Names are unescaped. */
    default String title() {
        return Said.Words.title(this);
    }

    /** The step as part of a sentence. */
    default String phrase() {
        return "the step `" + title() + "`";
    }

    /** The commands with which a person does it, in the order of the file; empty when no command can do it. */
    default List<NatsCommand> commands() {
        return traits().commands();
    }

    /** The stream that it is about; null when it is about servers or the whole cluster. */
    default @Nullable StreamId stream() {
        return null;
    }

    /** The streams that copy from the stream of this action, if the action changes their leaders. */
    default List<StreamId> copyingStreams() {
        return List.of();
    }

    /** The settings of its stream that it changes, with their old and new values. */
    default List<StreamSettingChange> changes() {
        return List.of();
    }

    /** The site that it is about, if any. */
    default @Nullable SiteName site() {
        return null;
    }

    /** The role of the server that it is about, if any. */
    default @Nullable Role role() {
        return null;
    }

    /** The server that it changes or removes, if it is about one with a name. */
    default @Nullable ServerName server() {
        return null;
    }

    /** The server that runs after the step, but not before. */
    default @Nullable ServerName starts() {
        return is(Trait.STARTS) ? server() : null;
    }

    /** Returns whether it starts a server whose store must be empty. */
    default boolean needsEmptyStore() {
        return false;
    }

    /** The server that no longer runs after the step. */
    default @Nullable ServerName stops() {
        return is(Trait.STOPS) ? server() : null;
    }

    /** The server that is away for some seconds and comes back with its store. */
    default @Nullable ServerName restarts() {
        return is(Trait.RESTARTS) ? server() : null;
    }

    /** The release that it gives to the server that it restarts, if another one. */
    default @Nullable ServerVersion installs() {
        return null;
    }

    /** The server whose tags it changes. */
    default @Nullable ServerName retags() {
        return is(Trait.RETAGS) ? server() : null;
    }

    /** The servers whose stores it copies. */
    default List<ServerName> copies() {
        return List.of();
    }

    /** The peer that leaves the meta group. */
    default @Nullable Peer leavesMetaGroup() {
        return null;
    }

    /** The servers that it waits for as members of the meta group. */
    default List<ServerName> awaitedMembers() {
        return List.of();
    }

    /** The peer that leaves its stream, for which the meta leader chooses another. */
    default @Nullable Peer leavesStream() {
        return null;
    }

    /** The sites that it treats as lost. */
    default List<SiteName> lost() {
        return List.of();
    }

    /** How its end is recognised if it leaves nothing to observe in the cluster. */
    default Evidence evidence() {
        return traits().evidence();
    }

    /** The servers of which one is to lead after it. */
    default List<ServerName> preferred() {
        return List.of();
    }

    /** The backup that its stream is restored from. */
    default @Nullable Backup backup() {
        return null;
    }

    /** The number of replicas that it waits for, including those that it skips. */
    default int awaitedReplicas() {
        return 0;
    }

    /** The number of replicas that it skips, since their servers do not answer and are replaced next. */
    default int away() {
        return 0;
    }

    /** The action regardless of its stream: what holds of one such step holds of the others. */
    default Object likeness() {
        return Visit.likeness(stream(), this, sequence -> sequence);
    }

    /** The phase: steps of the same phase that are about different streams may run at the same time. */
    default Phase phase() {
        return Phase.CLUSTER;
    }

    /** A hint for when it is not done in time: a sentence with a blank before it, or nothing. */
    default String hint() {
        return "";
    }

    private Traits.Known traits() {
        return Traits.Known.BY_KIND.get(getClass());
    }

    /** How the end of a step is recognised that has no condition after it. */
    enum Evidence {
        /** A good reply to its call. Such a kind needs a condition after it all the same, or the law {@code EFFECT} refuses it. */
        REPLY,
        /** The consent of a person, given before. */
        WORD,
        /** Copies that were made, or that a person made or declined. */
        COPIES,
        /** The invariants of the cluster. */
        INVARIANTS
    }

    /** The phases of steps; that of the cluster is for all that are not about streams. */
    enum Phase {
        CLUSTER,
        MOVE,
        RECREATE,
        RESTORE,
        LEAD
    }

    /** The kinds of changes to one server, which are made on its host. */
    sealed interface OnServer extends Action
            permits StartServer, StopServer, RestartServer, UpgradeServer, RetagServer, ConfigureServer {
        @Override
        ServerName server();

        @Override
        default boolean is(Trait trait) {
            return trait == Trait.NEEDS_DRIVER || trait == Trait.CHANGES_MEMBERS || Action.super.is(trait);
        }
    }

    /** A method for each kind of action. */
    interface Visitor<R> {
        R takeCensus(TakeCensus action);

        R attestLost(AttestLost action);

        R copyStores(CopyStores action);

        R startServer(StartServer action);

        R stopServer(StopServer action);

        R restartServer(RestartServer action);

        R upgradeServer(UpgradeServer action);

        R retagServer(RetagServer action);

        R configureServer(ConfigureServer action);

        R awaitMetaLeader(AwaitMetaLeader action);

        R awaitMembers(AwaitMembers action);

        R awaitNaturalQuorum(AwaitNaturalQuorum action);

        R rescueQuorum(RescueQuorum action);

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

        R resumeCopying(ResumeCopying action);

        R verifyCluster(VerifyCluster action);
    }
}
