package io.stretchc.recovery.mirroring.state;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages that only the former origin of a stream had.
 *
 * @param tail the stream in which they are saved, in the site that had them
 * @param messages their number; 0 while that stream has no leader
 * @param state how far they were replayed
 * @param leftOut how many of them a replay has left out
 */
public record SavedTail(SiteName site, StreamId stream, StreamId tail, long messages, ReplayState state, long leftOut) {
    /** The metadata key with the name of the stream that the messages come from. */
    private static final String ORIGIN_KEY = "stretchc.tail_of";

    /** The metadata key with the {@link Fork#openedAfter()} of the primary. A tail without it may have mirrored messages. */
    private static final String OPENED_KEY = "stretchc.primary_opened_after";

    private static final Pattern NAME_WITHOUT_METADATA = Pattern.compile("(.+)_TAIL_[0-9]+");
    private static final Pattern EPOCH_IN_NAME = Pattern.compile(".+_TAIL_([0-9]{1,18})(_[0-9]+)?");
    private static final int MAX_NAME_BYTES = 255;
    private static final int HASH_LENGTH = 8;

    public enum ReplayState {
        /** The stream has no leader. */
        UNKNOWN,
        NOT_BEGUN,
        INTERRUPTED,
        /** Some messages were left out, and the primary has the others. */
        PARTIAL,
        /** The primary has received every message. Only then may advice delete the stream. */
        COMPLETE
    }

    /** Returns the stream that first saves unmirrored messages in an epoch, unless its name is taken. */
    public static StreamId idOf(StreamId stream, long epoch) {
        return idOf(stream, epoch, 1);
    }

    /** Returns the name of a stream's first, second or later tail in an epoch. A long name is shortened with a hash. */
    public static StreamId idOf(StreamId stream, long epoch, int number) {
        String suffix = "_TAIL_" + epoch + (number == 1 ? "" : "_" + number);
        String start = stream.name();
        if (isTooLong(start + suffix)) {
            suffix = "_" + Sha256.hex(start).substring(0, HASH_LENGTH) + suffix;
            while (isTooLong(start + suffix)) {
                start = start.substring(0, start.offsetByCodePoints(start.length(), -1));
            }
        }
        return new StreamId(stream.account(), start + suffix);
    }

    private static boolean isTooLong(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES;
    }

    /** Returns the settings that make a stream a tail of another. */
    public static ObjectNode settingsFor(StreamId stream) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode().put("description", describe(stream.name()));
        settings.putObject("metadata").put(ORIGIN_KEY, stream.name());
        return settings;
    }

    /** Returns the settings for the messages of a stream that follow a fork. */
    public static ObjectNode settingsFor(StreamId stream, Fork fork) {
        ObjectNode settings = settingsFor(stream);
        if (!fork.equals(Fork.UNKNOWN)) {
            settings.withObjectProperty("metadata").put(OPENED_KEY, Long.toString(fork.openedAfter()));
        }
        return settings;
    }

    /** Returns the last sequence of the primary when it took over, from the metadata of a tail; empty if it is unknown. */
    public static Optional<Long> findOpening(Map<String, String> metadata) {
        return Optional.ofNullable(metadata.get(OPENED_KEY))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    private static String describe(String stream) {
        return "Messages of " + stream + " that were not mirrored before a failover.";
    }

    /** Returns the stream whose messages a tail has or is copying; empty for any other stream, whatever its name. */
    public static Optional<StreamId> findOrigin(SiteStream tail) {
        return Optional.ofNullable(tail.metadata().get(ORIGIN_KEY))
                .or(() -> findOriginWithoutMetadata(tail))
                .filter(name -> tail.isParked() || (tail.form().mirror() != null && !tail.isMirror()))
                .map(name -> new StreamId(tail.id().account(), name));
    }

    /** The tails of earlier versions have only their name and their description. */
    private static Optional<String> findOriginWithoutMetadata(SiteStream tail) {
        Matcher name = NAME_WITHOUT_METADATA.matcher(tail.id().name());
        return name.matches()
                        && JsonText.parseOrMissing(tail.config())
                                .path("description")
                                .asText()
                                .equals(describe(name.group(1)))
                ? Optional.of(name.group(1))
                : Optional.empty();
    }

    /** Returns the tails in all reachable sites, in the order of their epochs. They stay until the operator deletes them. */
    public static List<SavedTail> findAll(MirroredState state) {
        return state.sites().values().stream()
                .flatMap(site -> site.streams().values().stream().flatMap(stream -> of(site.site(), stream).stream()))
                .sorted(Comparator.comparing(SavedTail::stream).thenComparing(SavedTail::paddedSuffix))
                .toList();
    }

    /** Returns the epoch in which it was saved; empty if its name does not tell. */
    Optional<Long> findEpoch() {
        Matcher name = EPOCH_IN_NAME.matcher(tail.name());
        return name.matches() ? Optional.of(Long.valueOf(name.group(1))) : Optional.empty();
    }

    /** Returns the epoch and the number in a form that sorts as text. */
    private String paddedSuffix() {
        String suffix = tail.name().substring(Math.max(0, tail.name().lastIndexOf("_TAIL_")));
        return Stream.of(suffix.split("_", -1))
                .map(number -> "0".repeat(Math.max(0, 19 - number.length())) + number)
                .collect(Collectors.joining());
    }

    public static Optional<SavedTail> of(SiteName site, SiteStream stream) {
        return findOrigin(stream).filter(origin -> stream.isParked()).map(origin -> {
            Optional<ReplayProgress> progress = ReplayProgress.fromMetadata(stream.metadata());
            return new SavedTail(
                    site,
                    origin,
                    stream.id(),
                    stream.hasLeader() ? stream.stored().messages() : 0,
                    stateOf(stream, progress),
                    progress.map(ReplayProgress::leftOutCount).orElse(0L));
        });
    }

    private static ReplayState stateOf(SiteStream tail, Optional<ReplayProgress> progress) {
        if (!tail.hasLeader()) {
            return ReplayState.UNKNOWN;
        }
        if (progress.isEmpty()) {
            return ReplayState.NOT_BEGUN;
        }
        if (progress.get().through() < tail.stored().lastSequence()) {
            return ReplayState.INTERRUPTED;
        }
        return progress.get().leftOutCount() > 0 ? ReplayState.PARTIAL : ReplayState.COMPLETE;
    }

    /** Returns a sentence about the state of the replay. */
    public String describeReplay() {
        return switch (state) {
            case UNKNOWN -> "The stream has no leader, so it is unknown what was replayed.";
            case NOT_BEGUN -> "Nothing was replayed.";
            case INTERRUPTED -> "The replay has not finished.";
            case PARTIAL -> Messages.format("The replay left out %s [message|messages].", leftOut);
            case COMPLETE -> "The replay is complete.";
        };
    }
}
