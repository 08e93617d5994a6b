package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The streams that copy from another stream of their account, as mirrors or by their sources. */
final class CopyingStreams {
    private final Map<StreamId, Set<StreamState>> byOrigin = new HashMap<>();

    CopyingStreams(ClusterSnapshot snapshot) {
        for (StreamState s :
                snapshot.streams().stream().filter(CopyingStreams::copies).toList()) {
            Stream.concat(s.config().mirror().stream(), sources(s).stream())
                    .filter(origin -> !origin.equals(s.name()))
                    .forEach(origin -> byOrigin.computeIfAbsent(
                                    new StreamId(s.account(), origin), o -> new LinkedHashSet<>())
                            .add(s));
        }
    }

    /** Returns whether a stream copies from another one. */
    static boolean copies(StreamState stream) {
        return stream.config().mirror().isPresent() || !sources(stream).isEmpty();
    }

    /** Those that copy from this stream, by name. */
    List<StreamState> of(StreamId origin) {
        return List.copyOf(byOrigin.getOrDefault(origin, Set.of()));
    }

    /**
     * The entry of a stream, with the streams that may have more of what they copied from it than comes back. They go on after
     * the last message that they took (2.14.10), but from 2.15 on, a stream remembers which incarnation of its source a message came from, and
     * takes all messages of a restored one once more (2.15.1).
     */
    LossEntry left(LossEntry lost, ServerVersion version) {
        long last = lost.backup() == null ? lost.lastSequence() : lost.backup().lastSequence();
        List<StreamState> left = of(lost.id()).stream()
                .filter(s -> s.now().copies().stream()
                        .anyMatch(c -> c.messages() > 0
                                && (sources(s).isEmpty()
                                        ? c.lastSequence() > last
                                        : lost.fate().gone())))
                .toList();
        if (left.isEmpty() || lost.fate().whole()) {
            return lost;
        }
        List<String> again =
                names(left, s -> !sources(s).isEmpty() && ServerFact.RESTORED_SOURCES_TAKEN_AGAIN.isTrueFor(version));
        // a copy of one with subjects of its own would have the same
        List<String> waiting = names(left, s -> s.config().subjects().isEmpty() && !again.contains(s.name()));
        String why = lost.why() + " " + Messages.text("""
                What was copied from it is still in %s: save that with `stretchc backup`.""", names(left, s -> true));
        if (!waiting.isEmpty()) {
            why += " " + Messages.text("""
                    %s [copies|copy] nothing more until this stream has passed the last of these messages, and never
                    [gets|get] what it stores until then. When this plan is done, create another copy beside [it|them]:
                    `nats stream copy %s`.""", waiting, ShellWord.line(waiting.get(0), waiting.get(0) + "_2"));
        }
        if (!again.isEmpty() && lost.backup() != null) {
            why += " "
                    + Messages.text(
                            "On nats-server %s, %s [takes|take] all restored messages once more.", version, again);
        }
        return lost.because(why);
    }

    private static List<String> names(List<StreamState> streams, Predicate<StreamState> which) {
        return streams.stream().filter(which).map(StreamState::name).toList();
    }

    /** The names of the streams that it sources. */
    static List<String> sources(StreamState stream) {
        return stream.config().sources();
    }
}
