package io.stretchc.recovery.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.simulate.WorldChanges;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The responses of the simulated servers to the JetStream API and to system requests, with their effects. */
final class SimulatedApi {
    private static final Pattern ERROR_CODE = Pattern.compile("\\((\\d{3})/(\\d+)\\)");
    private static final Pattern RELOAD_SUBJECT = Pattern.compile("\\$SYS\\.REQ\\.SERVER\\.(.+)\\.RELOAD");
    private static final Pattern SHUTDOWN_SUBJECT = Pattern.compile("\\$SYS\\.SERVER\\.(.+)\\.SHUTDOWN");
    private static final Pattern MOVE_SUBJECT = Pattern.compile("\\$JS\\.API\\.ACCOUNT\\.STREAM\\.MOVE\\.(.+)\\.(.+)");
    private static final Pattern CANCEL_MOVE_SUBJECT =
            Pattern.compile("\\$JS\\.API\\.ACCOUNT\\.STREAM\\.CANCEL_MOVE\\.(.+)\\.(.+)");
    private static final Pattern CONSUMER_NAMES_SUBJECT = Pattern.compile("\\$JS\\.API\\.CONSUMER\\.NAMES\\.(.+)");
    private static final Pattern STREAM_SUBJECT = Pattern.compile("\\$JS\\.API\\.STREAM\\.(.+)\\.(.+)");
    private static final Pattern CONSUMER_SUBJECT = Pattern.compile("\\$JS\\.API\\.CONSUMER\\.(.+)\\.(.+)\\.(.+)");
    private static final Reply SUCCESS = new Reply.Answer("{}");
    private static final Reply NO_META_LEADER = error("no leader (503/10008)");
    private static final Reply STREAM_NOT_FOUND = error("stream not found (404/10059)");
    private static final Reply CONSUMER_NOT_FOUND = error("consumer not found (404/10014)");

    private final SimulatedCluster cluster;
    private final SimulatedServers servers;
    private final Set<StreamId> halfRestored = new HashSet<>();

    SimulatedApi(SimulatedCluster cluster, SimulatedServers servers) {
        this.cluster = cluster;
        this.servers = servers;
    }

    Reply respond(String account, String subject, String payload) {
        JsonNode request = parse(payload);
        Matcher reload = RELOAD_SUBJECT.matcher(subject);
        if (reload.matches()) {
            return reload(reload.group(1));
        }
        if (SHUTDOWN_SUBJECT.matcher(subject).matches()) {
            servers.markDeadServersOffline();
            return new Reply.TimedOut();
        }
        Matcher move = MOVE_SUBJECT.matcher(subject);
        if (move.matches()) {
            var stream = new StreamId(move.group(1), move.group(2));
            var source = new ServerName(request.path("server").asText());
            return reply(servers.apply(
                    new MoveReplica(stream, List.of(source), 0, StreamConfigs.texts(request.path("tags")))));
        }
        Matcher cancellation = CANCEL_MOVE_SUBJECT.matcher(subject);
        if (cancellation.matches()) {
            return cancelMove(new StreamId(cancellation.group(1), cancellation.group(2)));
        }
        Matcher names = CONSUMER_NAMES_SUBJECT.matcher(subject);
        if (names.matches()) {
            return listConsumers(new StreamId(account, names.group(1)));
        }
        Matcher stream = STREAM_SUBJECT.matcher(subject);
        if (stream.matches()) {
            return respondAboutStream(stream.group(1), new StreamId(account, stream.group(2)), request);
        }
        Matcher consumer = CONSUMER_SUBJECT.matcher(subject);
        if (consumer.matches()) {
            return servers.stream(new StreamId(account, consumer.group(2)))
                    .map(group -> respondAboutConsumer(consumer.group(1), group, consumer.group(3), request))
                    .orElse(STREAM_NOT_FOUND);
        }
        return switch (subject) {
            case "$JS.API.STREAM.LIST" -> listStreams(account);
            case "$JS.API.SERVER.REMOVE" ->
                removeServer(
                        request.path("peer").asText(), request.path("peer_id").asText());
            case "$JS.API.META.LEADER.STEPDOWN" -> {
                Meta meta = servers.world().meta();
                yield reply(servers.apply(
                        new MoveMetaLeader(chooseNextLeader(request, meta.leader(), meta.peersWithLog()))));
            }
            default -> throw new IllegalArgumentException("The simulated servers do not know " + subject);
        };
    }

