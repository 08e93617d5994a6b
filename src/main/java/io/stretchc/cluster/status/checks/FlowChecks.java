package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV211;
import static io.stretchc.cluster.status.ProblemKind.AHEAD_OF_ORIGIN;
import static io.stretchc.cluster.status.ProblemKind.COPYING_STALLED;
import static io.stretchc.cluster.status.ProblemKind.LAGS_ORIGIN;
import static io.stretchc.cluster.status.ProblemKind.ORIGIN_UNREACHABLE;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.MessageFlow;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.ScaleCommands;
import java.util.List;
import java.util.function.Consumer;

/** Checks that messages get into mirrors and sourcing streams, and out of work queues. */
final class FlowChecks {
    private FlowChecks() {}

    /** A snapshot without the {@link MessageFlow} can show that a link is broken, but not that it works. */
    static void checkOrigins(CheckContext context, StreamState stream, FindingCollector findings) {
        if (stream.live().flow() == null) {
            checkReportedOrigins(context, stream, findings);
            checkMirrorNotAhead(context, stream, findings);
        }
        for (OriginProgress copy : stream.live().originProgress()) {
            Consumer<ProblemKind> report = kind -> reportCopy(context, stream, kind, copy.evidence(), findings);
            switch (copy.state()) {
                case CURRENT, CATCHING_UP -> {}
                case UNKNOWN, RECONNECTING -> addUndecided(IV211, context, stream, copy.evidence(), findings);
                case FALLING_BEHIND -> report.accept(LAGS_ORIGIN);
                case STALLED -> report.accept(COPYING_STALLED);
                case DISCONNECTED -> report.accept(kindOfDisconnection(context, stream, copy.reported()));
                case AHEAD -> report.accept(AHEAD_OF_ORIGIN);
                case ORIGIN_REPLACED -> report.accept(ProblemKind.ORIGIN_REPLACED);
            }
        }
    }

    private static void reportCopy(
            CheckContext context, StreamState stream, ProblemKind kind, String evidence, FindingCollector findings) {
        String cause = kind == COPYING_STALLED ? new KnownCauses(context).ofLostContact(stream) : "";
        findings.addStreamProblem(IV211, kind, stream, List.of(), "%s%s", evidence, cause);
    }

    /** Load and the version can leave the flow unknown although every server has replied. */
    private static void addUndecided(
            Invariant invariant, CheckContext context, StreamState stream, String evidence, FindingCollector findings) {
        MessageFlow flow = stream.live().flow();
        if (flow != null && flow.lacksReply()) {
            findings.addUnknown(invariant, context.subject(stream), "%s A server did not reply.", evidence);
        } else {
            findings.addInconclusive(invariant, context.subject(stream), "%s", evidence);
        }
    }

    private static ProblemKind kindOfDisconnection(
            CheckContext context, StreamState stream, StreamState.Origin origin) {
        boolean originHasLeader = context.snapshot().disconnectedOrigins(stream).stream()
                .anyMatch(o -> o.name().equals(origin.name()));
        return originHasLeader ? COPYING_STALLED : ORIGIN_UNREACHABLE;
    }

    /**
     * Checks that a stream receives the messages of its origins. If it has stalled although the origin has a leader,
     * only a leader change makes it reconnect, and a stream with one replica must be scaled up for that.
     */
    private static void checkReportedOrigins(CheckContext context, StreamState stream, FindingCollector findings) {
        boolean hasOneMember = stream.members().size() == 1;
        String name = DisplayedArgument.quote(stream.name());
        String scaleUpRemedy = ", "
                + ScaleCommands.of(context.snapshot(), stream).adviseNextEdit(ScaleCommands.FAULT_TOLERANT_REPLICAS)
                + ", wait for the new replicas, then run `nats stream cluster step-down " + name + "`.";
        for (StreamState.Origin origin : stream.live().origins()) {
            String text = origin.describe();

            if (origin.isDisconnected()) {
                reportCopy(context, stream, kindOfDisconnection(context, stream, origin), text, findings);
            } else if (origin.isLagging()) {
                String remedy = hasOneMember ? " If the lag does not fall within 5 minutes" + scaleUpRemedy : "";
                findings.addStreamProblem(IV211, LAGS_ORIGIN, stream, List.of(), "%s%s", text, remedy);
            } else {
                addUndecided(
                        IV211,
                        context,
                        stream,
                        OriginProgress.notCompared(origin).evidence(),
                        findings);
            }
        }
    }

