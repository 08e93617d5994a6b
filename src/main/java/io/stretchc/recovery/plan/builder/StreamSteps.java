package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.compile.MoveMarker;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamEditOptions;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.ManualUpdate;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.DestinationLimit;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.ReportedOffline;
import io.stretchc.recovery.steps.MoveConsumerLeaders;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.StreamAbsent;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamCondition.ReplicaHasSequence;
import io.stretchc.recovery.steps.StreamCondition.StreamCurrent;
import io.stretchc.recovery.steps.StreamCondition.StreamFullyReplicated;
import io.stretchc.recovery.steps.StreamCondition.StreamLeaderAmong;
import io.stretchc.recovery.steps.StreamCondition.StreamNeverWritten;
import io.stretchc.recovery.steps.StreamCondition.StreamNotOnServers;
import io.stretchc.recovery.steps.StreamCondition.StreamScaled;
import io.stretchc.recovery.steps.StreamCondition.StreamTagged;
import io.stretchc.recovery.steps.StreamCondition.StreamWithoutPeer;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.StreamParked;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates single steps for streams. {@link StreamMoves} combines them into safe sequences. */
@CheckReturnValue
public final class StreamSteps {
    /** Why a step that seals a stream is irreversible. */
    public static final String SEALING_IS_PERMANENT = "A sealed stream never accepts or deletes a message again.";

    private static final String RETRY_ADVICE = "if the request times out, repeat the command";

    private final PlanningContext context;
    private final StepSequence sequence;
    private final ProjectedState projected;
    private final CliCommands commands;

    /** The JSON configurations of the streams whose settings an earlier step edits. */
    private final Map<StreamId, String> editedConfigs = new HashMap<>();

    private boolean requiresOldValues;

    StreamSteps(PlanningContext context, StepSequence sequence, ProjectedState projected, CliCommands commands) {
        this.context = context;
        this.sequence = sequence;
        this.projected = projected;
        this.commands = commands;
    }

    /**
     * Gives every later move and scaling the value that it replaces as a precondition, so that the plan does not
     * overwrite a change that was made after planning.
     */
    public void requireOldValues() {
        requiresOldValues = true;
    }

    /** Returns a sentence with the old and the new value for a step's reason, if old values are required. */
    String describeChange(String setting, String oldValue, String newValue) {
        return requiresOldValues
                ? " " + SettingChange.changed(setting, oldValue, newValue).describe() + "."
                : "";
    }

    // Changing the peers of a stream

    /** Changes the placement tags, after which the meta leader moves the stream. The step does not wait for that. */
    public StepDraft move(StreamAssessment stream, List<String> tags) {
        String cluster = stream.targetCluster();
        String oldCluster = projected.isYetToChangeCluster(stream) ? stream.cluster() : cluster;
        StepDraft step = draft("move", new MoveStream(stream.id(), tags, cluster))
                .requires(new MetaLeaderElected())
                .requires(involveAndRequireItsData(stream, null))
                .requires(
                        oldValueIfRequired(new StreamTagged(stream.id(), projected.configuredTags(stream), oldCluster)))
                .ensures(new StreamTagged(stream.id(), tags, cluster))
                .replaces(NameLists.joinPlacement(projected.configuredTags(stream), oldCluster))
                .disruptive("restore the previous placement");
        projected.recordMove(stream, tags);
        ManualUpdate update = manualUpdate(stream);
        List<String> tagOptions = Lists.concat(
                CliCommands.clusterOptions(cluster), tags.isEmpty() ? List.of("--tag=") : CliCommands.tagOptions(tags));
        String cancelAdvice = stream.isMoving() ? describeCancellingMove(stream) : "";
        return step.manually(
                RETRY_ADVICE + cancelAdvice + update.remark(),
                commands.forStream(stream.id(), "edit -f", Lists.concat(tagOptions, update.options())));
    }

    private String describeCancellingMove(StreamAssessment stream) {
        String subject = "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE." + stream.account() + "." + stream.name();
        return "; error 10124 means that an earlier move is unfinished: cancel it with "
                + Messages.quoteVerbatim(commands.inSystemAccount("request", subject, "")) + ", and repeat the command";
    }

