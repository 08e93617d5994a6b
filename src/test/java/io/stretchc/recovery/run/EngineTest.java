package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.World;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine over the simulated cluster: order, journal, and when it must stop. */
class EngineTest {
    private static final String REMOVAL = "$JS.API.SERVER.REMOVE {\"peer\":";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void everyStepIsDoneInTheOrderOfThePlan(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);

        run.toTheEnd();

        assertThat(run.broken()).isEmpty();
        assertThat(run.done())
                .containsExactlyInAnyOrderElementsOf(LostSite.ids(run.scenario().plan()));
        assertThat(run.cluster().calls().stream().filter(c -> c.startsWith(REMOVAL + "\"us")))
                .hasSize(version.equals("2.12.15") ? 0 : 3);
        assertThat(last(run)).isInstanceOf(Entry.Finished.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void theJournalKnowsOfEachCallBeforeItIsMade(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);
        run.cluster().beforeCall = () -> assertThat(last(run)).isInstanceOf(Entry.Call.class);

        run.toTheEnd();

        assertThat(run.cluster().calls()).isNotEmpty();
    }

    private static Entry last(SimulatedRun run) {
        List<Entry> journal = run.cluster().journal;
        return journal.get(journal.size() - 1);
    }

    @Test
    void aLostSiteThatAnswersStopsEverything() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.until("remove-us_1");
        run.cluster().turns("us_2", Node.State.UP);
        int calls = run.cluster().calls().size();

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.REFUSED))
                .hasMessageContaining("`us_2` of the site `us`, which was called lost, answers.")
                .hasMessageContaining("stop these servers and run apply again");
        assertThat(run.cluster().calls()).hasSize(calls);
    }

    /** An arbiter of 2.10.27 that came up while the others were busy may not hear them before it starts again. */
    @Test
    void anArbiterThatBringsNoLeaderIsStartedOnceMore() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().shows = seen -> run.cluster().calls().contains("restart emea_4")
                ? seen
                : new ClusterSnapshot(
                        seen.cluster(),
                        seen.domain(),
                        seen.servers(),
                        new MetaGroup(seen.meta().size(), seen.meta().members(), new MetaGroup.Now(null, List.of())),
                        seen.streams(),
                        seen.gaps());

        run.toTheEnd();

        assertThat(run.broken()).isEmpty();
        assertThat(run.cluster().calls()).containsOnlyOnce("restart emea_4");
    }

    /** Somebody takes the removal of a server back: nothing that can be seen shows how long its name is refused. */
    @Test
    void theWaitForAServerWhoseNameMayBeRefusedHasItsReasonAndItsEnd() throws Exception {
        var run = SimulatedRun.of("converge", "2.12.15");
        run.cluster().shows = seen ->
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
                                        seen.meta().now()),
                                seen.streams(),
                                seen.gaps());

        run.toTheEnd();

        assertThat(run.waited)
                .anyMatch(w -> w.startsWith("`us_9` is a current member of the meta group; if it was removed before,"
                        + " nats-server refuses its name for five minutes, until 1970-01-01T00:05:"));
    }

    @Test
    void aMemberThatOneLookDoesNotShowIsRemovedAllTheSame() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        List<String> ids = LostSite.ids(run.scenario().plan());
        run.until(ids.get(ids.indexOf("remove-us_1") - 1));
        run.cluster().shows = seen -> new ClusterSnapshot(
                seen.cluster(),
                seen.domain(),
                seen.servers(),
                new MetaGroup(
                        seen.meta().size(),
                        seen.meta().members().stream()
                                .filter(m -> !m.label().equals("us_1"))
                                .toList(),
                        seen.meta().now()),
                seen.streams(),
                seen.gaps());

        run.toTheEnd();

        assertThat(run.cluster().calls()).contains(REMOVAL + "\"us_1\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.15.1"})
    void whatTheLossReportDoesNotNameIsNotGivenUp(String version) {
        var run = SimulatedRun.of("recover", version);
        run.cluster().unlisted = List.of("orders", "usr3");

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.REFUSED))
                .hasMessageContaining("APP/orders")
                .hasMessageContaining("Make a new plan")
                .hasMessageNotContaining("usr3");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith(REMOVAL));
    }

    /** A survivor that came back empty takes part in such a stream again once there is a leader. */
    @Test
    void aStreamOfWhichOnlyAnEmptyMemberAnswersIsNotGivenUp() {
        var run = SimulatedRun.of("recover", "2.10.27");
        StreamState foo = run.cluster().look().streams().stream()
                .filter(s -> s.name().equals("foo"))
                .findFirst()
                .orElseThrow();
        var nothing = new StreamState.Now(null, List.of());
        run.cluster().shows = s -> {
            var streams = new ArrayList<>(s.streams());
            streams.add(new StreamState("APP", "orders", foo.config(), foo.members(), List.of(), nothing));
            return new ClusterSnapshot(s.cluster(), s.domain(), s.servers(), s.meta(), streams, s.gaps());
        };

        assertThatThrownBy(run::toTheEnd).hasMessageContaining("APP/orders").hasMessageContaining("Make a new plan");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith(REMOVAL));
    }

    @Test
    void anAccountThatCannotBeListedIsTriedForAWhileAndThenSaid() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().unseen = List.of("account `acc9`: no way in.");

        run.toTheEnd();

        assertThat(run.cluster().lists).isGreaterThan(3);
        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Note n && n.text().contains("`acc9`"))
                .hasSize(1);
        assertThat(run.cluster().calls()).contains(REMOVAL + "\"us_1\"}");
    }

    /** After a removal such a stream may be there again, empty, and tells nothing. */
    @Test
    void onceSomebodyIsRemovedNobodyLooksForStreamsAnyMore() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.until("remove-us_1");
        run.cluster().unlisted = List.of("orders");

        run.toTheEnd();

        assertThat(run.cluster().lists).isEqualTo(1);
    }

    @Test
    void aSurvivorThatDiesIsWaitedForAndThenNamed() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.until("attest-us");
        run.cluster().turns("emea_2", Node.State.DOWN);

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.STOPPED))
                .hasMessageContaining("emea_2")
                .hasMessageContaining("run apply again");
        assertThat(run.cluster().calls()).noneMatch(c -> c.startsWith("start"));
    }

    @Test
    void aChangeEndsSoonWhenASiteIsLostInTheMiddle() {
        var run = SimulatedRun.of("upgrade", "2.12.15");
        run.recorder = entry -> {
            run.cluster().record(entry);
            if (entry instanceof Entry.Done done
                    && done.step()
                            .text()
                            .equals(LostSite.ids(run.scenario().plan()).get(2))) {
                List.of("us_1", "us_2", "us_3").forEach(s -> run.cluster().turns(s, Node.State.DOWN));
            }
        };

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.STOPPED))
                .hasMessageContaining("waits for `us_1`, `us_2`, which ran when the step began");
    }

    @Test
    void aServerThatCannotBeStartedIsSaidWithItsReason() {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().driverFault = "Port 4226 is taken.";

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("Step `start-emea_4` cannot be done: Port 4226 is taken.");
    }

    @Test
    void aJournalThatTakesNoMoreEndsTheRunBeforeTheNextCall() {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.recorder = entry -> {
            if (entry instanceof Entry.Call) {
                throw new RecorderFault("No space is left.");
            }
            run.cluster().record(entry);
        };

        assertThatThrownBy(run::toTheEnd).isInstanceOf(RecorderFault.class);
        assertThat(run.cluster().calls()).isEmpty();
    }

    @Test
    void whatIsBrokenInTheEndIsWaitedForAndThenTold() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.found = List.of("IV203 foo is behind");

        run.toTheEnd();

        assertThat(run.broken()).containsExactly("IV203 foo is behind");
    }

    @Test
    void copiesThatAreDeclinedAreNotMadeAndTheJournalSaysSo() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.copies = Consent.Copies.DECLINED;

        run.toTheEnd();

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
        var leading = new TreeSet<ServerName>();
        run.cluster().shows = seen -> {
            seen.streams().stream()
                    .filter(s -> s.members().size() > 2)
                    .flatMap(s -> Stream.ofNullable(s.now().leader()))
                    .filter(l -> !run.cluster().world().here().contains(l))
                    .forEach(leading::add);
            return seen;
        };

        run.toTheEnd();

        assertThat(run.broken()).isEmpty();
        assertThat(leading).isEmpty();
        assertThat(run.cluster().journal)
                .anyMatch(e -> e instanceof Entry.Call c && c.detail().startsWith("move the leaders of "));
    }

    /** Of a server that is down for its restart it is not asked that it answers before it is started again. */
    @Test
    void aServerThatWasLeftDownByAKilledRestartIsStarted() throws Exception {
        var emea2 = new ServerName("emea_2");
        var whole = SimulatedRun.of("readmit", "2.12.15");
        whole.toTheEnd();
        int down = 0;
        for (int point : whole.cluster().differentPoints()) {
            var run = new SimulatedRun(whole.scenario());
            run.cutAt(point);
            down += run.cluster().world().here().contains(emea2) ? 0 : 1;

            run.toTheEnd();

            assertThat(run.cluster().world().here()).contains(emea2);
        }
        assertThat(down).isEqualTo(1);
    }

    /** A run that was killed before it could tell says no more than that the last step is done. */
    @Test
    void whatIsBrokenIsLookedForAgainByTheRunThatTellsIt() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.found = List.of("IV203 foo is behind");
        run.toTheEnd();
        run.cluster().journal.remove(last(run));

        run.toTheEnd();

        assertThat(run.broken()).containsExactly("IV203 foo is behind");
    }

    /** Stand-ins bring a stream back that nobody holds, without its messages; a site that returns brings them. */
    @ParameterizedTest
    @CsvSource({"recover, 2.12.15, 1", "return, 2.10.27, 0", "return, 2.15.1, 0"})
    void onlyWhatCameBackEmptyIsCalledSo(String word, String version, int notes) throws Exception {
        var run = SimulatedRun.of(word, version);

        run.toTheEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Note n && n.text().contains("usr3`"))
                .hasSize(notes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noMoreStreamsMoveAtATimeThanWasSaid(int moves) throws Exception {
        SimulatedRun run = withTenStreamsToMove(moves);

        run.toTheEnd();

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
    void stepsThatAreDoneTogetherAreToldInTheOrderOfThePlan() throws Exception {
        SimulatedRun run = withTenStreamsToMove(3);
        List<String> plan = LostSite.ids(run.scenario().plan());

        run.toTheEnd();

        assertThat(run.done()).isNotEqualTo(plan);
        assertThat(run.said.stream().filter(s -> s.startsWith("[")).map(s -> s.replaceAll("^\\S+ |:.*", "")))
                .isEqualTo(plan);
    }

    private static SimulatedRun withTenStreamsToMove(int moves) {
        World world = LostSite.of("2.10.27");
        for (int i = 0; i < 10; i++) {
            var stream = new World.Stream("us_1", "us_2", "emea_1");
            stream.messages.remove("us_1");
            stream.messages.remove("us_2");
            stream.leader = null;
            world.with("many" + i, stream);
        }
        Plan plan =
                LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
        var start = io.stretchc.recovery.simulate.World.of(world.look(), LostSite.RICH);
        var run = new SimulatedRun(new PlannedScenario("recover", start, LostSite.RICH, plan));
        run.moves = moves;
        return run;
    }

    /** Ctrl-Z or a machine that slept: meanwhile somebody else may have gone on with another plan. */
    @Test
    void aRunThatWasSuspendedLeavesTheClusterToAnother() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().suspendedBefore = "remove-us_1";
        run.recorder = entry -> {
            if (entry instanceof Entry.Call call && call.step().text().equals("remove-us_1")) {
                run.cluster().otherRun = "run 577b8058 of ann, process 4711";
            }
            run.cluster().record(entry);
        };

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.REFUSED))
                .hasMessageContaining("was suspended for 10 s")
                .hasMessageContaining("run 577b8058 of ann");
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

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(ApplyFailure.Kind.REFUSED))
                .hasMessageContaining("run 577b8058 of ann");
        assertThat(run.done()).last().isEqualTo("remove-us_1");
    }

    /** The rest of the plan goes on, and nothing waits for what the plan wanted of the stream. */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.1"})
    void whatIsDeletedByOthersIsNotWaitedFor(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);
        run.until("await-leader");
        run.cluster().isDeleted(new StreamId("APP", "foo"));

        run.toTheEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Done d && d.how() == Entry.How.DELETED)
                .isNotEmpty()
                .allMatch(e -> ((Entry.Done) e).step().text().contains("APP-foo"));
        assertThat(run.done()).contains("remove-us_1", "remove-us_2", "remove-us_3");
        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().millis())
                .isLessThan(60_000);
    }

    /** A step that only waits asks too. */
    @Test
    void aStepThatAwaitsADeletedStreamEnds() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.until("await-members");
        run.cluster().isDeleted(new StreamId("APP", "foo"));

        run.toTheEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Done d && d.how() == Entry.How.DELETED)
                .extracting(e -> ((Entry.Done) e).step().text())
                .contains("await-APP-foo");
    }

    /** Moving a leader has no condition before it, and makes no call without one. */
    @Test
    void theLeaderOfADeletedStreamIsNotWaitedFor() throws Exception {
        var run = SimulatedRun.of("return", "2.10.27");
        List<String> ids = LostSite.ids(run.scenario().plan());
        run.until(ids.get(ids.indexOf("lead-APP-foo") - 1));
        run.cluster().isDeleted(new StreamId("APP", "foo"));

        run.toTheEnd();

        assertThat(run.cluster().journal)
                .filteredOn(e -> e instanceof Entry.Done d && d.how() == Entry.How.DELETED)
                .extracting(e -> ((Entry.Done) e).step().text())
                .containsExactly("lead-APP-foo");
    }

    /** Only a restarted server that leads admits removed names, and an election can take the lead from it. */
    @Test
    void theLeadIsMovedAgainWhereAStepNeedsIt() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.until("lead-meta-emea_2");
        run.cluster().elects("emea_3");

        run.toTheEnd();

        assertThat(run.cluster().journal)
                .anyMatch(e -> e instanceof Entry.Note n && n.text().startsWith("an election has undone"));
        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().millis())
                .isLessThan(60_000);
    }

    /** Seen on 2.15.1: an election took the lead of a stream out of its preferred site before the last step. */
    @Test
    void aStreamIsLedFromItsPreferredSiteAtTheEnd() throws Exception {
        var run = SimulatedRun.of("return", "2.15.1");
        run.until("lead-meta");
        var foo = new StreamId("APP", "foo");
        var home = run.cluster().leader(foo);
        run.cluster().elects(foo);

        run.toTheEnd();

        assertThat(run.cluster().leader(foo)).isEqualTo(home);
    }

    @Test
    void aServerThatOthersReplacedEndsTheWaitAtOnce() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.until("remove-us_3");
        run.cluster().isReplaced("emea_2");
        long begun = run.cluster().nanos();

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.STOPPED))
                .hasMessageContaining("`emea_2`")
                .hasMessageContaining("Make a new plan");
        assertThat(Duration.ofNanos(run.cluster().nanos() - begun)).isLessThan(Duration.ofSeconds(10));
    }

    /** An empty member led while the holder stalled: the holder is never current, and its messages are lost if it is wiped. */
    @Test
    void aLeaderThatLacksMessagesEndsTheWaitAndTheWayOutIsNamed() throws Exception {
        var run = SimulatedRun.of("recover", "2.12.15");
        run.until("await-leader");
        run.cluster().shows = s -> withFoo(s, EngineTest::ledByAnEmptyCopy);
        long begun = run.cluster().nanos();

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.STOPPED))
                .hasMessageContaining("lacks messages that `emea_1` has")
                .hasMessageContaining("`stretchc plan refill`");
        assertThat(Duration.ofNanos(run.cluster().nanos() - begun)).isLessThan(Duration.ofSeconds(40));
    }

    /** Seen on 2.10.27 under load: its answers did not reach the meta leader. */
    @Test
    void aServerThatDoesNotJoinIsStartedOnceMore() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.until("lead-meta-emea_2");
        var id = new ServerName("us_1").peerId();
        run.cluster().shows = s -> restarted(run, "us_1")
                ? s
                : new ClusterSnapshot(
                        s.cluster(),
                        s.domain(),
                        s.servers(),
                        new MetaGroup(
                                s.meta().size(),
                                s.meta().members().stream()
                                        .filter(m -> !m.peer().equals(id))
                                        .toList(),
                                s.meta().now()),
                        s.streams(),
                        s.gaps());

        run.toTheEnd();

        assertThat(restarted(run, "us_1")).isTrue();
        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().millis())
                .isLessThan(100_000);
    }

    /** Seen after an upgrade to 2.15.3, beside servers of 2.14.10. */
    @Test
    void aStreamWhoseReplicaGetsNothingMoreIsLedByAnotherServer() throws Exception {
        var run = SimulatedRun.of("upgrade", "2.14.10");
        Step first = run.scenario().plan().steps().stream()
                .filter(s -> s.action().restarts() != null)
                .findFirst()
                .orElseThrow();
        run.until(first.id().text());
        ServerName upgraded = Objects.requireNonNull(first.action().restarts());
        run.cluster().shows = s -> led(run) ? s : asleep(s, upgraded);

        run.toTheEnd();

        assertThat(led(run)).isTrue();
    }

    private static boolean led(SimulatedRun run) {
        return run.cluster().journal.stream()
                .anyMatch(e -> e instanceof Entry.Note n && n.text().contains("another server leads the stream"));
    }

    private static ClusterSnapshot asleep(ClusterSnapshot s, ServerName server) {
        List<StreamState> streams = s.streams().stream()
                .map(st -> new StreamState(
                        st.account(),
                        st.name(),
                        st.config(),
                        st.members().stream()
                                .map(m -> m.is(server) ? m.keepingUp(false) : m)
                                .toList(),
                        st.consumers(),
                        st.now()))
                .toList();
        return new ClusterSnapshot(s.cluster(), s.domain(), s.servers(), s.meta(), streams, s.gaps());
    }

    private static boolean restarted(SimulatedRun run, String server) {
        return run.cluster().journal.stream()
                .anyMatch(e -> e instanceof Entry.RepairCall c && c.detail().startsWith("restart `" + server + "`"));
    }

    /** Its disk was replaced after the plan was made. Nobody can elect a leader for the stream, so nothing refills it. */
    @Test
    void aCopyThatIsGoneEndsTheWait() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.until("remove-us_3");
        run.cluster().shows = s -> withFoo(s, EngineTest::empty);
        long begun = run.cluster().nanos();

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class, h -> assertThat(h.kind()).isEqualTo(ApplyFailure.Kind.STOPPED))
                .hasMessageContaining("holds the stream `foo`")
                .hasMessageContaining("Make a new plan");
        assertThat(Duration.ofNanos(run.cluster().nanos() - begun)).isLessThan(Duration.ofSeconds(40));
    }

    /** A stream of any size may take as long as it takes. */
    @Test
    void replicasThatStillGetMessagesAreWaitedFor() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.until("move-APP-foo");
        long begun = run.cluster().nanos();
        run.cluster().shows = s -> withFoo(s, st -> copied(st, (run.cluster().nanos() - begun) / 1_000_000_000, 600));

        run.toTheEnd();

        assertThat(Duration.ofNanos(run.cluster().nanos() - begun)).isGreaterThan(Duration.ofMinutes(10));
    }

    @Test
    void replicasThatGetNothingMoreEndTheWaitThoughClientsWrite() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.until("move-APP-foo");
        long begun = run.cluster().nanos();
        run.cluster().shows = s -> withFoo(s, st -> {
            long seconds = (run.cluster().nanos() - begun) / 1_000_000_000;
            return copied(st, Math.min(100, seconds), 600 + seconds);
        });

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("Step `await-APP-foo` was not done");
        assertThat(Duration.ofNanos(run.cluster().nanos() - begun)).isLessThan(Duration.ofSeconds(200));
    }

    /** nats-server 2.15 keeps former members while the leader calls the new ones behind, as it does across a link. */
    @Test
    void aMemberThatIsCalledBehindLeadsWhenFormerMembersStay() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.until("move-APP-foo");
        var leaders = new TreeSet<ServerName>();
        run.cluster().shows = s -> withFoo(s, st -> {
            Optional.ofNullable(st.now().leader()).ifPresent(leaders::add);
            return leaders.size() == 1 ? crowded(st) : st;
        });

        run.toTheEnd();

        assertThat(leaders).hasSize(2);
    }

    /** Former members also stay while a new one gets its messages; a large stream takes its time. */
    @Test
    void theLeaderStaysWhileAMemberStillGetsItsMessages() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.1");
        run.until("move-APP-foo");
        var leaders = new TreeSet<ServerName>();
        long begun = run.cluster().nanos();
        run.cluster().shows = s -> withFoo(s, st -> {
            Optional.ofNullable(st.now().leader()).ifPresent(leaders::add);
            return run.cluster().nanos() - begun < 20_000_000_000L ? crowded(st, false) : st;
        });

        run.toTheEnd();

        assertThat(leaders).hasSize(1);
    }

    private static StreamState crowded(StreamState s) {
        return crowded(s, true);
    }

    /**
     * The stream with one member too many, while its leader calls the others behind.
     *
     * @param all whether all of them keep up; otherwise the last one does not
     */
    private static StreamState crowded(StreamState s, boolean all) {
        var members = new ArrayList<Member>();
        s.members()
                .forEach(m -> members.add(
                        s.now().leader() == null || m.is(s.now().leader())
                                ? m
                                : new Member(
                                        m.name(), m.peer(), new Member.Now(false, false, 3, Duration.ZERO, true))));
        members.add(new Member(null, "former", new Member.Now(all, false, 0, Duration.ZERO)));
        return new StreamState(s.account(), s.name(), s.config(), members, s.consumers(), s.now());
    }

    /** The stream while its leader has some messages and the others only the first of them. */
    private static StreamState copied(StreamState s, long have, long of) {
        ServerName leader = s.now().leader();
        if (leader == null || have >= of) {
            return s;
        }
        return new StreamState(
                s.account(),
                s.name(),
                s.config(),
                s.members().stream()
                        .map(m -> new Member(
                                m.name(), m.peer(), new Member.Now(m.is(leader), false, of - have, Duration.ZERO)))
                        .toList(),
                s.consumers(),
                new StreamState.Now(
                        leader,
                        s.members().stream()
                                .map(m -> Objects.requireNonNull(m.name()))
                                .map(n -> new StreamState.Copy(n, 1, 1, 1, n.equals(leader) ? of : have))
                                .toList()));
    }

    /** The same snapshot with another state of the stream {@code foo}. */
    private static ClusterSnapshot withFoo(ClusterSnapshot s, UnaryOperator<StreamState> other) {
        return new ClusterSnapshot(
                s.cluster(),
                s.domain(),
                s.servers(),
                s.meta(),
                s.streams().stream()
                        .map(stream -> stream.name().equals("foo") ? other.apply(stream) : stream)
                        .toList(),
                s.gaps());
    }

    private static StreamState empty(StreamState s) {
        return new StreamState(
                s.account(),
                s.name(),
                s.config(),
                s.members(),
                s.consumers(),
                new StreamState.Now(
                        null,
                        s.now().copies().stream()
                                .map(c -> new StreamState.Copy(c.server(), 0, 0, 0, 0))
                                .toList()));
    }

    private static StreamState ledByAnEmptyCopy(StreamState s) {
        List<StreamState.Copy> copies = s.members().stream()
                .map(m -> m.is(new ServerName("emea_1")) ? 5L : 0L)
                .map(last -> new StreamState.Copy(new ServerName(last == 5 ? "emea_1" : "us_1"), last, 10, 1, last))
                .distinct()
                .toList();
        var members = s.members().stream()
                .map(m -> new Member(
                        m.name(), m.peer(), new Member.Now(!m.is(new ServerName("emea_1")), false, 0, Duration.ZERO)))
                .toList();
        return new StreamState(
                s.account(),
                s.name(),
                s.config(),
                members,
                s.consumers(),
                new StreamState.Now(new ServerName("us_1"), copies));
    }

    /** The site came back, all its servers were taken back as members, and it is away again. */
    @Test
    void withoutAMajorityForTheSecondRemovalANewPlanIsAskedFor() throws Exception {
        var run = SimulatedRun.of("recover", "2.11.17");
        run.until("remove-us_3");
        run.cluster().takesBack("us_1", "us_2", "us_3");
        run.cluster().turns("emea_4", Node.State.DOWN);

        assertThatThrownBy(run::toTheEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("`us_1` was removed by this plan, but is a member of the meta group again.")
                .hasMessageContaining("Make a new plan");
    }
}
