package io.stretchc.recovery.mirroring.opening;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Registers the recent message IDs of promoted streams, which reject writes meanwhile. The streams work without them, so
 * whatever fails, or is not begun within a time limit, causes only a warning.
 */
public final class IdRegistration {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(15);

    private final Sites sites;
    private final Clock clock;
    private final Consumer<String> warnings;
    private final Set<StreamId> finished = new HashSet<>();
    private final Set<StreamId> unfinished = new HashSet<>();
    private OptionalLong startNanos = OptionalLong.empty();

    /**
     * The result for one stream.
     *
     * @param problem why it is incomplete, as a clause
     * @param mayHaveLeftovers whether placeholders may be left in the stream
     */
    private record Result(StreamId stream, Optional<String> problem, boolean mayHaveLeftovers) {}

    public IdRegistration(Sites sites, Clock clock, Consumer<String> warnings) {
        this.sites = sites;
        this.clock = clock;
        this.warnings = warnings;
    }

    /** Attempts the streams that are not finished. Returns a clause for each that is worth another attempt. */
    public List<String> register(StageContext context, List<SiteStream> promoted) throws QueryFault {
        startNanos = OptionalLong.of(startNanos.orElse(clock.nanos()));
        long deadline = startNanos.getAsLong() + TIME_LIMIT.toNanos();
        List<SiteStream> pending = promoted.stream()
                .filter(stream -> !finished.contains(stream.id()))
                .toList();
        var unmet = new ArrayList<String>();
        for (Result result : sites.history().queryEach(pending, stream -> register(context, stream, deadline))) {
            if (result.mayHaveLeftovers() && clock.nanos() - deadline < 0) {
                unfinished.add(result.stream());
                unmet.add(result.problem().orElseThrow());
            } else {
                finished.add(result.stream());
                result.problem().ifPresent(problem -> warnings.accept(describe(result, problem)));
            }
        }
        return unmet;
    }

    private Result register(StageContext context, SiteStream stream, long deadline) {
        // A stream whose attempt has failed gets a last one, which may still remove its placeholders.
        if (clock.nanos() - deadline >= 0 && !unfinished.contains(stream.id())) {
            String problem = Messages.format("its message IDs were not registered within %s s", TIME_LIMIT.toSeconds());
            return new Result(stream.id(), Optional.of(problem), /* mayHaveLeftovers= */ false);
        }
        // With the last sequence of the parked origin, that stream can become the mirror of this one.
        long originEnd = context.state()
                .find(context.otherSite(), stream.id())
                .filter(SiteStream::hasLeader)
                .map(origin -> origin.stored().lastSequence())
                .orElse(0L);
        try {
            return new Result(
                    stream.id(),
                    sites.registerMessageIds(context.site(), stream, originEnd),
                    /* mayHaveLeftovers= */ false);
        } catch (QueryFault e) {
            return new Result(
                    stream.id(), Optional.of(Messages.toOneLine(e.getMessage())), /* mayHaveLeftovers= */ true);
        }
    }

    private static String describe(Result result, String problem) {
        StreamId stream = result.stream();
        String leftovers = Messages.format(
                " It may also have empty messages on the subject `%s`: purge that subject.",
                StreamForms.parkedSubject(stream.name()));
        return Messages.format("Stream `%s` may store a message again that a publisher repeats: %s.", stream, problem)
                + (result.mayHaveLeftovers() ? leftovers : "");
    }
}
