package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import java.util.function.LongUnaryOperator;

/** The meta leader lists an offline stream under the subject of parked streams. */
@JsonTypeName("stream_parked")
public record StreamParked(StreamId stream) implements StreamCondition {

    @Override
    public CheckResult evaluate(ClusterSnapshot snapshot) {
        boolean isParked = snapshot.connectedStream(stream.account(), stream.name())
                .filter(ConnectedStream::isParked)
                .isPresent();
        return isParked
                ? CheckResult.of(true)
                : new Evidence(snapshot).ofListings(stream.account()::equals).then(() -> false);
    }

    @Override
    public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
        return evaluate(snapshot).isYes();
    }

    @Override
    public boolean isSimulated() {
        return false;
    }

    @Override
    public String describe() {
        return Messages.format("stream `%s` is parked", stream.path());
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.streamParked(this);
    }

    @Override
    public Object equivalenceKey(LongUnaryOperator rank) {
        return StreamParked.class;
    }
}
