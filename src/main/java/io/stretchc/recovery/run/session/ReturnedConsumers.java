package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.deletions.ConsumerDeletions;
import io.stretchc.cluster.observe.deletions.ConsumerReturnProbe;
import io.stretchc.cluster.observe.monitoring.RaftGroupReader;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.ConsumerDeletion.Outcome;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.checks.ConsumerReturnChecks;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.ReassignedStreams;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.calls.JetStreamApi;
import io.stretchc.recovery.steps.RepairAction.RepeatConsumerDeletion;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides what is proven about the consumers that clients have deleted, and that exist again. A deletion is repeated only
 * if the consumer has the same time of creation, is unused, and no client can have asked for it since. With less
 * proof, the verification fails and leaves the decision to the operator.
 */
public record ReturnedConsumers(ApplySession session) {
    /** The engine waits for these replies. */
    private static final Duration INFO_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration DELETION_EFFECT_TIME = Duration.ofMillis(500);

    private static final String CONFIRMED_DELETION =
            "A client deleted it while this plan ran, and nats-server has brought it back. ";
    private static final String REQUESTED_DELETION =
            "A client requested its deletion while this plan ran. nats-server has brought it back, or lost the request. ";

    /** Writes the new deletions to the journal, so that a later run can recognise a consumer that has come back. */
    public void recordDeletions(Step step) throws RecorderFault {
        List<ConsumerDeletion> unrecorded = session.setup.cluster().consumerDeletions().stream()
                .filter(deletion -> !session.progress.hasRecorded(deletion))
                .toList();
        Set<StreamId> streams = unrecorded.isEmpty() ? Set.of() : ReassignedStreams.of(session.plan());
        for (ConsumerDeletion deletion : unrecorded) {
            if (streams.contains(streamOf(deletion))) {
                session.write(new Entry.ConsumerDeleted(
                        session.clock().now(), step.id(), streamOf(deletion), deletion.consumer(), deletion.created()));
            }
        }
    }

    /** Describes the consumers that have come back: those whose deletion was heard, and those whose Raft group shows it. */
    public List<String> findViolations(ClusterSnapshot snapshot) {
        var violations = new LinkedHashMap<String, String>();
        try {
            addHeard(snapshot, violations);
            addProbed(snapshot, violations);
        } catch (QueryFault e) {
            return List.of(
                    "It is unknown whether deleted consumers have come back. " + Messages.toOneLine(e.getMessage()));
        }
        return violations.entrySet().stream()
                .map(entry -> Invariant.IV411.describeViolation(entry.getKey(), entry.getValue()))
                .toList();
    }

    /**
     * A consumer that is in use after an interruption counts as created again by its client. The snapshot can be older
     * than a deletion, so the consumer's leader is asked, or without its answer a later snapshot.
     */
    private void addHeard(ClusterSnapshot snapshot, Map<String, String> violations) throws QueryFault {
        List<ConsumerDeletion> candidates = findCandidates(snapshot);
        ClusterSnapshot later =
                candidates.isEmpty() ? snapshot : session.setup.cluster().look();
        for (ConsumerDeletion deletion : candidates) {
            boolean isConfirmed = isConfirmed(deletion);
            Outcome answer = readOutcome(deletion);
            Outcome outcome = answer == Outcome.UNKNOWN ? deletion.outcomeIn(later) : answer;
            if (outcome == Outcome.UNKNOWN) {
                violations.put(
                        subjectOf(streamOf(deletion), deletion.consumer()),
                        "Unknown: a client deleted it, and its leader has not reported whether it exists.");
            } else if (outcome == Outcome.BACK_UNUSED
                    || (outcome == Outcome.BACK_IN_USE && isConfirmed && deletion.isFollowed())) {
                violations.put(
                        subjectOf(streamOf(deletion), deletion.consumer()),
                        (isConfirmed ? CONFIRMED_DELETION : REQUESTED_DELETION)
                                + ConsumerReturnChecks.describeRemoval(deletion.stream(), deletion.consumer()));
            }
        }
    }

    /**
     * A mere request can have been lost, so it counts only in a stream that is reassigned. The journal has those of the
     * plans that this one succeeds.
     */
    private List<ConsumerDeletion> findCandidates(ClusterSnapshot snapshot) throws QueryFault {
        Set<StreamId> reassigned = ReassignedStreams.of(session.plan());
        var candidates = new ArrayList<ConsumerDeletion>();
        for (ConsumerDeletion deletion : session.setup.cluster().consumerDeletions()) {
            if (deletion.isContradictedBy(snapshot)
                    && (reassigned.contains(streamOf(deletion))
                            || session.progress.hasRecorded(deletion)
                            || isConfirmed(deletion))) {
                candidates.add(deletion);
            }
        }
        session.progress.earlierConsumerDeletions().stream()
                .filter(deletion -> deletion.isContradictedBy(snapshot))
                .forEach(candidates::add);
        return candidates;
    }

    /** Only a connection to the account hears the response to a deletion. */
    private boolean isConfirmed(ConsumerDeletion deletion) throws QueryFault {
        return session.setup.cluster().account(deletion.account()).isPresent();
    }

