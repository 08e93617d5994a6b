package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.function.LongUnaryOperator;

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

    /** The consumer has a leader, and the new value of each of these settings. */
    @JsonTypeName("consumer_configured")
    record ConsumerConfigured(
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("changes") List<StreamSettingChange> changes)
            implements ConsumerCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return state.consumer(consumer)
                    .filter(found -> found.live() != null
                            && changes.stream().allMatch(change -> change.isAppliedIn(found.json())))
                    .isPresent();
        }

        @Override
        public String describe() {
            return Messages.format(
                    "consumer `%s` of stream `%s` has a leader and the planned settings", consumer, stream.path());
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
