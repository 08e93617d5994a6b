package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import java.util.function.LongUnaryOperator;

/** The meta group has a leader, which does not list the stream, and no server reports it. */
@JsonTypeName("stream_absent")
public record StreamAbsent(StreamId stream) implements StreamCondition {
    @Override
    public CheckResult evaluate(ClusterSnapshot snapshot) {
        var evidence = new Evidence(snapshot);
        return CheckResult.of(stream.in(snapshot).isEmpty())
                .and(new MetaCondition.MetaLeaderElected().evaluate(snapshot))
                .and(evidence.ofRunningServers())
                .and(evidence.ofListings(stream.account()::equals));
    }

    @Override
    public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
        return false;
    }

    @Override
    public String describe() {
        return Messages.format("stream `%s` does not exist", stream.path());
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.streamAbsent(this);
    }

    @Override
    public Object equivalenceKey(LongUnaryOperator rank) {
        return StreamAbsent.class;
    }
}
