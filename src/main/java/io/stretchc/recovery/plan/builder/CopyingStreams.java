package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An index of the <i>copying streams</i>: those that mirror or source another stream, their <i>origin</i>. */
public final class CopyingStreams {
    private final Map<StreamId, List<StreamState>> byOrigin = new HashMap<>();

    CopyingStreams(ClusterSnapshot snapshot) {
        for (StreamState stream : snapshot.streams()) {
            for (String origin : originsOf(stream)) {
                if (!origin.equals(stream.name())) {
                    byOrigin.computeIfAbsent(new StreamId(stream.account(), origin), id -> new ArrayList<>())
                            .add(stream);
                }
            }
        }
    }

    static boolean hasOrigin(StreamState stream) {
        return !originsOf(stream).isEmpty();
    }

    static boolean hasSources(StreamState stream) {
        return !stream.config().sources().isEmpty();
    }

    public static List<String> originsOf(StreamState stream) {
        ParsedStreamConfig config = stream.config().parsed();
        return Stream.concat(config.mirror().stream(), config.sources().stream())
                .map(StreamSource::name)
                .distinct()
                .toList();
    }

    /** Returns the streams of the same account that copy from an origin, ordered by name. */
    List<StreamState> copyingFrom(StreamId origin) {
        return List.copyOf(byOrigin.getOrDefault(origin, List.of()));
    }

    /**
     * Extends the loss entry of an origin with the copying streams that may still have messages that it loses. They
     * continue after the last sequence that they copied (2.14.10). From 2.15 on, a stream remembers which incarnation
     * of its source a message came from, and copies all messages of a restored source again (2.15.1).
     */
    LossEntry mentionSurvivingCopies(LossEntry loss, ServerVersion version) {
        List<StreamState> ahead = copyingFrom(loss.id()).stream()
                .filter(stream -> mayHaveLostMessages(stream, loss))
                .toList();
        if (ahead.isEmpty() || loss.impact().keepsAllMessages() || loss.offline() != null) {
            return loss;
        }
        boolean sourcesRestart = ServerFact.RESTORED_SOURCES_TAKEN_AGAIN.isTrueFor(version);
        List<String> copyingAgain = paths(ahead.stream().filter(stream -> sourcesRestart && hasSources(stream)));
        // The advice to create a second copy does not work for a stream with subjects, which would overlap.
        List<StreamId> stalled = ahead.stream()
                .filter(stream -> stream.config().subjects().isEmpty())
                .map(StreamId::of)
                .filter(stream -> !copyingAgain.contains(stream.path()))
                .toList();

        var sentences = new ArrayList<>(List.of(loss.reason()));
        sentences.add(Messages.format("""
                %s may still have some of the lost messages: save them with `stretchc backup`.""", paths(ahead.stream())));
        if (!stalled.isEmpty()) {
            sentences.add(Messages.format(
                    """
                %s will skip all new messages until this stream passes its previous last sequence. After this
                plan, create a replacement: `nats stream copy %s`.""",
                    stalled,
                    ShellWord.joinQuoted(stalled.get(0).name(), stalled.get(0).name() + "_2")));
        }
        if (!copyingAgain.isEmpty() && loss.backup() != null) {
            sentences.add(Messages.format(
                    "On nats-server %s, %s will source all restored messages again, as duplicates.",
                    version, copyingAgain));
        }
        return loss.withReason(String.join(" ", sentences));
    }

    /** A mirror has the sequences of its origin, so they can be compared. A sourcing stream has its own. */
    private static boolean mayHaveLostMessages(StreamState stream, LossEntry loss) {
        Stream<Replica> replicasWithMessages =
                stream.live().replicas().stream().filter(replica -> replica.messages() > 0);
        if (hasSources(stream)) {
            return loss.impact().hasNoSurvivor()
                    && replicasWithMessages.findAny().isPresent();
        }
        long recoveredSequence =
                loss.backup() == null ? loss.lastSequence() : loss.backup().lastSequence();
        return replicasWithMessages.anyMatch(replica -> replica.lastSequence() > recoveredSequence);
    }

    private static List<String> paths(Stream<StreamState> streams) {
        return streams.map(stream -> StreamId.of(stream).path()).toList();
    }
}
