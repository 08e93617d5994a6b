package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.NatsCommand.DELETE;
import static io.stretchc.recovery.steps.NatsCommand.EDIT;
import static io.stretchc.recovery.steps.NatsCommand.INFO;
import static io.stretchc.recovery.steps.NatsCommand.REMOVE;
import static io.stretchc.recovery.steps.NatsCommand.REQUEST;
import static io.stretchc.recovery.steps.NatsCommand.STEP_DOWN;
import static io.stretchc.recovery.steps.Trait.CALLED_IN_ANY_CASE;
import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.CREATES;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.EXCLUDES_RETURN;
import static io.stretchc.recovery.steps.Trait.FORCES;
import static io.stretchc.recovery.steps.Trait.FORCES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.KEEPS_LEADER;
import static io.stretchc.recovery.steps.Trait.MAKES_ANEW;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.compile.StreamEditOptions;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A change of one stream, or a wait for it. */
public sealed interface StreamAction extends Action {
    @Override
    StreamId stream();

    /** Leaders move last, and a stream that is created anew does not move. */
    @Override
    default Phase phase() {
        return is(MOVES_LEADER)
                ? Phase.LEAD
                : !is(MAKES_ANEW) ? Phase.MOVE : backup() == null ? Phase.RECREATE : Phase.RESTORE;
    }

    /** Gives a stream another placement, and nothing else ({@code STREAM.UPDATE}). */
    @JsonTypeName("move_stream")
    @Traits({CHANGES_REPLICAS, EXCLUDES_RETURN, DISTURBS_LEADERS, FORCES_WITHOUT_STREAM_QUORUM})
    @ByCommands(EDIT)
    @Said("Move {stream} to {tags}")
    record MoveStream(
            StreamId stream,
            @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags) implements StreamAction {}

    /**
     * Gives a stream another number of replicas, and nothing else ({@code STREAM.UPDATE}). With fewer, the members that run stay; with more, the meta leader adds servers that have the stream's tags.
     */
    @JsonTypeName("scale_stream")
    @Traits({CHANGES_REPLICAS, KEEPS_LEADER, EXCLUDES_RETURN, DISTURBS_LEADERS, FORCES_WITHOUT_STREAM_QUORUM})
    @ByCommands(EDIT)
    @Said("Scale {stream} to {replicas} [replica|replicas]")
    record ScaleStream(
            StreamId stream, @JsonProperty("replicas") int replicas) implements StreamAction {}

    /** Creates a stream that the topology declares and the cluster does not have ({@code STREAM.CREATE}). */
    @JsonTypeName("create_stream")
    @Traits(CREATES)
    @ByCommands(REQUEST)
    @Said("Create {stream} at {tags}")
    record CreateStream(
            StreamId stream,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags)
            implements StreamAction {}

    /**
     * Gives a stream settings that the topology declares for it ({@code STREAM.UPDATE}). Its placement and its number of replicas
     * stay. No condition is about these settings, so that the step is always called.
     *
     * @param settings the fields of the JetStream API that change, such as {@code max_age}
     * @param changes each value that changes. The old value is a precondition. Plans of older releases have none: their step
     * takes the new values from the topology
     */
    @JsonTypeName("edit_stream")
    @Traits(CALLED_IN_ANY_CASE)
    @Said("Change {settings} of {stream}")
    record EditStream(
            StreamId stream,
            @JsonProperty("settings") List<String> settings,
            @JsonProperty("changes") @Key(optional = true) List<StreamSettingChange> changes)
            implements StreamAction {
        /** A step without recorded values. */
        public EditStream(StreamId stream, List<String> settings) {
            this(stream, settings, List.of());
        }

        /** The step that makes these changes. */
        public static EditStream of(StreamId stream, List<StreamSettingChange> changes) {
            List<String> fields = changes.stream()
                    .map(StreamSettingChange::field)
                    .distinct()
                    .sorted()
                    .toList();
            return new EditStream(stream, fields, changes);
        }

        /** No command if {@code nats stream edit} has no option for one of the changes. */
        @Override
        public List<NatsCommand> commands() {
            if (changes.isEmpty()) {
                return List.of(REQUEST);
            }
            return StreamEditOptions.of(changes).isPresent() ? List.of(EDIT) : List.of();
        }

        /** The old values, as a sentence without a full stop; empty if the step has none. */
        public Optional<String> precondition() {
            String values =
                    changes.stream().map(StreamSettingChange::describeOldValue).collect(Collectors.joining(", "));
            return changes.isEmpty()
                    ? Optional.empty()
                    : Optional.of("in the stream " + Messages.of(stream.path()) + ", " + values);
        }

        /** Describes each value of a configuration that is neither the old nor the new one. */
        public List<String> conflictsIn(String config) {
            return changes.stream()
                    .flatMap(change -> change.conflictIn(config).stream())
                    .map(conflict -> "in the stream " + Messages.of(stream.path()) + ", " + conflict)
                    .toList();
        }
    }

