package io.stretchc.recovery.run.watch;

import static io.stretchc.recovery.steps.Trait.CREATES_STREAM;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Detects streams of the plan that somebody else deletes during the run, so that no step waits for them.
 *
 * <p>A stream counts as deleted when no server has a replica of it and the meta leader has twice reported that it does
 * not exist. A stream whose replicas are all unreachable gets no response instead (2.10.27, 2.12.15, 2.15.1).
 * Without the credentials of its account, every peer of the meta group that is not permanently lost must twice be
 * current and report no replica.
 */
public final class DeletedStreams {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(2);

    private final Plan plan;
    private final Cluster cluster;
    private final Clock clock;
    private final Set<ServerName> lostServers;
    private final TreeSet<StreamId> deleted = new TreeSet<>();
    private final TreeMap<StreamId, Long> lastRequestNanos = new TreeMap<>();
    private final TreeSet<StreamId> notFoundOnce = new TreeSet<>();

    public DeletedStreams(Plan plan, Cluster cluster, Clock clock, Set<ServerName> lostServers) {
        this.lostServers = lostServers;
        this.plan = plan;
        this.cluster = cluster;
        this.clock = clock;
    }

    public boolean contains(StreamId stream) {
        return deleted.contains(stream);
    }

    /** Returns the conditions that are not about a deleted stream. */
    public List<Condition> excludeFrom(List<Condition> conditions) {
        return deleted.isEmpty()
                ? conditions
                : conditions.stream()
                        .filter(condition -> condition.stream() == null || !deleted.contains(condition.stream()))
                        .toList();
    }

    /** Asks the meta leader about the streams of unmet conditions that are missing from the snapshot. */
    public void detect(List<Condition> unmet, ClusterSnapshot snapshot) {
        if (snapshot.meta().live().leader() == null) {
            return;
        }
        for (Condition condition : unmet) {
            StreamId stream = condition.stream();
            if (stream != null
                    && stream.in(snapshot).isEmpty()
                    && !contains(stream)
                    && isRequestDue(stream)
                    && !isCreatedByPlan(stream)) {
                lastRequestNanos.put(stream, clock.nanos());
                if (!isGone(stream, snapshot)) {
                    notFoundOnce.remove(stream);
                } else if (!notFoundOnce.add(stream)) {
                    deleted.add(stream);
                }
            }
        }
    }

    private boolean isRequestDue(StreamId stream) {
        Long lastNanos = lastRequestNanos.get(stream);
        return lastNanos == null || clock.nanos() - lastNanos >= REQUEST_INTERVAL.toNanos();
    }

    private boolean isCreatedByPlan(StreamId stream) {
        return plan.steps().stream()
                .anyMatch(step -> step.action().is(CREATES_STREAM) && stream.equals(step.action().stream()));
    }

    private boolean isGone(StreamId stream, ClusterSnapshot snapshot) {
        if (plan.hasCredentialsFor(stream)) {
            return isReportedNotFound(stream);
        }
        return snapshot.hasAllStreamReports()
                && snapshot.meta().members().stream()
                        .filter(peer -> !peer.isAnyOf(lostServers))
                        .allMatch(peer -> peer.keepsUp()
                                && peer.name() != null
                                && snapshot.server(peer.name()).isPresent());
    }

    private boolean isReportedNotFound(StreamId stream) {
        try {
            Optional<ClusterQuery> account = cluster.account(stream.account());
            return account.isPresent()
                    && account.get()
                            .ask("$JS.API.STREAM.INFO." + stream.name(), "", REQUEST_TIMEOUT)
                            .hasError(ErrorCode.STREAM_NOT_FOUND);
        } catch (QueryFault e) {
            return false; // the next snapshot triggers another request
        }
    }
}
