package io.stretchc.render;

import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ServerCondition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamCondition;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Returns the stream settings that a condition requires, with their values. A change of the topology records the
 * placement and the number of replicas that a step replaces as its preconditions; other plans do not record them.
 */
final class PlanOldValues implements Condition.Visitor<Map<String, String>> {
    static final String PLACEMENT = "placement";
    static final String REPLICAS = "replicas";

    private PlanOldValues() {}

    /** Returns the value that a setting must have before the step. */
    static Optional<String> find(Step step, String setting) {
        return step.before().stream()
                .map(condition -> condition.accept(new PlanOldValues()))
                .flatMap(values -> Stream.ofNullable(values.get(setting)))
                .findFirst();
    }

    @Override
    public Map<String, String> unreachable(ServerCondition.Unreachable condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> running(ServerCondition.Running condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> jetStreamEnabled(ServerCondition.JetStreamEnabled condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> restarted(ServerCondition.Restarted condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> reconfigured(ServerCondition.Reconfigured condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> runsVersion(ServerCondition.RunsVersion condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> serverTagged(ServerCondition.ServerTagged condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> jetStreamDisabled(ServerCondition.JetStreamDisabled condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> metaLeaderElected(MetaCondition.MetaLeaderElected condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> noMetaLeaderClaim(MetaCondition.NoMetaLeaderClaim condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> metaSnapshotSaved(MetaCondition.MetaSnapshotSaved condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> noMetaLeaderKnown(MetaCondition.NoMetaLeaderKnown condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> metaMember(MetaCondition.MetaMember condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> metaCurrent(MetaCondition.MetaCurrent condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> naturalQuorum(MetaCondition.NaturalQuorum condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> notMetaMember(MetaCondition.NotMetaMember condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> notMetaPeer(MetaCondition.NotMetaPeer condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> reportedOffline(MetaCondition.ReportedOffline condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> metaLeaderAmong(MetaCondition.MetaLeaderAmong condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> quorumWithout(MetaCondition.QuorumWithout condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> replicaHasSequence(StreamCondition.ReplicaHasSequence condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> streamNeverWritten(StreamCondition.StreamNeverWritten condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> streamTagged(StreamCondition.StreamTagged condition) {
        return Map.of(PLACEMENT, PlanStepChanges.join(condition.tags()));
    }

    @Override
    public Map<String, String> streamScaled(StreamCondition.StreamScaled condition) {
        return Map.of(REPLICAS, String.valueOf(condition.replicas()));
    }

    @Override
    public Map<String, String> streamFullyReplicated(StreamCondition.StreamFullyReplicated condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> streamCurrent(StreamCondition.StreamCurrent condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> streamNotOnServers(StreamCondition.StreamNotOnServers condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> streamLeaderAmong(StreamCondition.StreamLeaderAmong condition) {
        return Map.of();
    }

    @Override
    public Map<String, String> streamWithoutPeer(StreamCondition.StreamWithoutPeer condition) {
        return Map.of();
    }
}
