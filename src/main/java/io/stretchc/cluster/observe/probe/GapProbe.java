package io.stretchc.cluster.observe.probe;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ClusterSnapshot.Group;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the replicas of streams with gaps until a {@link GapComparison} has a result. A listing reads the headers of all
 * messages, so a snapshot gets only as many as a budget allows. Thread-safe.
 */
public final class GapProbe {
    public static final int PARALLEL_STREAMS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(GapProbe.class);

    /** Nearly every bucket has gaps, so they are less of a reason to look. */
    private static final long ROUTINE_COST_FACTOR = 4;

    private static final Duration CONFIRMATION_PAUSE =
            ReplicaReadings.INTERVAL.multipliedBy(ReplicaReadings.CONCLUSIVE_COUNT);

    /** Reads the messages of single replicas. */
    public interface Replicas {
        boolean canRead(StreamState stream);

        /** Returns the last sequence that the leader has now. */
        long readLastSequence(StreamState stream) throws QueryFault;

        /**
         * Lists the messages on each of these servers, once it has reached the given sequence.
         *
         * @return empty if the server rejects that, for lack of a permission or because of a limit, or places no consumer on one of them
         */
        Optional<Map<ServerName, SequenceSet>> list(StreamState stream, List<ServerName> servers, long lastSequence)
                throws QueryFault;

        void pause(StreamState stream, Duration time) throws QueryFault;
    }

    /** The replicas of a stream, for as long as none of them moves or restarts. */
    public record Processes(Group stream, @Nullable String raftGroup, List<String> serverIds) {
        /** {@link #canCompare} must hold for the stream. */
        public static Processes of(ClusterSnapshot snapshot, StreamState stream) {
            return new Processes(
                    new Group(stream.account(), stream.name(), ""),
                    stream.live().raftGroup(),
                    GapComparison.begin(snapshot, stream).orElseThrow().servers().stream()
                            .flatMap(server -> snapshot.server(server).stream())
                            .map(server -> server.live().id())
                            .toList());
        }

        public boolean isOf(StreamState state) {
            return stream.account().equals(state.account()) && stream.stream().equals(state.name());
        }
    }

    /** How much is listed at most. Even the smallest stream takes several temporary consumers, and so its share. */
    public record Budget(int streams, long messages) {
        private static final Budget NONE = new Budget(0, 0);

        private long costOf(StreamState stream) {
            long cost = Math.max(messages / Math.max(1, streams), GapComparison.costOf(stream));
            return hasRoutineGaps(stream) ? cost * ROUTINE_COST_FACTOR : cost;
        }
    }

    /**
     * The streams that are compared, besides those that are known to differ.
     *
     * @param named those that are compared whatever the budget, as {@code ACCOUNT/STREAM}
     * @param isWanted selects those on which the budget is spent
     */
    public record Selection(List<String> named, Budget budget, Predicate<StreamState> isWanted) {
        /** A look at the status must be quick, and so leaves out buckets and all but a few small streams. */
        public static final Selection FOR_STATUS =
                new Selection(List.of(), new Budget(4, 20_000), stream -> !hasRoutineGaps(stream));

        /** For commands that repeat every few seconds. */
        public static final Selection ONLY_DIFFERING = only(List.of());

        public static Selection withinBudgetAnd(List<String> named) {
            return new Selection(named, new Budget(32, 500_000), stream -> true);
        }

        public static Selection only(List<String> named) {
            return new Selection(named, Budget.NONE, stream -> false);
        }

        private boolean names(ClusterSnapshot snapshot, StreamState stream) {
            return !Collections.disjoint(named, pathsOf(snapshot, stream));
        }

        /** Returns the names that no stream of the snapshot has. */
        public List<String> findUnknown(ClusterSnapshot snapshot) {
            return named.stream()
                    .filter(name -> snapshot.streams().stream()
                            .noneMatch(stream -> pathsOf(snapshot, stream).contains(name)))
                    .toList();
        }

        private static List<String> pathsOf(ClusterSnapshot snapshot, StreamState stream) {
            return List.of(
                    stream.account() + "/" + stream.name(),
                    snapshot.accountName(stream.account()) + "/" + stream.name());
        }
    }

    private final Replicas replicas;

    /** The results without a difference, so that a command which polls lists a healthy stream once. */
    private final Map<Processes, Optional<GapComparison>> remembered = new ConcurrentHashMap<>();

    public GapProbe(Replicas replicas) {
        this.replicas = replicas;
    }

    /** Returns whether gaps arise from the ordinary writes to a stream, as in a bucket. */
    private static boolean hasRoutineGaps(StreamState stream) {
        ParsedStreamConfig config = stream.config().parsed();
        return config.canExpireInteriorMessages() || config.allowsRollups();
    }