    /**
     * Changes the number of replicas. The step does not wait for new replicas.
     *
     * @param deadPeers the unreachable peers to drop. The step waits until the meta leader marks them as offline,
     *     because it may otherwise keep them instead of live peers
     */
    StepDraft scale(StreamAssessment stream, int replicas, List<ServerName> deadPeers) {
        int oldReplicas = projected.replicas(stream);
        StepDraft step = draft("scale", new ScaleStream(stream.id(), replicas))
                .requires(new MetaLeaderElected(), new ReportedOffline(deadPeers))
                .requires(involveAndRequireItsData(stream, null))
                .requires(oldValueIfRequired(new StreamScaled(stream.id(), oldReplicas)))
                .ensures(new StreamScaled(stream.id(), replicas))
                .replaces(String.valueOf(oldReplicas))
                .disruptive("scale the stream back to " + oldReplicas);
        projected.recordScaling(stream, replicas);
        String waitAdvice = "";
        if (!deadPeers.isEmpty()) {
            waitAdvice = "before the command, wait until `nats server report jetstream` shows "
                    + NameLists.joinAll(deadPeers) + " as offline; ";
            step = step.timeout(StepTimeouts.OFFLINE_DETECTION_TIMEOUT);
            if (stream.hasOnlyMinorityLeft()) {
                step = step.irreversible(); // It discards what only the dead majority had.
            }
        }
        ManualUpdate update = manualUpdate(stream);
        return step.manually(
                waitAdvice + RETRY_ADVICE + update.remark(),
                commands.forStream(stream.id(), "edit -f --replicas=" + replicas, update.options()));
    }

    /** Removes one peer from a stream and its consumers. The meta leader replaces it with another matching server. */
    StepDraft replacePeer(StreamAssessment stream, Peer peer, List<Condition> preconditions, String undo) {
        ServerName name = peer.name();
        boolean reachable = name != null && context.isReachable(name);
        List<Condition> dataIsSafe = reachable && !stream.isDegraded()
                ? List.of(fullyReplicated(stream))
                : involveAndRequireItsData(stream, name);
        if (name != null) {
            projected.recordPeerRemoval(stream, name);
        }
        Condition peerIsGone = name != null && stream.peers().contains(name)
                ? new StreamNotOnServers(stream.id(), List.of(name))
                : new StreamWithoutPeer(stream.id(), peer.id());
        String nameOrId = name == null ? peer.id() : name.text();
        String stepDownAdvice = reachable
                ? "if " + nameOrId + " is the stream leader, first run "
                        + Messages.quoteVerbatim(commands.stepDown(stream.id(), List.of())) + "; "
                : "";
        String failureAdvice = ServerFact.FAILED_REMAP_CHANGES_NOTHING.isTrueFor(context.version())
                ? "is known yet: repeat the command"
                : "was known, but this version removes the replica anyway: before the command, wait until"
                        + " all servers know the tags";
        String instruction = Messages.format("""
                %sthe stream and its consumers no longer have a replica on %s; \"peer remap failed\" (10075)
                means that no server with matching tags %s""", stepDownAdvice, nameOrId, failureAdvice);
        return draft("remap", new RemoveStreamPeer(stream.id(), peer.id(), name))
                .requires(new MetaLeaderElected())
                .requires(preconditions)
                .requires(dataIsSafe)
                .ensures(peerIsGone)
                .disruptive(undo)
                .manually(
                        instruction,
                        commands.removeStreamPeer(stream.id(), nameOrId),
                        commands.forStream(stream.id(), "info"));
    }

    /** Starts to move one replica through the system account. The step does not wait until the move has ended. */
    StepDraft moveReplica(StreamAssessment stream, MoveReplica move) {
        Condition hasAllReplicas = new StreamCurrent(stream.id(), projected.replicas(stream), stream.lastSequence());
        projected.recordReplicaMove(stream, move);
        return moveReplica(move, hasAllReplicas);
    }

