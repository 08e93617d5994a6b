package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.text;
import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV210;
import static io.stretchc.cluster.status.Invariant.IV301;
import static io.stretchc.cluster.status.Invariant.IV303;
import static io.stretchc.cluster.status.Invariant.IV406;
import static io.stretchc.cluster.status.ProblemKind.CATCHING_UP;
import static io.stretchc.cluster.status.ProblemKind.CONSUMER_AWAY;
import static io.stretchc.cluster.status.ProblemKind.CONSUMER_OVERTAKEN;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.Optional;

/**
 * Checks durable consumers, and those without a reachable replica, which may be durable. Problems of a stream's
 * replicas are not repeated for its consumers.
 */
final class ConsumerChecks {
    /** A replica of a busy consumer is always some entries behind. */
    private static final int LAG = 1000;

    private ConsumerChecks() {}

    /** Checks that each consumer has a quorum, a leader, its replicas and a plausible position. */
    static void intact(CheckContext e, StreamState stream, Findings f) {
        boolean led = stream.now().leader() != null;
        List<ConsumerState> all =
                stream.consumers().stream().filter(ConsumerState::counts).toList();
        List<ConsumerState> away = all.stream()
                .filter(c -> c.now() == null && c.away(e.who()::alive))
                .toList();
        if (!away.isEmpty()) {
            reportWithoutQuorum(e, stream, away, f);
        }
        if (led) {
            all.stream().filter(c -> !away.contains(c)).forEach(c -> checkConsumer(e, stream, c, f));
        }
    }

    private static void reportWithoutQuorum(
            CheckContext e, StreamState stream, List<ConsumerState> consumers, Findings f) {
        List<Member> unreachable = consumers.stream()
                .flatMap(c -> (c.unseen() ? stream.members() : c.members()).stream())
                .filter(m -> !e.who().alive(m))
                .distinct()
                .toList();
        List<String> names = consumers.stream().map(ConsumerState::name).toList();
        String subject = consumers.size() == 1 ? "The consumer" : "The consumers";
        String elsewhere = unreachable.isEmpty() ? "" : text("; others can be on %s", unreachable);
        String message = text(
                "%s %s [delivers|deliver] nothing, and [keeps its|keep their] position: too few copies answer%s.",
                subject, names, elsewhere);
        if (stream.now().leader() != null) {
            f.stream(IV210, CONSUMER_AWAY, stream, unreachable, "%s", message);
        } else {
            f.follows(IV210, stream, "%s", message);
        }
    }

    private static void checkConsumer(CheckContext e, StreamState stream, ConsumerState consumer, Findings f) {
        String name = Messages.of(consumer.name());
        List<Member> members = consumer.members();
        ConsumerState.Now now = consumer.now();
        if (now == null) {
            f.stream(IV210, CONSUMER_AWAY, stream, List.of(), """
                    No server leads the consumer %s, so it delivers nothing, although enough of its members answer; an
                    election takes up to 20 s.""", name);
            return;
        }
        int has = members.size();
        int wanted = consumer.replicas() == 0 ? stream.config().replicas() : consumer.replicas();
        if (has != wanted && stream.members().size() == stream.config().replicas()) {
            f.consumer(IV210, stream, consumer, """
                    %s has %s [member|members] for %s [replica|replicas]: %s.""", name, has, wanted, members);
        }
        List<Member> former = members.stream()
                .filter(m -> e.who().gone(m)
                        && stream.members().stream().noneMatch(s -> s.peer().equals(m.peer())))
                .toList();
        if (!former.isEmpty()) {
            f.consumer(IV105, stream, consumer, "%s counts former members: %s.", name, former);
        }
        List<Member> behind = members.stream()
                .filter(m -> e.who().lags(m) && m.now().lag() > LAG)
                .toList();
        if (!behind.isEmpty()) {
            f.stream(null, CATCHING_UP, stream, behind, """
                    %s is more than %s entries behind on %s.""", name, LAG, behind);
        }
        overtaken(stream, consumer, now, f);
        checkPosition(e, stream, consumer, now, f);
    }

    private static void checkPosition(
            CheckContext e, StreamState stream, ConsumerState consumer, ConsumerState.Now now, Findings f) {
        String name = Messages.of(consumer.name());
        long last = stream.most(StreamState.Copy::lastSequence);
        long read = Math.max(now.ackFloor(), now.delivered());
        if (now.ackFloor() > now.delivered()) {
            f.consumer(IV210, stream, consumer, """
                    Messages up to %s are acknowledged in %s, but only messages up to %s were
                    delivered.""", now.ackFloor(), name, now.delivered());
        } else if (read > last && e.quiet(stream)) {
            f.consumer(IV210, stream, consumer, """
                    %s has read up to %s, but the stream ends at %s.""", name, read, last);
        } else if (read > last) {
            f.unknown(IV210, CheckContext.subject(stream, consumer), """
                    %s has read up to %s, but the stream ends at %s, which can be normal while messages
                    arrive.""", name, read, last);
        }
    }

    /**
     * Checks whether the stream's limits removed messages before the consumer read them. Filtered consumers may not
     * have wanted them, and are skipped. The comparison uses the replica on the consumer's leader, because other
     * servers were queried at other moments.
     */
    private static void overtaken(StreamState stream, ConsumerState consumer, ConsumerState.Now now, Findings f) {
        long first =
                stream.copy(now.leader()).map(StreamState.Copy::firstSequence).orElse(0L);
        long next = now.delivered() + 1;
        if (consumer.durable()
                && now.deliveredConsumer() > 0
                && next < first
                && stream.config().hasLimitsRetention()
                && !consumer.parsedConfig().isFiltered()) {
            f.stream(IV406, CONSUMER_OVERTAKEN, stream, List.of(), """
                    The limits of the stream removed messages %s to %s before `%s` had read them. If they matter, raise
                    the limits, and look why it does not read.""", next, first - 1, consumer.name());
        }
    }

    /** Checks that durable consumers still exist and that no ack floor has regressed, which would cause redeliveries. */
    static void since(StreamState baseline, StreamState stream, Findings f) {
        for (ConsumerState before : baseline.consumers()) {
            if (!before.durable()) {
                continue;
            }
            Optional<ConsumerState> current = stream.consumers().stream()
                    .filter(c -> c.name().equals(before.name()))
                    .findFirst();
            ConsumerState.Now oldPosition = before.now();
            ConsumerState.Now position = current.map(ConsumerState::now).orElse(null);
            if (current.isEmpty()) {
                f.consumer(IV301, baseline, before, "`%s` existed before and no longer exists.", before.name());
            } else if (oldPosition != null && position == null) {
                f.unknown(
                        IV303,
                        CheckContext.subject(baseline, before),
                        "`%s` has no leader to report its ack floor, which was %s.",
                        before.name(),
                        oldPosition.ackFloor());
            } else if (oldPosition != null && position != null && position.ackFloor() < oldPosition.ackFloor()) {
                f.consumer(
                        IV303,
                        baseline,
                        before,
                        "The ack floor of `%s` is %s, but was %s before.",
                        before.name(),
                        position.ackFloor(),
                        oldPosition.ackFloor());
            }
        }
    }
}
