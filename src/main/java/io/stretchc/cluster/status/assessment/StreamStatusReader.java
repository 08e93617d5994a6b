package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ServerHealthChecks;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.cluster.status.report.StreamStatus.Condition;
import io.stretchc.cluster.status.report.StreamStatus.Writable;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Condenses the problems of each stream into one {@link StreamStatus}. */
record StreamStatusReader(CheckContext context) {
    /** The row says all that the text of these problems says. */
    private static final Set<ProblemKind> FULLY_SHOWN_IN_ROW = EnumSet.of(
            ProblemKind.NO_LEADER,
            ProblemKind.NO_REACHABLE_REPLICA,
            ProblemKind.REPLICA_UNREACHABLE,
            ProblemKind.STREAM_MISSING,
            ProblemKind.PARTIALLY_OBSERVED,
            ProblemKind.ONE_SITE,
            ProblemKind.LEADER_MISPLACED);

    private record Key(String account, String name) {}

    /** Returns the streams that have one of these problems or reject writes, the worst first. */
    List<StreamStatus> read(List<Problem> problems) {
        var byStream = new LinkedHashMap<Key, List<Problem>>();
        context.snapshot().streams().forEach(s -> byStream.put(new Key(s.account(), s.name()), new ArrayList<>()));
        problems.stream()
                .filter(problem -> !problem.kind().isClusterScoped())
                .forEach(p -> byStream.computeIfAbsent(new Key(p.account(), p.stream()), key -> new ArrayList<>())
                        .add(p));
        return byStream.entrySet().stream()
                .map(entry -> statusOf(entry.getKey(), entry.getValue()))
                .filter(stream -> !stream.details().isEmpty())
                .sorted(Comparator.comparing(StreamStatus::condition).thenComparing(StreamStatus::path))
                .toList();
    }

    private StreamStatus statusOf(Key key, List<Problem> problems) {
        String path = DisplayedNames.stream(context.snapshot().accountName(key.account()), key.name());
        if (Problem.containsKind(problems, ProblemKind.NO_REACHABLE_REPLICA)
                && !context.hasSeenStream(key.account(), key.name())) {
            return new StreamStatus(
                    path,
                    Condition.EXISTENCE_UNKNOWN,
                    0,
                    configuredReplicas(key, null),
                    Writable.UNKNOWN,
                    List.of("no reachable replica, or never created"),
                    List.of());
        }
        StreamState stream =
                context.snapshot().stream(key.account(), key.name()).orElse(null);
        var conditions = new TreeSet<>(Set.of(Condition.OK));
        var details = new LinkedHashSet<String>();
        for (Problem problem : problems) {
            conditions.add(conditionOf(problem.kind(), stream));
            details.add(describeBriefly(problem.kind(), stream));
        }
        if (stream != null && isLeaderStorageFull(stream)) {
            conditions.add(Condition.DEGRADED);
            details.add("leader's storage is full");
        }
        return new StreamStatus(
                path,
                conditions.first(),
                stream == null ? 0 : countRunningPeers(stream),
                configuredReplicas(key, stream),
                writableOf(stream, problems),
                List.copyOf(details),
                problems.stream()
                        .filter(p -> !FULLY_SHOWN_IN_ROW.contains(p.kind())
                                || (p.kind() == ProblemKind.NO_LEADER && isInactive(stream)))
                        .toList());
    }

    private Condition conditionOf(ProblemKind kind, @Nullable StreamState stream) {
        boolean hasQuorum = stream != null && faultTolerance(stream) >= 0;
        return switch (kind) {
            case LEADER_BEHIND, MESSAGES_LOST, ONLY_EMPTY_REPLICAS_REACHABLE -> Condition.DATA_AT_RISK;
            case NO_REACHABLE_REPLICA, NOT_SERVED, REPLICAS_INACCESSIBLE, NO_RAFT_GROUP -> Condition.OFFLINE;
            case NO_LEADER -> hasQuorum ? Condition.NO_LEADER : Condition.NO_QUORUM;
            case REPLICA_UNREACHABLE, REPLICA_STOPPED -> hasQuorum ? Condition.DEGRADED : Condition.NO_QUORUM;
            case STREAM_MISSING -> Condition.MISSING;
            case WRONG_PLACEMENT, TAG_SHARED, ON_FALLBACK, ON_TEMPORARY_TAGS, CONFIG_DIFFERS, MOVE_UNPERSISTED ->
                Condition.DRIFTED;
            case CATCHING_UP -> Condition.CATCHING_UP;
            case PARTIALLY_OBSERVED -> Condition.UNKNOWN;
            case ONE_SITE -> Condition.ONE_SITE;
            case LEADER_MISPLACED -> Condition.OK;
            default -> kind.isNonDegrading() ? Condition.WARNING : Condition.DEGRADED;
        };
    }

