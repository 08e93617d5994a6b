package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.CONFIGURES_STREAM;
import static io.stretchc.recovery.steps.Trait.CREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.KEEPS_LEADER;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_UNREACHABLE;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.WAITS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamEditOptions;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An action that changes one stream or waits for it. */
public sealed interface StreamAction extends Action
        permits StreamAction.MoveStream,
                StreamAction.ScaleStream,
                StreamAction.CreateStream,
                StreamAction.EditStream,
                StreamAction.AwaitStream,
                StreamAction.RecreateStream,
                StreamAction.RestoreStream,
                StreamAction.MoveStreamLeader,
                StreamAction.RemoveStreamPeer,
                StreamAction.ResumeSourcing,
                MoveReplica,
                MoveConsumerLeaders,
                DeleteStream,
                ParkStream,
                ConsumerAction,
                RepairAction {
    @Override
    StreamId stream();

    /** Returns the kind of the action together with its components other than the stream. */
    @Override
    Object equivalenceKey();

    /**
     * Describes each value that the action records and that somebody has changed in the stream since. Placement and
     * replicas are not among them: the conditions of the step record those.
     */
    List<String> describeConflicts(StreamState current);

    @Override
    default Optional<StreamAction> streamAction() {
        return Optional.of(this);
    }

    @Override
    default Phase phase() {
        return Phase.MOVE;
    }

    /**
     * Changes only the placement of a stream ({@code STREAM.UPDATE}).
     *
     * @param cluster in a super-cluster, the cluster of its replicas; otherwise null. Without one, nats-server would
     *     prefer the cluster that the request comes from
     */
    @JsonTypeName("move_stream")
    record MoveStream(
            StreamId stream,
            @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,

            @JsonProperty("cluster") @Stored(optional = true) @Nullable
            String cluster)
            implements StreamAction {
        /** Creates the action outside a super-cluster. */
        public MoveStream(StreamId stream, List<String> tags) {
            this(stream, tags, null);
        }

        @Override
        public Optional<String> destinationCluster() {
            return Optional.ofNullable(cluster);
        }

        @Override
        public Optional<List<String>> destinationTags() {
            return Optional.of(tags);
        }

        @Override
        public String title() {
            return "Move " + stream.title() + " to " + NameLists.describePlacement(tags, cluster);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.moveStream(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(
                    CONFIGURES_STREAM,
                    CHANGES_REPLICAS,
                    PREVENTS_REJOIN,
                    DISTURBS_LEADERS,
                    OVERRIDES_WITHOUT_STREAM_QUORUM);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.EDIT);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(MoveStream.class, tags, destinationCluster());
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }
    }

    /**
     * Changes only the number of replicas of a stream ({@code STREAM.UPDATE}). Scaling down keeps the replicas that
     * run. Scaling up makes the meta leader add servers that have the stream's tags.
     */
    @JsonTypeName("scale_stream")
    record ScaleStream(
            StreamId stream, @JsonProperty("replicas") int replicas) implements StreamAction {
        @Override
        public String title() {
            return "Scale " + stream.title() + " to " + Messages.formatCount(replicas, "replica");
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.scaleStream(this);
        }

        @Override
        public OptionalInt configuredReplicas() {
            return OptionalInt.of(replicas);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(
                    CONFIGURES_STREAM,
                    CHANGES_REPLICAS,
                    KEEPS_LEADER,
                    PREVENTS_REJOIN,
                    DISTURBS_LEADERS,
                    OVERRIDES_WITHOUT_STREAM_QUORUM);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.EDIT);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(ScaleStream.class, replicas);
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }
    }

    /**
     * Creates a stream that the topology declares and the cluster does not have ({@code STREAM.CREATE}).
     *
     * @param hasLimitsRetention whether an interest stream keeps all messages until a later step, when it has its consumers
     */
    @JsonTypeName("create_stream")
    record CreateStream(
            StreamId stream,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,

            @JsonProperty("cluster") @Stored(optional = true) @Nullable
            String cluster,

            @JsonProperty("limits_retention") @Stored(optional = true)
            boolean hasLimitsRetention)
            implements StreamAction {
        /** Creates the action for the declared retention. */
        public CreateStream(StreamId stream, int replicas, List<String> tags, @Nullable String cluster) {
            this(stream, replicas, tags, cluster, /* hasLimitsRetention= */ false);
        }

        @Override
        public boolean suspendsRetention() {
            return hasLimitsRetention;
        }

        /** Returns the configuration to send. */
        public String requestFor(StreamSpec spec) {
            String declared = StreamRequest.of(spec, tags, cluster);
            return hasLimitsRetention ? StreamEdit.apply(declared, List.of(StreamEdit.toLimitsRetention())) : declared;
        }

        /** Creates the action outside a super-cluster. */
        public CreateStream(StreamId stream, int replicas, List<String> tags) {
            this(stream, replicas, tags, null);
        }

        @Override
        public Optional<String> destinationCluster() {
            return Optional.ofNullable(cluster);
        }

        @Override
        public String title() {
            return "Create " + stream.title() + " on " + NameLists.describePlacement(tags, cluster);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.createStream(this);
        }

        @Override
        public OptionalInt configuredReplicas() {
            return OptionalInt.of(replicas);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(CONFIGURES_STREAM, CREATES_STREAM);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REQUEST);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(CreateStream.class, replicas, tags, destinationCluster());
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }
    }

    /**
     * Changes stream settings other than the placement and the number of replicas ({@code STREAM.UPDATE}). No condition
     * covers these settings, so the step is never skipped, and its call checks them in the response.
     *
     * @param settings the fields of the JetStream API that change, such as {@code max_age}
     * @param settingChanges the old and new value of each setting; the old value is a precondition. It is empty in some
     *     plans of formats 1 and 2
     */
    @JsonTypeName("edit_stream")
    record EditStream(
            StreamId stream,
            @JsonProperty("settings") List<String> settings,

            @JsonProperty("changes") @Stored(optional = true)
            List<StreamSettingChange> settingChanges)
            implements StreamAction {
        /** Creates the action that makes the given changes. */
        public static EditStream of(StreamId stream, List<StreamSettingChange> changes) {
            List<String> fields = changes.stream()
                    .map(StreamSettingChange::field)
                    .distinct()
                    .sorted()
                    .toList();
            return new EditStream(stream, fields, changes);
        }

        @Override
        public String title() {
            return "Change " + String.join(", ", settings) + " of " + stream.title();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.editStream(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(CONFIGURES_STREAM, NEVER_SKIPPED, Trait.NEEDS_SUCCESSFUL_REPLY);
        }

        @Override
        public Phase phase() {
            boolean releasesSubjects = settingChanges.stream()
                    .anyMatch(change -> !change.droppedSubjects().isEmpty());
            return releasesSubjects ? Phase.DELETE : Phase.MOVE;
        }

        /** Returns no command if {@code nats stream edit} lacks an option for one of the changes. */
        @Override
        public List<NatsCommand> commands() {
            if (settingChanges.isEmpty()) {
                return List.of(NatsCommand.REQUEST);
            }
            return StreamEditOptions.of(settingChanges).isPresent() ? List.of(NatsCommand.EDIT) : List.of();
        }

        @Override
        public Object equivalenceKey() {
            return List.of(EditStream.class, settings, settingChanges);
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return describeConflicts(current.config().json());
        }

        /** Describes the recorded old values as a sentence without a full stop. Returns empty if none are recorded. */
        public Optional<String> describeOldValues() {
            if (settingChanges.isEmpty()) {
                return Optional.empty();
            }
            String oldValues = settingChanges.stream()
                    .map(StreamSettingChange::describeOldValue)
                    .collect(Collectors.joining(", "));
            return Optional.of(prefixWithStream(oldValues));
        }

        /** Describes each changed setting whose value in the configuration is neither the old nor the new one. */
        public List<String> describeConflicts(String configJson) {
            return settingChanges.stream()
                    .flatMap(change -> change.conflictIn(configJson).stream())
                    .map(this::prefixWithStream)
                    .toList();
        }

        private String prefixWithStream(String text) {
            return "in stream " + Messages.quote(stream.path()) + ", " + text;
        }
    }

    /**
     * Waits until a stream has a leader, all its replicas are current, and it has reached the recorded sequence.
     *
     * @param unavailableReplicas the number of replicas that are not awaited, because they are unreachable and are replaced next
     * @param isPartial whether the stream is configured with more replicas than it has at this point
     */
    @JsonTypeName("await_stream")
    record AwaitStream(
            StreamId stream,
            @JsonProperty("replicas") int awaitedReplicas,
            @JsonProperty("away") @Stored(optional = true) int unavailableReplicas,

            @JsonProperty("partial") @Stored(optional = true)
            boolean isPartial)
            implements StreamAction {
        public AwaitStream(StreamId stream, int awaitedReplicas, int unavailableReplicas) {
            this(stream, awaitedReplicas, unavailableReplicas, /* isPartial= */ false);
        }

        @Override
        public String title() {
            String state = unavailableReplicas == 0 && !isPartial
                    ? "fully replicated"
                    : "current on " + Messages.formatCount(awaitedReplicas - unavailableReplicas, "server");
            return "Wait until " + stream.title() + " is " + state;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.awaitStream(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(WAITS);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.INFO);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(AwaitStream.class, awaitedReplicas, unavailableReplicas);
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }

        @Override
        public String hint() {
            return " A consumer whose only replica was on a lost server can block the stream (2.10.27). Its"
                    + " position is already lost. Find consumers without a leader with `nats consumer ls "
                    + stream.name() + "`, and delete them with `nats consumer rm`.";
        }
    }

    /**
     * Deletes a stream that has no surviving replica, and creates it empty, with its configuration and the given tags.
     */
    @JsonTypeName("recreate_stream")
    record RecreateStream(
            StreamId stream,
            @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,

            @JsonProperty("cluster") @Stored(optional = true) @Nullable
            String cluster)
            implements StreamAction {
        /** Creates the action outside a super-cluster. */
        public RecreateStream(StreamId stream, List<String> tags) {
            this(stream, tags, null);
        }

        @Override
        public Optional<String> destinationCluster() {
            return Optional.ofNullable(cluster);
        }

        @Override
        public String title() {
            return "Recreate " + stream.title() + " EMPTY on " + NameLists.describePlacement(tags, cluster);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.recreateStream(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(
                    CONFIGURES_STREAM,
                    PREVENTS_REJOIN,
                    DISTURBS_LEADERS,
                    RECREATES_STREAM,
                    CREATES_STREAM,
                    OVERRIDES_UNREACHABLE);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.INFO, NatsCommand.DELETE);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(RecreateStream.class, tags, destinationCluster());
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }

        @Override
        public Phase phase() {
            return Phase.RECREATE;
        }
    }

    /**
     * Deletes a stream that has no surviving replica, and restores it with its consumers from a backup.
     *
     * @param replicas the number of replicas of the restored stream
     * @param tags the placement tags of the restored stream
     */
    @JsonTypeName("restore_stream")
    record RestoreStream(
            StreamId stream,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,
            @JsonProperty("backup") Backup backup,

            @JsonProperty("cluster") @Stored(optional = true) @Nullable
            String cluster)
            implements StreamAction {
        /** Creates the action outside a super-cluster. */
        public RestoreStream(StreamId stream, int replicas, List<String> tags, Backup backup) {
            this(stream, replicas, tags, backup, null);
        }

        @Override
        public Optional<String> destinationCluster() {
            return Optional.ofNullable(cluster);
        }

        @Override
        public String title() {
            String taken = backup.takenAt().isEmpty() ? "" : " (taken " + backup.takenAt() + ")";
            return "Restore " + stream.title() + " from backup " + backup.path() + taken + " to "
                    + NameLists.describePlacement(tags, cluster);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.restoreStream(this);
        }

        @Override
        public OptionalInt configuredReplicas() {
            return OptionalInt.of(replicas);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(
                    CONFIGURES_STREAM,
                    PREVENTS_REJOIN,
                    DISTURBS_LEADERS,
                    RECREATES_STREAM,
                    CREATES_STREAM,
                    OVERRIDES_UNREACHABLE);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.INFO, NatsCommand.DELETE, NatsCommand.RESTORE);
        }

        /** Every stream has a backup of its own, and only its last sequence affects the simulation. */
        @Override
        public Object equivalenceKey() {
            return List.of(RestoreStream.class, replicas, tags, destinationCluster(), backup.lastSequence());
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }

        @Override
        public Phase phase() {
            return Phase.RESTORE;
        }
    }

    /** Makes the leader of a stream step down until one of the preferred servers leads. */
    @JsonTypeName("move_stream_leader")
    record MoveStreamLeader(
            StreamId stream, @JsonProperty("preferred") List<ServerName> preferredLeaders) implements StreamAction {
        @Override
        public String title() {
            return "Move the leader of " + stream.title() + " to " + NameLists.joinAlternatives(preferredLeaders);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.moveStreamLeader(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(MOVES_LEADER);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.STEP_DOWN);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(MoveStreamLeader.class, preferredLeaders);
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }

        @Override
        public Phase phase() {
            return Phase.TRANSFER_LEADER;
        }
    }

    /**
     * Removes a peer from a stream and its consumers ({@code STREAM.PEER.REMOVE}). The meta leader replaces the peer
     * with another server that has the stream's tags.
     *
     * <p>If there is no such server, the reply is 503/10075 and nothing changes (2.10.27 to 2.15.1). 2.9.10 removes the
     * peer regardless, and so does 2.12.15 when the meta leader is a peer of the stream.
     *
     * @param peerId the peer id
     * @param server the server name of the peer, or null if it is unknown
     */
    @JsonTypeName("remove_stream_peer")
    record RemoveStreamPeer(
            StreamId stream,
            @JsonProperty("peer") String peerId,

            @JsonProperty("server") @Stored(optional = true) @Nullable
            ServerName server)
            implements StreamAction {
        @Override
        public String title() {
            String removed = server == null ? "unnamed peer " + peerId : server.text();
            return "Replace the replica of " + stream.title() + " on " + removed;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.removeStreamPeer(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(PREVENTS_REJOIN, DISTURBS_LEADERS);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REMOVE, NatsCommand.INFO);
        }

        @Override
        public Object equivalenceKey() {
            return List.of(RemoveStreamPeer.class, removedStreamPeer());
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }

        @Override
        public Peer removedStreamPeer() {
            return new Peer(peerId, server);
        }
    }

    /**
     * Makes the leaders of the streams that mirror or source a stream step down, so that their successors reconnect to
     * it. A leader that still addresses the stream's former servers needs up to 19 s to notice (2.10.27 to 2.15.3). The
     * action has no observable effect on its own stream.
     *
     * @param stream the origin stream, or a mirror or sourcing stream that must reconnect itself
     * @param sourcingStreamNames the names of the mirrors and sourcing streams, which are in the account of {@code stream}
     */
    @JsonTypeName("resume_copying")
    record ResumeSourcing(
            StreamId stream, @JsonProperty("copying") List<String> sourcingStreamNames) implements StreamAction {
        @Override
        public String title() {
            return sourcingStreamNames.equals(List.of(stream.name()))
                    ? "Reconnect " + stream.title() + " to its origin"
                    : "Reconnect "
                            + sourcingStreams().stream().map(StreamId::path).collect(Collectors.joining(", "))
                            + " to origin " + stream.title();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.resumeSourcing(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(DISTURBS_LEADERS, NEVER_SKIPPED);
        }

        @Override
        public List<NatsCommand> commands() {
            return Collections.nCopies(sourcingStreamNames.size(), NatsCommand.STEP_DOWN);
        }

        /** The names of the mirrors and sourcing streams do not affect the simulation. */
        @Override
        public Object equivalenceKey() {
            return List.of(ResumeSourcing.class, sourcingStreamNames.size());
        }

        @Override
        public List<String> describeConflicts(StreamState current) {
            return List.of();
        }

        @Override
        public List<StreamId> sourcingStreams() {
            return sourcingStreamNames.stream()
                    .map(name -> new StreamId(stream.account(), name))
                    .toList();
        }
    }
}
