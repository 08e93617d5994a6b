package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.StandInCondition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** For each defect, by the name of its class, a cluster that has it. */
final class DefectCases {
    private static final StreamId FOO = new StreamId("APP", "foo");

    private DefectCases() {}

    /** Returns a run that needs the repair of a defect; empty if none is defined. */
    static Optional<SimulatedRun> findRun(String defect) throws Exception {
        return Optional.ofNullable(
                switch (defect) {
                    case "UnjoinedServer" -> needing("restart_server");
                    case "MissedDeletions" -> missedDeletions();
                    case "StalledLeader" -> needing("replace_stalled_leader");
                    case "DroppedNewPeer" -> droppedNewPeer();
                    case "MoveToLostServers" -> needing("cancel_move");
                    case "BlockedTenantMove" -> BlockedTenantMoveTest.runWithOneBlockedMove();
                    case "UnrestoredConsumer" -> unrestoredConsumer();
                    case "RewoundConsumer" -> PositionCheckTest.runWithRewind("2.14.10");
                    case "LostConsumer" -> needing("recreate_consumer");
                    case "UnrecordedTerm" -> needing("reelect_leader");
                    case "MissingReplica" -> needing("rescale_stream");
                    case "UnacquaintedPeers" -> needing("resend_stream_config");
                    case "LingeringOldPeers" -> needing("transfer_to_new_peer");
                    case "ReturnedConsumer" -> needing("repeat_consumer_deletion");
                    case "StuckConsumerGroup" -> needing("rescale_consumer");
                    case "StrayConsumerReplica" -> strayConsumerReplica();
                    case "IncompleteInterestReplica" -> needing("replace_incomplete_replica");
                    case "UndercountedPeers" -> undercountedPeers();
                    case "CountedFormerPeer" ->
                        untilRepair(StuckClusters.runAwaitingFoo(), DefectCases::withEnlargedGroup);
                    case "HiddenOldPeers" -> hiddenOldPeers();
                    case "ConsumerBlockedMove" -> needing("finish_move");
                    case "RejoinedServer" -> needing("repeat_removal");
                    case "LeaderWithoutQuorum" -> leaderWithoutQuorum();
                    case "OutrunSurvivor" -> outrunSurvivor();
                    case "ExpiredRescue" -> needing("repeat_rescue");
                    case "UndoneLeaderMove" -> needing("repeat_leader_move");
                    default -> null;
                });
    }

    /** Returns a cluster that needs the repair plan of a defect; empty if none is defined. */
    static Optional<ClusterFixture> findCluster(String defect) {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").messages.replaceAll((server, messages) -> 100L);
        return switch (defect) {
            case "LeaderBehind" -> Optional.of(UnreachableServerFixtures.blankLed("2.12.15"));
            case "UnwritableReplica" -> Optional.of(world.stopped("foo", "us_1"));
            case "DamagedReplica" -> Optional.of(world.damaged("foo", "us_1", 30));
            case "CountedFormerPeer" -> {
                world.stream("foo").enlargedGroups = List.of(new EnlargedGroup("dur", 4));
                yield Optional.of(world);
            }
            default -> Optional.empty();
        };
    }

    private static SimulatedRun needing(String kind) throws Exception {
        return StuckClusters.needing(kind).run();
    }

    /** The stream {@code foo} shows a symptom until the first repair, whose requests about consumers and messages get a response. */
    private static SimulatedRun untilRepair(
            SimulatedRun run, BiFunction<StreamState, ClusterSnapshot, StreamState> symptom) {
        run.cluster().snapshotFilter = snapshot ->
                hasRepaired(run) ? snapshot : StuckClusters.withFoo(snapshot, foo -> symptom.apply(foo, snapshot));
        run.cluster().intercept = (subject, payload) ->
                subject.matches("\\$JS\\.API\\.(CONSUMER|STREAM\\.MSG)\\..*") && hasRepaired(run)
                        ? Optional.of("{}")
                        : Optional.empty();
        return run;
    }

    private static boolean hasRepaired(SimulatedRun run) {
        return run.cluster().journal.stream().anyMatch(Entry.RepairCall.class::isInstance);
    }

    private static SimulatedRun missedDeletions() {
        var run = SimulatedRun.of("upgrade", "2.14.10");
        return untilRepair(run, (foo, snapshot) -> {
            boolean hasRestarted = run.cluster().completedRestarts > 0;
            if (hasRestarted) {
                run.cluster()
                        .clientDeletions
                        .put(new AssetId("APP", "foo", ""), List.of(new ClientDeletion.Single(1, /* erases= */ false)));
            }
            return hasRestarted ? withoutFirstMessageExceptOn(new ServerName("us_1"), foo) : foo;
        });
    }

    private static StreamState withoutFirstMessageExceptOn(ServerName restarted, StreamState stream) {
        List<Replica> replicas = stream.live().replicas().stream()
                .map(replica -> replica.server().equals(restarted)
                        ? replica
                        : new Replica(
                                replica.server(),
                                replica.messages() - 1,
                                replica.bytes(),
                                replica.firstSequence() + 1,
                                replica.lastSequence()))
                .toList();
        return stream.with(
                stream.members(),
                stream.consumers(),
                new StreamState.Live(stream.live().leader(), replicas));
    }

    private static SimulatedRun droppedNewPeer() {
        var run = SimulatedRun.of("home", "2.10.27");
        var leaving = new ServerName("us_3");
        return untilRepair(run, (foo, snapshot) -> {
            var peers = new ArrayList<>(foo.members());
            peers.remove(peers.stream()
                    .filter(peer -> !peer.is(leaving)
                            && !Objects.equals(peer.name(), foo.live().leader()))
                    .findFirst()
                    .orElseThrow());
            return foo.with(peers, foo.consumers(), foo.live());
        });
    }

