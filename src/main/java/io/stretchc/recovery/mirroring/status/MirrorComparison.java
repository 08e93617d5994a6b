package io.stretchc.recovery.mirroring.status;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.status.MirrorStatus.State;
import io.stretchc.recovery.mirroring.status.MirroringProblem.Kind;
import io.stretchc.recovery.mirroring.sync.MirrorLag;
import io.stretchc.recovery.mirroring.sync.MissingMessages;
import io.stretchc.recovery.mirroring.sync.PossibleLosses;
import io.stretchc.recovery.mirroring.tail.FormerOrigin;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares a declared stream in the primary with what the standby has of it.
 *
 * @param ends the ends that both sites reported at the time of the state. Streams that end alike need no request
 */
record MirrorComparison(
        MirroredState state,
        SiteRoles roles,
        SiteName standby,
        Map<SiteName, Map<StreamId, StreamEnds>> ends,
        StreamHistory history) {
    /** A younger message may be under way, or stamped by a clock that is behind. */
    private static final Duration NORMAL_LAG_LIMIT = Duration.ofSeconds(30);

    record Result(MirrorStatus status, List<MirroringProblem> problems) {}

    Result compare(StreamSpec declared) {
        var id = StreamId.of(declared);
        var problems = new ArrayList<MirroringProblem>();
        checkWrites(id, problems);
        if (!declared.isMirrored()) {
            checkLeftovers(id, problems);
            return new Result(MirrorStatus.withoutLag(id, State.OPTED_OUT), problems);
        }
        try {
            return new Result(compareMirror(id, problems), problems);
        } catch (QueryFault e) {
            return new Result(notCompared(id, Messages.toOneLine(e.getMessage()), problems), problems);
        }
    }

    private void checkWrites(StreamId id, List<MirroringProblem> problems) {
        SiteStream origin = state.find(roles.primary(), id).orElse(null);
        if (state.acceptsWritesInBoth(id)) {
            problems.add(MirroringProblem.ofStream(
                    Kind.WRITABLE_IN_BOTH,
                    id,
                    Messages.format(
                            "The stream accepts writes in both sites. What clients publish in site `%s` does not reach the primary.",
                            standby)));
        } else if (origin != null && (origin.isParked() || origin.isMirror())) {
            problems.add(MirroringProblem.ofStream(
                    Kind.PARKED,
                    id,
                    Messages.format(
                            "The stream rejects writes in the primary `%s`: a switchover or failover has not finished.",
                            roles.primary())));
        } else if (origin != null && origin.consumers().stream().anyMatch(SiteConsumer::isPausedAsStandby)) {
            problems.add(MirroringProblem.ofStream(
                    Kind.PARKED,
                    id,
                    Messages.format(
                            "Consumers are paused in the primary `%s`: a switchover or failover has not finished.",
                            roles.primary())));
        }
    }

    private void checkLeftovers(StreamId id, List<MirroringProblem> problems) {
        long messages = state.find(standby, id)
                .filter(stream -> stream.hasLeader() && !stream.isMirror())
                .map(stream -> stream.stored().messages())
                .orElse(0L);
        if (messages > 0) {
            problems.add(new MirroringProblem(
                    Kind.LEFT_IN_STANDBY,
                    id,
                    messages,
                    Messages.format(
                            "The stream is not mirrored, and still has %s [message|messages] in the former primary `%s`.",
                            messages, standby)));
        }
    }

    private MirrorStatus compareMirror(StreamId id, List<MirroringProblem> problems) throws QueryFault {
        if (state.site(standby).isEmpty()) {
            return MirrorStatus.withoutLag(id, roles.isStandbyLost() ? State.MISSING : State.UNKNOWN);
        }
        SiteStream mirror = find(standby, id).orElse(null);
        SiteStream origin = find(roles.primary(), id).orElse(null);
        if (mirror == null) {
            return reportAbsence(id, problems);
        }
        if (!mirror.hasLeader()) {
            return notCompared(id, describeLeaderless(standby), problems);
        }
        if (!mirror.isMirror()) {
            problems.add(compareFormerOrigin(mirror, origin));
            return MirrorStatus.withoutLag(id, State.MISSING);
        }
        if (state.site(roles.primary()).isEmpty()) {
            return MirrorStatus.withoutLag(id, mirror.hasOriginContact() ? State.UNKNOWN : State.DISCONNECTED);
        }
        if (origin == null
                && hasListedAllStreams(roles.primary())
                && mirror.stored().lastSequence() > 0) {
            return diverged(id, "no longer exists", problems);
        }
        if (origin == null || !origin.hasLeader()) {
            return notCompared(id, describeLeaderless(roles.primary()), problems);
        }
        return compareEnds(origin, mirror, problems);
    }

    private MirrorStatus reportAbsence(StreamId id, List<MirroringProblem> problems) {
        if (!hasListedAllStreams(standby)) {
            return notCompared(id, describeLeaderless(standby), problems);
        }
        problems.add(MirroringProblem.ofStream(
                Kind.MIRROR_MISSING,
                id,
                Messages.format(
                        "A failover would lose all messages: the stream has no mirror in site `%s`.", standby)));
        return MirrorStatus.withoutLag(id, State.MISSING);
    }

    private boolean hasListedAllStreams(SiteName site) {
        return state.site(site).filter(observed -> observed.evidence().isYes()).isPresent();
    }

    /** While the stream in the primary is still a mirror or parked, it has no fork to compare with. */
    private MirroringProblem compareFormerOrigin(SiteStream former, @Nullable SiteStream successor) throws QueryFault {
        long unmirrored = successor != null && successor.acceptsWrites()
                ? FormerOrigin.compare(standby, former, state, roles, history).countUnmirrored()
                : 0;
        if (unmirrored > 0) {
            return new MirroringProblem(
                    Kind.UNMIRRORED_MESSAGES,
                    former.id(),
                    unmirrored,
                    Messages.format(
                            "The former primary `%s` has up to %s [message|messages] that the primary lacks, and does not mirror the stream.",
                            standby, unmirrored));
        }
        return MirroringProblem.ofStream(
                Kind.NOT_DEMOTED,
                former.id(),
                Messages.format(
                        "New messages are not mirrored: the stream in the former primary `%s` is not a mirror yet.",
                        standby));
    }

    private MirrorStatus compareEnds(SiteStream origin, SiteStream mirror, List<MirroringProblem> problems)
            throws QueryFault {
        StreamId id = origin.id();
        if (!mirror.hasOriginContact()) {
            problems.add(MirroringProblem.ofStream(
                    Kind.DISCONNECTED,
                    id,
                    Messages.format(
                            "New messages are not mirrored: the mirror in site `%s` has no contact with its origin.",
                            standby)));
        }
        MirrorLag lag = endAlike(id)
                ? new MirrorLag(0, null, /* hasDiverged= */ false)
                : MirrorLag.compare(roles.primary(), origin, standby, mirror, history);
        var losses = new PossibleLosses(state, roles.primary(), origin, standby, mirror, history);
        if (lag.hasDiverged() || losses.findReusedSequence().isPresent()) {
            return diverged(id, "was recreated or has lost messages", problems);
        }
        SequenceSet lost = mayHaveLostMessages(origin, mirror) ? losses.findAll() : SequenceSet.EMPTY;
        if (!lost.isEmpty()) {
            problems.add(new MirroringProblem(
                    Kind.DIVERGED,
                    id,
                    lost.size(),
                    Messages.format(
                            "The mirror in site `%s` may have the last copy of %s: the primary lacks them, and nothing shows that clients deleted them.",
                            standby, PossibleLosses.describe(lost))));
            return MirrorStatus.withoutLag(id, State.DIVERGED);
        }
        Optional<StoredMessage> missing =
                new MissingMessages(roles.primary(), origin, standby, mirror, history).findEvident(state.time());
        if (missing.isPresent()) {
            problems.add(MirroringProblem.ofStream(
                    Kind.DIVERGED,
                    id,
                    Messages.format(
                            "A failover would lose messages: the mirror in site `%s` lacks message %s, and will not fetch it again.",
                            standby, missing.get().sequence())));
            return MirrorStatus.withoutLag(id, State.DIVERGED);
        }
        long deleted = mirror.countDeletedOnlyIn(origin) - countExpiring(origin, mirror);
        if (deleted > 0) {
            problems.add(new MirroringProblem(
                    Kind.DELETIONS_NOT_MIRRORED,
                    id,
                    deleted,
                    Messages.format(
                            "The mirror still has at least %s [message|messages] that its origin has removed. A failover before the next checkpoint can bring [it|them] back.",
                            deleted)));
        }
        Instant oldest = lag.oldestMissing();
        State result = State.CURRENT;
        if (!mirror.hasOriginContact()) {
            result = State.DISCONNECTED;
        } else if (oldest != null && oldest.plus(NORMAL_LAG_LIMIT).isBefore(state.time())) {
            result = State.BEHIND;
            problems.add(MirroringProblem.ofStream(
                    Kind.BEHIND,
                    id,
                    Messages.format(
                            "The mirror lacks messages that are older than %s s.", NORMAL_LAG_LIMIT.toSeconds())));
        }
        return new MirrorStatus(id, result, lag.missing(), oldest);
    }

    /** The health checks of the primary report a leader that lacks what its followers have. */
    private boolean mayHaveLostMessages(SiteStream origin, SiteStream mirror) {
        boolean isLeaderIncomplete = state.find(roles.primary(), origin.id())
                .filter(SiteStream::hasIncompleteLeader)
                .isPresent();
        SiteStream.Contents original = origin.stored();
        SiteStream.Contents copied = mirror.stored();
        return !isLeaderIncomplete
                && (copied.startSequence() < original.startSequence() || copied.countGaps() < original.countGaps());
    }

    /** While messages reach their {@code max_age}, each site removes them at a slightly different moment. */
    private long countExpiring(SiteStream origin, SiteStream mirror) {
        var maxAge = Duration.ofNanos(
                JsonText.parseOrMissing(origin.config()).path("max_age").asLong());
        boolean isExpiring = !maxAge.isZero()
                && findEnds(roles.primary(), origin.id())
                        .map(StreamEnds::firstTime)
                        .filter(oldest ->
                                oldest.plus(maxAge).isBefore(state.time().plus(NORMAL_LAG_LIMIT)))
                        .isPresent();
        return isExpiring
                ? Math.max(0, origin.stored().firstSequence() - mirror.stored().firstSequence())
                : 0;
    }

    private boolean endAlike(StreamId id) {
        return findEnds(roles.primary(), id)
                .flatMap(origin -> findEnds(standby, id).filter(origin::endsLike))
                .isPresent();
    }

    private MirrorStatus diverged(StreamId id, String cause, List<MirroringProblem> problems) {
        problems.add(MirroringProblem.ofStream(
                Kind.DIVERGED,
                id,
                Messages.format(
                        "The mirror in site `%s` has messages that the primary lacks, and may skip new ones: its origin %s.",
                        standby, cause)));
        return MirrorStatus.withoutLag(id, State.DIVERGED);
    }

    private static String describeLeaderless(SiteName site) {
        return Messages.format("no server in site `%s` leads the stream", site);
    }

    private static MirrorStatus notCompared(StreamId id, String cause, List<MirroringProblem> problems) {
        problems.add(MirroringProblem.ofStream(
                Kind.NOT_COMPARED,
                id,
                "The lag of the mirror is unknown: " + cause + (cause.endsWith(".") ? "" : ".")));
        return MirrorStatus.withoutLag(id, State.UNKNOWN);
    }

    /** Returns a stream with its ends at the time of the state. The sites were surveyed at different times before it. */
    private Optional<SiteStream> find(SiteName site, StreamId id) {
        return state.find(site, id)
                .map(stream -> findEnds(site, id).map(stream::withEnds).orElse(stream));
    }

    private Optional<StreamEnds> findEnds(SiteName site, StreamId id) {
        return Optional.ofNullable(ends.getOrDefault(site, Map.of()).get(id));
    }
}
