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

/** Whether the copies of a stream have the same messages, those of its origins, and those that it had before. */
final class CopyChecks {
    private CopyChecks() {}

    /**
     * Compares the copies of a stream. Servers are asked one after the other, so the copies of a stream that receives
     * messages can differ at any time. Copies are only called different if none of them changed between two observations.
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
        if (stream.now().leader() == null
                || copies.stream().map(CopyChecks::held).distinct().count() < 2) {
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

    private static String upTo(Copy copy) {
        return Messages.count(copy.messages(), "message") + " up to sequence " + copy.lastSequence();
    }

    /** Copies with the same text are equal. An empty stream has no first message: 2.9.25 reports 0 or 1 for it. */
    private static String held(Copy copy) {
        return copy.messages() == 0
                ? "no message, last sequence " + copy.lastSequence()
                : Messages.count(copy.messages(), "message") + ", " + copy.firstSequence() + " to "
                        + copy.lastSequence();
    }

    /**
     * Finds streams that copy nothing, although their origin has a leader. Only another leader makes them ask it again, and one
     * that has a single replica gets another leader only with more replicas.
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
     * Finds mirrors that end after their origin: it was restored from an older copy, or created anew, and nothing is copied until it
     * has passed the mirror. While messages arrive, a mirror that is asked later seems to be some ahead.
     */
    static void beyond(CheckContext e, StreamState stream, Findings f) {
        StreamState origin = stream.config()
                .mirror()
                .filter(n -> !stream.config().json().contains("\"external\""))
                .flatMap(n -> e.now().stream(stream.account(), n))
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

    /** Compares with an earlier snapshot. The fullest copy may be among those that were not told. */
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