    private static SimulatedRun unrestoredConsumer() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        List<Step> steps = run.scenario().plan().steps();
        run.runUntil(steps.get(steps.size() - 2).id().text());
        run.cluster()
                .record(new Entry.ConsumerSaved(run.cluster().now(), FOO, "billing", "{\"durable_name\":\"billing\"}"));
        return untilRepair(run, (foo, snapshot) -> foo);
    }

    private static SimulatedRun strayConsumerReplica() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("move-APP-foo");
        return untilRepair(run, DefectCases::withStrayConsumer);
    }

    /** The consumer gets a lost server again after the waits, so only the verification can see it. */
    private static StreamState withStrayConsumer(StreamState stream, ClusterSnapshot snapshot) {
        ServerName leader = stream.live().leader();
        if (leader == null) {
            return stream;
        }
        boolean isRemoved = !snapshot.meta().mayHaveMember(new ServerName("us_2"));
        Member follower = isRemoved
                ? StuckClusters.currentPeer("us_2").withKeepsUp(false)
                : stream.members().stream()
                        .filter(peer -> !peer.is(leader))
                        .findFirst()
                        .orElseThrow();
        var consumer = new ConsumerState(
                "billing",
                /* durable= */ true,
                2,
                "{\"durable_name\":\"billing\",\"num_replicas\":2}",
                List.of(StuckClusters.currentPeer(leader.text()), follower),
                new ConsumerState.Live(leader, 0, 0, 0, 0, 0, 0));
        return stream.with(stream.members(), List.of(consumer), stream.live());
    }

    private static SimulatedRun undercountedPeers() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.cluster().undercountedGroups = snapshot -> FOO.in(snapshot).stream()
                .filter(foo -> !hasRepaired(run))
                .map(foo -> new ReplicaGroup(foo, "", "S-R1F-foo", foo.members()))
                .toList();
        return run;
    }

    private static StreamState withEnlargedGroup(StreamState stream, ClusterSnapshot snapshot) {
        return stream.with(
                stream.members(),
                stream.consumers(),
                stream.live().withEnlargedGroups(List.of(new EnlargedGroup("", 4))));
    }

    private static SimulatedRun hiddenOldPeers() throws Exception {
        var move = new BlockedMove(BlockedMove.Blocker.DURABLE);
        move.isOldPeerUnlisted = true;
        return move.run;
    }

    private static SimulatedRun leaderWithoutQuorum() {
        var run = SimulatedRun.of("recover", "2.15.1");
        var survivor = new ServerName("emea_1");
        run.cluster().intercept = (subject, payload) -> subject.equals("$JS.API.META.LEADER.STEPDOWN")
                        && run.cluster().calls().stream().noneMatch(call -> call.contains("RESCUE"))
                ? Optional.of("{\"success\":true}")
                : Optional.empty();
        run.cluster().snapshotFilter = snapshot -> hasRepaired(run)
                ? snapshot
                : snapshot.with(
                        snapshot.servers(),
                        new MetaGroup(
                                snapshot.meta().size(),
                                snapshot.meta().members(),
                                new MetaGroup.Live(survivor, List.of(survivor))),
                        snapshot.streams());
        return run;
    }

    /** The stream {@code foo} has no leader until the ban of the stand-ins ends, which needs a restart of each. */
    private static SimulatedRun outrunSurvivor() throws Exception {
        var failover = PlannedScenario.of("recover", "2.12.15");
        var steps = new ArrayList<>(failover.plan().steps());
        List<ServerName> standIns =
                Stream.of("us_1", "us_2", "us_3").map(ServerName::new).toList();
        for (ServerName standIn : standIns) {
            List<String> tags = failover.topology().backbone().standbys(Role.STAND_IN).stream()
                    .filter(model -> model.name().equals(standIn))
                    .findFirst()
                    .orElseThrow()
                    .tags();
            steps.add(
                    steps.size() - 1,
                    new Step(
                            new StepId("lift-ban-" + standIn),
                            new RetagServer(standIn, tags, /* liftsBan= */ true),
                            List.of(),
                            List.of(new StandInCondition.MayCampaign(standIn)),
                            Duration.ofMinutes(1),
                            Risk.SAFE,
                            "",
                            new ByHand(List.of(), "Reload it."),
                            ""));
        }
        var run = new SimulatedRun(new PlannedScenario(
                failover.word(),
                failover.start(),
                failover.topology(),
                failover.plan().withSteps(steps)));
        run.runUntil("await-leader");
        run.cluster().snapshotFilter = snapshot -> {
            boolean isBanned = run.printedLines.stream().noneMatch(line -> line.contains("Reloaded"));
            assertThat(isBanned || run.cluster().completedRestarts >= standIns.size())
                    .as("the restarts precede the reload")
                    .isTrue();
            var bans = new Fingerprints(isBanned ? List.of(Fingerprints.tagOfBan("S-R3F-foo")) : List.of());
            List<ServerState> servers = snapshot.servers().stream()
                    .map(server -> standIns.contains(server.name())
                            ? server.with(server.jetstream(), server.live().with(bans))
                            : server)
                    .toList();
            return StuckClusters.withFoo(
                    snapshot.with(servers, snapshot.meta(), snapshot.streams()),
                    foo -> isBanned ? withLeaderlessGroup(foo) : foo);
        };
        return run;
    }

    private static StreamState withLeaderlessGroup(StreamState stream) {
        return stream.with(
                stream.members(),
                stream.consumers(),
                new StreamState.Live(
                        true,
                        null,
                        stream.live().replicas(),
                        null,
                        List.of(),
                        null,
                        false,
                        null,
                        "S-R3F-foo",
                        null,
                        null));
    }
}
