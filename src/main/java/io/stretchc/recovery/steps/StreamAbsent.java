package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import java.util.function.LongUnaryOperator;

/** The meta group has a leader, and no server reports the stream. */
@JsonTypeName("stream_absent")
public record StreamAbsent(StreamId stream) implements StreamCondition {
    @Override
    public boolean holds(ClusterSnapshot snapshot) {
        return new MetaCondition.MetaLeaderElected().holds(snapshot)
                && snapshot.hasAllStreamReports()
                && stream.in(snapshot).isEmpty();
    }

    @Override
    public boolean holds(ClusterSnapshot snapshot, StreamState state) {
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