    /** Moves a replica of a stream that an earlier step creates, and waits until the move has ended. */
    void addMoveOfNewReplica(StreamSpec created, MoveReplica move, String reason) {
        StreamId stream = move.stream();
        int replicas = created.replicas();
        long bytes = Optional.ofNullable(context.input().backups().get(stream))
                .map(Backup::bytes)
                .orElse(0L);
        moveReplica(move, new StreamCurrent(stream, replicas, 0)).addWithReason(reason);
        draft("await", new AwaitStream(stream, replicas, 0, false))
                .timeout(ReplicationTimeout.forStreamSize(bytes))
                .manually(describeReplicas(replicas, 0), infoCommand(stream))
                .ensures(new StreamFullyReplicated(stream, replicas, 0), leaving(move))
                .addWithReason("The stream must be fully replicated before its next change.");
    }

    private StepDraft moveReplica(MoveReplica move, Condition hasAllReplicas) {
        String[] requests = move.sources().stream()
                .map(source -> commands.systemRequest(move.subject(), move.payload(source)))
                .toArray(String[]::new);
        String choice = requests.length == 1 ? "" : "run only the first command whose server has a replica; ";
        DestinationLimit unless = move.unless();
        String exception = unless == null
                ? ""
                : Messages.format(
                        "skip this step if the stream has at most %s [replica|replicas] on %s, or %s; ",
                        move.remaining(), move.sources(), unless.describe());
        return draft("shift", move)
                .requires(new MetaLeaderElected(), hasAllReplicas)
                .ensures(leaving(move))
                .disruptive("move the replica back")
                .manually(
                        exception + choice
                                + "a response without \"error\"; do not repeat the command while the stream is moving",
                        requests);
    }

    /** Waits until the move of a replica has ended. */
    StepDraft awaitReplicaMove(StreamAssessment stream, MoveReplica move) {
        return await(stream, 0).ensures(fullyReplicated(stream), leaving(move));
    }

    private static Condition leaving(MoveReplica move) {
        return new StreamCondition.ReplicasLeaving(move.stream(), move.sources(), move.remaining(), move.unless());
    }

    public StepDraft moveConsumerLeaders(StreamId stream, List<ServerName> candidates) {
        return draft("lead-consumers", new MoveConsumerLeaders(stream, candidates))
                .ensures(new StreamCondition.ConsumerLeadersAmong(stream, candidates))
                .timeout(StepTimeouts.LEADER_TRANSFER_TIMEOUT)
                .disruptive("move the leaders back")
                .manually("for each consumer of stream " + Messages.quote(stream.path()) + " with a replica on "
                        + NameLists.joinAlternatives(candidates)
                        + ", repeat `nats consumer cluster step-down` until it is led there");
    }

    public StepDraft moveLeader(StreamId stream, List<ServerName> candidates) {
        boolean namesSuccessor =
                ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(context.version()) && candidates.size() == 1;
        String repeatAdvice = namesSuccessor ? "" : "repeat the command until ";
        List<String> options = namesSuccessor ? List.of("--preferred=" + candidates.get(0)) : List.of();
        return draft("lead", new MoveStreamLeader(stream, candidates))
                .ensures(new StreamLeaderAmong(stream, candidates))
                .disruptive("move the leader back")
                .manually(
                        repeatAdvice + "the leader is " + NameLists.joinAlternatives(candidates),
                        commands.stepDown(stream, options));
    }

    // Waiting

    /** Waits until the stream has a leader and all its replicas are current. */
    public StepDraft awaitReplication(StreamAssessment stream) {
        return awaitReplication(stream, List.of());
    }

    /** Waits until the stream is fully replicated and has none of the former peers. */
    public StepDraft awaitReplication(StreamAssessment stream, List<ServerName> formerPeers) {
        return awaitReplication(stream, formerPeers, 0);
    }

    /**
     * Waits until the stream has none of the former peers and its reachable replicas are current.
     *
     * @param deadPeersLeft the number of unreachable peers that later steps replace
     */
    StepDraft awaitReplication(StreamAssessment stream, List<ServerName> formerPeers, int deadPeersLeft) {
        return await(stream, deadPeersLeft)
                .ensures(replicatedExcept(stream, deadPeersLeft), new StreamNotOnServers(stream.id(), formerPeers));
    }

