package io.stretchc.cluster.observe.flow;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.flow.StreamReadings.Detail;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.MessageFlow;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link MessageFlow} to a snapshot. It reads mirrors, sources and work queues in rounds, each until it is seen
 * to work. Only one that seems stuck or is far behind is watched for the full five seconds.
 *
 * @param accounts connections to the accounts that have credentials, by name
 */
public record FlowProbe(ClusterQuery system, Map<String, ClusterQuery> accounts, Timeouts timeouts) {
    private static final List<Duration> PAUSES =
            Stream.of(200, 500, 1000, 1500, 1800).map(Duration::ofMillis).toList();

    private static final int PARALLEL_WATCHES = 16;

    /** Something that is read again until its state is clear. */
    interface Watch {
        /** Returns the streams that each round must read. */
        List<StreamState> streams();

        /** Returns how much the next round must read about them. */
        Detail detail();

        void observe(StreamReadings readings);

        boolean isSettled();
    }

    private record WatchedStream(
            StreamState stream,
            List<CopyWatch> copies,
            @Nullable QueueWatch queue) {
        StreamState conclude(Set<Watch> lackingReply) {
            if (copies.isEmpty() && queue == null) {
                return stream;
            }
            var flow = new MessageFlow(
                    copies.stream().map(CopyWatch::conclude).toList(),
                    queue == null ? null : queue.conclude(),
                    Stream.concat(copies.stream(), Stream.ofNullable(queue)).anyMatch(lackingReply::contains));
            return stream.with(
                    stream.members(), stream.consumers(), stream.live().withFlow(flow));
        }
    }

    /**
     * Probes all streams, except the mirrors on a {@link SiteLink}. Without a meta leader it probes none, because an
     * outage must not be prolonged.
     */
    public ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        if (snapshot.meta().live().leader() == null && !snapshot.hasNoMetaGroup()) {
            return snapshot;
        }
        return probe(
                snapshot,
                (stream, origin) -> !SiteLink.isMirror(snapshot, stream),
                stream -> stream.config().isWorkQueue());
    }

    /** Probes only some mirrors and sources, which are selected by their stream and the name of their origin. */
    public ClusterSnapshot probeCopies(ClusterSnapshot snapshot, BiPredicate<StreamState, String> isSelected)
            throws QueryFault {
        return probe(snapshot, isSelected, stream -> false);
    }

    private ClusterSnapshot probe(
            ClusterSnapshot snapshot,
            BiPredicate<StreamState, String> isSelectedCopy,
            Predicate<StreamState> isSelectedQueue)
            throws QueryFault {
        var locator = new StreamLocator(system, accounts, timeouts, snapshot);
        var streams = new ArrayList<WatchedStream>();
        var open = new ArrayList<Watch>();
        for (StreamState stream : snapshot.streams()) {
            var copies = new ArrayList<CopyWatch>();
            for (CopyLink link : CopyLink.of(stream)) {
                if (isSelectedCopy.test(stream, link.originName())) {
                    copies.add(new CopyWatch(stream, link, locator, snapshot));
                }
            }
            open.addAll(copies);
            QueueWatch queue = isSelectedQueue.test(stream) ? new QueueWatch(stream, locator.readerOf(stream)) : null;
            if (queue != null && !queue.isSettled()) {
                open.add(queue);
            }
            streams.add(new WatchedStream(stream, copies, queue));
        }
        Set<StreamState> origins = streams.stream()
                .flatMap(watched -> watched.copies().stream())
                .flatMap(copy -> copy.observedOrigin().stream())
                .collect(Collectors.toSet());
        streams.stream()
                .filter(watched -> origins.contains(watched.stream()))
                .flatMap(watched -> Stream.ofNullable(watched.queue()))
                .forEach(QueueWatch::markAsCopied);
        Set<Watch> lackingReply = watch(snapshot, open);
        return snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                streams.stream().map(watched -> watched.conclude(lackingReply)).toList());
    }

    /** Returns the watches whose last round lacked a reply. */
    private Set<Watch> watch(ClusterSnapshot snapshot, List<Watch> watches) throws QueryFault {
        var lackingReply = new HashSet<Watch>();
        List<Watch> open = watches.isEmpty() ? watches : runRound(snapshot, watches, lackingReply);
        for (int i = 0; i < PAUSES.size() && !open.isEmpty(); i++) {
            system.pause(PAUSES.get(i));
            open = runRound(snapshot, open, lackingReply);
        }
        return lackingReply;
    }

    /** Returns the watches that need another round, and updates the set of those that lack a reply. */
    private List<Watch> runRound(ClusterSnapshot snapshot, List<Watch> watches, Set<Watch> lackingReply)
            throws QueryFault {
        Detail detail = watches.stream()
                .map(Watch::detail)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        List<StreamState> streams =
                watches.stream().flatMap(watch -> watch.streams().stream()).toList();
        StreamReadings readings = StreamReadings.read(system, timeouts, snapshot, streams, detail);
        watches.forEach(lackingReply::remove);
        watches.stream()
                .filter(watch -> watch.streams().stream().anyMatch(readings::lacksReplyOn))
                .forEach(lackingReply::add);
        var tasks = new ArrayList<Callable<Watch>>();
        watches.forEach(watch -> tasks.add(() -> {
            watch.observe(readings);
            return watch;
        }));
        return JetStreamReader.runInParallel(tasks, PARALLEL_WATCHES).stream()
                .filter(watch -> !watch.isSettled())
                .toList();
    }

    /** Reads the ends of all streams that have a leader, with one request for each server and account. */
    public Map<ClusterSnapshot.Group, StreamEnds> readEnds(ClusterSnapshot snapshot) throws QueryFault {
        StreamReadings readings = StreamReadings.read(system, timeouts, snapshot, snapshot.streams(), Detail.LEADERS);
        var ends = new LinkedHashMap<ClusterSnapshot.Group, StreamEnds>();
        for (StreamState stream : snapshot.streams()) {
            readings.find(stream)
                    .ifPresent(reading -> ends.put(
                            new ClusterSnapshot.Group(stream.account(), stream.name(), ""),
                            new StreamEnds(
                                    reading.first(),
                                    reading.last(),
                                    reading.messages(),
                                    reading.firstTime().orElse(null),
                                    reading.lastTime().orElse(null))));
        }
        return ends;
    }
}
