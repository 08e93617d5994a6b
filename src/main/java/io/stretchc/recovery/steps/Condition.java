package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A condition before or after a step, judged from a snapshot alone. */
public sealed interface Condition permits ServerCondition, MetaCondition, StreamCondition, Condition.OfServers {
    /** Calls the visitor's method for this kind. */
    <R> R accept(Visitor<R> visitor);

    /** Returns whether it holds in this snapshot; what the snapshot does not show does not hold. */
    boolean holds(ClusterSnapshot snapshot);

    /** Returns whether it will not hold, however long one waits, unless somebody changes something. */
    default boolean hopeless(ClusterSnapshot snapshot) {
        return false;
    }

    /** The stream that it is about; null if it is about servers or the meta group. */
    default @Nullable StreamId stream() {
        return null;
    }

    /**
     * The condition regardless of its stream: what holds of one such condition holds of the others.
     *
     * @param ranks gives a sequence the rank that it has among those of its stream
     */
    default Object likeness(LongUnaryOperator ranks) {
        return this;
    }

    /** Returns whether it depends on the state of the stream. */
    default boolean concerns(StreamId other) {
        return other.equals(stream());
    }

    /** The condition as a sentence without a full stop. */
    default String sentence() {
        return Said.Words.sentence(this);
    }

    /** The same about the servers of which it does not hold in this snapshot, if it holds of others. */
    default String open(ClusterSnapshot snapshot) {
        return sentence();
    }

    /** The servers that must not answer. */
    default List<ServerName> silent() {
        return List.of();
    }

    /** The servers that must answer. */
    default List<ServerName> answering() {
        return List.of();
    }

    /** Returns whether it holds only while the meta group has no leader. */
    default boolean forbidsLeader() {
        return false;
    }

    /** Returns whether servers must be asked about their configuration, which takes one more request to each. */
    default boolean needsConfigurations() {
        return false;
    }

    /** Returns whether it is about no server, so that it always holds. */
    default boolean empty() {
        return false;
    }

    /** Returns whether it is about replicas being current, which changes without any step. */
    default boolean isAboutHealth() {
        return false;
    }

    /** Returns whether it prevents messages from being deleted. */
    default boolean protectsMessages() {
        return false;
    }

    /** A condition that holds if it holds of each of some servers. */
    sealed interface OfServers extends Condition
            permits ServerCondition.Silent,
                    ServerCondition.Running,
                    ServerCondition.Answering,
                    MetaCondition.MetaSaved,
                    MetaCondition.MetaCurrent,
                    MetaCondition.KnownDead {
        /** These servers. */
        List<ServerName> servers();

        /** Returns whether it holds of this one. */
        boolean holds(ClusterSnapshot snapshot, ServerName server);

        @Override
        default boolean holds(ClusterSnapshot snapshot) {
            return servers().stream().allMatch(n -> holds(snapshot, n));
        }

        @Override
        default boolean empty() {
            return servers().isEmpty();
        }

        @Override
        default String open(ClusterSnapshot snapshot) {
            List<ServerName> open =
                    servers().stream().filter(n -> !holds(snapshot, n)).toList();
            return Said.Words.of(this, servers -> open);
        }
    }

    /** A method for each kind of condition, so that a new kind does not compile until every visitor handles it. */
    interface Visitor<R> {
        R silent(ServerCondition.Silent condition);

        R running(ServerCondition.Running condition);

        R answering(ServerCondition.Answering condition);

        R restarted(ServerCondition.Restarted condition);

        R reconfigured(ServerCondition.Reconfigured condition);

        R runsRelease(ServerCondition.RunsRelease condition);

        R serverTagged(ServerCondition.ServerTagged condition);

        R switchedOff(ServerCondition.SwitchedOff condition);

        R metaLed(MetaCondition.MetaLed condition);

        R nobodyLeads(MetaCondition.NobodyLeads condition);

        R metaSaved(MetaCondition.MetaSaved condition);

        R noMetaLeader(MetaCondition.NoMetaLeader condition);

        R metaMember(MetaCondition.MetaMember condition);

        R metaCurrent(MetaCondition.MetaCurrent condition);

        R naturalQuorum(MetaCondition.NaturalQuorum condition);

        R notMetaMember(MetaCondition.NotMetaMember condition);

        R notMetaPeer(MetaCondition.NotMetaPeer condition);

        R knownDead(MetaCondition.KnownDead condition);

        R metaLeaderAmong(MetaCondition.MetaLeaderAmong condition);

        R majorityWithout(MetaCondition.MajorityWithout condition);

        R copyHeld(StreamCondition.CopyHeld condition);

        R nothingHeld(StreamCondition.NothingHeld condition);

        R streamTagged(StreamCondition.StreamTagged condition);

        R streamScaled(StreamCondition.StreamScaled condition);

        R streamWhole(StreamCondition.StreamWhole condition);

        R streamCurrent(StreamCondition.StreamCurrent condition);

        R streamOff(StreamCondition.StreamOff condition);

        R streamLed(StreamCondition.StreamLed condition);

        R streamOffPeer(StreamCondition.StreamOffPeer condition);
    }
}