    /** Waits until a peer, identified by its id, has left the stream and its consumers, and has been replaced. */
    public StepDraft awaitPeerReplaced(StreamAssessment stream, Peer formerPeer, int deadPeersLeft) {
        return await(stream, deadPeersLeft)
                .ensures(replicatedExcept(stream, deadPeersLeft), new StreamWithoutPeer(stream.id(), formerPeer.id()));
    }

    /**
     * Waits until a stream that was moving before the loss has a leader, and its messages on all reachable peers. That
     * move may finish meanwhile and take the stream off its present holders.
     */
    public StepDraft awaitEarlierMove(StreamAssessment stream) {
        projected.recordWaitForEarlierMove(stream);
        return await(stream, 0).ensures(currentExcept(stream, 1));
    }

    /**
     * Waits until a stream has a leader and this many current replicas. It does not wait for consumers, which only the
     * credentials of their account could repair.
     */
    public StepDraft awaitReplicas(StreamAssessment stream, int replicas, List<ServerName> formerPeers) {
        return await(stream, replicas, 0)
                .ensures(
                        new StreamCurrent(stream.id(), replicas, stream.lastSequence()),
                        new StreamNotOnServers(stream.id(), formerPeers));
    }

    /**
     * Waits until the servers that took the places of removed peers have the stream's messages.
     *
     * @param replicas the number of replicas that the stream has by then, unless the meta leader chose a lost server
     */
    public StepDraft awaitNewPeers(StreamAssessment stream, int replicas, List<ServerName> formerPeers) {
        return await(stream, replicas, 0)
                .ensures(
                        new StreamCondition.NewPeersFilled(stream.id(), stream.lastSequence()),
                        new StreamNotOnServers(stream.id(), formerPeers));
    }

    private StepDraft await(StreamAssessment stream, int deadPeersLeft) {
        return await(stream, projected.replicas(stream), deadPeersLeft);
    }

    private StepDraft await(StreamAssessment stream, int replicas, int deadPeersLeft) {
        projected.recordInvolvement(stream);
        String expectation = describeReplicas(replicas, deadPeersLeft)
                + (stream.lastSequence() == 0 ? "" : ", last sequence " + stream.lastSequence() + " or later");
        return draft(
                        "await",
                        new AwaitStream(stream.id(), replicas, deadPeersLeft, replicas < projected.replicas(stream)))
                .timeout(ReplicationTimeout.forStreamSize(stream.bytes()))
                .manually(expectation, infoCommand(stream.id()));
    }

    private String infoCommand(StreamId stream) {
        return context.hasCredentialsFor(stream)
                ? commands.forStream(stream, "info")
                : commands.inSystemAccount("server request jetstream --streams", "--account=" + stream.account());
    }

    private static String describeReplicas(int replicas, int deadPeers) {
        if (deadPeers > 0) {
            return (replicas - deadPeers) + " of " + replicas + " replicas current, the others unreachable";
        }
        return replicas == 1 ? "1 replica" : replicas + " replicas, all current";
    }

    // Creating and editing

    public StepDraft create(StreamSpec spec, List<String> tags) {
        return create(
                spec,
                new CreateStream(
                        StreamId.of(spec),
                        spec.replicas(),
                        tags,
                        context.streamClusters().ofNewStream(spec)));
    }

    /** Like {@link #create}, but an interest stream keeps what it copies from its origins before it has its consumers. */
    public StepDraft createKeepingCopies(StreamSpec spec, List<String> tags) {
        boolean wouldDiscard = spec.config().retention().equals("interest")
                && !spec.config().origins().isEmpty()
                && !spec.presentConsumers().isEmpty()
                && !context.cluster().isMirroredSite()
                && ServerFact.RETENTION_CHANGES.isTrueFor(context.version());
        return create(
                spec,
                new CreateStream(
                        StreamId.of(spec),
                        spec.replicas(),
                        tags,
                        context.streamClusters().ofNewStream(spec),
                        wouldDiscard));
    }

