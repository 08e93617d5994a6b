package io.stretchc.recovery.mirroring.simulate;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The guarantees of mirrored clusters. They are checked on the messages themselves, which stretchc never sees in full. */
public final class Rules {
    private final ModelSites sites;
    /** Streams that accept writes in both sites because a former primary has started by itself. */
    private final Set<StreamId> split = new HashSet<>();

    Rules(ModelSites sites) {
        this.sites = sites;
    }

    public void noteSplitStreams() {
        STREAMS.stream().filter(this::acceptsWritesInBoth).forEach(split::add);
    }

    private boolean acceptsWritesInBoth(StreamId stream) {
        return sites.acceptsWrites(EAST, stream) && sites.acceptsWrites(WEST, stream);
    }

    void checkSingleWriter(String step) {
        split.removeIf(stream -> !acceptsWritesInBoth(stream));
        for (StreamId stream : STREAMS) {
            if (acceptsWritesInBoth(stream) && !split.contains(stream)) {
                throw new AssertionError(stream + " accepts writes in both sites after " + step);
            }
        }
    }

    /** Every message up to the position of a consumer was received, and no position lies beyond the end of its stream. */
    public void checkNoConsumerSkips(String step) {
        sites.running()
                .forEach((site, streams) -> streams.values().forEach(stream -> {
                    for (SiteConsumer consumer : stream.consumers.values()) {
                        long floor = consumer.ackFloor().orElse(0);
                        boolean skips = floor > stream.lastSequence
                                || stream.messages.headMap(floor + 1).values().stream()
                                        .anyMatch(message -> !sites.ledger.wasReceived(consumer.name(), message)
                                                && !sites.ledger.isDeleted(message));
                        if (skips) {
                            throw new AssertionError(
                                    consumer.name() + " skips a message in " + site + " after " + step);
                        }
                    }
                }));
    }

    /** Checks sites that have nothing left to plan. */
    public void checkSettled(SiteName primary) throws QueryFault {
        SiteName standby = sites.topology().otherSite(primary);
        sites.isLagging = false;
        sites.letMirrorsCopy();
        checkNoConsumerSkips("the last plan");
        for (StreamId stream : STREAMS) {
            assertThat(sites.acceptsWrites(primary, stream))
                    .as("%s accepts writes in the primary", stream)
                    .isTrue();
            assertThat(sites.acceptsWrites(standby, stream))
                    .as("%s accepts writes in the standby", stream)
                    .isFalse();
            assertThat(sites.get(primary, stream).consumers.values()).noneMatch(SiteConsumer::isPausedAsStandby);
        }
        for (StreamId stream : List.of(ORDERS, SETTINGS)) {
            assertThat(undeleted(sites.get(standby, stream)))
                    .as("the mirror of %s equals its origin", stream)
                    .isEqualTo(undeleted(sites.get(primary, stream)));
            Set<Instant> kept =
                    new HashSet<>(sites.get(primary, stream).messages.values());
            findTails()
                    .filter(tail -> tail.id.name().startsWith(stream.name()))
                    .forEach(tail -> kept.addAll(tail.messages.values()));
            assertThat(sites.ledger.findMissing(stream, kept))
                    .as("lost messages of %s", stream)
                    .isEmpty();
        }
        Set<Instant> jobs = new HashSet<>();
        Stream.of(EAST, WEST)
                .flatMap(site -> sites.find(site, JOBS).stream())
                .forEach(queue -> jobs.addAll(queue.messages.values()));
        assertThat(sites.ledger.findMissing(JOBS, jobs))
                .as("lost messages of %s", JOBS)
                .isEmpty();
    }

    /** Deletions are not mirrored. */
    private Map<Long, Instant> undeleted(SimulatedStream stream) {
        var messages = new TreeMap<>(stream.messages);
        messages.values().removeIf(sites.ledger::isDeleted);
        return messages;
    }

    /** Returns the saved tails that {@code status} would list. */
    public Stream<SimulatedStream> findTails() {
        return Stream.of(EAST, WEST)
                .flatMap(site -> sites.stored(site).values().stream()
                        .filter(stream -> SavedTail.of(site, stream.describe()).isPresent()));
    }
}
