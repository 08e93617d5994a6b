package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A condition on one consumer. */
public sealed interface ConsumerCondition extends StreamCondition {
    String consumer();

    @Override
    default boolean isSimulated() {
        return false;
    }

    @Override
    default Object equivalenceKey(LongUnaryOperator rank) {
        return getClass();
    }

    /**
     * The consumer has a leader, and the new value of each of these settings.
     *
     * @param currentReplicas how many of its replicas must be current; null if none must
     */
    @JsonTypeName("consumer_configured")
    record ConsumerConfigured(
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("changes") List<StreamSettingChange> changes,
            @JsonProperty("current_replicas") @Nullable Integer currentReplicas)
            implements ConsumerCondition {
        public ConsumerConfigured(StreamId stream, String consumer, List<StreamSettingChange> changes) {
            this(stream, consumer, changes, null);
        }

        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return state.consumer(consumer)
                    .filter(found -> found.live() != null
                            && changes.stream().allMatch(change -> change.isAppliedIn(found.json())))
                    .filter(found -> currentReplicas == null
                            || found.members().stream().filter(Member::keepsUp).count() >= currentReplicas)
                    .isPresent();
        }

        @Override
        public String describe() {
            String replicas = currentReplicas == null ? "" : ", " + currentReplicas + " current replicas";
            return Messages.format("consumer `%s` of stream `%s` has a leader", consumer, stream.path()) + replicas
                    + " and the planned settings";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.consumerConfigured(this);
        }
    }

    /** The stream has a leader, and no server reports the consumer. */
    @JsonTypeName("consumer_absent")
    record ConsumerAbsent(
            StreamId stream, @JsonProperty("consumer") String consumer) implements ConsumerCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return state.live().leader() != null && state.consumer(consumer).isEmpty();
        }

        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, StreamState state) {
            var evidence = new Evidence(snapshot);
            return evidence.ofRunningServers()
                    .and(evidence.ofListings(stream.account()::equals))
                    .then(() -> isSatisfiedBy(snapshot, state));
        }

        @Override
        public String describe() {
            return Messages.format("stream `%s` has no consumer `%s`", stream.path(), consumer);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.consumerAbsent(this);
        }
    }
}