    /**
     * Returns the snapshot with the result for as many streams as the budget allows. There is none while a failover may be due.
     */
    public ClusterSnapshot probe(ClusterSnapshot snapshot, Selection selection, JetStreamLimits limits)
            throws QueryFault {
        if (ReplicaProbe.isOutage(snapshot)) {
            return snapshot;
        }
        List<StreamState> candidates = snapshot.streams().stream()
                .filter(stream -> canCompare(snapshot, stream, limits))
                .toList();
        Set<StreamState> selected = Collections.newSetFromMap(new IdentityHashMap<>());
        selected.addAll(candidates.stream()
                .filter(stream -> selection.names(snapshot, stream)
                        || ReplicaDamage.find(snapshot, stream).isPresent())
                .toList());
        if (snapshot.streams().stream().noneMatch(ReplicaProbe::isDegraded)) {
            selected.addAll(selectWithinBudget(
                    candidates.stream().filter(selection.isWanted()).toList(), selection.budget()));
        }
        if (selected.isEmpty()) {
            return snapshot;
        }
        var tasks = new ArrayList<Callable<StreamState>>();
        for (StreamState stream : snapshot.streams()) {
            tasks.add(() -> selected.contains(stream) ? withResult(snapshot, stream) : stream);
        }
        return snapshot.with(
                snapshot.servers(), snapshot.meta(), JetStreamReader.runInParallel(tasks, PARALLEL_STREAMS));
    }

    /** Returns whether a stream needs a comparison, and an attempt can succeed. */
    public boolean canCompare(ClusterSnapshot snapshot, StreamState stream, JetStreamLimits limits) {
        return GapComparison.begin(snapshot, stream).isPresent()
                && GapComparison.isPossibleFor(snapshot, stream, limits)
                && snapshot.meta().live().leader() != null
                && replicas.canRead(stream);
    }

    /** Takes the cheapest first, and among equals the order of the snapshot, so that consecutive commands agree. */
    private static List<StreamState> selectWithinBudget(List<StreamState> streams, Budget budget) {
        var selected = new ArrayList<StreamState>();
        long spent = 0;
        for (StreamState stream : streams.stream()
                .sorted(Comparator.comparing(GapProbe::hasRoutineGaps).thenComparingLong(budget::costOf))
                .toList()) {
            if (spent + budget.costOf(stream) <= budget.messages()) {
                spent += budget.costOf(stream);
                selected.add(stream);
            }
        }
        return selected;
    }

    private StreamState withResult(ClusterSnapshot snapshot, StreamState stream) {
        try {
            return recallOrCompare(snapshot, stream)
                    .map(result -> result.addTo(snapshot, stream))
                    .orElse(stream);
        } catch (QueryFault e) {
            LOG.debug("The gaps of stream {} are not compared: {}", stream.name(), e.getMessage());
            return stream;
        }
    }

    private Optional<GapComparison> recallOrCompare(ClusterSnapshot snapshot, StreamState stream) throws QueryFault {
        var processes = Processes.of(snapshot, stream);
        Optional<GapComparison> earlier = remembered.get(processes);
        if (earlier != null && ReplicaDamage.find(snapshot, stream).isEmpty()) {
            return earlier;
        }
        remembered.keySet().removeIf(other -> other.isOf(stream));
        Optional<GapComparison> result = compare(snapshot, stream);
        if (result.filter(GapComparison::differs).isEmpty()) {
            remembered.put(processes, result);
        }
        return result;
    }

    /**
     * Compares one stream for which {@link #canCompare} holds. A later message can remove an earlier one, so for each further
     * listing all replicas must have reached the present end of the stream. No sequence shows whether they have applied a
     * deletion, so the last listing gives them time.
     *
     * @return empty if the server rejects the first listing
     */
    public Optional<GapComparison> compare(ClusterSnapshot snapshot, StreamState stream) throws QueryFault {
        GapComparison begun = GapComparison.begin(snapshot, stream).orElseThrow();
        Optional<GapComparison> comparison =
                replicas.list(stream, begun.servers(), begun.lastSequence()).map(begun::followedBy);
        for (Duration pause : List.of(Duration.ZERO, CONFIRMATION_PAUSE)) {
            if (comparison.isPresent() && comparison.get().differs()) {
                replicas.pause(stream, pause);
                long end = Math.max(begun.lastSequence(), replicas.readLastSequence(stream));
                Map<ServerName, SequenceSet> again = replicas.list(stream, begun.servers(), end)
                        .orElseThrow(() -> QueryFault.lost(Messages.format(
                                "The replicas of stream `%s` seem to differ, and could not be listed again.",
                                stream.name())));
                comparison = Optional.of(comparison.get().followedBy(again));
            }
        }
        return comparison.map(GapComparison::compact);
    }
}
