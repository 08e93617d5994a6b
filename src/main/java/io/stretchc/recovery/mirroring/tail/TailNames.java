package io.stretchc.recovery.mirroring.tail;

import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names under which a site saves unmirrored messages in the current epoch. A site can rejoin more than once in an epoch,
 * and any other stream may have the name of a tail.
 */
public final class TailNames {
    private final StageContext context;
    private final Set<StreamId> declared;
    private final Map<StreamId, List<SiteStream>> tailsByOrigin = new HashMap<>();

    public TailNames(StageContext context) {
        this.context = context;
        this.declared = context.topology().source().streamEntries().stream()
                .map(StreamId::of)
                .collect(Collectors.toSet());
        Pattern ofEpoch = Pattern.compile(".+_TAIL_" + context.roles().epoch() + "(_[0-9]+)?");
        context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream -> ofEpoch.matcher(stream.id().name()).matches())
                .forEach(tail -> SavedTail.findOrigin(tail)
                        .ifPresent(origin -> tailsByOrigin
                                .computeIfAbsent(origin, absent -> new ArrayList<>())
                                .add(tail)));
    }

    /** Returns the tails of a stream in this epoch, including one that is still copying. */
    public List<SiteStream> findExisting(StreamId stream) {
        return tailsByOrigin.getOrDefault(stream, List.of());
    }

    /** Returns the first name that no stream has in either site, and that the topology does not declare. */
    StreamId findUnused(StreamId stream) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> SavedTail.idOf(stream, context.roles().epoch(), number))
                .filter(tail -> !declared.contains(tail)
                        && context.topology().sites().stream()
                                .allMatch(
                                        site -> context.state().find(site, tail).isEmpty()))
                .findFirst()
                .orElseThrow();
    }
}