    private StepDraft create(StreamSpec spec, CreateStream action) {
        StreamId stream = action.stream();
        return draft("create", action)
                .requires(new MetaLeaderElected())
                .ensures(new StreamFullyReplicated(stream, spec.replicas(), 0))
                .safe("delete the stream, if it is still empty")
                .manually("a response without \"error\"", commands.createStream(stream, action.requestFor(spec)));
    }

    /** Adds the update that gives a new stream its declared interest retention. */
    void addInterestRetention(StreamId stream) {
        draft("edit", EditStream.of(stream, List.of(StreamEdit.toInterestRetention())))
                .requires(new MetaLeaderElected())
                .ensures(new StreamCurrent(stream, 1, 0))
                .disruptive("set `retention: limits`")
                .manually("run " + Messages.quoteVerbatim(commands.forStream(stream, "edit -f --retention=interest")))
                .addWithReason(
                        "The stream was created with limits retention, to keep its copies until it had its consumers.");
    }

    /** Adds the update that seals a new stream. nats-server does not create one sealed. */
    void addSealing(StreamSpec spec) {
        var stream = StreamId.of(spec);
        List<StreamSettingChange> changes = List.of(StreamEdit.sealing());
        draft("seal", EditStream.of(stream, changes))
                .requires(new MetaLeaderElected())
                .ensures(new StreamCurrent(stream, 1, 0))
                .irreversible()
                .manually("run " + Messages.quoteVerbatim(commands.forStream(stream, "seal -f")))
                .addWithReason("The topology declares the stream sealed. " + SEALING_IS_PERMANENT);
    }

    public StepDraft delete(StreamState state) {
        var stream = StreamId.of(state);
        return draft("delete", new DeleteStream(stream, state.config().subjects()))
                .requires(new MetaLeaderElected())
                .ensures(new StreamAbsent(stream))
                .targets(state)
                .irreversible()
                .manually("the stream no longer exists", commands.forStream(stream, "rm -f"));
    }

    /** Takes the subjects of a stream away while all these servers are offline. */
    public StepDraft park(StreamId stream, List<ServerName> offlineServers) {
        var action = new ParkStream(stream);
        return draft("park", action)
                .requires(new MetaLeaderElected(), new Unreachable(offlineServers), new ReportedOffline(offlineServers))
                .ensures(new StreamParked(stream))
                .irreversible()
                .manually(Messages.format("""
                        in account `%s`, take the stream's `config` from the response to `nats request '$JS.API.STREAM.LIST' ''`,
                        set its `subjects` to only `%s`, and send it to `$JS.API.STREAM.UPDATE.%s`; that request times out, but
                        takes effect. It fails with 10118 once all peers are marked offline; only `stretchc apply` can park the
                        stream then""", stream.account(), action.subject(), stream.name()));
    }

    /** Deletes a stream that has no messages on any reachable server, and creates it empty. */
    public StepDraft recreate(StreamId stream, int replicas, List<String> tags) {
        return draft("recreate", new RecreateStream(stream, tags, context.clusterOfLostStream(stream)))
                .requires(new MetaLeaderElected(), new StreamNeverWritten(stream))
                .ensures(new StreamTagged(stream, tags), new StreamFullyReplicated(stream, replicas, 0))
                .irreversible()
                .manually(
                        "delete the stream only if it has no messages, then create it with its configuration from"
                                + " the topology and these tags",
                        commands.forStream(stream, "info"),
                        commands.forStream(stream, "rm -f"));
    }

    /** Restores a stream from a backup, provided that it has no messages on any reachable server. */
    public StepDraft restore(StreamId stream, int replicas, List<String> tags, Backup backup) {
        String expectation = "delete the stream only if it has no messages; after the restore it has "
                + Messages.formatCount(backup.messages(), "message") + ", last sequence " + backup.lastSequence()
                + "; the path is relative to the backup directory";
        String cluster = context.clusterOfLostStream(stream);
        String restoreCommand = commands.inAccount(
                stream.account(),
                "restore --replicas=" + replicas,
                Lists.concat(CliCommands.clusterOptions(cluster), CliCommands.tagOptions(tags)),
                backup.path());
        return draft("restore", new RestoreStream(stream, replicas, tags, backup, cluster))
                .requires(new MetaLeaderElected(), new StreamNeverWritten(stream))
                .ensures(
                        new StreamTagged(stream, tags),
                        new StreamFullyReplicated(stream, replicas, backup.lastSequence()))
                .timeout(StepTimeouts.forRestore(backup))
                .irreversible()
                .manually(
                        expectation,
                        commands.forStream(stream, "info"),
                        commands.forStream(stream, "rm -f"),
                        restoreCommand);
    }