    private String describeBriefly(ProblemKind kind, @Nullable StreamState stream) {
        if (stream == null || (kind != ProblemKind.NO_LEADER && kind != ProblemKind.REPLICA_UNREACHABLE)) {
            return kind.title();
        }
        if (kind == ProblemKind.NO_LEADER && isInactive(stream)) {
            return "not subscribed to its subjects";
        }
        if (faultTolerance(stream) >= 0) {
            return kind == ProblemKind.NO_LEADER ? "election pending" : "fault tolerance " + faultTolerance(stream);
        }
        return stream.live().replicas().stream()
                .max(Comparator.comparingLong(StreamState.Replica::lastSequence))
                .map(r ->
                        Messages.sanitize(r.server().text()) + " has " + Messages.formatCount(r.messages(), "message"))
                .orElse(kind.title());
    }

    private Writable writableOf(@Nullable StreamState stream, List<Problem> problems) {
        if (Problem.containsKind(problems, ProblemKind.PARTIALLY_OBSERVED)) {
            return Writable.UNKNOWN;
        }
        if (stream == null) {
            boolean mayExist = Problem.containsKind(problems, ProblemKind.NO_REACHABLE_REPLICA)
                    || Problem.containsKind(problems, ProblemKind.NOT_SERVED);
            return mayExist ? Writable.NO : Writable.NOT_APPLICABLE;
        }
        if (stream.live().leader() == null || faultTolerance(stream) < 0 || isLeaderStorageFull(stream)) {
            return Writable.NO;
        }
        if (Problem.containsKind(problems, ProblemKind.ACCOUNT_FULL)
                || isInactive(stream)
                || isParkedByReplacement(stream)) {
            return Writable.NO;
        }
        boolean mayBeFull = Problem.containsKind(problems, ProblemKind.LIMIT_NEAR)
                && stream.config().parsed().discardsNew();
        return mayBeFull ? Writable.UNKNOWN : Writable.YES;
    }

    private static boolean isParkedByReplacement(StreamState stream) {
        return StreamForms.isParkedOrigin(
                stream.name(),
                stream.config().subjects(),
                stream.config().parsed().metadata().keySet());
    }

    private int configuredReplicas(Key key, @Nullable StreamState stream) {
        if (stream != null && stream.config().replicas() > 0) {
            return stream.config().replicas();
        }
        return context.declaredStreams()
                .find(key.account(), key.name())
                .map(StreamSpec::replicas)
                .orElse(0);
    }

    /** Returns how many more peers the stream can lose; negative if it has no quorum. */
    private int faultTolerance(StreamState stream) {
        return Quorum.margin(countRunningPeers(stream), stream.raftGroupSize());
    }

    private int countRunningPeers(StreamState stream) {
        return (int) stream.members().stream()
                .filter(m -> !context.membership().isDownOrJetStreamDisabled(m))
                .filter(m -> !ServerHealthChecks.hasStopped(context, stream, m))
                .count();
    }

    private boolean isInactive(@Nullable StreamState stream) {
        return stream != null
                && Optional.ofNullable(stream.live().leader())
                        .flatMap(leader -> context.snapshot().server(leader))
                        .filter(leader -> ServerHealth.inactiveStreamsOf(leader)
                                .contains(new ServerHealth.InactiveStream(stream.account(), stream.name())))
                        .isPresent();
    }

    private boolean isLeaderStorageFull(StreamState stream) {
        return Optional.ofNullable(stream.live().leader())
                .flatMap(leader -> context.snapshot().server(leader))
                .filter(server -> server.live().usage().isFull(stream.config().storage()))
                .isPresent();
    }
}