    /** Responds to JSZ. Copying is not simulated: each stream is empty, and has contact with its origins. */
    static Reply reportIdleStreams(List<StreamState> streams, String subject, String payload) {
        ObjectNode reply = JsonNodeFactory.instance.objectNode();
        ArrayNode details =
                reply.putObject("data").putArray("account_details").addObject().putArray("stream_detail");
        for (StreamState stream : streams) {
            if (stream.account().equals(parse(payload).path("account").asText())
                    && subject.equals("$SYS.REQ.SERVER.N"
                            + String.valueOf(stream.live().leader()).replace('-', '_') + ".JSZ")) {
                ObjectNode detail = details.addObject().put("name", stream.name());
                stream.config()
                        .mirror()
                        .ifPresent(origin ->
                                detail.putObject("mirror").put("name", origin).put("active", 0));
                stream.config()
                        .sources()
                        .forEach(origin -> detail.withArray("sources")
                                .addObject()
                                .put("name", origin)
                                .put("active", 0));
            }
        }
        return new Reply.Answer(reply.toString());
    }

    /** Returns whether a request changes nothing. */
    static boolean onlyReads(String subject) {
        return subject.startsWith("$JS.API.STREAM.INFO.")
                || subject.equals("$JS.API.STREAM.LIST")
                || CONSUMER_NAMES_SUBJECT.matcher(subject).matches();
    }

    /** Describes a request for the log. Of a stream's configuration, it shows only what changes. */
    String describe(String account, String subject, String payload) {
        JsonNode request = parse(payload);
        if (!request.has("name") || SHUTDOWN_SUBJECT.matcher(subject).matches()) {
            return (subject + " " + payload).strip();
        }
        Optional<StreamGroup> stream = servers.stream(
                        new StreamId(account, request.path("name").asText()))
                .filter(existing -> subject.contains(".UPDATE."));
        int replicas = request.path("num_replicas").asInt();
        if (stream.isPresent() && replicas != stream.get().replicas()) {
            return subject + " replicas " + replicas;
        }
        String settings = stream.stream()
                .flatMap(existing -> servers.configs.changedSettings(existing, request).stream())
                .map(setting -> setting + " " + request.path(setting))
                .collect(Collectors.joining(", "));
        return subject + " " + (settings.isEmpty() ? "placement " + StreamConfigs.placementTags(request) : settings);
    }

    // Servers

    /** Returns the response of each reachable server to {@code META.RESCUE}. */
    List<String> rescue(String payload) {
        int quorum = parse(payload).path("quorum_needed").asInt();
        Outcome outcome = servers.rescue(quorum);
        return servers.world().reachableServers().stream()
                .map(server -> outcome.isSuccess()
                        ? "{\"server\":\"" + server + "\",\"prev_quorum\":4,\"new_quorum\":" + quorum + "}"
                        : errorJson(outcome.reason()))
                .toList();
    }

    private Reply reload(String processId) {
        if (cluster.reloadFault != null) {
            return error(cluster.reloadFault);
        }
        Optional<Node> node = servers.world().nodes().values().stream()
                .filter(other -> other.processId().equals(processId) && servers.runs(other.name()))
                .findFirst();
        node.map(Node::name).ifPresent(servers::reload);
        return node.isPresent() ? SUCCESS : new Reply.TimedOut();
    }

