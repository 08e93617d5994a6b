package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A precondition or postcondition of a {@link Step}. It is evaluated on a snapshot alone. */
public sealed interface Condition
        permits ServerCondition, MetaCondition, StandInCondition, StreamCondition, Condition.OfServers {
    /** Calls the visitor's method for this kind of condition. */
    <R> R accept(Visitor<R> visitor);

    /** Evaluates the condition. The result is unknown if a reply is missing that could change it. */
    CheckResult evaluate(ClusterSnapshot snapshot);

    /**
     * Returns whether the snapshot shows that the condition holds. False does not show the opposite: before acting on a
     * violation, ask {@link #isViolated}.
     */
    default boolean holds(ClusterSnapshot snapshot) {
        return evaluate(snapshot).isYes();
    }

    /** Returns whether the snapshot shows that the condition does not hold. */
    default boolean isViolated(ClusterSnapshot snapshot) {
        return evaluate(snapshot).isNo();
    }

    /** Describes the condition as a sentence without a full stop. */
    String describe();

    /** Like {@link #describe()}, but names only the servers for which the condition does not hold in the snapshot. */
    default String describeUnmet(ClusterSnapshot snapshot) {
        return describe();
    }

    /** Like {@link #describeUnmet}, and adds the reason if the result is unknown. */
    default String explainUnmet(ClusterSnapshot snapshot) {
        return describeUnmet(snapshot)
                + evaluate(snapshot)
                        .unknownReason()
                        .map(reason -> " (unknown: " + reason + ")")
                        .orElse("");
    }

    /** Describes what the condition assumes for lack of an answer, in sentences for the warnings of its plan. */
    default Optional<String> describeAssumption() {
        return Optional.empty();
    }

    /** Returns what a step must await of this postcondition, if it begins in the state of the snapshot. */
    default Condition startingAt(ClusterSnapshot snapshot) {
        return this;
    }

    /** Returns what a step must await of this precondition, if it begins in the state of the snapshot. */
    default Condition asPreconditionAt(ClusterSnapshot snapshot) {
        return this;
    }

    /** Returns the part of this postcondition with which its step ends if the rest does not follow in time. */
    default Optional<Condition> essentialPart() {
        return Optional.empty();
    }

    /** Returns whether waiting is pointless, because the condition cannot become true without an intervention. */
    default boolean isUnsatisfiable(ClusterSnapshot snapshot) {
        return false;
    }

    /** Returns the stream that the condition is about, or null if it is about servers or the meta group. */
    default @Nullable StreamId stream() {
        return null;
    }

    /** Returns whether the state of the given stream affects the condition. */
    default boolean concerns(StreamId other) {
        return other.equals(stream());
    }

    /**
     * Returns a value that is equal for two conditions if they differ at most in their stream and in sequences of equal
     * rank. The simulator uses it to verify only one of many streams that a plan treats identically.
     *
     * @param rank maps a sequence to its rank among the last sequences of the stream's replicas
     */
    default Object equivalenceKey(LongUnaryOperator rank) {
        return this;
    }

    /** Returns the servers whose replicas a stream must give up for the condition to hold. */
    default List<ServerName> serversToLeave(StreamState state) {
        return List.of();
    }

    /** Returns the servers that must be unreachable. */
    default List<ServerName> unreachableServers() {
        return List.of();
    }

    /** Returns the servers that must be reachable with JetStream enabled. */
    default List<ServerName> reachableServers() {
        return List.of();
    }

    /** Returns the servers of which one must be the meta leader; empty if any may be. */
    default List<ServerName> acceptedMetaLeaders() {
        return List.of();
    }

    /** Returns whether the condition cannot hold while a server claims to be the meta leader. */
    default boolean excludesMetaLeader() {
        return false;
    }

    /** Returns whether the snapshot must include server configurations, which costs one more request to each server. */
    default boolean needsConfigurations() {
        return false;
    }

    /** Returns whether the condition is about an empty list of servers, and so requires nothing. */
    default boolean isEmpty() {
        return false;
    }

    /** Returns whether the condition is about replicas being current, which can change without any step. */
    default boolean isAboutHealth() {
        return false;
    }

    /** Returns whether the simulator models what the condition is about. */
    default boolean isSimulated() {
        return true;
    }

    /** Returns whether the condition prevents a step from deleting messages. */
    default boolean protectsMessages() {
        return false;
    }

    /** A condition that must hold for each server of a list. */
    sealed interface OfServers extends Condition
            permits ServerCondition.Unreachable,
                    ServerCondition.Running,
                    ServerCondition.JetStreamEnabled,
                    MetaCondition.MetaSnapshotSaved,
                    MetaCondition.MetaCurrent,
                    MetaCondition.ReportedOffline {
        List<ServerName> servers();

        /** Evaluates the condition for one server. */
        CheckResult evaluate(ClusterSnapshot snapshot, ServerName server);

        @Override
        default CheckResult evaluate(ClusterSnapshot snapshot) {
            return servers().stream()
                    .map(server -> evaluate(snapshot, server))
                    .reduce(CheckResult.YES, CheckResult::and);
        }

        default boolean holds(ClusterSnapshot snapshot, ServerName server) {
            return evaluate(snapshot, server).isYes();
        }

        /** Describes the condition for some of its servers, as a sentence without a full stop. */
        String describeFor(List<ServerName> subset);

        @Override
        default String describe() {
            return describeFor(servers());
        }

        @Override
        default String describeUnmet(ClusterSnapshot snapshot) {
            return describeFor(servers().stream()
                    .filter(server -> !holds(snapshot, server))
                    .toList());
        }

        @Override
        default boolean isEmpty() {
            return servers().isEmpty();
        }
    }

    /** One method for each kind of condition, so that a new kind does not compile until every visitor handles it. */
    interface Visitor<R> {
        R unreachable(ServerCondition.Unreachable condition);

        R running(ServerCondition.Running condition);

        R jetStreamEnabled(ServerCondition.JetStreamEnabled condition);

        R restarted(ServerCondition.Restarted condition);

        R reconfigured(ServerCondition.Reconfigured condition);

        R runsVersion(ServerCondition.RunsVersion condition);

        R serverTagged(ServerCondition.ServerTagged condition);

        R jetStreamDisabled(ServerCondition.JetStreamDisabled condition);

        R metaLeaderElected(MetaCondition.MetaLeaderElected condition);

        R noMetaLeaderClaim(MetaCondition.NoMetaLeaderClaim condition);

        R metaSnapshotSaved(MetaCondition.MetaSnapshotSaved condition);

        R noMetaLeaderKnown(MetaCondition.NoMetaLeaderKnown condition);

        R metaMember(MetaCondition.MetaMember condition);

        R metaCurrent(MetaCondition.MetaCurrent condition);

        R naturalQuorum(MetaCondition.NaturalQuorum condition);

        R notMetaMember(MetaCondition.NotMetaMember condition);

        R notMetaPeer(MetaCondition.NotMetaPeer condition);

        R reportedOffline(MetaCondition.ReportedOffline condition);

        R metaLeaderAmong(MetaCondition.MetaLeaderAmong condition);

        R quorumWithout(MetaCondition.QuorumWithout condition);

        R youngGroupsProtected(StandInCondition.YoungGroupsProtected condition);

        R bannedGroupsLed(StandInCondition.BannedGroupsLed condition);

        R mayCampaign(StandInCondition.MayCampaign condition);

        R replicaHasSequence(StreamCondition.ReplicaHasSequence condition);

        R streamNeverWritten(StreamCondition.StreamNeverWritten condition);

        R streamTagged(StreamCondition.StreamTagged condition);

        R streamScaled(StreamCondition.StreamScaled condition);

        R streamFullyReplicated(StreamCondition.StreamFullyReplicated condition);

        R streamCurrent(StreamCondition.StreamCurrent condition);

        R streamNotOnServers(StreamCondition.StreamNotOnServers condition);

        R newPeersFilled(StreamCondition.NewPeersFilled condition);

        R replicasLeaving(StreamCondition.ReplicasLeaving condition);

        R consumerLeadersAmong(StreamCondition.ConsumerLeadersAmong condition);

        R streamLeaderAmong(StreamCondition.StreamLeaderAmong condition);

        R streamWithoutPeer(StreamCondition.StreamWithoutPeer condition);

        R streamAbsent(StreamAbsent condition);

        R streamParked(StreamParked condition);

        R consumerConfigured(ConsumerCondition.ConsumerConfigured condition);

        R consumerAbsent(ConsumerCondition.ConsumerAbsent condition);
    }
}
