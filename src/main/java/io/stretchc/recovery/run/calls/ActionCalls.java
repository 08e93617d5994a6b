package io.stretchc.recovery.run.calls;

import static io.stretchc.recovery.run.calls.JetStreamApi.SYSTEM_ACCOUNT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaSnapshot;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.ReportOffline;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.ConsumerAction.CreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.DeleteConsumer;
import io.stretchc.recovery.steps.ConsumerAction.EditConsumer;
import io.stretchc.recovery.steps.ConsumerAction.RecreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.MoveConsumerLeaders;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RepairAction;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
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
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps each action to the call that performs it, given the latest snapshot and the nats-server version. The result is
 * empty if the action only waits, or if it cannot be called in this snapshot.
 *
 * @param declared the streams that the topology declares
 * @param preferredLeaders for each stream, the servers to which the plan moves its leader in the end
 * @param streamsBlockedByMove where a move records whether its update was rejected because of an earlier move
 * @param sending is notified before the content of a backup is sent
 */
public record ActionCalls(
        Cluster cluster,
        Driver driver,
        ServerVersion version,
        List<StreamSpec> declared,
        Map<StreamId, List<ServerName>> preferredLeaders,
        Set<StreamId> streamsBlockedByMove,
        ClusterSnapshot snapshot,
        Cluster.Sending sending,
        CopyReporter copyReporter,
        Function<RepairAction, Optional<Call>> repairCalls)
        implements Action.Visitor<Optional<Call>> {
    private static final String SERVER_REMOVE_SUBJECT = "$JS.API.SERVER.REMOVE";
    /** Deleting a stream without any replica gets no response (2.10.27, 2.12.15, 2.15.1). */
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RESCUE_RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration META_CHANGE_RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration STREAM_CHANGE_RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REPLICA_MOVE_RETRY_INTERVAL = Duration.ofSeconds(20);

    /** A server sends its statistics to the meta leader at least this often. Nothing shows whether they have arrived. */
    private static final Duration STATISTICS_INTERVAL = Duration.ofSeconds(10);

    /** The time without a further response after which all servers are taken to have responded to a rescue. */
    private static final Duration RESCUE_QUIET_PERIOD = Duration.ofMillis(500);

    /** An event gets no response, so this only leaves time to send it. */
    private static final Duration EVENT_TIMEOUT = Duration.ofMillis(50);

    private static final ObjectMapper JSON = new ObjectMapper();

    private JetStreamApi api() {
        return new JetStreamApi(cluster);
    }

    StreamUpdater updater() {
        return new StreamUpdater(api(), snapshot);
    }

    DriverCalls driverCalls() {
        return new DriverCalls(driver, cluster, version, snapshot);
    }

    public LeaderCalls leaderCalls() {
        return new LeaderCalls(api(), version, preferredLeaders, snapshot);
    }

    @Override
    public Optional<Call> preflightCheck(PreflightCheck action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> attestLost(AttestLost action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitMetaLeader(AwaitMetaLeader action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitMembers(AwaitMembers action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitMetaSnapshot(AwaitMetaSnapshot action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitNaturalQuorum(AwaitNaturalQuorum action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitStream(AwaitStream action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> verifyCluster(VerifyCluster action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> copyStores(CopyStores action) {
        return Optional.of(driverCalls().copyStores(action.serversToCopy(), copyReporter));
    }

    @Override
    public Optional<Call> pruneStore(HostAction.PruneStore action) {
        return Optional.of(driverCalls().prune(action.store()));
    }

    @Override
    public Optional<Call> prepareServers(PrepareServers action) {
        return Optional.of(driverCalls().prepare(action));
    }

    @Override
    public Optional<Call> fenceServers(FenceServers action) {
        return Optional.of(driverCalls().fence(action));
    }

    @Override
    public Optional<Call> startServer(StartServer action) {
        return Optional.of(driverCalls().start(action));
    }

    @Override
    public Optional<Call> stopServer(StopServer action) {
        return Optional.of(driverCalls().stop(action));
    }

    @Override
    public Optional<Call> restartServer(RestartServer action) {
        return afterLeaderTransfers(action.server(), driverCalls().restart(action));
    }

    @Override
    public Optional<Call> rebootHost(RebootHost action) {
        return action.restartedServers().stream()
                .flatMap(server -> leaderCalls().transferLeadersOff(server).stream())
                .findFirst()
                .or(() -> Optional.of(driverCalls().reboot(action)));
    }

    @Override
    public Optional<Call> upgradeServer(UpgradeServer action) {
        return afterLeaderTransfers(action.server(), driverCalls().upgrade(action));
    }

    /** Returns whether the action's next call only moves leaders off a server that it will restart. */
    public boolean movesLeadersFirst(Action action) {
        return action.restartedServers().stream()
                .anyMatch(server -> leaderCalls().transferLeadersOff(server).isPresent());
    }

    /** Returns the restart once the server leads no stream, and until then the call that moves its leaders away. */
    private Optional<Call> afterLeaderTransfers(ServerName server, Call restart) {
        return leaderCalls().transferLeadersOff(server).or(() -> Optional.of(restart));
    }

    @Override
    public Optional<Call> retagServer(RetagServer action) {
        return driverCalls().retag(action);
    }

    @Override
    public Optional<Call> configureServer(ConfigureServer action) {
        return action.restart()
                ? afterLeaderTransfers(action.server(), driverCalls().configureByRestart(action))
                : driverCalls().configureByReload(action);
    }

    /**
     * Each server applies a rescue by itself. One that still knows a leader rejects it, and then all are asked again.
     */
    @Override
    public Optional<Call> rescueQuorum(RescueQuorum action) {
        String subject = "$JS.API.META.RESCUE";
        String payload =
                JSON.createObjectNode().put("quorum_needed", action.quorum()).toString();
        return Optional.of(new Call(subject + " " + payload, RESCUE_RETRY_INTERVAL, () -> {
            List<String> responses =
                    cluster.system().askAll(subject, payload, RESCUE_QUIET_PERIOD, JetStreamApi.REQUEST_TIMEOUT);
            long accepted = responses.stream()
                    .filter(response -> JetStreamApiError.parse(response).isEmpty())
                    .count();
            String text = accepted + " of " + responses.size() + " responding servers accepted the rescue: "
                    + responses.stream()
                            .map(ActionCalls::describeRescue)
                            .sorted()
                            .collect(Collectors.joining("; "));
            return accepted > 0 && accepted == responses.size() ? Reply.success(text) : Reply.transientFailure(text);
        }));
    }

    private static String describeRescue(String response) {
        Optional<JetStreamApiError> error = JetStreamApiError.parse(response);
        if (error.isPresent()) {
            return JetStreamApi.describe(error.get());
        }
        JsonNode tree = JsonText.parseOrMissing(response);
        if (tree.isMissingNode()) {
            return "a response that is not JSON";
        }
        return Messages.sanitize(tree.path("server").asText()) + " "
                + tree.path("prev_quorum").asInt() + "->"
                + tree.path("new_quorum").asInt();
    }

    @Override
    public Optional<Call> reportOffline(ReportOffline action) {
        List<ServerName> servers = action.lostServers();
        String detail = servers.stream().map(ReportOffline::subject).collect(Collectors.joining(", "));
        return Optional.of(new Call(detail, META_CHANGE_RETRY_INTERVAL, () -> {
            for (ServerName server : servers) {
                cluster.system().ask(ReportOffline.subject(server), ReportOffline.payload(server), EVENT_TIMEOUT);
            }
            return Reply.success("published");
        }));
    }

    /**
     * Removes the server by name, then by peer id: a meta group that has restarted since it last saw the server knows
     * only the id, which is derived from the name.
     */
    @Override
    public Optional<Call> removePeer(RemovePeer action) {
        ObjectNode byName = JSON.createObjectNode().put("peer", action.server().text());
        return Optional.of(new Call(SERVER_REMOVE_SUBJECT + " " + action.server(), META_CHANGE_RETRY_INTERVAL, () -> {
            Response response = api().request(SYSTEM_ACCOUNT, SERVER_REMOVE_SUBJECT, byName.toString());
            return response.hasError(ErrorCode.SERVER_NOT_MEMBER)
                    ? sendRemoval(removalById(action.server().peerId()))
                    : response.toReply();
        }));
    }

    @Override
    public Optional<Call> removePeerId(RemovePeerId action) {
        ObjectNode byId = removalById(action.peerId());
        return Optional.of(
                new Call(SERVER_REMOVE_SUBJECT + " " + byId, META_CHANGE_RETRY_INTERVAL, () -> sendRemoval(byId)));
    }

    private static ObjectNode removalById(String peer) {
        return JSON.createObjectNode().put("peer", "").put("peer_id", peer);
    }

    /** Sends the removal of a peer. It also succeeds if the peer is no member any more. */
    private Reply sendRemoval(ObjectNode payload) throws QueryFault {
        Response response = api().request(SYSTEM_ACCOUNT, SERVER_REMOVE_SUBJECT, payload.toString());
        return response.hasError(ErrorCode.SERVER_NOT_MEMBER) ? response.toToleratedReply() : response.toReply();
    }

    /**
     * Removes the replica by server name, then by peer id, which servers accept from 2.12.6 on (2.10.27 and 2.11.17
     * return 400/10040).
     *
     * <p>If the server leads the stream, it steps down first, while all replicas can still vote. Otherwise the new,
     * empty replica takes part in the next election and can help a lagging replica win, which loses acknowledged
     * messages (2.10.27).
     */
    @Override
    public Optional<Call> removeStreamPeer(RemoveStreamPeer action) {
        ServerName server = action.server();
        if (server != null && snapshot.server(server).isPresent()) {
            Optional<StreamState> stream = action.stream().in(snapshot);
            ServerName leader = stream.map(state -> state.live().leader()).orElse(null);
            if (leader == null) {
                return Optional.empty(); // an election is under way
            }
            if (leader.equals(server)) {
                return stream.map(state -> leaderCalls().transferLeaderOff(state, server));
            }
        }
        String subject = "$JS.API.STREAM.PEER.REMOVE." + action.stream().name();
        String nameOrId = server == null ? action.peerId() : server.text();
        return Optional.of(new Call(subject + " " + nameOrId, STREAM_CHANGE_RETRY_INTERVAL, () -> {
            String account = action.stream().account();
            Response response = api().request(account, subject, peerPayload(nameOrId));
            boolean isNameUnknown =
                    response.hasError(ErrorCode.PEER_NOT_MEMBER) || response.hasError(ErrorCode.JETSTREAM_NOT_ENABLED);
            if (server != null && isNameUnknown) {
                response = api().request(account, subject, peerPayload(action.peerId()));
            }
            return response.toReply();
        }));
    }

    private static String peerPayload(String nameOrId) {
        return JSON.createObjectNode().put("peer", nameOrId).toString();
    }

    /**
     * A request without a response counts as made, and the next one waits until the move would have shown. Repeating it
     * during the move of a stream with one replica left that stream empty (2.9.25).
     */
    @Override
    public Optional<Call> moveReplica(MoveReplica action) {
        return action.stream()
                .in(snapshot)
                .filter(state -> !risksPlacement(action, state))
                .flatMap(state -> chooseSource(state, action.sources()))
                .map(action::payload)
                .map(payload -> new Call(action.subject() + " " + payload, REPLICA_MOVE_RETRY_INTERVAL, () -> {
                    Optional<SingleReplicaChange> single = asSingleReplicaChange(action);
                    return single.isPresent()
                            ? single.get().moveReplica(action.subject(), payload, ActionCalls::toMoveReply)
                            : toMoveReply(api().request(SYSTEM_ACCOUNT, action.subject(), payload));
                }))
                .map(call -> withSafetyCopy(action, call));
    }

    private static Call.Reply toMoveReply(Response response) {
        boolean mayBeMoving = response.isUnanswered()
                || response.hasError(ErrorCode.STREAM_MOVE_IN_PROGRESS)
                || response.hasError(ErrorCode.PEER_NOT_MEMBER);
        return mayBeMoving ? response.toToleratedReply() : response.toReply();
    }

    /** Returns whether the meta leader may not know the destination yet, where its rejection would alter the stream. */
    private boolean risksPlacement(MoveReplica action, StreamState stream) {
        return ServerFact.REJECTED_MOVE_ALTERS_PLACEMENT.isTrueFor(version)
                && !action.tags().isEmpty()
                && !stream.config().placementTags().isEmpty()
                && snapshot.ownClusterServers().stream()
                        .filter(server -> Tag.matches(server.tags(), action.tags()))
                        .flatMap(server -> server.uptime().stream())
                        .anyMatch(uptime -> !uptime.isNegative() && uptime.compareTo(STATISTICS_INTERVAL) < 0);
    }

    /**
     * An incomplete replica leaves first. A leader leaves last, because it could hand over to the new replica, which may
     * be incomplete too.
     */
    private Optional<ServerName> chooseSource(StreamState stream, List<ServerName> sources) {
        List<ServerName> incomplete = ReplicaReadings.of(snapshot, stream).findSuspects();
        Set<ServerName> consumerLeaders = stream.consumers().stream()
                .flatMap(consumer -> Stream.ofNullable(consumer.live()))
                .map(ConsumerState.Live::leader)
                .collect(Collectors.toSet());
        Comparator<ServerName> order = Comparator.comparing((ServerName server) -> !incomplete.contains(server))
                .thenComparing(server -> server.equals(stream.live().leader()))
                .thenComparing(consumerLeaders::contains);
        // The plan's order balances the servers, and only interest streams have a reason to deviate from it.
        Stream<ServerName> peers = sources.stream().filter(stream::hasMember);
        return stream.config().hasInterestRetention() ? peers.sorted(order).findFirst() : peers.findFirst();
    }

    @Override
    public Optional<Call> moveConsumerLeaders(MoveConsumerLeaders action) {
        return leaderCalls().transferConsumerLeaders(action.stream(), action.preferredServers());
    }

    @Override
    public Optional<Call> moveStream(MoveStream action) {
        StreamId stream = action.stream();
        String description = "placement " + Messages.quoteAll(action.tags())
                + action.destinationCluster()
                        .map(name -> " in cluster " + Messages.quote(name))
                        .orElse("");
        UnaryOperator<String> change = config -> StreamRequest.withCluster(
                StreamRequest.withPlacement(config, action.tags(), recordsFormerPlacement(stream)), action.cluster());
        Optional<SingleReplicaChange> single = asSingleReplicaChange(action);
        return single.isPresent()
                ? updater().update(single.get(), description, change).map(call -> withSafetyCopy(action, call))
                : updater().update(stream, description, change, response -> recordMoveResponse(stream, response));
    }

    private Optional<SingleReplicaChange> asSingleReplicaChange(StreamAction action) {
        return SingleReplicaChange.findHolder(action, snapshot, version)
                .flatMap(holder -> action.stream()
                        .in(snapshot)
                        .map(state -> new SingleReplicaChange(
                                api(),
                                action.stream(),
                                holder,
                                state.config().placementTags(),
                                state.live().raftGroup())));
    }

    private Call withSafetyCopy(StreamAction action, Call call) {
        List<StreamState> streams =
                asSingleReplicaChange(action).flatMap(single -> action.stream().in(snapshot)).stream()
                        .toList();
        return new Call(call.detail(), call.retryInterval(), call.operation(), streams);
    }

    private void recordMoveResponse(StreamId stream, Response response) {
        if (response.hasError(ErrorCode.STREAM_MOVE_IN_PROGRESS)) {
            streamsBlockedByMove.add(stream);
        } else {
            streamsBlockedByMove.remove(stream);
        }
    }

    @Override
    public Optional<Call> scaleStream(ScaleStream action) {
        int replicas = action.replicas();
        boolean isDeclared = findDeclared(action.stream())
                .filter(spec -> spec.replicas() == replicas)
                .isPresent();
        String description = "replicas " + replicas;
        UnaryOperator<String> change = config -> isDeclared
                ? StreamRequest.withDeclaredReplicas(config, replicas)
                : StreamRequest.withReplicas(config, replicas, recordsFormerPlacement(action.stream()));
        Optional<SingleReplicaChange> single = asSingleReplicaChange(action);
        return single.isPresent()
                ? updater().scaleUp(single.get(), description, change).map(call -> withSafetyCopy(action, call))
                : updater().update(action.stream(), description, change);
    }

    private boolean recordsFormerPlacement(StreamId stream) {
        return OriginalPlacement.isRecorded(
                findDeclared(stream).filter(s -> s.placement() != null).isPresent(), version);
    }

    /** Deletes and creates a stream that has no replica left: no update ever brings such a stream back. */
    @Override
    public Optional<Call> recreateStream(RecreateStream action) {
        String create = "$JS.API.STREAM.CREATE." + action.stream().name();
        return findDeclared(action.stream())
                .map(spec -> StreamRequest.of(spec, action.tags(), action.cluster()))
                .map(wanted ->
                        afterDeletion(action.stream(), create, () -> sendCreate(action.stream(), create, wanted)));
    }

    /** A creation without a response may have succeeded, so the step waits for the stream before it tries again. */
    private Reply sendCreate(StreamId stream, String subject, String config) throws QueryFault {
        Response response = api().request(stream.account(), subject, config);
        return response.isUnanswered() ? response.toToleratedReply() : response.toReply();
    }

    private Optional<StreamSpec> findDeclared(StreamId stream) {
        return declared.stream().filter(s -> StreamId.of(s).equals(stream)).findFirst();
    }

    @Override
    public Optional<Call> createStream(CreateStream action) {
        String create = "$JS.API.STREAM.CREATE." + action.stream().name();
        return findDeclared(action.stream())
                .map(spec -> new Call(
                        create,
                        META_CHANGE_RETRY_INTERVAL,
                        () -> sendCreate(action.stream(), create, action.requestFor(spec))));
    }

    @Override
    public Optional<Call> editStream(EditStream action) {
        return updater().edit(action);
    }

    @Override
    public Optional<Call> restoreStream(RestoreStream action) {
        String restore = "$JS.API.STREAM.RESTORE." + action.stream().name();
        return Optional.of(afterDeletion(action.stream(), restore, () -> {
            var sent = new AtomicBoolean();
            Reply reply = cluster.restore(action, () -> {
                sending.begins();
                sent.set(true);
            });
            // Once content was sent, the restore may have succeeded although its last response was lost.
            boolean mayHaveSucceeded = reply.mayHaveSucceeded() || (reply.isRetryable() && sent.get());
            return new Reply(mayHaveSucceeded, reply.isRetryable(), Messages.sanitizeSentence(reply.text()));
        }));
    }

    /** Creates a call that first deletes what is left of a stream: its metadata, or part of an interrupted restore. */
    private Call afterDeletion(StreamId stream, String nextSubject, Call.Making next) {
        String subject = "$JS.API.STREAM.DELETE." + stream.name();
        return new Call(subject + ", then " + nextSubject, STREAM_CHANGE_RETRY_INTERVAL, () -> {
            Response response = api().request(stream.account(), subject, "", DELETION_TIMEOUT);
            return response.isSuccess() || response.hasError(ErrorCode.STREAM_NOT_FOUND)
                    ? next.make()
                    : response.toReply();
        });
    }

    @Override
    public Optional<Call> moveMetaLeader(MoveMetaLeader action) {
        return Optional.of(leaderCalls().transferMetaLeader(action.preferredLeaders()));
    }

    @Override
    public Optional<Call> parkStream(ParkStream action) {
        return Optional.of(new OfflineStreamParking(api(), snapshot, version).createCall(action));
    }

    @Override
    public Optional<Call> deleteStream(DeleteStream action) {
        String subject = "$JS.API.STREAM.DELETE." + action.stream().name();
        return Optional.of(new Call(subject, META_CHANGE_RETRY_INTERVAL, () -> {
            Response response = api().request(action.stream().account(), subject, "");
            return response.hasError(ErrorCode.STREAM_NOT_FOUND) ? response.toToleratedReply() : response.toReply();
        }));
    }

    @Override
    public Optional<Call> createConsumer(CreateConsumer action) {
        return Optional.of(new ConsumerCalls(api()).create(action));
    }

    @Override
    public Optional<Call> editConsumer(EditConsumer action) {
        return Optional.of(new ConsumerCalls(api()).edit(action));
    }

    @Override
    public Optional<Call> recreateConsumer(RecreateConsumer action) {
        return Optional.of(new ConsumerCalls(api()).recreate(action));
    }

    @Override
    public Optional<Call> resetConsumer(ResetConsumer action) {
        return Optional.of(new ConsumerCalls(api()).reset(action));
    }

    @Override
    public Optional<Call> deleteConsumer(DeleteConsumer action) {
        return Optional.of(new ConsumerCalls(api()).delete(action));
    }

    @Override
    public Optional<Call> moveStreamLeader(MoveStreamLeader action) {
        return action.stream()
                .in(snapshot)
                .filter(s -> s.live().leader() != null)
                .map(s -> leaderCalls().transferStreamLeader(s, action.preferredLeaders()));
    }

    @Override
    public Optional<Call> resumeSourcing(ResumeSourcing action) {
        return Optional.of(leaderCalls().resumeSourcing(action));
    }

    @Override
    public Optional<Call> repair(RepairAction action) {
        return repairCalls.apply(action);
    }
}
