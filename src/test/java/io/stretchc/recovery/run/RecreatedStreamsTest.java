package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover in which a lost stream comes back with one of its two replicas, because its placement has one survivor. */
@ParameterizedClass
@CsvSource({"2.10.27, true", "2.15.3, false"})
class RecreatedStreamsTest {
    private static final StreamId RECREATED = new StreamId("APP", "gone");

    private final SimulatedRun failover;
    private final boolean keepsLostPeer;

    RecreatedStreamsTest(String version, boolean keepsLostPeer) {
        this.failover = SimulatedRun.of("recover", version);
        this.keepsLostPeer = keepsLostPeer;
    }

    @BeforeEach
    void removeTheLostPeers() throws Exception {
        failover.runUntil("remove-us_3");
        var survivor = new ServerName("emea_1");
        var peers = new TreeMap<>(Map.of(survivor, new Replica(0)));
        if (keepsLostPeer) {
            peers.put(new ServerName("us_2"), Replica.UNKNOWN);
        }
        ServerName leader = keepsLostPeer ? null : survivor;
        var stream = new StreamGroup(
                RECREATED, 2, List.of("ha:1"), peers, leader, /* recreated= */ false, StreamGroup.PeerChange.NONE);
        failover.cluster().servers.add(stream);
    }

    /** Returns the plan that was in effect at the end. */
    private Plan finish(Plan approved) throws Exception {
        var engine = new ReplanningEngine(
                failover.setup(approved),
                Progress.of(failover.cluster().journal),
                Runnable::run,
                new SimulatedReplanner(failover));
        assertThat(engine.run(null)).isEqualTo(new Engine.End.Finished(List.of()));
        return engine.currentPlan();
    }

    @Test
    void aSuccessorGivesTheStreamAllItsReplicas() throws Exception {
        finish(planWithLoss());

        StreamGroup stream = failover.cluster().servers.stream(RECREATED).orElseThrow();
        assertThat(stream.leader()).isNotNull();
        assertThat(stream.peers().keySet())
                .hasSize(2)
                .allMatch(server -> server.text().startsWith("emea_"));
    }

    @Test
    void theSuccessorStillWarnsThatTheMessagesAreGone() throws Exception {
        finish(planWithLoss());

        assertThat(failover.printedLines).anySatisfy(line -> assertThat(line).contains("`APP/gone`", "restore-stream"));
    }

    @Test
    void theSuccessorKeepsTheTasksOfOwners() throws Exception {
        Plan successor = finish(planWithLoss(
                new OwnerTask("archive", OwnerTask.State.STALLED, "Its origin is lost.", List.of()),
                new OwnerTask("foo", OwnerTask.State.UNDER_REPLICATED, "It lacks a peer.", List.of())));

        assertThat(Progress.of(failover.cluster().journal).successors()).isOne();
        assertThat(successor.streamsLeftToOwners())
                .containsOnlyKeys(new StreamId("APP", "archive"), new StreamId("APP", "foo"));
    }

    private Plan planWithLoss(OwnerTask... tasks) {
        Plan plan = failover.scenario().plan();
        var losses = new ArrayList<>(plan.losses());
        losses.add(LossEntry.withoutSurvivor(RECREATED, 2, "No replica survives."));
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                losses,
                plan.consumers(),
                plan.messageEffects(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                List.of(new PlanAccount("APP", "", /* lacksCredentials= */ false, List.of(tasks))),
                plan.limits());
    }

    @Test
    void withoutASuccessorTheFailoverEndsWithAWarning() throws Exception {
        finish(planWithLoss()
                .withLimits(new ApprovalLimits(0, List.of(ApprovalLimits.Allowance.MOVE_UNDECLARED_STREAMS))));

        assertThat(failover.printedLines)
                .anySatisfy(line -> assertThat(line).contains("Warning", "`APP/gone`", "too few"));
    }
}
