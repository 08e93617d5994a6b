package io.stretchc.recovery.mirroring.state;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * Tells which streams of a site were promoted, and where. It reads their {@link Promotion}s, with one request for each.
 *
 * <p>A stream without one may have the same values in its metadata: a parked one has the epoch there, earlier versions
 * left the fork there too, and so does an opening that cannot write to the bucket.
 */
public record Promotions(MirroredState state, SiteName site, StreamHistory history) {
    /** Returns whether this very stream was promoted. One that was deleted and created again was not. */
    public boolean wasEverPromoted(SiteStream stream) throws QueryFault {
        return Fork.fromMetadata(stream.metadata()).isPresent()
                || read(stream).filter(record -> isOf(stream, record)).isPresent();
    }

    /** Returns the fork of a stream that was promoted in an epoch. */
    public Optional<Fork> findFork(long epoch, SiteStream stream) throws QueryFault {
        Optional<Promotion> recorded = read(stream).filter(record -> record.epoch() == epoch);
        return recorded.isPresent()
                ? recorded.filter(record -> isOf(stream, record)).map(Promotion::fork)
                : Fork.fromMetadata(stream.metadata()).filter(fork -> stream.wasPromotedIn(epoch));
    }

    /**
     * Returns sequences of the promoted stream that never had a copy of a message of a tail: all up to its opening if the
     * tail follows that fork, and otherwise those that the last promotion is known to have left without a message.
     */
    public SequenceSet findSequencesWithoutCopy(SavedTail tail) throws QueryFault {
        SiteStream stream = state.find(site, tail.stream()).orElseThrow();
        long firstSaved =
                state.find(tail.site(), tail.tail()).orElseThrow().stored().firstSequence();
        Optional<Fork> fork = findForkInEpochOf(tail, stream);
        if (fork.filter(found -> found.sequence() < firstSaved).isPresent()) {
            return SequenceSet.between(1, fork.get().openedAfter());
        }
        return findPlaceholders(stream);
    }

    /** Returns the sequences that a stream with a leader may have mirrored before the failover that left a tail. */
    public SequenceSet findPossiblyMirrored(SavedTail tail, SiteStream stream) throws QueryFault {
        long last = findForkInEpochOf(tail, stream)
                .filter(fork -> !fork.equals(Fork.UNKNOWN))
                .map(Fork::openedAfter)
                .orElse(stream.stored().lastSequence());
        return SequenceSet.between(1, last).minus(findPlaceholders(stream));
    }

    private Optional<Fork> findForkInEpochOf(SavedTail tail, SiteStream stream) throws QueryFault {
        Optional<Long> epoch = tail.findEpoch();
        return epoch.isPresent() ? findFork(epoch.get(), stream) : Optional.empty();
    }

    private SequenceSet findPlaceholders(SiteStream stream) throws QueryFault {
        return read(stream)
                .filter(record -> isOf(stream, record))
                .map(Promotion::placeholders)
                .orElse(SequenceSet.EMPTY);
    }

    /** Returns the fork of a stream that was promoted in an epoch, and has since been deleted or created again. */
    public Optional<Fork> findForkOfFormer(long epoch, StreamId id) throws QueryFault {
        return read(id).filter(record -> record.epoch() == epoch
                        && state.find(site, id)
                                .filter(stream -> isOf(stream, record))
                                .isEmpty())
                .map(Promotion::fork);
    }

    private Optional<Promotion> read(SiteStream stream) throws QueryFault {
        return read(stream.id());
    }

    private Optional<Promotion> read(StreamId id) throws QueryFault {
        return history.findRecord(site, id.account(), Promotion.keyOf(id.name()))
                .flatMap(Promotion::parse);
    }

    private boolean isOf(SiteStream stream, Promotion record) {
        return state.site(site)
                .flatMap(observed -> observed.identityOf(stream.id()))
                .filter(record.identity()::isSameAs)
                .isPresent();
    }
}
