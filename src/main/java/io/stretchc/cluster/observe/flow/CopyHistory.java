package io.stretchc.cluster.observe.flow;

import io.stretchc.cluster.observe.flow.CopyDistance.Ahead;
import io.stretchc.cluster.observe.flow.CopyDistance.Behind;
import io.stretchc.cluster.observe.flow.CopyDistance.Level;
import io.stretchc.cluster.observe.flow.CopyDistance.Replaced;
import io.stretchc.cluster.observe.flow.CopyDistance.Unknown;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.OriginProgress.State;
import io.stretchc.cluster.snapshot.StreamState.Origin;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Concludes the progress of a link from successive comparisons of its ends. A defect must last through all of them. */
final class CopyHistory {
    /** A leader checks every 10 s whether it has heard nothing for 10 s, and then creates another consumer. */
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(25);

    /** Messages that are this much older than the last contact were not just under way. */
    private static final Duration DELIVERY_TIME = Duration.ofSeconds(2);

    private final List<Sample> samples = new ArrayList<>();

    /**
     * One comparison.
     *
     * @param position the last copied sequence of the origin; 0 if it is unknown
     * @param originEnd null if the origin could not be read
     */
    record Sample(
            Origin reported,
            CopyDistance distance,
            long position,
            @Nullable Long originEnd) {}

    void add(Sample sample) {
        samples.add(sample);
    }

    private Sample latest() {
        return samples.get(samples.size() - 1);
    }

    /** Returns whether watching for a few more seconds would show nothing new. */
    boolean isSettled() {
        Origin reported = latest().reported();
        if (reported.sinceContact() == null) {
            return reported.error() != null && samples.size() > 1; // A new leader needs a moment for its first contact.
        }
        return switch (conclude().state()) {
            case CURRENT, DISCONNECTED, RECONNECTING -> true;
            case UNKNOWN -> samples.size() > 1 && latest().distance() instanceof Unknown;
            case CATCHING_UP, FALLING_BEHIND, STALLED, AHEAD, ORIGIN_REPLACED -> false;
        };
    }

    OriginProgress conclude() {
        Origin reported = latest().reported();
        CopyDistance distance = latest().distance();
        if (distance instanceof Ahead ahead) {
            return concludeAhead(ahead);
        }
        if (distance instanceof Replaced) {
            return isConfirmed(Replaced.class::isInstance)
                    ? progress(State.ORIGIN_REPLACED, null, Messages.format("""
                        The stream has skipped messages of its origin `%s`, which was replaced and has used
                        sequences again that were already copied.""", reported.name()))
                    : unconfirmed();
        }
        Long missing = distance instanceof Behind behind ? Long.valueOf(behind.missing()) : null;
        if (reported.isDisconnected() && !mayReconnect()) {
            String lack = missing == null ? "" : Messages.format("It lacks at least %s [message|messages].", missing);
            return progress(State.DISCONNECTED, missing, (reported.describe() + " " + lack).strip());
        }
        if (reported.missesHeartbeats()
                && !hasFailedDespiteContact()
                && (reported.isDisconnected() || !(distance instanceof Level))) {
            return progress(
                    State.RECONNECTING, missing, Messages.format("""
                    The stream has just lost contact with its origin `%s`, so its progress is unknown. After a leader
                    change, it reconnects within %s s.""", reported.name(), RECONNECT_TIME.toSeconds()));
        }
        if (distance instanceof Behind behind) {
            return concludeBehind(behind);
        }
        return distance instanceof Unknown unknown ? OriginProgress.unknown(reported, unknown.reason()) : current(0);
    }

    private boolean mayReconnect() {
        Origin reported = latest().reported();
        return latest().originEnd() != null
                && reported.error() == null
                && reported.sinceContact() != null
                && reported.sinceContact().compareTo(RECONNECT_TIME) < 0;
    }

    /** A link that can create consumers but receives nothing from them is reconnecting all the time. */
    private boolean hasFailedDespiteContact() {
        Duration silence = latest().reported().sinceContact();
        return silence != null
                && latest().distance() instanceof Behind behind
                && behind.waitingFor().compareTo(silence.plus(DELIVERY_TIME)) > 0;
    }

    /** Under load, the end that is read later seems ahead. The origin has then passed that position by the next time. */
    private OriginProgress concludeAhead(Ahead ahead) {
        Sample first = samples.get(0);
        if (first.position() <= ahead.originEnd() && first.position() < ahead.position() && hasOriginGrown()) {
            return current(0);
        }
        if (!isConfirmed(Ahead.class::isInstance)) {
            return unconfirmed();
        }
        return progress(
                State.AHEAD,
                null,
                Messages.format(
                        """
                The stream has copied up to sequence %s, but its origin `%s` is only at %s. The origin was replaced or
                has lost messages, and what it stores up to sequence %s can be skipped.""", ahead.position(), latest().reported().name(), ahead.originEnd(), ahead.position()));
    }

    private boolean hasOriginGrown() {
        Long before = samples.get(0).originEnd();
        Long now = latest().originEnd();
        return before != null && now != null && now > before;
    }

    private OriginProgress concludeBehind(Behind now) {
        String origin = latest().reported().name();
        // The first sample has no consumers, so its marker may be of another kind.
        List<Behind> comparable = samples.stream()
                .skip(samples.get(0).position() > 0 ? 0 : 1)
                .map(Sample::distance)
                .filter(Behind.class::isInstance)
                .map(Behind.class::cast)
                .toList();
        if (comparable.stream().allMatch(earlier -> earlier.marker() == now.marker())) {
            String error = latest().reported().error();
            return isConfirmed(Behind.class::isInstance)
                    ? progress(
                            State.STALLED,
                            now.missing(),
                            Messages.format(
                                    "The stream is at least %s [message|messages] behind its origin `%s`, and does not advance.%s",
                                    now.missing(),
                                    origin,
                                    error == null ? "" : " Last error: " + Messages.quote(error) + "."))
                    : unconfirmed();
        }
        Long firstEnd = samples.get(0).originEnd();
        if (now.missing() < Origin.NORMAL_LAG_LIMIT || (firstEnd != null && latest().position() >= firstEnd)) {
            return current(now.missing());
        }
        boolean gains = now.missing() < comparable.get(0).missing();
        return progress(
                gains ? State.CATCHING_UP : State.FALLING_BEHIND,
                now.missing(),
                Messages.format(
                        "The stream is at least %s messages behind its origin `%s`, and %s.",
                        now.missing(), origin, gains ? "is catching up" : "copies more slowly than messages arrive"));
    }

    private boolean isConfirmed(Predicate<CopyDistance> isDefect) {
        return samples.size() > 1
                && samples.stream().skip(1).map(Sample::distance).allMatch(isDefect);
    }

    private OriginProgress current(long missing) {
        return progress(
                State.CURRENT,
                missing,
                Messages.format(
                        "The stream keeps up with its origin `%s`.",
                        latest().reported().name()));
    }

    private OriginProgress unconfirmed() {
        return OriginProgress.unknown(latest().reported(), "the streams changed while they were compared");
    }

    private OriginProgress progress(State state, @Nullable Long missing, String evidence) {
        return new OriginProgress(latest().reported(), state, missing, evidence);
    }
}
