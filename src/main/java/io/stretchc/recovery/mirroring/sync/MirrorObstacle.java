package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * Why a mirror is not known to have exactly the messages of its origin.
 *
 * @param detail sequences, a site or a failure, as the kind needs it
 */
public record MirrorObstacle(StreamId stream, Kind kind, String detail) {
    public enum Kind {
        NO_LEADER,
        REQUEST_FAILED,
        BEHIND,
        REPLICAS_NOT_COMPARED,
        FOLLOWER_DAMAGED,
        LEADER_DAMAGED,
        RECREATED,
        ORIGIN_VANISHED,
        ORIGIN_MAY_HAVE_LOST,
        NOT_SAVED,
        NOT_REMOVED,
        LACKS_MESSAGE
    }

    static MirrorObstacle of(StreamId stream, Kind kind) {
        return new MirrorObstacle(stream, kind, "");
    }

    static MirrorObstacle ofMissing(StreamId stream, StoredMessage message) {
        return new MirrorObstacle(stream, Kind.LACKS_MESSAGE, Long.toString(message.sequence()));
    }

    static MirrorObstacle ofFault(StreamId stream, QueryFault fault) {
        return new MirrorObstacle(stream, Kind.REQUEST_FAILED, Messages.toOneLine(fault.getMessage()));
    }

    static Optional<MirrorObstacle> ofPossibleLosses(StreamId stream, SequenceSet messages) {
        return messages.isEmpty()
                ? Optional.empty()
                : Optional.of(new MirrorObstacle(stream, Kind.ORIGIN_MAY_HAVE_LOST, PossibleLosses.describe(messages)));
    }

    static MirrorObstacle ofUnsaved(StreamId stream, UnprovenDeletions.Unsaved unsaved) {
        return new MirrorObstacle(
                stream,
                Kind.NOT_SAVED,
                Messages.format(
                        "%s that the origin of `%s` lacks could not be saved: %s",
                        PossibleLosses.describe(unsaved.messages()), stream, unsaved.cause()));
    }

    /** What a leader reports is evidence only if its followers agree. Both streams need a leader. */
    static Optional<MirrorObstacle> ofReplicas(StageContext context, StageContext.Pair pair) {
        return ofReplicas(context.otherSite(), pair.origin()).or(() -> ofReplicas(context.site(), pair.mirror()));
    }

    static Optional<MirrorObstacle> ofReplicas(SiteName site, SiteStream stream) {
        return switch (stream.stored().replicas()) {
            case COMPLETE -> Optional.empty();
            case FOLLOWER_INCOMPLETE ->
                Optional.of(new MirrorObstacle(stream.id(), Kind.FOLLOWER_DAMAGED, site.text()));
            case LEADER_INCOMPLETE -> Optional.of(new MirrorObstacle(stream.id(), Kind.LEADER_DAMAGED, site.text()));
            case UNKNOWN -> Optional.of(new MirrorObstacle(stream.id(), Kind.REPLICAS_NOT_COMPARED, site.text()));
        };
    }

    public boolean isDamage() {
        return kind == Kind.FOLLOWER_DAMAGED || kind == Kind.LEADER_DAMAGED;
    }

    /** Returns whether another attempt may succeed without a repair. */
    public boolean isTemporary() {
        return switch (kind) {
            case NO_LEADER, REQUEST_FAILED, BEHIND, REPLICAS_NOT_COMPARED, NOT_REMOVED -> true;
            case FOLLOWER_DAMAGED,
                    LEADER_DAMAGED,
                    RECREATED,
                    ORIGIN_VANISHED,
                    ORIGIN_MAY_HAVE_LOST,
                    NOT_SAVED,
                    LACKS_MESSAGE -> false;
        };
    }

    /** Returns the impact, the cause and the remedy, as sentences. */
    public String toWarning(StageContext context) {
        return Messages.format("%s: %s. %s", describeImpact(), describe(), describeRemedy(context));
    }

    /** Returns what it means for a failover, as a clause. */
    public String describeImpact() {
        return switch (kind) {
            case LACKS_MESSAGE -> "A failover would lose messages";
            case RECREATED, ORIGIN_VANISHED, ORIGIN_MAY_HAVE_LOST -> "The standby may have the last copy of messages";
            default -> "A failover could bring deleted messages back";
        };
    }

    /** Returns the cause, as a clause. */
    public String describe() {
        return switch (kind) {
            case NO_LEADER -> Messages.format("stream `%s` has no leader in one of the sites", stream);
            case REQUEST_FAILED -> Messages.format("a request for stream `%s` failed (%s)", stream, detail);
            case BEHIND -> Messages.format("the mirror of `%s` is behind its origin", stream);
            case REPLICAS_NOT_COMPARED ->
                Messages.format("the replicas of `%s` in site `%s` could not be compared", stream, detail);
            case LEADER_DAMAGED ->
                Messages.format("the leader of `%s` in site `%s` differs from other replicas", stream, detail);
            case FOLLOWER_DAMAGED -> Messages.format("a replica of `%s` in site `%s` lacks messages", stream, detail);
            case RECREATED ->
                Messages.format(
                        "the mirror of `%s` has messages that its origin lacks: the origin was recreated, or has lost its newest messages",
                        stream);
            case ORIGIN_MAY_HAVE_LOST ->
                Messages.format("the origin of `%s` lacks %s, which it may have lost", stream, detail);
            case ORIGIN_VANISHED ->
                Messages.format(
                        "the origin of `%s` is gone, and one of its servers has stopped since the last checkpoint",
                        stream);
            case NOT_SAVED -> detail;
            case NOT_REMOVED -> Messages.format("the mirror of `%s` has not removed message %s", stream, detail);
            case LACKS_MESSAGE ->
                Messages.format("the mirror of `%s` lacks message %s, and will not fetch it again", stream, detail);
        };
    }

    /** Returns what the operator can do, as sentences. */
    public String describeRemedy(StageContext mirrors) {
        var commands = new CliCommands(
                mirrors.topology().resolve(SiteView.ofServers(mirrors.site())).backbone());
        return switch (kind) {
            case NO_LEADER, REQUEST_FAILED, BEHIND, REPLICAS_NOT_COMPARED ->
                "`stretchc status` shows the state of the sites.";
            case FOLLOWER_DAMAGED, LEADER_DAMAGED -> "Run `plan`, which repairs the replica.";
            case ORIGIN_VANISHED, ORIGIN_MAY_HAVE_LOST ->
                Messages.format(
                        """
                        Nothing shows that clients deleted them, so the mirror keeps them. If they are needed, back up the mirror with `%s`, or stop the \
                        primary's servers and fail over with `--lost %s`. To remove them from the mirror, run `checkpoint` \
                        with `--confirm-deleted %s`.""",
                        commands.backUpStream(stream, "backup-" + stream.name()),
                        mirrors.otherSite(),
                        DisplayedArgument.quote(stream.path()));
            case NOT_SAVED ->
                Messages.format("""
                        The mirror may have their last copy, so it keeps them. %s To remove them without a copy, run \
                        `checkpoint` with `--confirm-deleted %s`.""", UnprovenDeletions.Unsaved.REMEDY, DisplayedArgument.quote(stream.path()));
            case RECREATED, NOT_REMOVED, LACKS_MESSAGE ->
                Messages.format(
                        "Back up what you need of the mirror, and delete it with `%s`. Then run `plan`, which copies the stream again.",
                        commands.forStream(stream, "rm"));
        };
    }
}
