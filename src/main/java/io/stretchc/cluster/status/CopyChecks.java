package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.text;
import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV211;
import static io.stretchc.cluster.status.Invariant.IV301;
import static io.stretchc.cluster.status.Invariant.IV302;
import static io.stretchc.cluster.status.ProblemKind.COPIES_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.COPYING_STALLED;
import static io.stretchc.cluster.status.ProblemKind.LEADER_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.ORIGIN_AHEAD;
import static io.stretchc.cluster.status.ProblemKind.ORIGIN_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.ORIGIN_SILENT;
import static io.stretchc.cluster.status.ProblemKind.WENT_BACK;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Copy;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the messages of a stream: against its other replicas, its origins, and the baseline snapshot. */
final class CopyChecks {
    private CopyChecks() {}

    /**
     * Checks that the replicas hold the same messages. Servers are queried at different moments, so the replicas of a
     * busy stream always differ. A difference is a violation only if the stream was idle between two snapshots.
     */
    static void alike(CheckContext e, StreamState stream, Findings f) {
        Optional<Copy> ahead = stream.ahead();
        if (ahead.isPresent()) {
            Copy leads = stream.copy(stream.now().leader()).orElseThrow();
            Copy fullest = ahead.get();
            List<ServerName> servers = List.of(leads.server(), fullest.server());
            String text = text("""
                    `%s` leads the stream with %s, but `%s` has %s. This does not pass by itself: the leader never takes
                    messages from a follower.""", leads.server(), upTo(leads), fullest.server(), upTo(fullest));
            f.stream(IV209, LEADER_BEHIND, stream.account(), stream.name(), servers, text);
            return;
        }
        List<Member> current = stream.members().stream().filter(e.who()::works).toList();
        List<Copy> copies = stream.now().copies().stream()
                .filter(c -> current.stream().anyMatch(m -> m.is(c.server())))
                .toList();
        if (stream.now().leader() == null || copies.stream().allMatch(c -> hasSameMessages(c, copies.get(0)))) {
            return;
        }
        String what = copies.stream()
                .map(c -> Messages.of(c.server()) + " has " + held(c))
                .collect(Collectors.joining("; "));
        if (e.quiet(stream)) {
            f.stream(IV209, COPIES_DIFFER, stream, current, """
                    The current replicas differ although none of them changes: %s.""", what);
        } else {
            f.unknown(IV209, CheckContext.subject(stream), """
                    The replicas differ, which is normal while messages arrive; look again when none arrive:
                    %s.""", what);
        }
    }

    private static boolean hasSameMessages(Copy first, Copy second) {
        return first.messages() == second.messages()
                && first.lastSequence() == second.lastSequence()
                && (first.messages() == 0 || first.firstSequence() == second.firstSequence());
    }

    private static String upTo(Copy copy) {
        return Messages.count(copy.messages(), "message") + " up to sequence " + copy.lastSequence();
    }

    /** Describes a replica's messages. Omits the first sequence of an empty one, for which 2.9.25 reports 0 or 1. */
    private static String held(Copy copy) {
        return copy.messages() == 0
                ? "no message, last sequence " + copy.lastSequence()
                : Messages.count(copy.messages(), "message") + ", " + copy.firstSequence() + " to "
                        + copy.lastSequence();
    }

    /**
     * Checks that a stream receives the messages of its origins. If it has stalled although the origin has a leader,
     * only a leader change makes it reconnect, and a stream with one replica must be scaled up for that.
     */
    static void origins(CheckContext e, StreamState stream, Findings f) {
        boolean single = stream.members().size() == 1;
        String name = ShownWord.of(stream.name());
        String edit = ", run `nats stream edit --replicas=3 " + name + "`, and when the stream has them, `nats stream"
                + " cluster step-down " + name + "`.";
        for (StreamState.Origin origin : stream.now().origins()) {
            String text = origin.sentence();
            boolean led =
                    e.now().unheard(stream).stream().anyMatch(o -> o.name().equals(origin.name()));
            if (origin.silent()) {
                f.stream(IV211, led ? COPYING_STALLED : ORIGIN_SILENT, stream, List.of(), "%s", text);
            } else if (origin.behind()) {
                String more = single ? " If this number does not fall within 5 minutes" + edit : "";
                f.stream(IV211, ORIGIN_AHEAD, stream, List.of(), "%s%s", text, more);
            }
        }
    }

    /**
     * Checks that a mirror does not end after its origin. That happens when the origin was restored or recreated, and
     * nothing is copied until it has passed the mirror. Under load, a mirror that is queried later seems slightly
     * ahead.
     */
    static void beyond(CheckContext e, StreamState stream, Findings f) {
        StreamState origin = stream.config()
                .parsed()
                .mirror()
                .filter(mirror -> !mirror.isExternal())
                .flatMap(mirror -> e.now().stream(stream.account(), mirror.name()))
                .orElse(null);
        if (origin == null || origin.now().leader() == null) {
            return;
        }
        long ends = last(stream);
        long from = last(origin);
        if (ends > from + StreamState.Origin.LAG || (ends > from && e.quiet(origin))) {
            f.stream(IV211, ORIGIN_BEHIND, stream, List.of(), """
                    The stream ends at %s, but `%s`, which it mirrors, ends at %s. So the origin lacks messages, and
                    nothing is copied before it has passed %s. Keep this copy, and create a mirror under another name
                    beside it.""", ends, origin.name(), from, ends);
        }
    }

    private static long last(StreamState stream) {
        return stream.copy(stream.now().leader()).map(Copy::lastSequence).orElse(0L);
    }

    /**
     * Checks that no stream of the baseline has lost messages. A partially observed server may have the missing ones.
     */
    static void since(CheckContext e, Findings f) {
        for (StreamState before : Objects.requireNonNull(e.since()).streams()) {
            StreamState now = e.now().stream(before.account(), before.name()).orElse(null);
            if (!e.who().unheard(before.members()).isEmpty()) {
                f.unknown(IV302, CheckContext.subject(before), "%sit may have more messages.", e.notTold());
            } else if (now == null) {
                f.stream(IV301, WENT_BACK, before, List.of(), """
                        The stream existed before, and no server reports it now.""");
            } else {
                now.wentBack(before).ifPresent(t -> f.stream(IV302, WENT_BACK, before, List.of(), "%s", t));
                ConsumerChecks.since(before, now, f);
            }
        }
    }
}
