package io.stretchc.recovery.mirroring.sync;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MessageArchive;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Saves the messages that count as deleted without a redundant witness, before their last copy is removed.
 *
 * <p>Most of a large purge needs no copy. What a store loses without a report lies within one block. So of two absent messages
 * that are more than a block apart, clients have removed one, and if that is the newer one, a purge of its subject has taken
 * the older one too. The newest messages thus show the filter of a purge, and the next block is saved as the distance.
 *
 * @param copySite the one that still has the messages
 */
public record UnprovenDeletions(Sites sites, SiteName originSite, SiteName copySite, StreamId stream) {
    /** The size of the largest block of nats-server. Only a block of a single message can be larger. */
    private static final long BLOCK_BYTES = 8 << 20;

    /** The subjects of so many messages stand for those of a purge. */
    private static final long SAMPLE_BYTES = 1 << 20;

    /** Messages that must stay, and the cause as a clause. */
    public record Unsaved(SequenceSet messages, String cause) {
        static final String REMEDY =
                "Fix the cause, or set STRETCHC_STATE to another directory, then run this command again.";
    }

    /** Returns empty if all of the unproven messages may be removed now. */
    public Optional<Unsaved> save(PossibleLosses.Absences absences) throws QueryFault {
        var saving = new Saving(absences.unproven());
        try {
            if (absences.followsElection()) {
                saving.saveAll();
            } else {
                saving.saveUnlessPurged();
            }
            return Optional.empty();
        } catch (MessageArchive.Unwritable e) {
            return Optional.of(new Unsaved(saving.left, String.valueOf(e.getMessage())));
        } finally {
            if (!saving.parts.isEmpty()) {
                sites.archive().announce(stream, saving.parts);
            }
        }
    }

    /** Works from the newest message to the oldest. */
    private final class Saving {
        private final List<MessageArchive.Part> parts = new ArrayList<>();
        private SequenceSet left;

        Saving(SequenceSet messages) {
            this.left = messages;
        }

        void saveAll() throws QueryFault, MessageArchive.Unwritable {
            while (!left.isEmpty()) {
                saveNewest(BLOCK_BYTES);
            }
        }

        void saveUnlessPurged() throws QueryFault, MessageArchive.Unwritable {
            Optional<String> filter = Optional.empty();
            while (!left.isEmpty()) {
                Optional<MessageArchive.Part> sample = saveNewest(SAMPLE_BYTES);
                saveNewest(BLOCK_BYTES);
                if (sample.isPresent() && !left.isEmpty()) {
                    filter = Stream.concat(filter.stream(), sample.get().subjects().stream())
                            .reduce(Subjects::widen);
                    if (isPurgedBefore(sample.get().firstSequence(), filter.orElseThrow())) {
                        left = left.minus(findMatching(left, filter.orElseThrow()));
                    }
                }
            }
        }

        @CanIgnoreReturnValue
        private Optional<MessageArchive.Part> saveNewest(long minBytes) throws QueryFault, MessageArchive.Unwritable {
            Optional<MessageArchive.Part> part =
                    left.isEmpty() ? Optional.empty() : sites.archive().saveNewest(copySite, stream, left, minBytes);
            left = part.map(saved -> left.upTo(saved.firstSequence() - 1)).orElse(SequenceSet.EMPTY);
            part.ifPresent(parts::add);
            return part;
        }
    }

    /** A purge leaves no older message that matches its filter. */
    private boolean isPurgedBefore(long sequence, String filter) throws QueryFault {
        return sites.history()
                .findFirst(originSite, stream, filter)
                .filter(oldest -> oldest.sequence() < sequence)
                .isEmpty();
    }

    private SequenceSet findMatching(SequenceSet messages, String filter) throws QueryFault {
        boolean matchesAll = sites.history()
                .listSubjects(copySite, stream)
                .filter(subjects -> subjects.stream().allMatch(subject -> Subjects.covers(filter, subject)))
                .isPresent();
        if (matchesAll) {
            return messages;
        }
        var matching = new SequenceSet.Builder();
        sites.history().listMessages(copySite, stream, messages.first(), messages.last(), message -> {
            if (Subjects.covers(filter, message.subject())) {
                matching.add(message.sequence());
            }
        });
        return matching.build();
    }
}
