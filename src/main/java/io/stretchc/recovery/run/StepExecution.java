package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CALLED_IN_ANY_CASE;
import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Entry.How;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The execution of a step, observation by observation: when its result holds, the step is done; otherwise, when the conditions before it hold, its call is made; otherwise it waits, until its time is up.
 */
final class StepExecution {
    /** How long an account may fail to list its streams, as happens right after an election, before that is noted. */
    private static final long LISTING = 10_000_000_000L;

    /** How long a step waits before it asks whether what it waits for can still come. */
    private static final long IN_VAIN = 5_000_000_000L;

    /**
     * How long a copy may have more messages than the leader, as it does for moments while messages arrive, or fewer than
     * before, as while its server starts.
     */
    private static final long SETTLING = 15_000_000_000L;

    /** How long a stream may get no message that its replicas lack, or a server be silent, before the wait for them ends. */
    static final long STILL = 60_000_000_000L;

    /** How long nats-server refuses the name of a server that was removed. */
    private static final long REFUSED = 300_000_000_000L;

    /** How long the conditions at the end may stay broken without any change. */
    private static final long UNCHANGED = 30_000_000_000L;

    private final ApplySession run;
    private final Step step;
    private final List<Condition> after;
    private final boolean calledBefore;
    private final boolean sentBefore;
    final StepCalls calls;
    private final StepCalls consumerCalls;
    private final long begun;
    private final ReplicationProgress copying = new ReplicationProgress();
    private final Repairs repairs;
    private final ReloadVerifier given;
    private List<String> brokenAtEnd = List.of();
    private long changedAt;
    private boolean observed;
    private final ConditionTimer lasting;

    private volatile boolean sending;

    private StepExecution(ApplySession run, Step step) {
        this.run = run;
        this.step = step;
        this.after =
                new ArrayList<>(step.action().is(COUNTS_SERVERS) ? run.adjustPreflight(step.after()) : step.after());
        this.calledBefore = run.progress.called(step.id());
        this.sentBefore = run.progress.sending(step.id());
        this.calls = new StepCalls(run, step);
        this.consumerCalls = new StepCalls(run, step);
        this.given = new ReloadVerifier(run, step.action());
        this.begun = run.clock().nanos();
        this.lasting = new ConditionTimer(run.clock());
        this.repairs = new Repairs(run, step, calls, lasting);
    }

    /** Begins a step. */
    static StepExecution begin(ApplySession run, Step step) throws RecorderFault {
        var execution = new StepExecution(run, step);
        run.write(new Entry.Begin(run.clock().now(), step.id()));
        return execution;
    }

    /** Advances the step after an observation; returns whether it is done. */
    boolean advance(ClusterSnapshot seen, @Nullable ClusterSnapshot earlier) throws ApplyFailure, RecorderFault {
        calls.collect();
        if (step.action().stream() != null && run.deletedStreams.contains(step.action().stream())) {
            return done(How.DELETED);
        }
        if (!observed && !calledBefore) {
            given.restartProof(seen).filter(proof -> !after.contains(proof)).ifPresent(after::add);
        }
        observed = true;
        boolean former = given.runsOldConfiguration(seen);
        boolean repairing =
                step.action().awaitedReplicas() > 0 && run.consumerRepairs.isPending(step.action().stream());
        if (!after.isEmpty()
                && !mustCall()
                && !former
                && !repairing
                && unmet(after, seen).isEmpty()) {
            if (!consumersRestored()) {
                return false;
            }
            if (given.describeRemainingDifference().isPresent()) {
                run.note(step, given.describeRemainingDifference().get());
            }
            return done(
                    calls.made() || calledBefore ? How.CALLED : step.action().is(WAITS) ? How.SEEN : How.HELD);
        }
        if (after.isEmpty() && unmet(step.before(), seen).isEmpty() && unseen(seen, earlier)) {
            return true;
        }
        if (calls.due() && (unmet(step.before(), seen).isEmpty() || halfRestored(seen))) {
            if (!givesUpOnlyReportedStreams(seen)) {
                return false;
            }
            Optional<Call> call = call(step.action(), seen);
            if (call.isPresent() && !(after.isEmpty() && calls.succeeded())) {
                calls.make(call.get());
            }
        }
        repairs.look(run.actionCalls(seen, this::sending), seen, calls.made() ? List.of() : unmet(step.before(), seen));
        run.deletedStreams.detect(open(seen), seen);
        long waited = run.clock().nanos() - begun;
        List<ServerName> removed = waited > IN_VAIN ? run.findServersRemovedByOthers(seen) : List.of();
        if (!removed.isEmpty()) {
            throw ApplyFailure.stopped("""
                    Step `%s` waits in vain. The plan relies on %s, but there is no answer from [it, and it is|them,
                    and they are] no longer in the meta group: somebody else removed or replaced [it|them]. Make a new
                    plan: it continues from the present state.""", step.id(), removed);
        }
        endWaitInVain(seen);
        endWaitForBystanders(seen);
        copying.observe(
                seen,
                id -> Stream.concat(step.before().stream(), after.stream())
                        .anyMatch(c -> c.concerns(id) && !c.holds(seen)),
                run.clock().nanos());
        if (left().isZero() && !isCopyingStores()) {
            throw ApplyFailure.stopped("%s", late(seen));
        }
        return false;
    }