    private Reply removeServer(String name, String id) {
        Meta meta = servers.world().meta();
        Optional<ServerName> member = meta.peers().stream()
                .filter(peer -> name.isEmpty() ? id.equals(peerId(peer)) : name.equals(peer.text()))
                .findFirst();
        if (member.isEmpty() && cluster.removesAnotherServer) {
            member = Optional.of(meta.peers().last());
        }
        if (meta.leader() == null) {
            return NO_META_LEADER;
        }
        if (member.isEmpty()) {
            return error("no member (400/10044)");
        }
        servers.effects.add(new Effect.PeerRemoved(member.get()));
        return reply(servers.apply(new RemovePeer(member.get())));
    }

    // Streams

    private Reply respondAboutStream(String operation, StreamId id, JsonNode request) {
        StreamGroup stream = servers.stream(id).orElse(null);
        if (stream == null) {
            return operation.equals("CREATE") ? createStream(id, (ObjectNode) request) : STREAM_NOT_FOUND;
        }
        return switch (operation) {
            case "CREATE" -> SUCCESS;
            case "INFO" ->
                new Reply.Answer("{\"config\":" + servers.configs.of(stream).json() + ",\"cluster\":{\"leader\":\""
                        + stream.leader() + "\"}}");
            case "UPDATE" -> updateStream(stream, (ObjectNode) request);
            case "DELETE" -> deleteStream(stream);
            case "PEER.REMOVE" -> removeStreamPeer(stream, request.path("peer").asText());
            case "LEADER.STEPDOWN" ->
                reply(servers.apply(new MoveStreamLeader(
                        id, chooseNextLeader(request, stream.leader(), servers.currentPeers(stream)))));
            default -> throw new IllegalArgumentException("The simulated servers do not know STREAM." + operation);
        };
    }

    private Reply listStreams(String account) {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        servers.world().streams().values().stream()
                .filter(stream -> stream.id().account().equals(account))
                .forEach(stream ->
                        response.withArrayProperty("streams").addObject().set("config", servers.configs.tree(stream)));
        return servers.world().meta().leader() == null ? NO_META_LEADER : new Reply.Answer(response.toString());
    }

    private Reply cancelMove(StreamId id) {
        if (servers.world().meta().leader() == null) {
            return NO_META_LEADER;
        }
        Optional<StreamGroup> moving = servers.stream(id).filter(SimulatedServers::isMoving);
        moving.ifPresent(servers::cancelMove);
        return moving.isPresent() ? SUCCESS : error("stream move not in progress (400/10129)");
    }

    private Reply createStream(StreamId stream, ObjectNode config) {
        Outcome outcome = ActionEffects.apply(
                new CreateStream(stream, config.path("num_replicas").asInt(), StreamConfigs.placementTags(config)),
                servers.world());
        if (outcome.isSuccess()) {
            servers.configs.put(stream, config);
            servers.recordCreation(stream, 0);
            servers.set(outcome.world());
        }
        return reply(outcome);
    }

    private Reply updateStream(StreamGroup stream, ObjectNode config) {
        if (servers.world().meta().leader() == null) {
            return NO_META_LEADER;
        }
        SortedSet<String> settings = servers.configs.changedSettings(stream, config);
        int replicas = config.path("num_replicas").asInt();
        List<String> tags = StreamConfigs.placementTags(config);
        if (replicas != stream.replicas() && !tags.equals(stream.tags())) {
            return error("stream move and scale at the same time is not supported (400/10123)");
        }
        Outcome outcome = replicas == stream.replicas()
                ? servers.move(stream, tags)
                : servers.apply(new ScaleStream(stream.id(), replicas));
        if (!(outcome instanceof Outcome.Refused)) {
            settings.forEach(setting -> servers.effects.add(new Effect.SettingChanged(stream.id(), setting)));
            servers.configs.put(stream.id(), config);
        }
        return reply(outcome);
    }

    /** Deleting a stream without a reachable replica gets no response. */
    private Reply deleteStream(StreamGroup stream) {
        if (servers.world().meta().leader() == null) {
            return NO_META_LEADER;
        }
        long messages = SimulatedServers.highestSequence(stream, servers.survivors());
        if (messages > 0 && !halfRestored.remove(stream.id())) {
            servers.recordHarm(stream.id() + " was deleted, and " + messages + " messages with it");
        }
        boolean responds =
                !Collections.disjoint(stream.peers().keySet(), servers.world().reachableServers());
        servers.effects.add(new Effect.StreamDeleted(stream.id(), /* hadSurvivor= */ messages >= 0));
        servers.delete(stream.id());
        return responds ? SUCCESS : new Reply.TimedOut();
    }