    /**
     * Waits until a stream has a leader, its replicas, all current, and no fewer messages than were recorded.
     *
     * @param away the number of members that do not answer and are still to be replaced: so many replicas are not waited for
     */
    @JsonTypeName("await_stream")
    @Traits(WAITS)
    @ByCommands(INFO)
    record AwaitStream(
            StreamId stream,
            @JsonProperty("replicas") int awaitedReplicas,
            @JsonProperty("away") @Key(optional = true) int away)
            implements StreamAction {
        /** 300 MB took 67 s between sites with a round trip of 84 ms (2.12.15). `apply` waits longer while replicas get messages. */
        public static final long SLOWEST_BYTES_PER_SECOND = 2_000_000;

        private static final Duration EMPTY = Duration.ofMinutes(1);

        /** The time limit for a stream of so many bytes. */
        public static Duration limit(long bytes) {
            return EMPTY.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
        }

        /** About how many bytes the stream has that was given this time limit. */
        public static long bytes(Duration limit) {
            return limit.minus(EMPTY).toSeconds() * SLOWEST_BYTES_PER_SECOND;
        }

        @Override
        public String title() {
            return "Wait until " + stream.title() + " is "
                    + (away == 0 ? "whole" : "current on " + (awaitedReplicas - away) + " of its servers");
        }

        @Override
        public String hint() {
            return " A consumer whose only replica was on a lost server can hold the stream up (2.10.27), and its position"
                    + " is lost: look for consumers without a leader with `nats consumer ls " + stream.name()
                    + "`, and delete them with `nats consumer rm`; then the stream goes on within seconds.";
        }
    }

    /** Deletes a stream with no copy left, and creates it anew, empty, with its configuration and this placement. */
    @JsonTypeName("recreate_stream")
    @Traits({EXCLUDES_RETURN, DISTURBS_LEADERS, MAKES_ANEW, CREATES, FORCES})
    @ByCommands({INFO, DELETE})
    @Said("Create {stream} anew, EMPTY, at {tags}")
    record RecreateStream(
            StreamId stream,
            @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags) implements StreamAction {}

    /**
     * Deletes a stream with no copy left, and restores it with its consumers from a backup.
     *
     * @param replicas the number of replicas that it gets
     * @param tags the tags of its placement
     */
    @JsonTypeName("restore_stream")
    @Traits({EXCLUDES_RETURN, DISTURBS_LEADERS, MAKES_ANEW, CREATES, FORCES})
    @ByCommands({INFO, DELETE, NatsCommand.RESTORE})
    record RestoreStream(
            StreamId stream,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags,
            @JsonProperty("backup") Backup backup)
            implements StreamAction {
        @Override
        public String title() {
            return "Restore " + stream.title() + " from the backup "
                    + (backup.taken().isEmpty() ? "" : "of " + backup.taken() + " ") + "in " + backup.path() + ", at "
                    + Listing.of(tags);
        }

        @Override
        public String likeness() {
            return "restored" + tags + replicas + "," + backup.lastSequence();
        }
    }

    /** Makes a stream's leader step down until one of these servers leads. */
    @JsonTypeName("move_stream_leader")
    @Traits(MOVES_LEADER)
    @ByCommands(STEP_DOWN)
    record MoveStreamLeader(
            StreamId stream, @JsonProperty("preferred") List<ServerName> preferred) implements StreamAction {
        @Override
        public String title() {
            return "Move the leader of " + stream.title() + " to " + Listing.any(preferred);
        }
    }

    /**
     * Removes a peer from a stream and its consumers; the meta leader replaces it by another server with the stream's tags ({@code STREAM.PEER.REMOVE}). With no such server the answer is 503/10075, and nothing changes (2.10.27 to 2.15.1; 2.9.10 removes the peer all the same, and so does 2.12.15 when the meta leader is a peer of the stream).
     *
     * @param peer the peer id
     * @param server the name; null when it is unknown
     */
    @JsonTypeName("remove_stream_peer")
    @Traits({EXCLUDES_RETURN, DISTURBS_LEADERS})
    @ByCommands({REMOVE, INFO})
    record RemoveStreamPeer(
            StreamId stream,
            @JsonProperty("peer") String peer,

            @JsonProperty("server") @Key(optional = true) @Nullable
            ServerName server)
            implements StreamAction {
        @Override
        public String title() {
            return "Give " + stream.title() + " another server instead of "
                    + (server == null ? "the nameless peer " + peer : server);
        }

        @Override
        public Peer leavesStream() {
            return new Peer(peer, server);
        }
    }

    /**
     * Makes the leaders of the streams that copy from a stream step down, so that the next leaders ask it again. A leader that
     * still asks the former place of the stream notices only after up to 19 s (2.10.27 to 2.15.3). It leaves nothing to observe in
     * its own stream.
     *
     * @param stream the stream that others copy from, or one that is to copy again itself
     * @param copying the names of the streams that copy, which are in the same account
     */
    @JsonTypeName("resume_copying")
    @Traits({DISTURBS_LEADERS, CALLED_IN_ANY_CASE})
    record ResumeCopying(
            StreamId stream, @JsonProperty("copying") List<String> copying) implements StreamAction {
        @Override
        public String title() {
            return copying.equals(List.of(stream.name()))
                    ? "Let " + stream.title() + " copy again"
                    : "Resume the copying from " + stream.title() + " to " + String.join(", ", copying);
        }

        @Override
        public List<StreamId> copyingStreams() {
            return copying.stream().map(c -> new StreamId(stream.account(), c)).toList();
        }

        @Override
        public List<NatsCommand> commands() {
            return Collections.nCopies(copying.size(), NatsCommand.STEP_DOWN);
        }

        @Override
        public String likeness() {
            return "resume" + copying.size();
        }
    }
}
