package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** For each repair, a simulated run whose cluster is stuck until that repair has been made. */
public final class StuckClusters {
    static final String WITH_CURRENT_FOLLOWER = """
            {"cluster":{"leader":"emea_1","replicas":[{"current":true}]}}""";

    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final String SUCCESS = "{}";

    private StuckClusters() {}

    /**
     * A run that is paused shortly before it needs a repair.
     *
     * @param isRepaired whether the part of the cluster that the simulator does not model is healthy again
     */
    public record Stuck(SimulatedRun run, BooleanSupplier isRepaired) {}

    public static Stuck needing(String kind) throws Exception {
        return switch (kind) {
            case "restart_server" -> arbiterThatBringsNoLeader();
            case "replace_stalled_leader" -> stalledReplicaDuringUpgrade();
            case "reelect_leader" ->
                stuckUntil("$JS.API.STREAM.LEADER.STEPDOWN.foo", StuckClusters::withUnrecordedTerm);
            case "rescale_stream" -> streamThatLacksAReplica();
            case "resend_stream_config" -> stuckUntil("$JS.API.STREAM.UPDATE.foo", StuckClusters::withoutLeader);
            case "transfer_to_new_peer" ->
                stuckUntil(
                        "$JS.API.STREAM.LEADER.STEPDOWN.foo",
                        stream -> withOldPeer(stream, /* oldPeerKeepsUp= */ true));
            case "rescale_consumer" -> stuckConsumer(3, List.of("emea_1", "emea_2", "emea_3"));
            case "recreate_consumer" -> stuckConsumer(1, List.of("us_2", "emea_3"));
            case "replace_incomplete_replica" -> incompleteReplica();
            case "cancel_move" -> moveTowardsTheLostSite();
            case "finish_move" -> moveThatANewConsumerBlocks();
            case "repeat_removal" -> afterStep("recover", "2.11.17", "remove-us_1", cluster -> cluster.rejoin("us_1"));
            case "repeat_rescue" ->
                afterStep("recover", "2.15.3", "await-leader", cluster -> cluster.passTime(Duration.ofMinutes(10)));
            case "repeat_leader_move" ->
                afterStep("readmit", "2.10.27", "lead-meta-emea_2", cluster -> cluster.elects("emea_3"));
            case "repeat_consumer_deletion" -> revivedConsumer();
            default -> throw new IllegalArgumentException("no cluster needs the repair " + kind);
        };
    }

    private static Stuck afterStep(String scenario, String version, String step, Consumer<SimulatedCluster> event)
            throws Exception {
        var run = SimulatedRun.of(scenario, version);
        run.runUntil(step);
        event.accept(run.cluster());
        return new Stuck(run, () -> true);
    }

    private static Stuck revivedConsumer() throws Exception {
        var returned = new ReturnedConsumerRun();
        return new Stuck(returned.run, () -> returned.isDeleted);
    }

    private static Stuck incompleteReplica() throws Exception {
        var interest = new InterestStreamRun(Tenants.id("orders"));
        ServerName incomplete = interest.peerInUs();
        interest.hasDiscarded = incomplete::equals;
        return new Stuck(interest.run, () -> !interest.peers().contains(incomplete));
    }

    private static Stuck arbiterThatBringsNoLeader() {
        var run = SimulatedRun.of("recover", "2.10.27");
        BooleanSupplier hasRestarted = () -> run.cluster().completedRestarts > 0;
        run.cluster().snapshotFilter = snapshot -> hasRestarted.getAsBoolean()
                ? snapshot
                : snapshot.with(
                        snapshot.servers(),
                        new MetaGroup(
                                snapshot.meta().size(), snapshot.meta().members(), new MetaGroup.Live(null, List.of())),
                        snapshot.streams());
        return new Stuck(run, hasRestarted);
    }

    private static Stuck stalledReplicaDuringUpgrade() throws Exception {
        var run = SimulatedRun.of("upgrade", "2.14.10");
        Step first = run.scenario().plan().steps().stream()
                .filter(step -> step.action().restartedServer() != null)
                .findFirst()
                .orElseThrow();
        run.runUntil(first.id().text());
        ServerName upgraded = Objects.requireNonNull(first.action().restartedServer());
        int earlierCalls = run.cluster().calls().size();
        BooleanSupplier hasNewLeader = () -> run.cluster().journal.stream().anyMatch(Entry.RepairCall.class::isInstance)
                && run.cluster().calls().stream()
                        .skip(earlierCalls)
                        .anyMatch(call -> call.startsWith("$JS.API.STREAM.LEADER.STEPDOWN."));
        run.cluster().snapshotFilter = snapshot -> hasNewLeader.getAsBoolean()
                ? snapshot
                : snapshot.withMappedMembers((group, peer) ->
                        !group.stream().isEmpty() && peer.is(upgraded) ? peer.withKeepsUp(false) : peer);
        return new Stuck(run, hasNewLeader);
    }