    private Optional<Call> call(Action action, ClusterSnapshot seen) {
        return action.accept(run.actionCalls(seen, this::sending));
    }

    /**
     * Creates the consumers that the archive of a restored stream lacks; returns whether none is missing any more. This is
     * a call of its own, so that it is also made if an interrupted run has restored the stream.
     */
    private boolean consumersRestored() throws ApplyFailure, RecorderFault {
        StreamId stream = step.action().stream();
        Optional<Call> call = stream != null && step.action().backup() != null
                ? run.setup.cluster().restoreConsumers(stream)
                : Optional.empty();
        if (call.isEmpty()) {
            return true;
        }
        consumerCalls.collect();
        if (consumerCalls.succeeded()) {
            run.note(step, consumerCalls.lastAnswer());
            return true;
        }
        if (left().isZero() && !consumerCalls.underWay() && consumerCalls.made()) {
            throw ApplyFailure.stopped("""
                    Step `%s` has restored the stream, but not all of its consumers: %s Fix the cause, then run apply
                    again.""", step.id(), consumerCalls.lastAnswer());
        }
        if (consumerCalls.due()) {
            consumerCalls.make(call.get());
        }
        return false;
    }

    /** Copies take as long as the stores are large, so the time limit of the step does not end them. */
    private boolean isCopyingStores() {
        return !step.action().copies().isEmpty() && calls.underWay();
    }

    /** Ends a wait for messages that cannot come any more. */
    private void endWaitInVain(ClusterSnapshot seen) throws ApplyFailure {
        Optional<String> reason = lackingLeader(seen)
                .or(() -> copyLost(seen))
                .or(() -> unchanged(seen).map(u -> u + " Then run apply again: it continues with this step."));
        if (lasting.hasLasted("in vain", reason.isPresent(), SETTLING)) {
            throw ApplyFailure.stopped("Step `%s` cannot be completed. %s", step.id(), reason.orElseThrow());
        }
    }

    /** A server that read its former file again gets no new settings by waiting. */
    private Optional<String> unchanged(ClusterSnapshot seen) {
        return given.runsOldConfiguration(seen) || !unmet(after, seen).isEmpty()
                ? given.describeIneffectiveReload()
                : Optional.empty();
    }

    /** Ends a wait for servers that were there when the step began, and that it neither stops nor starts: they need a person. */
    private void endWaitForBystanders(ClusterSnapshot seen) throws ApplyFailure {
        List<ServerName> silent = step.before().stream()
                .flatMap(c -> c.answering().stream())
                .filter(n -> seen.server(n).isEmpty() && !n.equals(step.action().restarts()))
                .distinct()
                .toList();
        if (lasting.hasLasted("silent", !silent.isEmpty(), STILL)) {
            throw ApplyFailure.stopped("""
                    Step `%s` waits for %s, which ran when the step began and [does|do] not answer any more. When [it
                    runs|they run] again, run apply again: it continues with this step. Otherwise, `stretchc status`
                    says what to do.""", step.id(), silent);
        }
    }

    /** A copy that has messages which the leader lacks never becomes current. */
    private Optional<String> lackingLeader(ClusterSnapshot seen) {
        StreamId stream = step.action().stream();
        return stream == null || !step.action().is(WAITS)
                ? Optional.empty()
                : stream.in(seen)
                        .flatMap(StreamState::ahead)
                        .map(fuller ->
                                "The leader of " + stream + " lacks messages that " + Messages.of(fuller.server())
                                        + " has, and never takes them from it. First make that copy lead again: `stretchc plan"
                                        + " refill`. Then run apply again: it continues with this step.");
    }

    /** A copy that the plan relies on, on a server that lost its disk since. */
    private Optional<String> copyLost(ClusterSnapshot seen) {
        return calls.made()
                ? Optional.empty()
                : unmet(step.before(), seen).stream()
                        .filter(c -> c.hopeless(seen))
                        .findFirst()
                        .map(c -> "It needs this: " + c.sentence()
                                + ". That server has lost messages since the plan was made, and the stream has no leader to"
                                + " send them again. Make a new plan. It uses the copies that are left.");
    }

