package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Interrupts a plan after each step, and plans the same scenario again from what the cluster then shows. The new plan
 * must be safe, and leave nothing to do.
 */
@Tag("slow")
class PlanningAgainTest {
    private static final SiteName US = new SiteName("us");

    /** No snapshot has the peers of this undeclared stream, and none without a meta leader lists it. */
    private static final StreamId WITHOUT_SURVIVOR = new StreamId("APP", "usr3");

    private final List<String> problems = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.14.5", "2.15.3"})
    void aFailoverContinuesFromEveryStep(String version) {
        Stream.of(
                        "recover",
                        "recover-recreated",
                        "recover-backup",
                        "recover-scattered",
                        "recover-copied",
                        "recover-scaled")
                .forEach(word -> planAgainAfterEachStep(PlannedScenario.of(word, version)));

        assertThat(String.join("\n", problems)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.3"})
    void aFailbackContinuesFromEveryStep(String version) {
        Stream.of("restore", "restore-same-names")
                .forEach(word -> planAgainAfterEachStep(PlannedScenario.of(word, version)));

        assertThat(String.join("\n", problems)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.3"})
    void aDrainAndItsEndContinueFromEveryStep(String version) {
        PlannedScenario declared = PlannedScenario.of("evacuate", version);
        var drain = new PlannedScenario("drain", declared.start(), LostSite.WHOLE, declared.plan());
        World drained = AfterRecovery.after(drain.start(), drain.plan());
        Scenario undrain = LostSite.change(drain.plan().scenario().relieved(), List.of());
        Plan plan = LostSite.planned(Planner.plan(input(drain, drained), undrain));

        planAgainAfterEachStep(drain);
        planAgainAfterEachStep(new PlannedScenario("undrain", drained, drain.topology(), plan));

        assertThat(String.join("\n", problems)).isEmpty();
    }

    @Test
    void aRepeatedFailoverStartsOnlyTheMissingStandIns() {
        PlannedScenario failover = PlannedScenario.of("recover", "2.12.15");
        World world = failover.start();
        for (Step step :
                failover.plan().steps().subList(0, LostSite.ids(failover.plan()).indexOf("start-us_2"))) {
            world = AfterRecovery.after(world, step.action());
        }

        Plan rest = LostSite.planned(AfterRecovery.result(world, new Scenario.Recover(US)));

        assertThat(LostSite.ids(rest)).contains("start-us_2", "start-us_3").doesNotContain("start-us_1");
        assertThat(rest.steps().get(0).after().stream().flatMap(condition -> condition.unreachableServers().stream()))
                .map(ServerName::text)
                .contains("us_2")
                .doesNotContain("us_1");
    }

    private void planAgainAfterEachStep(PlannedScenario first) {
        World world = first.start();
        Scenario scenario = first.plan().scenario();
        for (Step step : first.plan().steps()) {
            world = AfterRecovery.after(world, step.action());
            scenario = remainderOf(scenario, step);
            if (first.word().equals("restore-same-names") && step.id().text().equals("stop-us_3")) {
                continue; // Without any stand-in, no snapshot shows that the store of this server is outdated.
            }
            try {
                finish(first, scenario, AfterRecovery.withInitialProcessIds(world));
            } catch (UnsafePlanException e) {
                problems.add(first.word() + " after " + step.id() + ": " + LostSite.ids(e.plan()) + e.violations());
            } catch (AssertionError e) {
                problems.add(first.word() + " after " + step.id() + ": " + e.getMessage());
            }
        }
    }

    /** No snapshot shows that a server has loaded its configuration, so the caller leaves it out of the scenario. */
    private static Scenario remainderOf(Scenario scenario, Step done) {
        return scenario instanceof Scenario.Converge change && done.action() instanceof ConfigureServer configured
                ? LostSite.change(Lists.without(change.reload(), List.of(configured.server())), List.of())
                : scenario;
    }

    private static void finish(PlannedScenario first, Scenario scenario, World interrupted) {
        World end = interrupted;
        PlanResult rest = prove(first, scenario, interrupted);
        if (rest instanceof PlanResult.Planned planned) {
            end = AfterRecovery.after(World.of(AfterRecovery.observe(interrupted), first.topology()), planned.plan());
            for (Step step : planned.plan().steps()) {
                scenario = remainderOf(scenario, step);
            }
            rest = prove(first, scenario, end);
        }
        assertThat(rest instanceof PlanResult.Planned more ? LostSite.ids(more.plan()) : rest)
                .isInstanceOf(PlanResult.NothingToDo.class);
        assertThat(describe(end)).isEqualTo(describe(AfterRecovery.after(first.start(), first.plan())));
    }

    /** Leaves out what two runs may do differently: the leaders, and the choice among the servers of a placement. */
    private static String describe(World world) {
        return world.meta().peers() + " "
                + world.streams().values().stream()
                        .filter(stream -> !stream.id().equals(WITHOUT_SURVIVOR))
                        .map(stream -> stream.id() + " " + stream.tags() + " "
                                + stream.peers().size() + "/" + stream.replicas())
                        .toList();
    }

    private static PlanResult prove(PlannedScenario first, Scenario scenario, World world) {
        var backups = new TreeMap<StreamId, Backup>();
        first.plan()
                .losses()
                .forEach(loss -> Stream.ofNullable(loss.backup()).forEach(backup -> backups.put(loss.id(), backup)));
        PlanInput input = input(first, world).withBackups(backups, List.of());
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    private static PlanInput input(PlannedScenario first, World world) {
        ClusterSnapshot seen = AfterRecovery.withDeclaredSettings(first.topology(), AfterRecovery.observeLater(world));
        List<StreamState> streams = seen.streams().stream()
                .map(stream -> withOriginalReplicas(stream, first.start()))
                .toList();
        return new PlanInput(
                first.topology(), LostSite.SOURCE, seen.with(seen.servers(), seen.meta(), streams), "sha256:s", null);
    }

    /** Adds the metadata in which `apply` records the replicas of a stream that it scales down. */
    private static StreamState withOriginalReplicas(StreamState stream, World start) {
        StreamGroup original = start.streams().get(StreamId.of(stream));
        StreamConfig config = stream.config();
        if (original == null || original.replicas() <= config.replicas()) {
            return stream;
        }
        String json = String.format(Locale.ROOT, """
            {"num_replicas":%1$d,"metadata":{"stretchc.given_replicas":"%1$d","stretchc.former_replicas":"%2$d"}}""", config.replicas(), original.replicas());
        return new StreamState(
                stream.account(),
                stream.name(),
                new StreamConfig(
                        config.replicas(),
                        null,
                        config.placementTags(),
                        config.subjects(),
                        config.storage(),
                        config.retention(),
                        json),
                stream.members(),
                stream.consumers(),
                stream.live());
    }
}
