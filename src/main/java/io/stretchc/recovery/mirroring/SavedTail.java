package io.stretchc.recovery.mirroring;

import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The messages that only the former origin of a stream had.
 *
 * @param tail the stream in which they are saved, in the site that had them
 */
public record SavedTail(SiteName site, StreamId stream, StreamId tail, long messages) {
    private static final Pattern NAME = Pattern.compile("(.+)_TAIL_[0-9]+");

    /** Returns the stream that saves the unmirrored messages of a failover. */
    public static StreamId idOf(StreamId stream, long epoch) {
        return new StreamId(stream.account(), stream.name() + "_TAIL_" + epoch);
    }

    /** Returns the tails in all reachable sites. They stay until the operator deletes them. */
    public static List<SavedTail> findAll(MirroredState state) {
        return state.sites().values().stream()
                .flatMap(site -> site.streams().values().stream().flatMap(stream -> of(site.site(), stream).stream()))
                .toList();
    }

    static Optional<SavedTail> of(SiteName site, SiteStream stream) {
        Matcher name = NAME.matcher(stream.id().name());
        return name.matches() && stream.isParked()
                ? Optional.of(new SavedTail(
                        site,
                        new StreamId(stream.id().account(), name.group(1)),
                        stream.id(),
                        stream.hasLeader() ? stream.stored().messages() : 0))
                : Optional.empty();
    }
}
