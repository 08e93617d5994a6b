package io.stretchc.recovery.run.resume;

import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.run.SimulatedConsumers;
import io.stretchc.recovery.run.SimulatedReplanner;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.SimulatedServers;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.watch.CopyVerification;
import io.stretchc.recovery.run.watch.HaltWatch;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplanningEngineTest {
    private static final StreamId NEW_STREAM = new StreamId("APP", "jobs");

    private final SimulatedRun drain = SimulatedRun.of("evacuate", "2.15.3");

    private static Engine.End apply(SimulatedRun run, Plan plan, @Nullable StepId pauseAfter) throws Exception {
        return new ReplanningEngine(
                        run.setup(plan), Progress.of(run.cluster().journal), Runnable::run, new SimulatedReplanner(run))
                .run(pauseAfter);
    }

    private static Engine.End apply(SimulatedRun run) throws Exception {
        return apply(run, run.scenario().plan(), null);
    }

    private static void createStream(SimulatedRun run, StreamId id, String... servers) {
        var peers = new TreeMap<ServerName, Replica>();
        Stream.of(servers).forEach(server -> peers.put(new ServerName(server), new Replica(1)));
        run.cluster()
                .servers
                .add(new StreamGroup(
                        id,
                        peers.size(),
                        List.of(),
                        peers,
                        peers.firstKey(),
                        /* recreated= */ false,
                        StreamGroup.PeerChange.NONE));
    }

    private static List<String> peersOf(SimulatedRun run, StreamId stream) {
        return run.cluster().servers.stream(stream).orElseThrow().peers().keySet().stream()
                .map(ServerName::text)
                .toList();
    }

    private static int countSuccessors(SimulatedRun run) {
        return Progress.of(run.cluster().journal).successors();
    }

    @Test
    void aClusterThatStandsStillNeedsNoSuccessor() throws Exception {
        assertThat(apply(drain)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(countSuccessors(drain)).isZero();
    }

    @Test
    void aSuccessorMovesANewStreamOffTheDrainedServers() throws Exception {
        createStream(drain, NEW_STREAM, "us_1", "us_2", "us_3");

        assertThat(apply(drain)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(countSuccessors(drain)).isOne();
        assertThat(peersOf(drain, NEW_STREAM)).containsExactly("emea_1", "emea_2", "emea_3");
    }

    /** After a move, the next leader can count two of three replicas (2.10.27). */
    @ParameterizedTest
    @ValueSource(strings = {"home", "converge", "restore", "evacuate"})
    void aReplicaThatIsMissingAtTheVerificationIsRestored(String scenario) throws Exception {
        var run = SimulatedRun.of(scenario, "2.10.27");
        Plan plan = run.scenario().plan();
        StreamId moved = plan.steps().stream()
                .filter(step -> step.action().is(Trait.CHANGES_REPLICAS))
                .flatMap(step -> Stream.ofNullable(step.action().stream()))
                .filter(id -> peersOf(run, id).size() > 1)
                .findFirst()
                .orElseThrow();
        apply(run, plan, plan.steps().get(plan.steps().size() - 2).id());
        StreamGroup whole = run.cluster().servers.stream(moved).orElseThrow();
        var fewerPeers = new TreeMap<>(whole.peers());
        fewerPeers.remove(fewerPeers.lastKey());
        run.cluster()
                .servers
                .add(new StreamGroup(
                        moved,
                        whole.replicas(),
                        whole.tags(),
                        fewerPeers,
                        fewerPeers.firstKey(),
                        /* recreated= */ false,
                        StreamGroup.PeerChange.NONE));

        assertThat(apply(run)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(peersOf(run, moved)).hasSize(whole.replicas());
    }

    @Test
    void aPlanOfAFormatWithoutLimitsMakesNoCall() {
        assertThatThrownBy(() -> apply(drain, drain.scenario().plan().withLimits(null), null))
                .isInstanceOf(IllegalStateException.class);
        assertThat(drain.cluster().calls()).isEmpty();
    }

    @Test
    void theNumberOfSuccessorsIsBounded() throws Exception {
        Plan plan = drain.scenario().plan();
        var limits = new ApprovalLimits(2, Objects.requireNonNull(plan.limits()).allowances());
        SimulatedServers servers = drain.cluster().servers;
        drain.cluster().backgroundActivity = () -> {
            var streamOfThisPlan = new StreamId("APP", "jobs" + countSuccessors(drain));
            if (servers.stream(streamOfThisPlan).isEmpty()) {
                createStream(drain, streamOfThisPlan, "us_1", "us_2", "us_3");
            }
            servers.advance();
        };

        var end = (Engine.End.Finished) apply(drain, plan.withLimits(limits), null);

        assertThat(countSuccessors(drain)).isEqualTo(2);
        assertThat(end.broken()).singleElement().asString().contains("APP/jobs2");
    }

    @Test
    void aLaterRunResumesTheSuccessorFromTheJournal() throws Exception {
        createStream(drain, NEW_STREAM, "us_1", "us_2", "us_3");
        drain.cluster().beforeCall = () -> {
            if (countSuccessors(drain) > 0) {
                drain.cluster().killAt(0);
            }
        };
        assertThatThrownBy(() -> apply(drain)).isInstanceOf(SimulatedCluster.KilledException.class);
        drain.cluster().beforeCall = () -> {};
        drain.cluster().killAt(Integer.MAX_VALUE);

        assertThat(apply(drain)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(countSuccessors(drain)).isOne();
        assertThat(drain.doneSteps()).contains("await-APP-jobs");
    }

    @Test
    void aSuccessorPausesAfterTheRequestedStep() throws Exception {
        var change = SimulatedRun.of("converge", "2.15.3");
        createStream(change, NEW_STREAM, "us_2");
        var removal = new StepId("remove-us_2");

        assertThat(apply(change, change.scenario().plan(), removal)).isEqualTo(new Engine.End.Paused(removal));
        assertThat(countSuccessors(change)).isOne();
        assertThat(change.cluster().harm()).isEmpty();
    }

    @Test
    void anotherFailedServerIsBeyondTheApproval() {
        drain.cluster().beforeCall = () -> {
            if (drain.cluster().calls().size() == 1) {
                drain.cluster().servers.crash(new ServerName("emea_3"));
            }
        };

        assertStopped(() -> apply(drain), Reason.BEYOND_APPROVAL).hasMessageContaining("emea_3");
        assertThat(countSuccessors(drain)).isZero();
    }

    /** The arbiters keep the quorum, and the server has the last replica of a stream. */
    @Test
    void aFailoverRemovesNoPeerWhileASurvivorIsDown() throws Exception {
        var failover = SimulatedRun.of("recover-tenants", "2.12.8");
        failover.runUntil("lead-meta-emea_2");
        failover.cluster().atKillPoint = () -> {
            if (failover.cluster().journal.stream()
                    .anyMatch(entry -> entry instanceof Entry.Begin begin
                            && begin.step().text().equals("remove-us_2"))) {
                failover.cluster().servers.crash(new ServerName("emea_1"));
            }
        };

        assertStopped(() -> apply(failover), Reason.BEYOND_APPROVAL).hasMessageContaining("emea_1");
        assertThat(failover.cluster().world().meta().peers()).contains(new ServerName("us_3"));
    }

    @Test
    void aStreamWhoseServerCrashesDuringTheListingIsNotAbandoned() {
        var failover = SimulatedRun.of("recover-tenants", "2.12.8");
        SimulatedCluster cluster = failover.cluster();
        cluster.atKillPoint = () -> {
            if (cluster.journal.stream()
                    .anyMatch(entry -> entry instanceof Entry.Begin begin
                            && begin.step().text().equals("remove-us_1"))) {
                cluster.servers.crash(new ServerName("emea_1"));
            }
        };

        assertStopped(() -> apply(failover), Reason.BEYOND_APPROVAL);
        assertThat(Progress.of(cluster.journal).abandonedStreams()).isEmpty();
        assertThat(cluster.calls()).noneMatch(call -> call.startsWith("$JS.API.SERVER.REMOVE"));
    }

    /** This version can reset the consumers of a stream with one replica when it moves. */
    @Test
    void aDrainMovesANewSingleReplicaAtTheApprovedRiskToItsConsumers() throws Exception {
        SimulatedRun run = drainWithNewSingleReplicaAndConsumer();

        assertThat(apply(run)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(peersOf(run, NEW_STREAM)).singleElement().asString().startsWith("emea_");
    }

    @Test
    void failedChecksComeWithWhatTheApprovalLacks() throws Exception {
        SimulatedRun run = drainWithNewSingleReplicaAndConsumer();
        var withoutThatRisk = new ApprovalLimits(10, List.of(ApprovalLimits.Allowance.MOVE_UNDECLARED_STREAMS));

        var end = (Engine.End.Finished) apply(run, run.scenario().plan().withLimits(withoutThatRisk), null);

        assertThat(end.broken()).isNotEmpty();
        assertThat(run.printedLines).last().asString().contains("`worker`", "`APP/jobs`");
    }

    private static SimulatedRun drainWithNewSingleReplicaAndConsumer() {
        var run = SimulatedRun.of("evacuate", "2.10.27");
        createStream(run, NEW_STREAM, "us_2");
        var server = new ServerName("us_2");
        run.cluster()
                .servers
                .consumers
                .put(
                        NEW_STREAM,
                        new SimulatedConsumers.Group(
                                "worker", /* durable= */ true, 0, List.of(server), server, /* missedMove= */ false));
        return run;
    }

    @Test
    void noServerIsStoppedToBeEmptiedWhileANewStreamHasItsOnlyReplicaOnAnyOfThem() {
        var refill = SimulatedRun.of("refill", "2.15.3");
        createStream(refill, NEW_STREAM, "us_2");

        assertStopped(() -> apply(refill), Reason.STEP_TIMED_OUT).hasMessageContaining("APP/jobs");
        assertThat(refill.cluster().calls()).noneMatch(call -> call.startsWith("stop "));
    }

    @Test
    void serversAreEmptiedIfANewStreamHasAReplicaElsewhere() throws Exception {
        var refill = SimulatedRun.of("refill", "2.15.3");
        createStream(refill, NEW_STREAM, "emea_1", "us_1", "us_2");

        assertThat(apply(refill)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(refill.cluster().harm()).isEmpty();
    }

    /** Once its stale leader has stopped, the stream looks healthy, and the planner finds nothing to do. */
    @Test
    void noSuccessorLeavesAServerStoppedThatThePlanWasToStartAgain() throws Exception {
        var refill = SimulatedRun.of("refill", "2.15.3");
        refill.runUntil("stop-us_1");

        assertThat(new SuccessorPlanner(
                                refill.scenario().plan(), refill.scenario().topology())
                        .plan(
                                refill.scenario().plan(),
                                Progress.of(refill.cluster().journal),
                                new SimulatedReplanner(refill).observe()))
                .isInstanceOf(SuccessorPlanner.Result.None.class);
    }

    @Test
    void aFailoverSkipsADeletedStreamOfAnAccountWithoutCredentials() throws Exception {
        var failover = SimulatedRun.of("recover-tenants", "2.11.17");
        failover.runUntil("remove-us_2");
        failover.cluster().deleteExternally(Tenants.id("free"));

        apply(failover);

        assertThat(failover.cluster().journal)
                .anyMatch(entry -> entry instanceof Entry.Done done && done.how() == Entry.How.DELETED);
    }

    /** A consumer that is only on a permanently lost server is recreated. One on a stand-in that is down must wait. */
    @ParameterizedTest
    @CsvSource({"2.12.15, 0", "2.15.3, 3"})
    void theNameOfAStandInIsNotThatOfAPermanentlyLostServer(String version, int lostServers) {
        Engine.Setup setup = SimulatedRun.of("recover", version).setup();
        var session = new ApplySession(
                setup,
                new Progress(),
                Runnable::run,
                blocked -> false,
                new CopyVerification(setup),
                new HaltWatch(setup),
                List.of());

        assertThat(session.permanentlyLostServers()).hasSize(lostServers);
    }
}