    /**
     * Checks that a mirror does not end after its origin. That happens when the origin was restored or recreated, and
     * nothing is copied until it has passed the mirror. Under load, a mirror that is queried later seems slightly
     * ahead. One that waits for the origin to reach its start sequence has copied nothing yet.
     */
    private static void checkMirrorNotAhead(CheckContext context, StreamState stream, FindingCollector findings) {
        StreamState origin = stream.config()
                .parsed()
                .mirror()
                .filter(mirror -> !mirror.isExternal() && lastSequence(stream) >= mirror.startSequence())
                .flatMap(mirror -> context.snapshot().stream(stream.account(), mirror.name()))
                .orElse(null);
        if (origin == null || origin.live().leader() == null) {
            return;
        }
        long mirrorEnd = lastSequence(stream);
        long originEnd = lastSequence(origin);
        if (mirrorEnd > originEnd + StreamState.Origin.NORMAL_LAG_LIMIT
                || (mirrorEnd > originEnd && context.isProvenIdle(origin))) {
            findings.addStreamProblem(
                    IV211, AHEAD_OF_ORIGIN, stream, List.of(), """
                    The mirror is at sequence %s, but its origin `%s` is only at %s. The origin has lost messages,
                    and nothing is mirrored until it passes sequence %s. Keep this mirror, and create a new one
                    under another name.""", mirrorEnd, origin.name(), originEnd, mirrorEnd);
        } else if (mirrorEnd > originEnd && !hasOriginReachedPreviousEnd(context, stream, originEnd)) {
            findings.addUnconfirmed(IV211, context.subject(stream), """
                The mirror is at sequence %s, but its origin `%s` is only at %s. This can be normal while messages
                are being published.""", mirrorEnd, origin.name(), originEnd);
        }
    }

    private static boolean hasOriginReachedPreviousEnd(CheckContext context, StreamState mirror, long originEnd) {
        return context.findInPrevious(mirror)
                .filter(before -> before.live().leader() != null && lastSequence(before) <= originEnd)
                .isPresent();
    }

    private static long lastSequence(StreamState stream) {
        return stream.replicaOn(stream.live().leader())
                .map(Replica::lastSequence)
                .orElse(0L);
    }

    /** A queue without a durable consumer may just be waiting for its workers, so that is only a warning. */
    static void checkWorkQueue(CheckContext context, StreamState stream, FindingCollector findings) {
        if (!stream.config().isWorkQueue() || stream.maxOverReplicas(Replica::messages) == 0) {
            return;
        }
        MessageFlow flow = stream.live().flow();
        Long stranded = flow == null ? null : flow.strandedMessages();
        if (stranded == null) {
            addUndecided(
                    Invariant.IV410,
                    context,
                    stream,
                    "The messages of the work queue could not be matched with its consumers.",
                    findings);
        } else if (stranded > 0 && stream.consumers().stream().anyMatch(ConsumerState::durable)) {
            findings.addStreamProblem(Invariant.IV410, ProblemKind.MESSAGES_STRANDED, stream, List.of(), """
                    No consumer will receive at least %s [message|messages] of the work queue: no filter matches, the
                    consumer has moved past, or `max_deliver` is reached.""", stranded);
        } else if (stranded > 0) {
            findings.addStreamProblem(null, ProblemKind.NO_CONSUMER, stream, List.of(), """
                    No consumer will receive at least %s [message|messages] of the work queue until one is created.""", stranded);
        }
    }
}