    /** Changes settings other than the placement and the number of replicas. The caller sets the risk. */
    public StepDraft edit(StreamAssessment stream, List<StreamSettingChange> changes) {
        String editedConfig = StreamEdit.apply(
                editedConfigs.getOrDefault(stream.id(), stream.state().config().json()), changes);
        editedConfigs.put(stream.id(), editedConfig);
        if (changes.contains(StreamEdit.toLimitsRetention())) {
            projected.recordLimitsRetention(stream);
        }
        // If a later step scales the stream, a resumed plan may find it with either number of replicas.
        int finalReplicas =
                context.declarationOf(stream).map(StreamSpec::replicas).orElse(stream.replicas());
        Condition healthy = finalReplicas == stream.replicas()
                ? fullyReplicated(stream)
                : new StreamCurrent(stream.id(), Math.min(finalReplicas, stream.replicas()), stream.lastSequence());
        StepDraft step = draft("edit", EditStream.of(stream.id(), changes))
                .requires(new MetaLeaderElected())
                .ensures(healthy);
        Optional<List<String>> editOptions = StreamEditOptions.of(changes);
        if (editOptions.isEmpty()) {
            return step.manually(ManualUpdate.describeInteractiveEdit(
                    commands.forStream(stream.id(), "edit --interactive"), changes));
        }
        List<String> options = Lists.concat(
                        editOptions.get(), ManualUpdate.preserving(editedConfig).options())
                .stream()
                .distinct()
                .toList();
        return step.manually(
                "the command lists these changes and no others", commands.forStream(stream.id(), "edit -f", options));
    }

    /** Adds the update that sets the {@link MoveMarker}, if the next move of the stream needs one. */
    void addMarkerIfNeeded(StreamAssessment stream) {
        if (projected.isYetToChangeCluster(stream)
                && MoveMarker.isUsedOn(context.version())
                && !MoveMarker.isIn(stream.state().config().json())) {
            editMarker("mark", stream.id(), MoveMarker.addition(), ".metadata[\"" + MoveMarker.KEY + "\"] = \"true\"")
                    .safe("remove this metadata")
                    .addWithReason("If this plan is interrupted, the metadata makes the next one wait until the servers"
                            + " have persisted the move.");
        }
    }

    void addMarkerRemoval(StreamId stream) {
        editMarker("unmark", stream, MoveMarker.removal(), "del(.metadata[\"" + MoveMarker.KEY + "\"])")
                .safe("nothing to undo")
                .addWithReason("A crash can no longer undo the move of the stream to its cluster.");
    }

    private StepDraft editMarker(String verb, StreamId stream, StreamSettingChange change, String jqFilter) {
        return draft(verb, EditStream.of(stream, List.of(change)))
                .requires(new MetaLeaderElected())
                .ensures(new StreamCurrent(stream, 1, 0))
                .manually("run " + Messages.quoteVerbatim(commands.updateStream(stream, ".config | " + jqFilter)));
    }

    // Mirrors and sourcing streams

    /** Adds a step-down of the streams that copy from an origin but have lost contact with it. */
    public void addResumeStalledCopies(StreamId origin, List<String> copyingStreams) {
        resumeCopying(origin, copyingStreams)
                .ensures(new StreamCurrent(origin, 1, 0))
                .addWithReason("These streams mirror or source this stream, but have lost contact with it. A new leader"
                        + " reconnects immediately.");
    }

    /** Adds a step-down of a mirror or sourcing stream that may have stopped copying when it was scaled up. */
    void addResumeAfterScaleUp(StreamAssessment stream) {
        resumeCopying(stream.id(), List.of(stream.name()))
                .ensures(fullyReplicated(stream))
                .addWithReason("A mirror or sourcing stream can stall when it is scaled up from one replica. A new"
                        + " leader reconnects to the origin.");
    }

