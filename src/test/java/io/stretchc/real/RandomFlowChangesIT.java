package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.MessageEffect.Outcome;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random changes of sources, mirrors and consumers skip, strand and repeat only messages that their plans announce. */
@Tag("long")
@Tag("settings")
final class RandomFlowChangesIT {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int FLOWS_OF_EACH_KIND = 10;
    private static final int ROUNDS = 6;

    private final Random random = new Random(SEED);
    private final SoftAssertions softly = new SoftAssertions();

    @Test
    void plansAnnounceWhatHappens(@TempDir Path directory) throws Exception {
        changeAtRandom("2.12.15", directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void theyDoSoOnOtherVersions(String version, @TempDir Path directory) throws Exception {
        changeAtRandom(version, directory);
    }

    private void changeAtRandom(String version, Path directory) throws Exception {
        var results = new ArrayList<RandomFlow.Result>();
        try (var cluster = StreamCluster.start(version, directory)) {
            var client = new FlowClient(cluster);
            ServerVersion running = ServerVersion.parse(version).orElseThrow();
            var copies = new ArrayList<RandomCopy>();
            var flows = new ArrayList<RandomFlow>();
            for (int number = 0; number < FLOWS_OF_EACH_KIND; number++) {
                copies.add(new RandomCopy("COPY" + number, client, random, running));
                flows.add(new RandomConsumer("JOBS" + number, client, random, running));
            }
            flows.addAll(copies);
            assertThat(apply(cluster, flows)).isEmpty();
            for (int round = 0; round < ROUNDS; round++) {
                results.addAll(changeEach(cluster, flows));
            }
            changeAMirror(cluster, copies.get(0));
        }
        softly.assertAll();
        assertThat(results)
                .as("the changes were not harmless")
                .anyMatch(result -> result.origin() != null && result.missed() > 0)
                .anyMatch(result -> result.origin() == null && result.missed() > 0)
                .anyMatch(result -> result.repeated() > 0);
    }

    private List<RandomFlow.Result> changeEach(StreamCluster cluster, List<RandomFlow> flows) throws Exception {
        var before = new HashMap<RandomFlow, String>();
        for (RandomFlow flow : flows) {
            before.put(flow, flow.toYaml());
            flow.useAndChange();
        }
        List<MessageEffect> announced = apply(cluster, flows);
        var results = new ArrayList<RandomFlow.Result>();
        for (RandomFlow flow : flows) {
            for (RandomFlow.Result result : flow.observe()) {
                check(result, announced, "from " + before.get(flow) + "\nto " + flow.toYaml());
                results.add(result);
            }
        }
        return results;
    }

    /** Other than by its promotion, a mirror cannot change, so no such plan may be created. */
    private static void changeAMirror(StreamCluster cluster, RandomCopy copy) throws Exception {
        String mirror = copy.toYamlOfMirror();
        assertSucceeds(cluster.apply(cluster.plan(cluster.writeTopology(copy.toYaml() + ", " + mirror))));
        for (int round = 0; round < ROUNDS; round++) {
            String other = copy.toYamlOfMirror();
            if (!other.equals(mirror)) {
                assertRefused(
                        cluster.stretchc("plan", "converge", cluster.writeTopology(copy.toYaml() + ", " + other)),
                        "cannot be updated in place");
            }
        }
    }

    private static List<MessageEffect> apply(StreamCluster cluster, List<RandomFlow> flows) throws IOException {
        String topology =
                cluster.writeTopology(flows.stream().map(RandomFlow::toYaml).collect(Collectors.joining(",\n  ")));
        Plan plan = planAndApply(cluster, topology);
        if (plan.scenario() instanceof Scenario.Refill) {
            assertRepairsOnlyUnevenCleanup(cluster, plan);
            plan = planAndApply(cluster, topology);
        }
        assertThat(plan.scenario()).as("the plan of the change").isInstanceOf(Scenario.Converge.class);
        return plan.messageEffects();
    }

    private static Plan planAndApply(StreamCluster cluster, String topology) throws IOException {
        String file = cluster.newFile();
        assertSucceeds(cluster.stretchc("plan", topology, "-o", file));
        Plan plan = FlowClient.readPlan(file);
        CommandRun applied = cluster.apply(file);
        assertThat(applied.code()).as("%s", applied).isEqualTo(plan.scenario() instanceof Scenario.Refill ? 3 : 0);
        return plan;
    }

    /**
     * On 2.10, each replica of a work queue deletes stranded messages at its own time, first 5 to 9 s after it starts.
     * While the replicas differ, {@code plan} puts their repair before the change.
     */
    private static void assertRepairsOnlyUnevenCleanup(StreamCluster cluster, Plan repair) {
        assertThat(repair.version()).as("%s", repair.losses()).isLessThan(new ServerVersion(2, 11, 0));
        assertThat(repair.steps())
                .map(step -> step.action().stream())
                .filteredOn(Objects::nonNull)
                .isNotEmpty()
                .map(stream -> cluster.request(
                        "STREAM.INFO." + Objects.requireNonNull(stream).name(), ""))
                .allMatch(info -> info.at("/config/retention").asText().equals("workqueue"));
    }

    private void check(RandomFlow.Result result, List<MessageEffect> announced, String change) {
        List<MessageEffect> effects = announced.stream()
                .filter(effect -> effect.stream().name().equals(result.stream())
                        && Objects.equals(effect.origin(), result.origin()))
                .toList();
        String context = "-Dseed=%s%n%s%n%s%n%s".formatted(SEED, change, result, effects);
        Predicate<MessageEffect> repeats = effect -> effect.outcome() == Outcome.REPEATED;
        softly.assertThat(result.missed())
                .as("missed, %s", context)
                .isLessThanOrEqualTo(total(effects, repeats.negate()));
        softly.assertThat(result.repeated()).as("repeated, %s", context).isLessThanOrEqualTo(total(effects, repeats));
        softly.assertThat(total(
                        effects, repeats.negate().and(effect -> !effect.count().upperBound())))
                .as("announced as certain, %s", context)
                .isLessThanOrEqualTo(result.missed() + result.missedBefore());
    }

    private static long total(List<MessageEffect> effects, Predicate<MessageEffect> condition) {
        return effects.stream()
                .filter(condition)
                .mapToLong(effect -> Objects.requireNonNull(effect.count().messages()))
                .sum();
    }
}
