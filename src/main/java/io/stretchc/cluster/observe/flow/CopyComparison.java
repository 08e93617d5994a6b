package io.stretchc.cluster.observe.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.flow.CopyDistance.Ahead;
import io.stretchc.cluster.observe.flow.CopyDistance.Behind;
import io.stretchc.cluster.observe.flow.CopyDistance.Level;
import io.stretchc.cluster.observe.flow.CopyDistance.Replaced;
import io.stretchc.cluster.observe.flow.CopyDistance.Unknown;
import io.stretchc.cluster.observe.monitoring.ConsumerReading;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.StoredMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Compares the two ends of a link. The lag that servers report is that of the last delivered message, and stays 0 if
 * no other arrives. The comparison therefore prefers sequences, then the times of the last messages, then the consumer
 * on the origin.
 *
 * @param sourcesRestart whether the servers start a source again when its origin is replaced
 */
record CopyComparison(
        CopyLink link, StreamReading copy, StreamReading origin, MessageEvidence messages, boolean sourcesRestart) {
    /** The error of comparing two servers' clocks by replies that they sent at about the same time. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

    /** Returns the last sequence of the origin that was copied. Servers report that of a source from 2.15 on. */
    static OptionalLong reportedPosition(CopyLink link, StreamReading copy) {
        if (link.isMirror() || copy.last() == 0) {
            return OptionalLong.of(copy.last());
        }
        JsonNode sequence = link.findReport(copy).path("seq");
        return sequence.isNumber() ? OptionalLong.of(sequence.asLong()) : OptionalLong.empty();
    }

    CopyDistance compare() {
        long position = position().orElse(0);
        if (position > origin.last() && position >= link.startSequence()) {
            return new Ahead(position, origin.last());
        }
        if (Objects.requireNonNullElseGet(messages.isReplaced(), this::isReplacedByTimes)) {
            return new Replaced();
        }
        CopyDistance distance = findBacklog();
        boolean mayBeReplaced = messages.isReplaced() == null
                && !link.isMirror()
                && !sourcesRestart
                && copy.holdsMessageBefore(origin.incarnationStart())
                && !origin.holdsMessageBefore(origin.incarnationStart());
        return (distance instanceof Level && mayBeReplaced)
                ? unknown("the origin is newer than the oldest message of this stream, and may have been replaced")
                : distance;
    }

    OptionalLong position() {
        StoredMessage lastCopied = messages.lastCopied();
        if (lastCopied == null || !messages.isPositionExact()) {
            return reportedPosition(link, copy);
        }
        boolean isObsolete = sourcesRestart && lastCopied.time().isBefore(origin.incarnationStart());
        return isObsolete ? OptionalLong.empty() : OptionalLong.of(link.originSequenceOf(lastCopied));
    }

    /** A sequence that was copied before the origin was created cannot belong to a message from after that. */
    private boolean isReplacedByTimes() {
        Instant start = origin.incarnationStart();
        if (!copy.holdsMessageBefore(start) || origin.messages() == 0) {
            return false;
        }
        boolean endsBefore = copy.lastTime().filter(start::isAfter).isPresent();
        boolean isAllNew = origin.firstTime().filter(start::isBefore).isPresent();
        if (link.isMirror()) {
            long oldPosition = endsBefore ? copy.last() : copy.first();
            return (isAllNew && origin.first() <= oldPosition)
                    || (origin.isContiguous()
                            && origin.last() <= oldPosition
                            && origin.lastTime().filter(start::isBefore).isPresent());
        }
        // A source that keeps its old position stores nothing, or ends at the same sequence despite its older messages.
        return isAllNew
                && origin.first() == 1
                && (copy.last() == origin.last() || (endsBefore && copy.first() == 1))
                && copy.hasSingleInput()
                && link.settings().size() == 1
                && !sourcesRestart;
    }

    private CopyDistance findBacklog() {
        if (isNothingWaiting()) {
            return new Level();
        }
        Optional<Instant> newest = newestWaitingTime();
        boolean isUncopied = position().isPresent()
                ? newest.isPresent()
                : newest.filter(this::isAfterLastStored).isPresent();
        boolean isByPosition = isUncopied && !mayBeDuplicate(newest.orElseThrow());
        List<ConsumerReading> consumers = origin.directConsumers().stream()
                .filter(consumer -> consumer.filters().equals(Set.copyOf(link.filters())))
                .toList();
        // Other streams may copy the same subjects, so only what all these consumers have in common counts.
        boolean isAllDelivered =
                !consumers.isEmpty() && consumers.stream().allMatch(consumer -> consumer.pending() == 0);
        long undelivered =
                consumers.stream().mapToLong(ConsumerReading::pending).min().orElse(0);
        if (isByPosition) {
            return behind(Math.max(countWaiting(), undelivered), copy.last());
        }
        if (undelivered > 0) {
            return behind(
                    undelivered,
                    consumers.stream().mapToLong(ConsumerReading::delivered).sum());
        }
        if (reportedLag() > 0 && !isAllDelivered) {
            return behind(reportedLag(), reportedLag());
        }
        if (isUncopied) {
            return unknown("the newest messages of the origin were not stored, but may be duplicates");
        }
        boolean hasStoredSince = position().isEmpty()
                && copy.hasSingleInput()
                && copy.lastTime().isPresent()
                && newest.or(origin::lastTime)
                        .filter(time -> !isAfterLastStored(time))
                        .isPresent();
        return (isAllDelivered || hasStoredSince)
                ? new Level()
                : unknown("the servers do not report whether the origin has messages left to copy");
    }

    private boolean isNothingWaiting() {
        MessageEvidence.Waiting waiting = messages.waiting();
        return origin.messages() == 0
                || origin.last() <= lastSkippedOrCopied()
                || origin.lastTime().filter(link.startTime()::isAfter).isPresent()
                || (waiting != null && waiting.oldestAndNewest().isEmpty());
    }

    private long lastSkippedOrCopied() {
        return Math.max(position().orElse(0), link.startSequence() - 1);
    }

    /** Returns the time of the newest message that the link selects, if that message is known to exist. */
    private Optional<Instant> newestWaitingTime() {
        MessageEvidence.Waiting waiting = messages.waiting();
        if (waiting != null) {
            return waiting.oldestAndNewest().stream().map(StoredMessage::time).max(Comparator.naturalOrder());
        }
        boolean exists = countWaiting() > 0 || (origin.isContiguous() && link.selectsAllSubjectsOf(origin));
        return exists ? origin.lastTime() : Optional.empty();
    }

    /** Returns how many messages are waiting at least, by the sequences alone. */
    private long countWaiting() {
        boolean isCountable = position().isPresent()
                && link.selectsAllSubjectsOf(origin)
                && (position().getAsLong() > 0 || !origin.holdsMessageBefore(link.startTime()));
        return isCountable ? origin.countAtLeastAfter(lastSkippedOrCopied()) : 0;
    }

    /** A source gives a message the time at which it stores it. */
    private boolean isAfterLastStored(Instant originTime) {
        Duration skew =
                copy.time() != null && origin.time() != null && origin.time().isAfter(copy.time())
                        ? Duration.between(copy.time(), origin.time())
                        : Duration.ZERO;
        return copy.lastTime()
                .filter(originTime.minus(skew).minus(CLOCK_TOLERANCE)::isAfter)
                .isPresent();
    }

    /** A source discards a message with the id of one that the stream has stored within its duplicate window. */
    private boolean mayBeDuplicate(Instant originTime) {
        MessageEvidence.Waiting waiting = messages.waiting();
        if (link.isMirror()
                || copy.last() == 0
                || copy.duplicateWindow().isZero()
                || (waiting != null && !waiting.haveIds())) {
            return false;
        }
        boolean isRejectedByOrigin =
                copy.hasSingleInput() && origin.duplicateWindow().compareTo(copy.duplicateWindow()) >= 0;
        return !isAfterLastStored(isRejectedByOrigin ? originTime : originTime.minus(copy.duplicateWindow()));
    }

    private long reportedLag() {
        return link.findReport(copy).path("lag").asLong();
    }

    private Behind behind(long atLeast, long fallbackMarker) {
        long missing = Math.max(Math.max(1, atLeast), Math.min(reportedLag(), origin.messages()));
        return new Behind(
                missing, position().orElse(copy.hasSingleInput() ? copy.last() : fallbackMarker), waitingFor());
    }

    private Duration waitingFor() {
        MessageEvidence.Waiting waiting = messages.waiting();
        Optional<Instant> since = origin.lastTime();
        if (waiting != null && position().isPresent()) {
            since = waiting.oldestAndNewest().stream().map(StoredMessage::time).findFirst();
        } else if (countWaiting() == origin.messages()) {
            since = origin.firstTime();
        }
        Instant now = origin.time();
        return now == null ? Duration.ZERO : Duration.between(since.orElse(now), now);
    }

    private Unknown unknown(String reason) {
        return new Unknown(
                messages.waiting() == null
                        ? reason + ". Credentials that can read both streams would show more"
                        : reason);
    }
}
