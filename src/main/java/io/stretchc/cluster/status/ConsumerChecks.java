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
 * Checks durable consumers, and those of which no server that answers has a copy. Others come and go with their clients.
 * What is wrong with the replicas of a stream is not said again for its consumers.
 */
final class ConsumerChecks {
    /** A replica of a busy consumer is always some entries behind. */
    private static final int LAG = 1000;

    private ConsumerChecks() {}

    static void intact(CheckContext e, StreamState stream, Findings f) {
        boolean led = stream.now().leader() != null;
        List<ConsumerState> all =
                stream.consumers().stream().filter(ConsumerState::counts).toList();
        List<ConsumerState> away = all.stream()
                .filter(c -> c.now() == null && c.away(e.who()::alive))
                .toList();
        if (!away.isEmpty()) {
            List<Member> silent = away.stream()
                    .flatMap(c -> (c.unseen() ? stream.members() : c.members()).stream())
                    .filter(m -> !e.who().alive(m))
                    .distinct()
                    .toList();
            List<String> names = away.stream().map(ConsumerState::name).toList();
            String which = away.size() == 1 ? "The consumer" : "The consumers";
            String others = silent.isEmpty() ? "" : text("; others can be on %s", silent);
            String text = text("""
                    %s %s [delivers|deliver] nothing, and [keeps its|keep their] position: too few copies
                    answer%s.""", which, names, others);
            if (led) {
                f.stream(IV210, CONSUMER_AWAY, stream, silent, "%s", text);
            } else {
                f.follows(IV210, stream, "%s", text);
            }
        }
        all.stream().filter(c -> led && !away.contains(c)).forEach(c -> whole(e, stream, c, f));
    }

    private static void whole(CheckContext e, StreamState stream, ConsumerState consumer, Findings f) {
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
     * Limits of a stream remove messages that a consumer has not read yet. One with a filter may have wanted none of them. What
     * its own server has is compared: other servers were asked later.
     */
    private static void overtaken(StreamState stream, ConsumerState consumer, ConsumerState.Now now, Findings f) {
        long first =
                stream.copy(now.leader()).map(StreamState.Copy::firstSequence).orElse(0L);
        long next = now.delivered() + 1;
        if (consumer.durable()
                && now.deliveredConsumer() > 0
                && next < first
                && stream.config().retention().equals("limits")
                && !consumer.json().contains("\"filter_subject")) {
            f.stream(IV406, CONSUMER_OVERTAKEN, stream, List.of(), """
                    The limits of the stream removed messages %s to %s before `%s` had read them. If they matter, raise
                    the limits, and look why it does not read.""", next, first - 1, consumer.name());
        }
    }

    /** A consumer whose ack floor goes back delivers acknowledged messages again. */
    static void since(StreamState before, StreamState now, Findings f) {
        for (ConsumerState was : before.consumers()) {
            Optional<ConsumerState> is = now.consumers().stream()
                    .filter(c -> c.name().equals(was.name()))
                    .findFirst();
            ConsumerState.Now then = was.now();
            ConsumerState.Now floor = is.map(ConsumerState::now).orElse(null);
            if (was.durable() && is.isEmpty()) {
                f.consumer(IV301, before, was, "`%s` existed before and no longer exists.", was.name());
            } else if (was.durable() && then != null && floor == null) {
                f.unknown(IV303, CheckContext.subject(before, was), """
                        `%s` has no leader to report its ack floor, which was %s.""", was.name(), then.ackFloor());
            } else if (was.durable() && then != null && floor != null && floor.ackFloor() < then.ackFloor()) {
                f.consumer(IV303, before, was, """
                        The ack floor of `%s` is %s, but was %s
                        before.""", was.name(), floor.ackFloor(), then.ackFloor());
            }
        }
    }
}
