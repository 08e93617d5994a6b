package io.stretchc.real;

import io.stretchc.change.stop.CatchUp;
import io.stretchc.change.stop.StopCheck;
import io.stretchc.change.stop.StopTolerance;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.Expectation;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.partition.BootCheck;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConsumerCondition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ServerCondition;
import io.stretchc.recovery.steps.StandInCondition;
import io.stretchc.recovery.steps.StreamAbsent;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.StreamParked;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Everything that can say yes about a cluster: health checks, the verification of plans, {@code ok-to-stop}, {@code
 * ok-to-start}, and each kind of condition for each server, stream and consumer.
 *
 * @param complete a snapshot for which no reply was withheld
 */
record EveryCheck(ResolvedTopology topology, ClusterSnapshot complete) {
    /** Returns the names of the checks that say yes. */
    SortedSet<String> findPassing(ClusterSnapshot snapshot) {
        var passing = new TreeSet<String>();
        var context = new CheckContext(topology, snapshot, null, complete, ConfigComparison.UNKNOWN);
        HealthChecks.evaluateInvariants(context).stream()
                .filter(finding -> finding.verdict() == Verdict.HOLDS)
                .forEach(finding -> passing.add(finding.invariant().name()));
        if (StatusReader.read(topology, snapshot, null, "", List.of()).state() == ClusterState.HEALTHY) {
            passing.add("status");
        }
        if (Expectation.CHANGING.describeViolations(context).isEmpty()
                && Expectation.describeFailedListings(complete, snapshot).isEmpty()) {
            passing.add("verification of a plan");
        }
        for (ServerModel server : topology.backbone().servers()) {
            List<ServerName> names = List.of(server.name());
            if (StopCheck.findObstacles(topology, snapshot, names, EnumSet.allOf(StopTolerance.class))
                    .isEmpty()) {
                passing.add("ok-to-stop " + server.name());
            }
            if (CatchUp.of(topology, snapshot, names).isComplete()) {
                passing.add("ok-to-stop --then " + server.name());
            }
            var candidate = new BootCheck.Candidate(server.name(), server.tags(), Instant.MAX);
            if (BootCheck.decide(Survey.of(topology, snapshot), candidate).outcome() == BootCheck.Outcome.START) {
                passing.add("ok-to-start " + server.name());
            }
        }
        conditions().stream()
                .filter(condition -> condition.holds(snapshot))
                .forEach(condition -> passing.add(condition.toString()));
        return passing;
    }

    List<Condition> conditions() {
        var conditions = new ArrayList<Condition>(List.of(
                new MetaCondition.MetaLeaderElected(),
                new MetaCondition.NoMetaLeaderClaim(),
                new MetaCondition.NoMetaLeaderKnown(),
                new MetaCondition.NaturalQuorum()));
        for (ServerName server : ServerModel.names(topology.backbone().servers())) {
            conditions.addAll(about(server));
            complete.server(server).ifPresent(state -> conditions.addAll(aboutChangesOf(state)));
            complete.streams().forEach(stream -> conditions.addAll(about(StreamId.of(stream), server)));
        }
        conditions.add(new StandInCondition.YoungGroupsProtected(
                ServerModel.names(topology.backbone().servers()).stream()
                        .skip(1)
                        .toList(),
                List.of(),
                /* postponesSnapshots= */ true));
        conditions.addAll(about(new ServerName("absent")));
        complete.streams().forEach(stream -> conditions.addAll(about(stream)));
        return conditions;
    }

    private static List<Condition> about(ServerName server) {
        List<ServerName> servers = List.of(server);
        return List.of(
                new ServerCondition.Unreachable(servers),
                new ServerCondition.Running(servers),
                new ServerCondition.JetStreamEnabled(servers),
                new ServerCondition.JetStreamDisabled(server),
                new ServerCondition.RunsVersion(server, new ServerVersion(2, 9, 0)),
                new ServerCondition.ServerTagged(server, List.of()),
                new MetaCondition.MetaSnapshotSaved(servers),
                new MetaCondition.MetaMember(server),
                new MetaCondition.MetaCurrent(servers),
                new MetaCondition.NotMetaMember(server),
                new MetaCondition.NotMetaPeer(server.peerId()),
                new MetaCondition.ReportedOffline(servers),
                new MetaCondition.MetaLeaderAmong(servers),
                new MetaCondition.QuorumWithout(server),
                new StandInCondition.BannedGroupsLed(server),
                new StandInCondition.MayCampaign(server));
    }

    private static List<Condition> aboutChangesOf(ServerState server) {
        return List.of(
                new ServerCondition.Restarted(server.name(), server.live().id()),
                ServerCondition.Reconfigured.since(server));
    }

    private static List<Condition> about(StreamId stream, ServerName server) {
        List<ServerName> servers = List.of(server);
        return List.of(
                new StreamCondition.ReplicaHasSequence(stream, server, 1),
                new StreamCondition.StreamNotOnServers(stream, servers),
                new StreamCondition.ReplicasLeaving(stream, servers, 0, /* unless= */ null),
                new StreamCondition.ConsumerLeadersAmong(stream, servers),
                new StreamCondition.StreamLeaderAmong(stream, servers),
                new StreamCondition.StreamWithoutPeer(stream, server.peerId()));
    }

    private static List<Condition> about(StreamState state) {
        StreamId stream = StreamId.of(state);
        var conditions = new ArrayList<Condition>(List.of(
                new StreamAbsent(stream),
                new StreamParked(stream),
                new StreamCondition.StreamNeverWritten(stream),
                new StreamCondition.StreamTagged(stream, List.of()),
                new StreamCondition.StreamScaled(stream, 1),
                new StreamCondition.StreamFullyReplicated(stream, state.config().replicas(), 1),
                new StreamCondition.StreamCurrent(stream, 1, Long.MAX_VALUE),
                new StreamCondition.NewPeersFilled(stream, Long.MAX_VALUE)));
        for (ConsumerState consumer : state.consumers()) {
            conditions.add(new ConsumerCondition.ConsumerAbsent(stream, consumer.name()));
            conditions.add(new ConsumerCondition.ConsumerConfigured(
                    stream, consumer.name(), List.of(new StreamSettingChange("max_deliver", "-1", "7"))));
        }
        return conditions;
    }
}