    private boolean mustCall() {
        return step.action().is(CALLED_IN_ANY_CASE) && (!calls.made() || calls.underWay());
    }

    /**
     * Returns whether the stream may hold a part of a restore that was interrupted, in this run or an earlier one: from 2.15 on, a server stores content as it arrives. It is less than the backup contains, so it cannot be an only copy. Before anything was sent, the stream's content belongs to somebody, and stays.
     */
    private boolean halfRestored(ClusterSnapshot seen) {
        StreamId stream = step.action().stream();
        Backup backup = step.action().backup();
        if (stream == null || backup == null || !(sending || sentBefore)) {
            return false;
        }
        List<Condition> others =
                step.before().stream().filter(c -> !c.protectsMessages()).toList();
        return unmet(others, seen).isEmpty()
                && seen.members().stream().noneMatch(m -> m.jetstream() == ServerState.JetStream.UNKNOWN)
                && stream.in(seen).stream()
                        .flatMap(s -> s.now().copies().stream())
                        .allMatch(c -> c.lastSequence() < backup.lastSequence());
    }

    /** Checks for unplanned losses, only before the first removal: later such streams may have come back, empty. Returns false when they could not be listed. */
    private boolean givesUpOnlyReportedStreams(ClusterSnapshot seen) throws ApplyFailure, RecorderFault {
        boolean first = step.action().leavesMetaGroup() != null
                && run.plan().steps().stream()
                        .filter(s -> s.action().leavesMetaGroup() != null)
                        .noneMatch(s -> run.progress.called(s.id()));
        if (!first) {
            return true;
        }
        try {
            List<String> unseen = run.unplannedLosses.check(seen);
            if (!unseen.isEmpty() && run.clock().nanos() - begun < LISTING) {
                return false; // the first answers of a leader may be late
            }
            for (String account : unseen) {
                run.note(
                        step,
                        "streams without a copy on any server that answers could not be listed in an account: "
                                + account);
            }
            return true;
        } catch (QueryFault e) {
            calls.prevented(e);
            return false;
        }
    }

    /** Executes steps that leave nothing to observe in the cluster; returns whether the step is done. */
    private boolean unseen(ClusterSnapshot seen, @Nullable ClusterSnapshot earlier) throws RecorderFault {
        return switch (step.action().evidence()) {
            case WORD -> done(How.SEEN);
            case COPIES -> copied();
            case INVARIANTS -> verified(seen, earlier);
            case REPLY -> calls.succeeded() && done(How.CALLED);
        };
    }

    private boolean copied() throws RecorderFault {
        String servers = Messages.all(step.action().copies());
        if (run.setup.consent().copies() == Consent.Copies.DECLINED) {
            run.note(step, "the operator goes on without copies of " + servers);
            return done(How.DECLINED);
        }
        if (run.setup.consent().copies() == Consent.Copies.MADE_BY_OPERATOR
                || !run.setup.driver().copies()) {
            run.note(step, "the operator has copied the stores of " + servers);
            return done(How.SEEN);
        }
        return calls.succeeded() && done(How.CALLED);
    }

    private boolean verified(ClusterSnapshot seen, @Nullable ClusterSnapshot earlier) throws RecorderFault {
        List<String> broken =
                run.setup.judge().broken(seen, earlier, step.action().site());
        if (!broken.equals(brokenAtEnd)) {
            brokenAtEnd = broken;
            changedAt = run.clock().nanos();
        }
        boolean late = run.clock().nanos() - begun > step.within().toNanos()
                || run.clock().nanos() - changedAt > UNCHANGED;
        if (!broken.isEmpty() && !late) {
            return false;
        }
        run.brokenInvariants.addAll(broken);
        for (String back : run.unplannedLosses.describeEmptyRecreations(seen)) {
            run.note(step, back);
        }
        return done(How.SEEN);
    }

    private boolean done(How how) throws RecorderFault {
        long millis = (run.clock().nanos() - begun) / 1_000_000;
        run.write(new Entry.Done(run.clock().now(), step.id(), millis, how));
        run.reportDone(step, millis, how);
        return true;
    }

    /** Runs on the thread of the call: the entry is on disk before anything is sent. */
    private void sending() throws RecorderFault {
        run.writeFromCallThread(new Entry.Send(run.clock().now(), step.id()));
        sending = true;
    }

