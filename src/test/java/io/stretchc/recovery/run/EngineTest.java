package io.stretchc.recovery.run;

import static io.stretchc.recovery.run.ApplyFailures.assertRefused;
import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the engine against the simulated cluster: step order, journaling, and the conditions that stop a run. */
class EngineTest {
    private static final String REMOVAL = "$JS.API.SERVER.REMOVE {\"peer\":";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void everyStepIsDoneInTheOrderOfThePlan(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);

        run.runToEnd();

        assertThat(run.violations()).isEmpty();
        assertThat(run.doneSteps())
                .containsExactlyInAnyOrderElementsOf(LostSite.ids(run.scenario().plan()));
        assertThat(run.cluster().calls().stream().filter(c -> c.startsWith(REMOVAL + "\"us")))
                .hasSize(version.equals("2.12.15") ? 0 : 3);
        assertThat(lastEntry(run)).isInstanceOf(Entry.Finished.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void everyCallIsJournaledBeforeItIsMade(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);
        run.cluster().beforeCall = () -> assertThat(lastEntry(run)).isInstanceOf(Entry.Call.class);

        run.runToEnd();

        assertThat(run.cluster().calls()).isNotEmpty();
    }

    private static Entry lastEntry(SimulatedRun run) {
        List<Entry> journal = run.cluster().journal;
        return journal.get(journal.size() - 1);
    }

    @Test
    void aReachableServerOfALostSiteStopsTheRun() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("remove-us_1");
        run.cluster().setServerState("us_2", Node.State.UP);
        int calls = run.cluster().calls().size();

