package io.stretchc.cluster.observe.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.monitoring.StreamDetailParser;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Origin;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads both ends of a mirror or source in each round of the {@link FlowProbe}. */
final class CopyWatch implements FlowProbe.Watch {
    private final StreamState stream;
    private final CopyLink link;
    private final @Nullable MessageReader reader;
    private final StreamLocator.Location origin;
    private final boolean sourcesRestart;
    private final CopyHistory history = new CopyHistory();
    private boolean hasLeader;

    CopyWatch(StreamState stream, CopyLink link, StreamLocator locator, ClusterSnapshot snapshot) throws QueryFault {
        this.stream = stream;
        this.link = link;
        this.reader = locator.readerOf(stream);
        this.origin = locator.locateOrigin(stream, link);
        this.sourcesRestart = snapshot.oldestVersion()
                .filter(ServerFact.RESTORED_SOURCES_TAKEN_AGAIN::isTrueFor)
                .isPresent();
    }

    @Override
    public List<StreamState> streams() {
        return origin.observed() == null ? List.of(stream) : List.of(stream, origin.observed());
    }

    /** Returns the origin, if it is in the observed cluster. */
    Optional<StreamState> observedOrigin() {
        return Optional.ofNullable(origin.observed());
    }

    /** Most links are settled by their sequences in the first round. */
    @Override
    public StreamReadings.Detail detail() {
        return hasLeader ? StreamReadings.Detail.LEADERS_AND_CONSUMERS : StreamReadings.Detail.LEADERS;
    }

    @Override
    public void observe(StreamReadings readings) {
        Optional<StreamReading> copy = readings.find(stream);
        hasLeader = copy.isPresent();
        copy.ifPresent(reading -> history.add(compare(reading, readings)));
    }

    private CopyHistory.Sample compare(StreamReading copy, StreamReadings readings) {
        Origin reported = StreamDetailParser.parseOrigin(link.findReport(copy));
        OptionalLong position = CopyComparison.reportedPosition(link, copy);
        StreamReading original = readOrigin(readings).orElse(null);
        if (original == null) {
            long marker = position.orElse(copy.hasSingleInput() ? copy.last() : reported.lag());
            CopyDistance distance = reported.lag() > 0
                    ? new CopyDistance.Behind(reported.lag(), marker, Duration.ZERO)
                    : new CopyDistance.Unknown(explainUnreadOrigin());
            return new CopyHistory.Sample(reported, distance, position.orElse(0), null);
        }
        var comparison =
                new CopyComparison(link, copy, original, readMessages(copy, original, position), sourcesRestart);
        return new CopyHistory.Sample(
                reported, comparison.compare(), comparison.position().orElse(0), original.last());
    }

    private Optional<StreamReading> readOrigin(StreamReadings readings) {
        if (origin.observed() != null) {
            return readings.find(origin.observed());
        }
        if (origin.reader() == null) {
            return Optional.empty();
        }
        try {
            JsonNode info = origin.reader().readInfo();
            // A replica of a stream without a leader responds too, and may be behind.
            boolean isFromLeader = info.has("state")
                    && (info.at("/cluster/replicas").isEmpty()
                            || info.path("cluster").has("leader"));
            return Optional.of(new StreamReading(
                            info,
                            info.path("config"),
                            StreamReading.parseTime(info.path("ts")).orElse(null),
                            null))
                    .filter(reading -> isFromLeader);
        } catch (QueryFault e) {
            return Optional.empty();
        }
    }

    private String explainUnreadOrigin() {
        if (origin.observed() != null) {
            return "the origin has no reachable leader";
        }
        return origin.reader() == null
                ? "the origin was not found in this cluster, and no credentials reach it elsewhere"
                : "the origin does not exist, or does not respond to STREAM.INFO";
    }

    /** A user may lack the permission to read messages. What the system account sees is still valid then. */
    private MessageEvidence readMessages(StreamReading copy, StreamReading original, OptionalLong position) {
        try {
            return new MessageSearch(link, copy, original).read(reader, origin.reader(), position);
        } catch (QueryFault e) {
            return MessageEvidence.NONE;
        }
    }

    @Override
    public boolean isSettled() {
        return !hasLeader || history.isSettled();
    }

    OriginProgress conclude() {
        return hasLeader
                ? history.conclude()
                : OriginProgress.unknown(
                        StreamDetailParser.parseOrigin(link.settings()), "the stream has no reachable leader");
    }
}