    /** Adds a step-down of copying streams whose leaders may have asked the origin while it changed its leader. */
    void addResumeAfterLeaderChange(StreamId origin, List<String> copyingStreams) {
        resumeCopying(origin, copyingStreams)
                .ensures(new StreamCurrent(origin, 1, 0))
                .addWithReason("These streams mirror or source this stream, and can stall for more than 30 s if they"
                        + " connect during its election. They therefore elect their leaders after it.");
    }

    /** Makes the leaders of copying streams step down, because a new leader contacts its origin immediately. */
    StepDraft resumeCopying(StreamId origin, List<String> copyingStreams) {
        String[] stepDowns = copyingStreams.stream()
                .map(name -> commands.stepDown(new StreamId(origin.account(), name), List.of()))
                .toArray(String[]::new);
        return draft("resume", new ResumeSourcing(origin, copyingStreams))
                .requires(new MetaLeaderElected())
                .disruptive("nothing to undo")
                .manually("each of these streams has a new leader", stepDowns);
    }

    // Conditions

    /**
     * Returns the precondition that protects the messages of a stream while its peers change: an original holder that
     * stays must still have them. After a move or scaling the holders are unknown, so the replicas must be current.
     *
     * @param leavingPeer the peer that this step removes, if any
     */
    private List<Condition> involveAndRequireItsData(StreamAssessment stream, @Nullable ServerName leavingPeer) {
        projected.recordInvolvement(stream);
        if (projected.isMovedOrScaled(stream.id()) || projected.movedReplicas(stream.id()) > 0) {
            return List.of(fullyReplicated(stream));
        }
        if (projected.finishesEarlierMove(stream)) {
            return List.of(currentExcept(stream, 1));
        }
        List<ServerName> outgoing = Lists.without(stream.peers(), stream.peersAfterMove(context));
        for (ServerName holder : Lists.without(stream.holders(), outgoing)) {
            if (!holder.equals(leavingPeer) && !projected.hasLeft(holder, stream)) {
                return List.of(new ReplicaHasSequence(stream.id(), holder, stream.lastSequence()));
            }
        }
        return List.of();
    }

    private Condition replicatedExcept(StreamAssessment stream, int deadPeers) {
        return deadPeers > 0 ? currentExcept(stream, deadPeers) : fullyReplicated(stream);
    }

    private Condition fullyReplicated(StreamAssessment stream) {
        long lastSequence = stream.orphanedReplica().map(Replica::lastSequence).orElse(stream.lastSequence());
        return new StreamFullyReplicated(stream.id(), projected.replicas(stream), lastSequence);
    }

    /** Returns the condition that all replicas are current, except for this many on unreachable peers. */
    static Condition currentExcept(StreamAssessment stream, int deadPeers) {
        return new StreamCurrent(stream.id(), Math.max(1, stream.replicas() - deadPeers), stream.lastSequence());
    }

    private List<Condition> oldValueIfRequired(Condition oldValue) {
        return requiresOldValues ? List.of(oldValue) : List.of();
    }

    /** Returns what {@code nats stream edit} needs for the move or scaling that was recorded last. */
    private ManualUpdate manualUpdate(StreamAssessment stream) {
        String config =
                editedConfigs.getOrDefault(stream.id(), stream.state().config().json());
        boolean recordsHome = OriginalPlacement.isRecorded(context.hasDeclaredPlacement(stream), context.version());
        boolean isAsDeclared = Tag.areEquivalent(projected.effectiveTags(stream), stream.tags())
                && context.declarationOf(stream)
                        .filter(spec -> spec.replicas() == projected.replicas(stream))
                        .isPresent();
        if (config.isEmpty() || !recordsHome || isAsDeclared) {
            return ManualUpdate.preserving(config);
        }
        return ManualUpdate.recordingHome(config, projected.effectiveTags(stream), projected.replicas(stream));
    }

    private StepDraft draft(String verb, StreamAction action) {
        return sequence.draft(
                verb + "-" + action.stream().account() + "-" + action.stream().name(), action);
    }
}