    private Reply removeStreamPeer(StreamGroup stream, String nameOrId) {
        boolean acceptsId =
                ServerFact.STREAM_PEER_REMOVED_BY_ID.isTrueFor(servers.world().version());
        return stream.peers().keySet().stream()
                .filter(peer -> nameOrId.equals(peer.text()) || (acceptsId && nameOrId.equals(peerId(peer))))
                .findFirst()
                .map(peer -> removeStreamPeer(stream.id(), peer))
                .orElseGet(() -> error("peer not a member (400/10040)"));
    }

    /** The ephemeral consumers that a move has left on the peer are deleted. */
    private Reply removeStreamPeer(StreamId stream, ServerName peer) {
        Outcome outcome = servers.apply(new RemoveStreamPeer(stream, peerId(peer), peer));
        if (outcome.isSuccess()) {
            servers.consumers.of(stream).stream()
                    .filter(consumer -> consumer.missedMove()
                            && !consumer.durable()
                            && consumer.peers().contains(peer))
                    .forEach(consumer -> deleteConsumer(stream, consumer));
        }
        return reply(outcome);
    }

    /** From 2.15 on, a server stores content as it arrives, so there is a kill point when half of it has been sent. */
    Call.Reply restore(RestoreStream action, Cluster.Sending sending) {
        StreamId id = action.stream();
        if (servers.stream(id).isPresent()) {
            return Call.Reply.permanentFailure("400/10058 stream name already in use");
        }
        Outcome outcome = ActionEffects.apply(action, servers.world());
        if (!outcome.isSuccess()) {
            return Call.Reply.transientFailure(outcome.reason());
        }
        StreamGroup restored = Objects.requireNonNull(outcome.world().streams().get(id));
        try {
            sending.begins();
        } catch (RecorderFault e) {
            throw new IllegalStateException(e);
        }
        if (ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(servers.world().version())) {
            var half = new TreeMap<>(restored.peers());
            half.replaceAll((server, replica) -> new Replica(replica.lastSequence() / 2));
            halfRestored.add(id);
            servers.set(WorldChanges.with(
                    servers.world(),
                    new StreamGroup(
                            id,
                            restored.replicas(),
                            restored.tags(),
                            half,
                            null,
                            /* recreated= */ true,
                            restored.change())));
            cluster.passKillPoint();
        }
        halfRestored.remove(id);
        servers.recordCreation(id, action.backup().lastSequence());
        servers.set(WorldChanges.settled(WorldChanges.with(servers.world(), restored)));
        return Call.Reply.success("restored");
    }

    // Consumers

    private Reply listConsumers(StreamId stream) {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        servers.consumers
                .of(stream)
                .forEach(consumer -> response.withArrayProperty("consumers").add(consumer.name()));
        return servers.world().meta().leader() == null ? NO_META_LEADER : new Reply.Answer(response.toString());
    }

    private Reply respondAboutConsumer(String operation, StreamGroup stream, String name, JsonNode request) {
        if (servers.world().meta().leader() == null) {
            return NO_META_LEADER;
        }
        Optional<SimulatedConsumers.Group> consumer = servers.consumers.find(stream.id(), name);
        return switch (operation) {
            case "DURABLE.CREATE" ->
                consumer.isEmpty() && request.path("action").asText().equals("update")
                        ? error("consumer does not exist (400/10149)")
                        : putConsumer(
                                stream,
                                name,
                                request.path("config").path("num_replicas").asInt());
            case "DELETE" ->
                consumer.map(group -> deleteConsumer(stream.id(), group)).orElse(CONSUMER_NOT_FOUND);
            case "INFO" -> consumer.map(SimulatedApi::describeConsumer).orElse(CONSUMER_NOT_FOUND);
            case "LEADER.STEPDOWN" ->
                consumer.map(group -> stepDown(stream.id(), group, request)).orElse(CONSUMER_NOT_FOUND);
            default -> throw new IllegalArgumentException("The simulated servers do not know CONSUMER." + operation);
        };
    }