    public static SimulatedRun runAwaitingFoo() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.runUntil("move-APP-foo");
        return run;
    }

    /** The stream {@code foo} shows a symptom until the cluster receives a request on the subject. */
    private static Stuck stuckUntil(String cure, UnaryOperator<StreamState> symptom) throws Exception {
        SimulatedRun run = runAwaitingFoo();
        var isCured = new AtomicBoolean();
        run.cluster().intercept = (subject, payload) ->
                subject.equals(cure) && !isCured.getAndSet(true) ? Optional.of(SUCCESS) : Optional.empty();
        run.cluster().snapshotFilter = snapshot -> isCured.get() ? snapshot : withFoo(snapshot, symptom);
        return new Stuck(run, isCured::get);
    }

    /** The stream has two peers until it has been scaled to two replicas and back to three. */
    private static Stuck streamThatLacksAReplica() throws Exception {
        SimulatedRun run = runAwaitingFoo();
        var requestedReplicas = new ArrayList<Integer>(List.of(3));
        BooleanSupplier isRepaired = () -> requestedReplicas.contains(2) && last(requestedReplicas) == 3;
        run.cluster().intercept = (subject, payload) -> {
            if (!subject.equals("$JS.API.STREAM.UPDATE.foo")) {
                return Optional.empty();
            }
            requestedReplicas.add(ParsedStreamConfig.parse(payload).replicas());
            return Optional.of(SUCCESS);
        };
        run.cluster().snapshotFilter = snapshot -> isRepaired.getAsBoolean()
                ? snapshot
                : withFoo(snapshot, stream -> {
                    StreamState degraded = withoutOneFollower(stream);
                    return withConfig(
                            degraded, last(requestedReplicas), degraded.config().placementTags());
                });
        return new Stuck(run, isRepaired);
    }

    private static Stuck stuckConsumer(int replicas, List<String> peers) throws Exception {
        SimulatedRun run = runAwaitingFoo();
        var consumer = new StuckConsumer(replicas, peers);
        run.cluster().intercept = consumer::respond;
        run.cluster().snapshotFilter = snapshot -> withFoo(snapshot, consumer::addTo);
        return new Stuck(run, consumer::isHealthy);
    }

    /**
     * A consumer that blocks its stream until it is deleted or scaled down. From then on only a repair knows its
     * config.
     */
    private static final class StuckConsumer {
        private final int originalReplicas;
        private final List<String> peers;
        private int replicas;
        private boolean exists = true;
        private boolean isStuck = true;

        StuckConsumer(int replicas, List<String> peers) {
            this.originalReplicas = replicas;
            this.replicas = replicas;
            this.peers = peers;
        }

        boolean isHealthy() {
            return exists && !isStuck && replicas == originalReplicas;
        }

        Optional<String> respond(String subject, String payload) {
            if (subject.equals("$JS.API.CONSUMER.DELETE.foo.billing")) {
                exists = false;
                isStuck = false;
            } else if (subject.equals("$JS.API.CONSUMER.DURABLE.CREATE.foo.billing")) {
                exists = true;
                replicas = ParsedConsumerConfig.from(
                                JsonText.parseOrMissing(payload).path("config"))
                        .replicas();
                isStuck &= replicas == originalReplicas;
            } else if (subject.equals("$JS.API.CONSUMER.INFO.foo.billing")) {
                return Optional.of(WITH_CURRENT_FOLLOWER);
            } else {
                return Optional.empty();
            }
            return Optional.of(SUCCESS);
        }

        StreamState addTo(StreamState stream) {
            if (!exists) {
                return stream;
            }
            String config = "{\"durable_name\":\"billing\",\"num_replicas\":" + replicas + "}";
            if (isStuck) {
                var consumer = new ConsumerState(
                                "billing",
                                /* durable= */ true,
                                replicas,
                                config,
                                peers.stream().map(StuckClusters::currentPeer).toList(),
                                null)
                        .withReplicaPositions(peers.stream()
                                .map(peer -> new ConsumerState.ReplicaPosition(new ServerName(peer), 0, 0, 0))
                                .toList());
                List<Member> lagging = stream.members().stream()
                        .map(peer -> peer.withKeepsUp(false))
                        .toList();
                return stream.with(lagging, List.of(consumer), stream.live());
            }
            List<Member> consumerPeers =
                    stream.members().stream().limit(replicas).toList();
            var position = new ConsumerState.Live(
                    Objects.requireNonNull(consumerPeers.get(0).name()), 0, 0, 0, 0, 0, 0);
            var consumer = new ConsumerState("billing", /* durable= */ true, replicas, config, consumerPeers, position);
            return stream.with(stream.members(), List.of(consumer), stream.live());
        }
    }

    /**
     * The stream was being moved from the surviving site to the lost one, and rejects updates until that is cancelled.
     */
    private static Stuck moveTowardsTheLostSite() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("await-leader");
        var isCancelled = new AtomicBoolean();
        run.cluster().intercept = (subject, payload) -> {
            if (subject.equals("$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.foo")) {
                isCancelled.set(true);
                return Optional.of(SUCCESS);
            }
            return subject.equals("$JS.API.STREAM.UPDATE.foo") && !isCancelled.get()
                    ? Optional.of(
                            "{\"error\":{\"code\":400,\"err_code\":10124,\"description\":\"stream move already in progress\"}}")
                    : Optional.empty();
        };
        List<Member> peers = Stream.of("emea_1", "emea_2", "emea_3", "us_1", "us_2")
                .map(StuckClusters::currentPeer)
                .toList();
        run.cluster().snapshotFilter = snapshot -> isCancelled.get()
                ? snapshot
                : withFoo(
                        snapshot,
                        stream -> withConfig(stream.with(peers, List.of(), stream.live()), 3, List.of("site:lost")));
        return new Stuck(run, isCancelled::get);
    }

    private static Stuck moveThatANewConsumerBlocks() throws Exception {
        var move = new BlockedMove(BlockedMove.Blocker.DURABLE);
        return new Stuck(move.run, move::hasEndedUnharmed);
    }

    /** Returns the snapshot with another state of the stream {@code foo}. */
    public static ClusterSnapshot withFoo(ClusterSnapshot snapshot, UnaryOperator<StreamState> change) {
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> StreamId.of(stream).equals(FOO) ? change.apply(stream) : stream)
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }

    /** Adds an old peer to the stream, while its leader reports the followers as behind although they keep up. */
    static StreamState withOldPeer(StreamState stream, boolean oldPeerKeepsUp) {
        ServerName leader = stream.live().leader();
        var behind = new Member.Live(/* current= */ false, /* offline= */ false, 3, Duration.ZERO, /* keepsUp= */ true);
        var peers = new ArrayList<Member>();
        for (Member peer : stream.members()) {
            peers.add(leader == null || peer.is(leader) ? peer : new Member(peer.name(), peer.peer(), behind));
        }
        peers.add(new Member(null, "former", new Member.Live(oldPeerKeepsUp, /* offline= */ false, 0, Duration.ZERO)));
        return stream.with(peers, stream.consumers(), stream.live());
    }

    /** The leader counts only itself and a former peer, although all peers have their replicas. */
    static Stuck leaderThatIgnoresItsNewPeers() throws Exception {
        return stuckUntil(
                "$JS.API.STREAM.UPDATE.foo",
                stream -> stream.with(
                        List.of(
                                currentPeer(
                                        Objects.requireNonNullElse(stream.live().leader(), new ServerName("emea_1"))
                                                .text()),
                                currentPeer("us_1"),
                                currentPeer("us_2"),
                                currentPeer("us_3")),
                        stream.consumers(),
                        stream.live()));
    }

    private static StreamState withUnrecordedTerm(StreamState stream) {
        StreamState.Live live = stream.live();
        var waiting = new StreamState.Live(
                live.listed(), live.leader(), live.replicas(), null, live.origins(), "recording leadership term");
        return stream.with(withoutOneFollower(stream).members(), stream.consumers(), waiting);
    }

    private static StreamState withoutLeader(StreamState stream) {
        return stream.with(
                stream.members(),
                stream.consumers(),
                new StreamState.Live(null, stream.live().replicas()));
    }

    private static StreamState withoutOneFollower(StreamState stream) {
        var peers = new ArrayList<>(stream.members());
        peers.stream()
                .filter(peer -> !Objects.equals(peer.name(), stream.live().leader()))
                .findFirst()
                .ifPresent(peers::remove);
        return stream.with(peers, stream.consumers(), stream.live());
    }

    static StreamState withConfig(StreamState stream, int replicas, List<String> tags) {
        StreamConfig old = stream.config();
        var config = new StreamConfig(
                replicas, old.placementCluster(), tags, old.subjects(), old.storage(), old.retention(), old.json());
        return new StreamState(
                stream.account(), stream.name(), config, stream.members(), stream.consumers(), stream.live());
    }

    static Member currentPeer(String server) {
        var name = new ServerName(server);
        return new Member(
                name, name.peerId(), new Member.Live(/* current= */ true, /* offline= */ false, 0, Duration.ZERO));
    }

    private static int last(List<Integer> values) {
        return values.get(values.size() - 1);
    }
}
