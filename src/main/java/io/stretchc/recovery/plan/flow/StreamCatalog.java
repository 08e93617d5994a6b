package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.steps.StreamId;
import java.util.Map;
import java.util.Optional;

/** The streams that a forecast can refer to. */
record StreamCatalog(ClusterSnapshot snapshot, Map<StreamId, StreamSpec> declared, StreamContents.Provider provider) {
    /** A stream that the snapshot lacks is empty if the plan creates it without origins. Others may be in another cluster. */
    StreamContents open(StreamId stream) {
        Optional<ReportedContents> reported = stream.in(snapshot).map(ReportedContents::of);
        StreamSpec spec = declared.get(stream);
        if (reported.isEmpty() && spec != null && spec.config().origins().isEmpty()) {
            return ReportedContents.EMPTY;
        }
        return provider.open(stream, "", reported.orElse(ReportedContents.UNKNOWN));
    }

    StreamContents openOrigin(String account, Source source) {
        var origin = new StreamId(account, source.name());
        return source.apiPrefix().isEmpty()
                ? open(origin)
                : provider.open(origin, source.apiPrefix(), ReportedContents.UNKNOWN);
    }

    /** Returns the durable consumer through which a source reads a stream of the same account. */
    Optional<ConsumerState> findConsumer(String account, Source source) {
        return snapshot.stream(account, source.name())
                .filter(origin -> source.apiPrefix().isEmpty())
                .flatMap(origin -> origin.consumer(source.consumerName()));
    }
}
