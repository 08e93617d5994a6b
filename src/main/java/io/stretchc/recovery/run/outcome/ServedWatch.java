package io.stretchc.recovery.run.outcome;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.served.Assignments;
import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.PlannedChanges;
import io.stretchc.cluster.served.Reading;
import io.stretchc.cluster.served.Removals;
import io.stretchc.cluster.served.Served;
import io.stretchc.cluster.served.ServedComparison;
import io.stretchc.cluster.served.Shortfall;
import io.stretchc.cluster.served.Shortfall.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one server after a change or its rollback, until it serves what it did before, or evidently will not. A
 * server needs some seconds to connect and to apply the meta log, so only a shortfall that does not shrink is harm.
 */
final class ServedWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ServedWatch.class);
    private static final Shortfall EXITED = new Shortfall(Kind.MISSING, "its process has exited");
    private static final Shortfall CUT_OFF =
            new Shortfall(Kind.MISSING, "it accepts clients, but is cut off from the other servers");
    private static final Duration SETTLING_TIME = Duration.ofSeconds(15);

    /** The request with which a client has removed something can arrive later than the report of its effect. */
    private static final Duration REQUEST_DELAY = Duration.ofSeconds(2);

    /** What is known of the server. */
    enum State {
        /** It serves what it did. */
        INTACT,
        /** It does not, or that is unknown, and waiting may change that. */
        PENDING,
        HARMED
    }

    private final ApplySession session;
    private final ServerName server;
    private final PlannedChanges planned;
    private final Served before;
    private final Origin origin;
    private final ElapsedTimer sinceImprovement;
    private List<Shortfall> shortfalls = List.of();
    private int fewestShortfalls = Integer.MAX_VALUE;

    /** The first reading that showed a loss. New messages can hide it in later ones. */
    private @Nullable Reading readingWithLoss;

    /** Which run has recorded what the server served. */
    enum Origin {
        THIS_RUN,
        /** The record lacks what is replicated, and nobody has watched the applications since. */
        EARLIER_RUN,
        /** Also an earlier run, which has found harm. That nobody has watched since must not make it pass. */
        RUN_THAT_FOUND_HARM
    }

    ServedWatch(ApplySession session, Served before, Origin origin) {
        this.session = session;
        this.server = before.server();
        this.planned = new ServerPlans(session.plan(), session.setup.topology().backbone()).of(server);
        this.before = before;
        this.origin = origin;
        this.sinceImprovement = new ElapsedTimer(session.clock());
    }

    /** Returns a watch that compares with the same record, and has seen nothing yet. */
    ServedWatch anew() {
        return new ServedWatch(session, before, origin);
    }

    Served before() {
        return before;
    }

    /** Returns the shortfalls that the latest {@link #update} has found. */
    List<Shortfall> shortfalls() {
        return shortfalls;
    }

    /** Reads the server, and compares it. */
    State update(ClusterSnapshot snapshot) {
        Optional<ServerState> running = snapshot.server(server).filter(state -> !state.isGreetingOnly());
        try {
            return running.isPresent() ? compare(running.get(), snapshot) : judgeAbsence();
        } catch (QueryFault e) {
            shortfalls = List.of(new Shortfall(Kind.MISSING, "it does not report what it serves"));
            sinceImprovement.restart();
            return State.PENDING;
        } finally {
            session.poller.recordActivity();
        }
    }

    /** Looks for the evidence that needs no snapshot. This server may be why there is none. */
    State updateWithoutCluster() {
        shortfalls = List.of();
        if (session.setup.driver().hasExited(server)) {
            shortfalls = List.of(EXITED);
            return State.HARMED;
        }
        try {
            Logins logins = session.setup.cluster().tryLogins(server);
            if (logins.port() == Logins.Port.OPEN) {
                shortfalls = ServedComparison.compareLogins(before.logins(), logins, planned).stream()
                        .toList();
            }
        } catch (QueryFault e) {
            LOG.debug("Cannot try the logins: {}", e.reason());
        }
        return State.PENDING;
    }

    /** A server opens its client port last, so a large store can keep it silent for long, but not cut off. */
    private State judgeAbsence() throws QueryFault {
        if (session.setup.driver().hasExited(server)) {
            shortfalls = List.of(EXITED);
            return State.HARMED;
        }
        if (session.setup.cluster().tryLogins(server).port() != Logins.Port.OPEN) {
            shortfalls = List.of(new Shortfall(Kind.MISSING, "it does not respond"));
            sinceImprovement.restart();
            return State.PENDING;
        }
        if (!shortfalls.contains(CUT_OFF)) {
            sinceImprovement.restart(); // It may have opened its port since the snapshot.
        }
        shortfalls = List.of(CUT_OFF);
        return judgeDuration();
    }

    /** A snapshot of a large cluster takes seconds, and is evidence only of the time at which it began. */
    private State judgeDuration() {
        Duration snapshotAge = Duration.ofNanos(session.clock().nanos() - session.lastObservationStartNanos);
        return sinceImprovement.exceeds(SETTLING_TIME.plus(snapshotAge)) ? State.HARMED : State.PENDING;
    }

    private State compare(ServerState running, ClusterSnapshot snapshot) throws QueryFault {
        if (readingWithLoss != null) {
            if (!sinceImprovement.exceeds(REQUEST_DELAY)) {
                return State.PENDING;
            }
            shortfalls = findShortfalls(readingWithLoss, snapshot);
            if (has(Kind.LOST)) {
                return State.HARMED;
            }
            readingWithLoss = null;
        }
        Reading reading = session.setup.cluster().readServed(running);
        shortfalls = findShortfalls(reading, snapshot);
        if (has(Kind.LOST)) {
            readingWithLoss = reading;
            sinceImprovement.restart();
            return State.PENDING;
        }
        if (!has(Kind.MISSING)) {
            fewestShortfalls = Integer.MAX_VALUE;
            return has(Kind.BEHIND) ? State.PENDING : State.INTACT;
        }
        if (shortfalls.size() < fewestShortfalls || awaitsMetaLeader(reading, snapshot)) {
            fewestShortfalls = Math.min(fewestShortfalls, shortfalls.size());
            sinceImprovement.restart();
        }
        return judgeDuration();
    }

    /** A server creates its memory streams from the meta log. One without routes will not get a leader by waiting. */
    private static boolean awaitsMetaLeader(Reading reading, ClusterSnapshot snapshot) {
        return !reading.served().routes().isEmpty()
                && !snapshot.hasNoMetaGroup()
                && !new MetaLeaderElected().holds(snapshot);
    }

    private List<Shortfall> findShortfalls(Reading reading, ClusterSnapshot snapshot) {
        Removals removals = session.setup.cluster().removals();
        Served earlier = origin == Origin.THIS_RUN ? before : Assignments.addReplicated(before, snapshot);
        Removals.Coverage coverage = switch (origin) {
            case THIS_RUN -> removals.coverage();
            case EARLIER_RUN -> Removals.Coverage.PARTIAL;
            case RUN_THAT_FOUND_HARM -> Removals.Coverage.COMPLETE;
        };
        return new ServedComparison(earlier, reading, snapshot, removals.with(coverage), planned).findShortfalls();
    }

    private boolean has(Kind kind) {
        return shortfalls.stream().anyMatch(shortfall -> shortfall.is(kind));
    }

    /** Returns whether the server lacks something that it cannot get from other servers. */
    boolean lacksSomething() {
        return has(Kind.LOST) || has(Kind.MISSING);
    }

    /** Describes the first shortfall, as a clause. */
    Optional<String> describeFirst() {
        return shortfalls.stream()
                .filter(shortfall -> !shortfall.is(Kind.UNCHECKED))
                .findFirst()
                .map(shortfall -> Messages.format("server `%s` is not as it was:", server) + " " + shortfall.text());
    }
}
