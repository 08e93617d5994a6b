package io.stretchc.recovery.run.outcome;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.served.Assignments;
import io.stretchc.cluster.served.Served;
import io.stretchc.cluster.served.Shortfall;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.outcome.ServedWatch.Origin;
import io.stretchc.recovery.run.outcome.ServedWatch.State;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks what a reload, a restart or an upgrade has done to a server, whatever the setting and the driver. It records
 * what the server serves before the step's call, and lets the step end only when the server serves that again. If it
 * does not, the run ends with a {@link HarmRecovery}, so that the first server is the only one.
 */
public final class OutcomeCheck {
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeCheck.class);

    /** How often a server is read while the step waits for other things. */
    private static final Duration READING_INTERVAL = Duration.ofSeconds(2);

    /** A large server is read less often, so that the readings take about a tenth of the wait at most. */
    private static final int PAUSE_PER_READING_TIME = 10;

    private final ApplySession session;
    private final Step step;
    private final List<ServerName> servers;
    private final Map<ServerName, ServedWatch> watches = new LinkedHashMap<>();
    private final ElapsedTimer sinceReading;
    private Duration readingTime = Duration.ZERO;

    public OutcomeCheck(ApplySession session, Step step) {
        this.session = session;
        this.step = step;
        this.servers = findCheckedServers(session.plan(), step);
        this.sinceReading = new ElapsedTimer(session.clock());
        Origin origin = session.progress.hasDoneHarm(step.id()) ? Origin.RUN_THAT_FOUND_HARM : Origin.EARLIER_RUN;
        for (ServerName server : servers) {
            session.progress
                    .served(step.id(), server)
                    .ifPresent(served -> watches.put(server, new ServedWatch(session, served, origin)));
        }
    }

    /**
     * Returns the servers that a step reloads or restarts. There are none in a failover, whose writes must not wait for this. Nor
     * is a server that restarts empty among them: it has no configuration to go back to, and later steps await its replicas.
     */
    public static List<ServerName> findCheckedServers(Plan plan, Step step) {
        List<ServerName> servers = Stream.concat(
                        step.action().restartedServers().stream(),
                        Stream.ofNullable(step.action().retaggedServer()))
                .distinct()
                .toList();
        return servers.isEmpty() || plan.isFailover() || step.action().restartsEmpty() ? List.of() : servers;
    }

    /**
     * Records what the servers serve, just before the call. An earlier run's record stays if that run has changed the
     * server since, because the server may have lost something already.
     *
     * @throws QueryFault if a running server does not report it; the call must then wait
     */
    public void recordServers(ClusterSnapshot snapshot) throws QueryFault, RecorderFault {
        var spent = new ElapsedTimer(session.clock());
        for (ServerName name : servers) {
            session.setup.cluster().watchRemovals(name);
            Optional<ServerState> running = snapshot.server(name).filter(state -> !state.isGreetingOnly());
            if (running.isEmpty()) {
                watches.putIfAbsent(name, new ServedWatch(session, Served.nothing(name), Origin.EARLIER_RUN));
                continue;
            }
            Served served = session.setup.cluster().readServed(running.get()).served();
            session.poller.recordActivity();
            ServedWatch earlier = watches.get(name);
            if (earlier == null || earlier.before().isSameLoadAs(served)) {
                watches.put(name, new ServedWatch(session, served, Origin.THIS_RUN));
                journal(served);
            }
        }
        endReading(spent);
    }

    private void endReading(ElapsedTimer spent) {
        sinceReading.restart();
        readingTime = spent.elapsed();
        if (!servers.isEmpty()) {
            LOG.debug("Step {}: reading what is served took {} ms", step.id(), readingTime.toMillis());
        }
    }

    private void journal(Served served) throws RecorderFault {
        for (Entry entry : Entry.Serving.divide(
                session.clock().now(), step.id(), served.withStreams(Assignments.findUnreplicated(served)))) {
            session.write(entry);
        }
    }

    /** Returns whether the servers serve what they did, now that the step's own result is observed. */
    public boolean confirm(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (!areIntact(watches.values().stream().toList(), snapshot)) {
            return false;
        }
        for (ServedWatch watch : watches.values()) {
            List<String> unchecked =
                    watch.shortfalls().stream().map(Shortfall::text).toList();
            if (!unchecked.isEmpty()) {
                session.note(
                        step,
                        Messages.format(
                                        "Not checked on server `%s`:",
                                        watch.before().server())
                                + ApplyFailure.formatList(unchecked));
            }
        }
        return true;
    }

    /** Looks for harm while the step still waits after its call: the harm may be why it waits. */
    public void stopIfHarmed(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (sinceReading.exceeds(READING_INTERVAL)
                && sinceReading.exceeds(readingTime.multipliedBy(PAUSE_PER_READING_TIME))) {
            var unused = areIntact(findAffected(snapshot), snapshot);
        }
    }

    /** Leaves out a server that has yet to stop, as while the operator reads a manual step. */
    private List<ServedWatch> findAffected(ClusterSnapshot snapshot) {
        return watches.values().stream()
                .filter(watch -> step.action().restartedServers().isEmpty()
                        || snapshot.server(watch.before().server())
                                .filter(state ->
                                        state.live().id().equals(watch.before().process()))
                                .isEmpty())
                .toList();
    }

    private boolean areIntact(List<ServedWatch> selected, ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        var spent = new ElapsedTimer(session.clock());
        boolean areIntact = true;
        for (ServedWatch watch : selected) {
            State state = watch.update(snapshot);
            if (state == State.HARMED) {
                throw new HarmRecovery(session, step, watch).run();
            }
            areIntact &= state == State.INTACT;
        }
        endReading(spent);
        return areIntact;
    }

    /**
     * Rolls a server back if the step has failed after its call, and has left that server down or incomplete.
     *
     * @return the failure that ends the run
     */
    public ApplyFailure recoverFrom(ApplyFailure failure) throws RecorderFault {
        boolean isLeftToDriver =
                failure.hasReason(Reason.CALL_FAILED) && session.setup.driver().mayRollBack();
        boolean mayBeHarm = Stream.of(
                        Reason.CALL_FAILED, Reason.STEP_TIMED_OUT, Reason.SERVER_UNUSABLE, Reason.QUERY_FAILED)
                .anyMatch(failure::hasReason);
        if (watches.isEmpty() || !mayBeHarm || isLeftToDriver || session.hasCallsInFlight()) {
            return failure;
        }
        Optional<ClusterSnapshot> snapshot = session.poller.tryToObserve();
        for (ServedWatch watch : snapshot.map(this::findAffected).orElseGet(() -> List.copyOf(watches.values()))) {
            var unused = snapshot.map(watch::update).orElseGet(watch::updateWithoutCluster);
            if (watch.lacksSomething() || failure.hasReason(Reason.SERVER_UNUSABLE)) {
                return new HarmRecovery(session, step, watch).runAfter(failure);
            }
        }
        return failure;
    }

    /** Describes what a server still lacks, as a clause. */
    public Optional<String> describeShortfall() {
        return watches.values().stream()
                .flatMap(watch -> watch.describeFirst().stream())
                .findFirst();
    }
}