    /** A new replica is current at once. */
    private static Reply describeConsumer(SimulatedConsumers.Group consumer) {
        return new Reply.Answer(consumer.leader() == null ? "{}" : StuckClusters.WITH_CURRENT_FOLLOWER);
    }

    private Reply putConsumer(StreamGroup stream, String name, int replicas) {
        ServerName leader = stream.leader();
        if (leader == null) {
            return new Reply.TimedOut();
        }
        servers.consumers.put(
                stream.id(),
                servers.consumers
                        .find(stream.id(), name)
                        .map(existing -> existing.withReplicas(replicas))
                        .orElseGet(() -> new SimulatedConsumers.Group(
                                name,
                                /* durable= */ true,
                                replicas,
                                List.of(leader),
                                leader,
                                /* missedMove= */ false)));
        return SUCCESS;
    }

    /** The first peer has the position. A second one of a single-replica consumer is empty. */
    private Reply deleteConsumer(StreamId stream, SimulatedConsumers.Group consumer) {
        List<ServerName> holders = consumer.replicas() == 1 ? consumer.peers().subList(0, 1) : consumer.peers();
        boolean hadSurvivor = !Collections.disjoint(holders, servers.survivors());
        servers.effects.add(new Effect.ConsumerDeleted(stream, consumer.name(), hadSurvivor, consumer.missedMove()));
        servers.consumers.delete(stream, consumer.name());
        return SUCCESS;
    }

    private Reply stepDown(StreamId stream, SimulatedConsumers.Group consumer, JsonNode request) {
        if (consumer.leader() == null) {
            return new Reply.TimedOut();
        }
        chooseNextLeader(request, consumer.leader(), consumer.peers()).stream()
                .filter(consumer.peers()::contains)
                .forEach(next -> servers.consumers.put(stream, consumer.withLeader(next)));
        return SUCCESS;
    }

    /** Chooses the requested successor, or else the next peer by name. The list is empty if there is none. */
    private List<ServerName> chooseNextLeader(
            JsonNode request, @Nullable ServerName leader, Collection<ServerName> peers) {
        String preferred = request.path("placement").path("preferred").asText();
        if (!preferred.isEmpty()) {
            return List.of(new ServerName(preferred));
        }
        SortedSet<ServerName> reachable = servers.world().reachableServers();
        return peers.stream()
                .filter(peer -> reachable.contains(peer) && !peer.equals(leader))
                .sorted(Comparator.comparing((ServerName peer) -> leader == null || peer.compareTo(leader) < 0)
                        .thenComparing(Comparator.naturalOrder()))
                .limit(1)
                .toList();
    }

    private static String peerId(ServerName peer) {
        return WorldChanges.member(peer, /* isCurrent= */ false).peer();
    }

    private static Reply reply(Outcome outcome) {
        if (outcome instanceof Outcome.Stuck) {
            return new Reply.TimedOut();
        }
        return outcome.isSuccess() ? SUCCESS : error(outcome.reason());
    }

    private static Reply error(String reason) {
        return new Reply.Answer(errorJson(reason));
    }

    /** The reason of an {@link Outcome} gives the status and the error code in parentheses, if it has any. */
    private static String errorJson(String reason) {
        Matcher code = ERROR_CODE.matcher(reason);
        boolean hasCode = code.find();
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        response.putObject("error")
                .put("code", hasCode ? Integer.parseInt(code.group(1)) : 500)
                .put("err_code", hasCode ? Integer.parseInt(code.group(2)) : 0)
                .put("description", code.replaceAll("").trim());
        return response.toString();
    }

    private static JsonNode parse(String payload) {
        try {
            return JsonText.parse(payload.isEmpty() ? "{}" : payload);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(payload, e);
        }
    }
}