        assertRefused(run::runToEnd, Reason.LOST_SERVER_RETURNED).hasMessageContaining("us_2");
        assertThat(run.cluster().calls()).hasSize(calls);
    }

    /** An arbiter of 2.10.27 that starts while the others are busy may not hear from them until it restarts. */
    @ParameterizedTest
    @CsvSource({"2.10.27, emea_4, 1", "2.12.8, emea_5, 2"})
    void arbitersAreRestartedOneAfterAnotherUntilThereIsAMetaLeader(String version, String stuck, int restarts)
            throws Exception {
        var run = SimulatedRun.of("recover", version);
        run.cluster().snapshotFilter = seen -> run.cluster().calls().contains("restart " + stuck)
                ? seen
                : new ClusterSnapshot(
                        seen.cluster(),
                        seen.domain(),
                        seen.servers(),
                        new MetaGroup(seen.meta().size(), seen.meta().members(), new MetaGroup.Live(null, List.of())),
                        seen.streams(),
                        seen.gaps());

        run.runToEnd();

        assertThat(run.violations()).isEmpty();
        assertThat(run.cluster().calls())
                .filteredOn(call -> call.startsWith("restart "))
                .hasSize(restarts)
                .doesNotHaveDuplicates();
    }

    /** A removed server is added again. Nothing observable shows how long nats-server still rejects its name. */
    @Test
    void theWaitForAServerWhoseNameMayBeBlockedReportsWhenTheBlockEnds() throws Exception {
        var run = SimulatedRun.of("converge", "2.12.15");
        run.cluster().snapshotFilter = seen ->
                run.cluster().nanos() > Duration.ofMinutes(4).toNanos()
                        ? seen
                        : new ClusterSnapshot(
                                seen.cluster(),
                                seen.domain(),
                                seen.servers(),
                                new MetaGroup(
                                        seen.meta().size(),
                                        seen.meta().members().stream()
                                                .filter(m -> !m.label().equals("us_9"))
                                                .toList(),
                                        seen.meta().live()),
                                seen.streams(),
                                seen.gaps());

        run.runToEnd();

        assertThat(run.waitMessages).anyMatch(w -> w.contains("us_9") && w.contains("1970-01-01T00:05:"));
    }

    @Test
    void aPeerThatOneSnapshotOmitsIsStillRemoved() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        List<String> ids = LostSite.ids(run.scenario().plan());
        run.runUntil(ids.get(ids.indexOf("remove-us_1") - 1));
        run.cluster().snapshotFilter = seen -> new ClusterSnapshot(
                seen.cluster(),
                seen.domain(),
                seen.servers(),
                new MetaGroup(
                        seen.meta().size(),
                        seen.meta().members().stream()
                                .filter(m -> !m.label().equals("us_1"))
                                .toList(),
                        seen.meta().live()),
                seen.streams(),
                seen.gaps());

        run.runToEnd();

        assertThat(run.cluster().calls()).contains(REMOVAL + "\"us_1\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.15.1"})
    void aLostStreamMissingFromTheLossReportPreventsRemovalsUnlessTheApprovalCoversIt(String version) {
        var run = SimulatedRun.of("recover", version);
        run.cluster().streamsWithoutReplica = List.of("orders", "usr3");

        assertRefused(() -> applyExactly(run), Reason.UNPLANNED_LOSS)
                .hasMessageContaining("APP/orders")
                .hasMessageNotContaining("usr3");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith(REMOVAL));
    }

    /** A server that came back empty rejoins such a stream as soon as there is a meta leader. */
    @Test
    void anUnreportedStreamWithOnlyAnEmptyReachablePeerPreventsRemovals() {
        var run = SimulatedRun.of("recover", "2.10.27");
        StreamState foo = run.cluster().look().streams().stream()
                .filter(stream -> stream.name().equals("foo"))
                .findFirst()
                .orElseThrow();
        var nothing = new StreamState.Live(null, List.of());
        run.cluster().snapshotFilter = snapshot -> {
            var streams = new ArrayList<>(snapshot.streams());
            streams.add(new StreamState("APP", "orders", foo.config(), foo.members(), List.of(), nothing));
            return new ClusterSnapshot(
                    snapshot.cluster(),
                    snapshot.domain(),
                    snapshot.servers(),
                    snapshot.meta(),
                    streams,
                    snapshot.gaps());
        };

        assertRefused(() -> applyExactly(run), Reason.UNPLANNED_LOSS).hasMessageContaining("APP/orders");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith(REMOVAL));
    }

    private static void applyExactly(SimulatedRun run) throws ApplyFailure, RecorderFault {
        Engine.Setup setup = run.setup();
        new Engine(
                        setup.withPlan(setup.plan().withLimits(ApprovalLimits.EXACT), setup.endCheck()),
                        new Progress(),
                        Runnable::run)
                .run(null);
    }

    @Test
    void anAccountThatCannotBeListedIsRetriedAndThenNoted() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().unlistableAccounts = List.of("account `acc9`: no way in.");

        run.runToEnd();

        assertThat(run.cluster().listingCount).isGreaterThan(3);
        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Note n && n.text().contains("`acc9`"))
                .hasSize(1);
        assertThat(run.cluster().calls()).contains(REMOVAL + "\"us_1\"}");
    }

    /** After a removal, a lost stream may exist again without messages, so listing proves nothing. */
    @Test
    void lostStreamsAreNotListedAgainAfterTheFirstRemoval() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("remove-us_1");
        run.cluster().streamsWithoutReplica = List.of("orders");

        run.runToEnd();

        assertThat(run.cluster().listingCount).isEqualTo(1);
    }

    @Test
    void aSurvivingServerThatGoesDownStopsTheRunAndIsNamed() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("attest-us");
        run.cluster().setServerState("emea_2", Node.State.DOWN);

        assertStopped(run::runToEnd, Reason.STEP_TIMED_OUT).hasMessageContaining("emea_2");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith("start"));
    }

    @Test
    void anUpgradeStopsWhenASiteIsLostPartWay() {
        var run = SimulatedRun.of("upgrade", "2.12.15");
        run.recorder = entry -> {
            run.cluster().record(entry);
            if (entry instanceof Entry.Done done
                    && done.step()
                            .text()
                            .equals(LostSite.ids(run.scenario().plan()).get(2))) {
                List.of("us_1", "us_2", "us_3")
                        .forEach(server -> run.cluster().setServerState(server, Node.State.DOWN));
            }
        };

        assertStopped(run::runToEnd, Reason.REQUIRED_SERVER_UNREACHABLE).hasMessageContainingAll("us_1", "us_2");
    }

    @Test
    void aFailedStartStopsTheRunWithTheDriversReason() {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().driverFault = "Port 4226 is taken.";

        assertStopped(run::runToEnd, Reason.CALL_FAILED).hasMessageContainingAll("start-emea_4", "Port 4226 is taken.");
    }

    @Test
    void anUnwritableJournalEndsTheRunBeforeTheNextCall() {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.recorder = entry -> {
            if (entry instanceof Entry.Call) {
                throw new RecorderFault("No space is left.");
            }
            run.cluster().record(entry);
        };

        assertThatThrownBy(run::runToEnd).isInstanceOf(RecorderFault.class);
        assertThat(run.cluster().calls()).isEmpty();
    }

    @Test
    void anInvariantThatStaysViolatedIsReportedAtTheEnd() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.reportedViolations = List.of("IV203 foo is behind");

        run.runToEnd();

        assertThat(run.violations()).containsExactly("IV203 foo is behind");
    }

    @Test
    void declinedStoreCopiesAreSkippedAndJournaled() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.copies = Consent.Copies.DECLINED;

        run.runToEnd();

        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith("copy"));
        assertThat(run.cluster().journal)
                .anySatisfy(e -> assertThat(e)
                        .isInstanceOfSatisfying(
                                Entry.Done.class, d -> assertThat(d.how()).isEqualTo(Entry.How.DECLINED)));
    }

    /** The next leader may have no route yet to a member that was restarted before. */
    @Test
    void aServerIsRestartedOnlyWhenOthersLeadItsStreams() throws Exception {
        var run = SimulatedRun.of("upgrade", "2.12.8");
        var stepDownsBeforeLastRestart = new AtomicLong();
        run.recorder = entry -> {
            if (entry instanceof Entry.Done done && restartsServer(run, done.step())) {
                stepDownsBeforeLastRestart.set(run.cluster().calls().stream()
                        .filter(call -> call.startsWith("$JS.API.STREAM.LEADER.STEPDOWN."))
                        .count());
            }
            run.cluster().record(entry);
        };
        var leading = new TreeSet<ServerName>();
        run.cluster().snapshotFilter = seen -> {
            seen.streams().stream()
                    .filter(stream -> stream.members().size() > 2)
                    .flatMap(stream -> Stream.ofNullable(stream.live().leader()))
                    .filter(l -> !run.cluster().world().reachableServers().contains(l))
                    .forEach(leading::add);
            return seen;
        };

        run.runToEnd();

        assertThat(run.violations()).isEmpty();
        assertThat(leading).isEmpty();
        assertThat(stepDownsBeforeLastRestart).hasPositiveValue();
    }

    private static boolean restartsServer(SimulatedRun run, StepId id) {
        return run.scenario().plan().steps().stream()
                .anyMatch(step -> step.id().equals(id) && step.action().restartedServer() != null);
    }

    /** A server that is down because of its own restart need not be reachable for that step to resume. */
    @Test
    void aServerThatWasLeftDownByAKilledRestartIsStarted() throws Exception {
        var emea2 = new ServerName("emea_2");
        var uninterrupted = SimulatedRun.of("readmit", "2.12.15");
        uninterrupted.runToEnd();
        int down = 0;
        for (int point : uninterrupted.cluster().distinctKillPoints()) {
            var run = new SimulatedRun(uninterrupted.scenario());
            run.killAt(point);
            down += run.cluster().world().reachableServers().contains(emea2) ? 0 : 1;

            run.runToEnd();

            assertThat(run.cluster().world().reachableServers()).contains(emea2);
        }
        assertThat(down).isEqualTo(1);
    }

    /** A run that was killed before its last entry leaves a journal that has no violations. */
    @Test
    void aResumedRunRepeatsTheFinalVerification() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.reportedViolations = List.of("IV203 foo is behind");
        run.runToEnd();
        run.cluster().journal.remove(lastEntry(run));

        run.runToEnd();

        assertThat(run.violations()).containsExactly("IV203 foo is behind");
    }

    /** Stand-ins bring a lost stream back without its messages; a returning site brings them along. */
    @ParameterizedTest
    @CsvSource({"recover, 2.12.15, 1", "return, 2.10.27, 0", "return, 2.15.1, 0"})
    void onlyStreamsThatCameBackEmptyAreNotedAsEmpty(String scenario, String version, int notes) throws Exception {
        var run = SimulatedRun.of(scenario, version);

        run.runToEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Note n && n.text().contains("usr3`"))
                .hasSize(notes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void concurrentStreamMovesStayWithinTheLimit(int moves) throws Exception {
        SimulatedRun run = withTenStreamsToMove(moves);

        run.runToEnd();

        int open = 0;
        int most = 0;
        for (Entry e : run.cluster().journal) {
            if (e instanceof Entry.Begin b && b.step().text().startsWith("move-")) {
                open++;
            } else if (e instanceof Entry.Done d && d.step().text().startsWith("await-APP")) {
                open--;
            }
            most = Math.max(most, open);
        }
        assertThat(most).isEqualTo(moves);
        assertThat(run.cluster().calls().stream().filter(c -> c.startsWith("$JS.API.STREAM.UPDATE.many")))
                .hasSize(10);
    }

    @Test
    void parallelStepsAreReportedInPlanOrder() throws Exception {
        SimulatedRun run = withTenStreamsToMove(3);
        List<String> plan = LostSite.ids(run.scenario().plan());

        run.runToEnd();

        assertThat(run.doneSteps()).isNotEqualTo(plan);
        assertThat(run.printedLines.stream()
                        .filter(line -> line.startsWith("["))
                        .map(line -> Integer.valueOf(line.substring(1, line.indexOf('/')))))
                .isEqualTo(IntStream.rangeClosed(1, plan.size()).boxed().toList());
    }

    @Test
    void aProgressLineHasTheTitleAndTheResultOfItsStep() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.copies = Consent.Copies.DECLINED;

        run.runToEnd();

        List<String> lines =
                run.printedLines.stream().filter(line -> line.startsWith("[")).toList();
        assertThat(lines)
                .zipSatisfy(
                        run.scenario().plan().steps(),
                        (line, step) -> assertThat(line)
                                .contains(step.action().title()
                                        + (step.action().serversToCopy().isEmpty() ? ": " : ": skipped")));
        assertThat(lines.get(0)).contains(": ok");
    }

    private static SimulatedRun withTenStreamsToMove(int moves) {
        ClusterFixture world = LostSite.of("2.10.27");
        for (int i = 0; i < 10; i++) {
            var stream = new ClusterFixture.Stream("us_1", "us_2", "emea_1");
            stream.messages.remove("us_1");
            stream.messages.remove("us_2");
            stream.leader = null;
            world.with("many" + i, stream);
        }
        Plan plan =
                LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
        var start = World.of(world.snapshot(), LostSite.RICH);
        var run = new SimulatedRun(new PlannedScenario("recover", start, LostSite.RICH, plan));
        run.moves = moves;
        return run;
    }

    /** After Ctrl-Z or a machine's sleep, somebody else may have started another plan. */
    @Test
    void aSuspendedRunStopsIfAnotherRunHasTakenTheLock() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().suspendedBefore = "remove-us_1";
        run.recorder = entry -> {
            if (entry instanceof Entry.Call call && call.step().text().equals("remove-us_1")) {
                run.cluster().otherRun = "run 577b8058 of ann, process 4711";
            }
            run.cluster().record(entry);
        };

        assertRefused(run::runToEnd, Reason.LOCK_LOST_WHILE_SUSPENDED)
                .hasMessageContainingAll("10 s", "run 577b8058 of ann");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith(REMOVAL));
    }

    @Test
    void theLockIsCheckedAgainBeforeEachChange() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.recorder = entry -> {
            if (entry instanceof Entry.Done done && done.step().text().equals("remove-us_1")) {
                run.cluster().otherRun = "run 577b8058 of ann";
            }
            run.cluster().record(entry);
        };

        assertRefused(run::runToEnd, Reason.LOCK_HELD).hasMessageContaining("run 577b8058 of ann");
        assertThat(run.doneSteps()).last().isEqualTo("remove-us_1");
    }

    @Test
    void noCallIsMadeOnceAnotherRunHoldsTheLock() throws Exception {
        var complete = SimulatedRun.of("recover", "2.10.27");
        complete.runToEnd();
        for (int calls = 0; calls < complete.cluster().calls().size(); calls++) {
            int callsBeforeLoss = calls;
            var run = SimulatedRun.of("recover", "2.10.27");
            var callsAtLoss = new ArrayList<Integer>();
            run.cluster().snapshotFilter = snapshot -> {
                if (callsAtLoss.isEmpty() && run.cluster().calls().size() >= callsBeforeLoss) {
                    callsAtLoss.add(run.cluster().calls().size());
                    run.cluster().otherRun = "run 577b8058 of ann";
                }
                return snapshot;
            };

            assertRefused(run::runToEnd, Reason.LOCK_HELD);
            assertThat(run.cluster().calls()).hasSize(callsAtLoss.get(0));
        }
    }

    /** A resumed run begins with the preflight check, which changes nothing and so does not check the lock itself. */
    @Test
    void aRejoinedServerIsNotRemovedAgainWhileAnotherRunHoldsTheLock() throws Exception {
        var run = SimulatedRun.of("recover", "2.11.17");
        run.runUntil("remove-us_1");
        run.cluster().rejoin("us_1");
        run.cluster().otherRun = "run 577b8058 of ann";
        List<String> earlierCalls = List.copyOf(run.cluster().calls());

        assertRefused(run::runToEnd, Reason.LOCK_HELD);

        assertThat(run.cluster().calls()).isEqualTo(earlierCalls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.1"})
    void stepsOfAStreamThatSomebodyDeletedAreSkipped(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);
        run.runUntil("await-leader");
        run.cluster().deleteExternally(new StreamId("APP", "foo"));

        run.runToEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Done d && d.how() == Entry.How.DELETED)
                .isNotEmpty()
                .allMatch(e -> ((Entry.Done) e).step().text().contains("APP-foo"));
        assertThat(run.doneSteps()).contains("remove-us_1", "remove-us_2", "remove-us_3");
        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().millis())
                .isLessThan(60_000);
    }

    @Test
    void aWaitForADeletedStreamIsSkipped() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.runUntil("await-members");
        run.cluster().deleteExternally(new StreamId("APP", "foo"));

        run.runToEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Done d && d.how() == Entry.How.DELETED)
                .extracting(e -> ((Entry.Done) e).step().text())
                .contains("await-APP-foo");
    }

    /** A leader move has no precondition, and makes no call for a stream without a leader. */
    @Test
    void theLeaderOfADeletedStreamIsNotWaitedFor() throws Exception {
        var run = SimulatedRun.of("return", "2.10.27");
        List<String> ids = LostSite.ids(run.scenario().plan());
        run.runUntil(ids.get(ids.indexOf("lead-APP-foo") - 1));
        run.cluster().deleteExternally(new StreamId("APP", "foo"));

        run.runToEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Done d && d.how() == Entry.How.DELETED)
                .extracting(e -> ((Entry.Done) e).step().text())
                .containsExactly("lead-APP-foo");
    }

    /** Only a restarted meta leader admits removed names, and an election can replace it. */
    @Test
    void anUndoneLeaderMoveIsRepeatedWhenAStepNeedsIt() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.runUntil("lead-meta-emea_2");
        run.cluster().elects("emea_3");

        run.runToEnd();

        assertThat(run.cluster().journal)
                .anyMatch(e -> e instanceof Entry.RepairCall call
                        && call.repair().equals(new RepairKind("repeat_leader_move")));
        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().millis())
                .isLessThan(60_000);
    }

    /** Seen on 2.15.1: an election moved a stream's leader out of its preferred site before the last step. */
    @Test
    void anUndoneStreamLeaderMoveIsRepeatedBeforeThePlanEnds() throws Exception {
        var run = SimulatedRun.of("return", "2.15.1");
        run.runUntil("lead-meta");
        var foo = new StreamId("APP", "foo");
        var home = run.cluster().leader(foo);
        run.cluster().elects(foo);

        run.runToEnd();

        assertThat(run.cluster().leader(foo)).isEqualTo(home);
    }

    @Test
    void aRequiredServerThatSomebodyRemovedStopsTheRunEarly() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("remove-us_3");
        run.cluster().removeExternally("emea_2");
        long startNanos = run.cluster().nanos();

        assertStopped(run::runToEnd, Reason.REQUIRED_SERVER_REMOVED).hasMessageContaining("emea_2");
        assertThat(Duration.ofNanos(run.cluster().nanos() - startNanos)).isLessThan(Duration.ofSeconds(10));
    }

    /** An empty peer won an election while the peer with the messages stalled. That peer never becomes current. */
    @Test
    void aLeaderBehindItsReplicaStopsTheRunWithARemedy() throws Exception {
        var run = SimulatedRun.of("recover", "2.12.15");
        run.runUntil("await-leader");
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, EngineTest::ledByAnEmptyReplica);
        long startNanos = run.cluster().nanos();

        assertStopped(run::runToEnd, Reason.LEADER_BEHIND_REPLICA).hasMessageContainingAll("`emea_1`", "`APP/foo`");
        assertThat(Duration.ofNanos(run.cluster().nanos() - startNanos)).isLessThan(Duration.ofSeconds(40));
    }

    /** Seen on 2.10.27 under load: the server's responses did not reach the meta leader. */
    @Test
    void aServerThatDoesNotJoinTheMetaGroupIsRestarted() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.runUntil("lead-meta-emea_2");
        hideFromMetaGroupUntilRestart(run, "us_1");

        run.runToEnd();

        assertThat(hasRestarted(run, "us_1")).isTrue();
        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().millis())
                .isLessThan(100_000);
    }

    /** The steps that start these servers only wait until they are reachable. */
    @Test
    void awaitedServersThatDoNotJoinTheMetaGroupAreRestartedInTurn() throws Exception {
        var run = SimulatedRun.of("return", "2.10.27");
        run.runUntil("start-us_3");
        hideFromMetaGroupUntilRestart(run, "us_1", "us_2");

        run.runToEnd();

        assertThat(run.cluster().calls())
                .filteredOn(call -> call.startsWith("restart "))
                .containsExactly("restart us_1", "restart us_2");
    }

    @Test
    void anAwaitedServerIsNotRestartedOnAVersionThatCannotBlockIt() throws Exception {
        var run = SimulatedRun.of("return", "2.12.8");
        run.runUntil("start-us_3");
        hideFromMetaGroupUntilRestart(run, "us_1");

        assertThatThrownBy(run::runToEnd).isInstanceOf(ApplyFailure.class);
        assertThat(hasRepair(run, new RepairKind("restart_server"))).isFalse();
    }

    private static void hideFromMetaGroupUntilRestart(SimulatedRun run, String... servers) {
        run.cluster().snapshotFilter = snapshot -> {
            List<ServerName> hidden = Stream.of(servers)
                    .filter(server -> !hasRestarted(run, server))
                    .map(ServerName::new)
                    .toList();
            MetaGroup meta = snapshot.meta();
            List<Member> listed = meta.members().stream()
                    .filter(peer -> !peer.isAnyOf(hidden))
                    .toList();
            return snapshot.with(
                    snapshot.servers(), new MetaGroup(meta.size(), listed, meta.live()), snapshot.streams());
        };
    }

    /** Seen after an upgrade to 2.15.3, beside servers of 2.14.10. */
    @Test
    void aStreamWithAStalledReplicaGetsAnotherLeader() throws Exception {
        var run = SimulatedRun.of("upgrade", "2.14.10");
        Step first = run.scenario().plan().steps().stream()
                .filter(step -> step.action().restartedServer() != null)
                .findFirst()
                .orElseThrow();
        run.runUntil(first.id().text());
        ServerName upgraded = Objects.requireNonNull(first.action().restartedServer());
        run.cluster().snapshotFilter = snapshot -> hasRepair(run, new RepairKind("replace_stalled_leader"))
                ? snapshot
                : withStalledReplicas(snapshot, upgraded);

        run.runToEnd();

        assertThat(hasRepair(run, new RepairKind("replace_stalled_leader"))).isTrue();
    }

    private static boolean hasRepair(SimulatedRun run, RepairKind kind) {
        return run.cluster().journal.stream()
                .anyMatch(entry ->
                        entry instanceof Entry.RepairCall call && call.repair().equals(kind));
    }

    private static ClusterSnapshot withStalledReplicas(ClusterSnapshot snapshot, ServerName server) {
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> new StreamState(
                        stream.account(),
                        stream.name(),
                        stream.config(),
                        stream.members().stream()
                                .map(m -> m.is(server) ? m.withKeepsUp(false) : m)
                                .toList(),
                        stream.consumers(),
                        stream.live()))
                .toList();
        return new ClusterSnapshot(
                snapshot.cluster(), snapshot.domain(), snapshot.servers(), snapshot.meta(), streams, snapshot.gaps());
    }

    private static boolean hasRestarted(SimulatedRun run, String server) {
        return hasRepair(run, new RepairKind("restart_server"))
                && run.cluster().calls().contains("restart " + server);
    }

    /** The server's disk was replaced after planning. The stream cannot elect a leader, so nothing refills it. */
    @Test
    void aRequiredReplicaThatLostItsMessagesStopsTheRunEarly() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.runUntil("remove-us_3");
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, EngineTest::withEmptyReplicas);
        long startNanos = run.cluster().nanos();

        assertStopped(run::runToEnd, Reason.REQUIRED_REPLICA_LOST).hasMessageContaining("foo`");
        assertThat(Duration.ofNanos(run.cluster().nanos() - startNanos)).isLessThan(Duration.ofSeconds(40));
    }

    @Test
    void aRestartIsRepeatedWhileTheMetaLeaderHasNotHeardFromTheServer() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.runUntil("lead-meta-emea_2");
        int earlierRestarts = run.cluster().completedRestarts;
        run.cluster().snapshotFilter = snapshot -> {
            List<Member> members = snapshot.meta().members().stream()
                    .filter(peer ->
                            !peer.is(new ServerName("us_1")) || run.cluster().completedRestarts >= earlierRestarts + 3)
                    .toList();
            var meta = new MetaGroup(
                    snapshot.meta().size(), members, snapshot.meta().live());
            return snapshot.with(snapshot.servers(), meta, snapshot.streams());
        };

        run.runToEnd();

        assertThat(run.cluster().completedRestarts).isEqualTo(earlierRestarts + 3);
    }

    @Test
    void replicasThatMakeProgressAreAwaitedBeyondTheTimeout() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.runUntil("move-APP-foo");
        long startNanos = run.cluster().nanos();
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(
                snapshot,
                stream -> partlyReplicated(stream, (run.cluster().nanos() - startNanos) / 1_000_000_000, 600));

        run.runToEnd();

        assertThat(Duration.ofNanos(run.cluster().nanos() - startNanos)).isGreaterThan(Duration.ofMinutes(10));
    }

    @Test
    void stalledReplicasTimeOutAlthoughClientsWrite() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.runUntil("move-APP-foo");
        long startNanos = run.cluster().nanos();
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, stream -> {
            long seconds = (run.cluster().nanos() - startNanos) / 1_000_000_000;
            return partlyReplicated(stream, Math.min(100, seconds), 600 + seconds);
        });

        assertStopped(run::runToEnd, Reason.STEP_TIMED_OUT).hasMessageContaining("await-APP-foo");
        assertThat(Duration.ofNanos(run.cluster().nanos() - startNanos)).isLessThan(Duration.ofSeconds(200));
    }

    /** nats-server 2.15 keeps the old peers while the leader reports the new ones as behind, as it does over a WAN. */
    @Test
    void aNewPeerBecomesLeaderWhenAMoveKeepsItsOldPeers() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.runUntil("move-APP-foo");
        var leaders = new TreeSet<ServerName>();
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, stream -> {
            Optional.ofNullable(stream.live().leader()).ifPresent(leaders::add);
            return leaders.size() == 1 ? StuckClusters.withOldPeer(stream, /* oldPeerKeepsUp= */ true) : stream;
        });

        run.runToEnd();

        assertThat(leaders).hasSize(2);
    }

    /** The old peers also stay while a new one catches up, which takes long for a large stream. */
    @Test
    void theLeaderStaysWhileAPeerIsStillCatchingUp() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.runUntil("move-APP-foo");
        var leaders = new TreeSet<ServerName>();
        long startNanos = run.cluster().nanos();
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, stream -> {
            Optional.ofNullable(stream.live().leader()).ifPresent(leaders::add);
            return run.cluster().nanos() - startNanos < 20_000_000_000L
                    ? StuckClusters.withOldPeer(stream, /* oldPeerKeepsUp= */ false)
                    : stream;
        });

        run.runToEnd();

        assertThat(leaders).hasSize(1);
    }

    /** Returns the stream with followers that have only the first messages of its leader. */
    private static StreamState partlyReplicated(StreamState stream, long replicated, long total) {
        ServerName leader = stream.live().leader();
        if (leader == null || replicated >= total) {
            return stream;
        }
        return new StreamState(
                stream.account(),
                stream.name(),
                stream.config(),
                stream.members().stream()
                        .map(m -> new Member(
                                m.name(),
                                m.peer(),
                                new Member.Live(m.is(leader), false, total - replicated, Duration.ZERO)))
                        .toList(),
                stream.consumers(),
                new StreamState.Live(
                        leader,
                        stream.members().stream()
                                .map(m -> Objects.requireNonNull(m.name()))
                                .map(n -> new StreamState.Replica(n, 1, 1, 1, n.equals(leader) ? total : replicated))
                                .toList()));
    }

    private static StreamState withEmptyReplicas(StreamState stream) {
        return new StreamState(
                stream.account(),
                stream.name(),
                stream.config(),
                stream.members(),
                stream.consumers(),
                new StreamState.Live(
                        null,
                        stream.live().replicas().stream()
                                .map(c -> new StreamState.Replica(c.server(), 0, 0, 0, 0))
                                .toList()));
    }

    private static StreamState ledByAnEmptyReplica(StreamState stream) {
        List<StreamState.Replica> copies = stream.members().stream()
                .map(m -> m.is(new ServerName("emea_1")) ? 5L : 0L)
                .map(last -> new StreamState.Replica(new ServerName(last == 5 ? "emea_1" : "us_1"), last, 10, 1, last))
                .distinct()
                .toList();
        var members = stream.members().stream()
                .map(m -> new Member(
                        m.name(), m.peer(), new Member.Live(!m.is(new ServerName("emea_1")), false, 0, Duration.ZERO)))
                .toList();
        return new StreamState(
                stream.account(),
                stream.name(),
                stream.config(),
                members,
                stream.consumers(),
                new StreamState.Live(new ServerName("us_1"), copies));
    }

    /** The lost site returned, its servers rejoined the meta group, and it went down again. */
    @Test
    void aRejoinedServerThatCannotBeRemovedForLackOfQuorumRequiresANewPlan() throws Exception {
        var run = SimulatedRun.of("recover", "2.11.17");
        run.runUntil("remove-us_3");
        run.cluster().rejoin("us_1", "us_2", "us_3");
        run.cluster().setServerState("emea_4", Node.State.DOWN);

        assertStopped(run::runToEnd, Reason.REMOVED_SERVER_REJOINED).hasMessageContaining("us_1");
    }

    @Test
    void aRemovalTimesOutIfLostStreamsCanNeverBeListed() {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().listingFails = true;
        run.cluster().snapshotFilter = snapshot -> {
            assertThat(Duration.ofNanos(run.cluster().nanos())).isLessThan(Duration.ofHours(1));
            return snapshot;
        };

        assertStopped(run::runToEnd, Reason.STEP_TIMED_OUT).hasMessageContaining("The streams cannot be listed");
        assertThat(run.cluster().calls()).noneMatch(call -> call.startsWith(REMOVAL));
    }

    @Test
    void aServerIsNotRestartedWhileAConsumerWouldLoseItsQuorum() throws Exception {
        var run = SimulatedRun.of("upgrade", "2.12.15");
        Duration catchUpTime = Duration.ofSeconds(40);
        run.cluster().snapshotFilter =
                snapshot -> run.cluster().nanos() < catchUpTime.toNanos() ? withLaggingConsumer(snapshot) : snapshot;
        run.cluster().beforeCall =
                () -> assertThat(Duration.ofNanos(run.cluster().nanos())).isGreaterThanOrEqualTo(catchUpTime);

        run.runToEnd();

        assertThat(run.cluster().completedRestarts).isPositive();
        assertThat(run.violations()).isEmpty();
    }

    /** Gives {@code foo} a consumer with a replica on every server, none of which keeps up. */
    private static ClusterSnapshot withLaggingConsumer(ClusterSnapshot snapshot) {
        List<Member> peers = snapshot.meta().members().stream()
                .map(peer -> peer.withKeepsUp(false))
                .toList();
        var position = new ConsumerState.Live(new ServerName("emea_1"), 0, 0, 0, 0, 0, 0);
        var consumer = new ConsumerState("billing", /* durable= */ true, peers.size(), "{}", peers, position);
        return StuckClusters.withFoo(
                snapshot, stream -> stream.with(stream.members(), List.of(consumer), stream.live()));
    }
}