    /** The time that is left to the step; it begins anew whenever a replica has got messages that it lacked. */
    private Duration left() {
        Duration left =
                patience().minusNanos(run.clock().nanos() - Math.max(repairs.movedAt(), copying.lastProgressNanos()));
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** The wait for replicas alone ends when they get nothing more, however large the stream is. */
    private Duration patience() {
        return step.action().is(WAITS)
                        && step.action().awaitedReplicas() > 0
                        && step.within().toNanos() > STILL
                ? Duration.ofNanos(STILL)
                : step.within();
    }

    /** How long it may still take, for the operator. */
    String outlook() {
        if (isCopyingStores()) {
            return "copying";
        }
        return copying.describeRemaining()
                .orElseGet(() -> left().toSeconds() + " s left of " + patience().toSeconds() + " s");
    }

    private List<Condition> unmet(List<Condition> conditions, ClusterSnapshot seen) {
        return run.deletedStreams.excludeFrom(conditions).stream()
                .filter(c -> !c.holds(seen))
                .toList();
    }

    /** Returns whether the step cannot begin, or the plan cannot end, because one of these conditions does not hold. */
    boolean waitsFor(List<Condition> conditions, ClusterSnapshot seen) {
        return brokenAtEnd.isEmpty()
                ? !calls.made() && unmet(step.before(), seen).stream().anyMatch(conditions::contains)
                : !unmet(conditions, seen).isEmpty();
    }

    /** The conditions that the step waits for, as text for the operator. */
    String waiting(ClusterSnapshot seen) {
        if (!brokenAtEnd.isEmpty()) {
            return "for what must hold at the end and does not yet: "
                    + String.join("; ", brokenAtEnd.subList(0, Math.min(3, brokenAtEnd.size())));
        }
        List<ServerName> away = away(seen);
        String cut = away.size() > 1 ? "; no answer from " + Messages.all(away) + ", which may be cut off" : "";
        return unchanged(seen).orElseGet(() -> sentences(open(seen), seen) + refused(seen) + cut);
    }

    /** Why a server that was started may not be a member yet, and until when: any removal was before this step. */
    private String refused(ClusterSnapshot seen) {
        ServerName started = step.action().starts();
        long left = REFUSED - (run.clock().nanos() - begun);
        return started == null
                        || left < 0
                        || seen.server(started).isEmpty()
                        || !unmet(after, seen).contains(new MetaCurrent(List.of(started)))
                        || !ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(run.plan().version())
                ? ""
                : "; if it was removed before, nats-server refuses its name for five minutes, until "
                        + run.clock().now().plusNanos(left).truncatedTo(ChronoUnit.SECONDS) + " at the latest";
    }

    /** What the step waits for: the conditions before it, or else those after it. */
    private List<Condition> open(ClusterSnapshot seen) {
        List<Condition> before = calls.made() || calledBefore ? List.of() : unmet(step.before(), seen);
        return before.isEmpty() ? unmet(after, seen) : before;
    }

    private String late(ClusterSnapshot seen) {
        List<Condition> before = unmet(step.before(), seen);
        boolean never = !calls.made() && !before.isEmpty();
        return "Step " + Messages.of(step.id()) + " was not done within "
                + (run.clock().nanos() - begun) / 1_000_000_000 + " s: "
                + (never ? "before this step, it must hold that " : "it was not observed that ")
                + sentences(never ? before : unmet(after, seen), seen) + "."
                + missing(seen)
                + step.action().hint()
                + (calls.lastAnswer().isEmpty()
                        ? ""
                        : " The last answer was: " + calls.lastAnswer().replaceAll("[.]$", "") + ".")
                + " Check the cluster with `stretchc status`, then run apply again: it continues with this step. If it"
                + " stops here again, make a new plan, which fits the present state.";
    }

    private static String sentences(List<Condition> open, ClusterSnapshot seen) {
        return open.stream()
                .map(c -> c.open(seen))
                .limit(3)
                .reduce((a, b) -> a + "; " + b)
                .orElse("an answer to its request");
    }

    /** Servers that the plan relies on and that do not answer: the most likely reason, whatever the step waits for. */
    private List<ServerName> away(ClusterSnapshot seen) {
        return step.action().is(COUNTS_SERVERS)
                ? List.of()
                : run.requiredServers().stream()
                        .filter(s -> seen.server(s).isEmpty())
                        .toList();
    }

    private String missing(ClusterSnapshot seen) {
        List<ServerName> away = away(seen);
        return away.isEmpty()
                ? ""
                : " The plan relies on " + Messages.all(away) + ", but there is no answer from "
                        + (away.size() == 1 ? "it." : "them.");
    }
}