    private void addProbed(ClusterSnapshot snapshot, Map<String, String> violations) throws QueryFault {
        Set<StreamId> reassigned = ReassignedStreams.of(session.plan());
        if (reassigned.isEmpty()) {
            return;
        }
        List<StreamState> streams = snapshot.streams().stream()
                .filter(stream -> reassigned.contains(StreamId.of(stream)))
                .toList();
        ClusterSnapshot probed = new ConsumerReturnProbe(session.setup.cluster().system(), Timeouts.DEFAULT)
                .probe(snapshot.with(snapshot.servers(), snapshot.meta(), streams));
        RaftGroupReader.requireAnswers(probed.gaps());
        var declared = new DeclaredStreamIndex(session.setup.topology());
        for (StreamState stream : probed.streams()) {
            ConsumerReturnChecks.findReturned(stream, declared)
                    .forEach(consumer -> violations.putIfAbsent(
                            subjectOf(StreamId.of(stream), consumer.name()),
                            ConsumerReturnChecks.describe(stream, consumer)));
        }
    }

    /** Says what the verification cannot decide. */
    public List<String> describeWarnings(ClusterSnapshot snapshot) {
        return Stream.of(describeUsed(snapshot), describeUnwatched(), describeUnchecked(snapshot))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Names the consumers that are in use after a mere request for their deletion. */
    private Optional<String> describeUsed(ClusterSnapshot snapshot) {
        var used = new TreeSet<String>();
        try {
            for (ConsumerDeletion deletion : findCandidates(snapshot)) {
                if (deletion.isFollowed()
                        && deletion.outcomeIn(snapshot) == Outcome.BACK_IN_USE
                        && !isConfirmed(deletion)) {
                    used.add(session.plan().displayName(streamOf(deletion)) + "/" + deletion.consumer());
                }
            }
        } catch (QueryFault e) {
            return Optional.empty(); // Only an account with credentials can fail, which is a violation.
        }
        return used.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                        Warning: %s [is|are] in use, although a client requested [its|their] deletion while this plan ran.
                        nats-server has lost the request, or undone it; see `stretchc explain IV411`.""", used));
    }

    private Optional<String> describeUnwatched() {
        Set<String> accounts = session.setup.cluster().accountsWithUnheardDeletions();
        List<String> streams = ReassignedStreams.of(session.plan()).stream()
                .filter(stream -> accounts.contains(stream.account()))
                .map(session.plan()::displayName)
                .sorted()
                .toList();
        return streams.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                        Not checked: whether a deleted consumer of %s has come back. The connection that hears
                        deletions could not be opened; see `stretchc explain IV411`.""", streams));
    }

    /** Names the consumers that can have come back unheard, because an earlier run was interrupted. */
    private Optional<String> describeUnchecked(ClusterSnapshot snapshot) {
        Set<StreamId> reassigned = session.progress.runs() > 1 ? ReassignedStreams.of(session.plan()) : Set.of();
        var declared = new DeclaredStreamIndex(session.setup.topology());
        List<String> unused = snapshot.streams().stream()
                .filter(stream -> reassigned.contains(StreamId.of(stream)))
                .flatMap(stream -> ConsumerReturnChecks.findUnusedUndeclared(stream, declared)
                        .map(consumer -> session.plan().displayName(StreamId.of(stream)) + "/" + consumer.name()))
                .toList();
        return unused.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                        Not checked: whether a client deleted the unused [consumer|consumers] %s while `apply` was
                        interrupted. A move can bring such a consumer back; see `stretchc explain IV411`.""", unused));
    }

    private static String subjectOf(StreamId stream, String consumer) {
        return "consumer " + Messages.sanitize(stream.path() + "/" + consumer);
    }

    List<RepeatConsumerDeletion> findRepeatable(Set<StreamId> streams, ClusterSnapshot snapshot) throws QueryFault {
        var repeatable = new ArrayList<RepeatConsumerDeletion>();
        for (ConsumerDeletion deletion : session.setup.cluster().consumerDeletions()) {
            if (streams.contains(streamOf(deletion)) && deletion.isContradictedBy(snapshot) && isRepeatable(deletion)) {
                repeatable.add(toAction(deletion));
            }
        }
        return repeatable;
    }

    /** A request for the consumer can arrive while its leader is asked, so the deletion must be valid after that. */
    private boolean isRepeatable(ConsumerDeletion deletion) throws QueryFault {
        return deletion.isFollowed()
                && readOutcome(deletion) == Outcome.BACK_UNUSED
                && session.setup.cluster().consumerDeletions().contains(deletion);
    }

    /** nats-server has no conditional deletion, so the call checks the proof once more just before its request. */
    Call repeat(RepeatConsumerDeletion action) {
        StreamId stream = action.stream();
        var deletion = new ConsumerDeletion(
                stream.account(), stream.name(), action.consumer(), action.created(), /* isFollowed= */ true);
        String subject = "$JS.API.CONSUMER.DELETE." + stream.name() + "." + action.consumer();
        return new Call(
                subject,
                DELETION_EFFECT_TIME,
                () -> isRepeatable(deletion)
                        ? new JetStreamApi(session.setup.cluster())
                                .request(stream.account(), subject, "")
                                .toReply()
                        : Reply.success("not sent: the consumer is gone, or a client may have taken it over"));
    }

    private Outcome readOutcome(ConsumerDeletion deletion) throws QueryFault {
        Optional<ClusterQuery> account = session.setup.cluster().account(deletion.account());
        return account.isPresent()
                ? ConsumerDeletions.readOutcome(deletion, account.get(), INFO_TIMEOUT)
                : Outcome.UNKNOWN;
    }

    private static RepeatConsumerDeletion toAction(ConsumerDeletion deletion) {
        return new RepeatConsumerDeletion(streamOf(deletion), deletion.consumer(), deletion.created());
    }

    private static StreamId streamOf(ConsumerDeletion deletion) {
        return new StreamId(deletion.account(), deletion.stream());
    }
}
