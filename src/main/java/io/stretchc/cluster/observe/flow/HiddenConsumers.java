package io.stretchc.cluster.observe.flow;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** Asks for the hidden consumers through which mirrors and sources copy a stream, wherever those are. */
public final class HiddenConsumers {
    private HiddenConsumers() {}

    public static boolean exist(ClusterQuery system, ClusterSnapshot snapshot, StreamState stream) throws QueryFault {
        var readings = StreamReadings.read(
                system, Timeouts.DEFAULT, snapshot, List.of(stream), StreamReadings.Detail.REPLICAS_AND_CONSUMERS);
        if (readings.lacksReplyOn(stream)) {
            throw QueryFault.unreachable(
                    Messages.format("a server has not reported the consumers of stream `%s`", stream.name()));
        }
        return readings.hasDirectConsumers(stream);
    }
}
