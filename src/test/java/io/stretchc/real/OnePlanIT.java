package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.load.CheckedStream;
import io.stretchc.platform.json.JsonText;
import io.stretchc.real.EditedStream.Form;
import io.stretchc.real.OnePlanDraw.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One plan and one apply reach the topology, whatever was edited and whatever has happened to the cluster, while applications
 * use it. {@code -Done-plan.seeds=N,M} selects other seeds, and {@code -Done-plan.version=V} their version.
 */
final class OnePlanIT {
    static final String OLDER = "2.12.15";
    static final String NEWER = "2.15.4";
    private static final System.Logger LOG = System.getLogger(OnePlanIT.class.getName());
    private static final int FIRST_PORT = 31_600 + 40 * Integer.getInteger("fork.number", 0);
    private static final int GATE_SEED = 1;
    private static final int SMALL_MESSAGE = 10;

    /** The history then fills several blocks. */
    private static final int LARGE_MESSAGE = 750_000;

    @TempDir
    Path home;

    @Test
    @Tag("slow")
    void onePlanReachesTheTopology() throws Exception {
        run(OnePlanDraw.of(GATE_SEED));
    }

    @ParameterizedTest
    @MethodSource("otherDraws")
    @Tag("long")
    void onePlanReachesTheTopologyWithOtherSeeds(OnePlanDraw draw) throws Exception {
        run(draw);
    }

    static Stream<OnePlanDraw> otherDraws() {
        String seeds = System.getProperty("one-plan.seeds");
        return (seeds == null
                        ? IntStream.rangeClosed(1, 2 * OnePlanDraw.SEEDS_PER_ROUND)
                                .filter(seed -> seed != GATE_SEED)
                        : Stream.of(seeds.split(",", -1)).mapToInt(Integer::parseInt))
                .mapToObj(OnePlanDraw::of);
    }

    @Test
    @Tag("long")
    void stagesResumeWithoutTheJournalAlthoughApplyIsKilledAgainAndAgain() throws Exception {
        run(
                NEWER,
                new OnePlanDraw(
                        0,
                        EnumSet.of(TopologyEdit.UPGRADE, TopologyEdit.ACCOUNT_WITH_IMPORTS, TopologyEdit.RENAME),
                        State.DAMAGED),
                OnePlanIT::killAtEveryOtherChange);
    }

    @Test
    @Tag("long")
    void arbitersLeaveBeforeTheStagesOfAnEdit() throws Exception {
        run(
                NEWER,
                new OnePlanDraw(
                        0,
                        EnumSet.of(TopologyEdit.ROUTE_CREDENTIALS, TopologyEdit.STORAGE),
                        State.DRAINED_WITH_ARBITERS),
                apply -> {});
    }

    @Test
    @Tag("long")
    void standInsTakePartInTheStagesOfAnEdit() throws Exception {
        run(
                OLDER,
                new OnePlanDraw(
                        0,
                        EnumSet.of(
                                TopologyEdit.ROUTE_CREDENTIALS,
                                TopologyEdit.ADDRESSES,
                                TopologyEdit.ENCRYPTION_KEY,
                                TopologyEdit.STORAGE),
                        State.FAILED_OVER_WITHOUT_QUORUM),
                apply -> {});
    }

    @Test
    @Tag("long")
    void serversAreUpgradedUnderTheNamesOfTheirFailback() throws Exception {
        run(
                NEWER,
                new OnePlanDraw(
                        0, EnumSet.of(TopologyEdit.UPGRADE, TopologyEdit.RENAME), State.FAILED_OVER_FOR_NEW_NAMES),
                apply -> {});
    }

    /** What happens between {@code plan} and the last {@code apply}. */
    interface Interruptions {
        void cause(KilledApply apply) throws IOException, InterruptedException;
    }

    private static void killAtEveryOtherChange(KilledApply apply) throws IOException, InterruptedException {
        while (apply.tryToKillAfter(2)) {
            apply.loseJournals();
        }
    }

    private void run(OnePlanDraw draw) throws Exception {
        String version = draw.seed() <= OnePlanDraw.SEEDS_PER_ROUND ? NEWER : OLDER;
        run(System.getProperty("one-plan.version", version), draw, apply -> {
            if (draw.killsApply()) {
                int changes = 1 + new SplittableRandom(draw.seed()).nextInt(apply.countChanges());
                assertThat(apply.tryToKillAfter(changes))
                        .as("killed at change %s", changes)
                        .isTrue();
            }
            if (draw.losesJournal()) {
                apply.loseJournals();
            }
        });
    }

    void run(String version, OnePlanDraw draw, Interruptions interruptions) throws Exception {
        var topology = new EditedTopology(version, FIRST_PORT, draw.state().servers);
        if (draw.state() == State.FAILED_OVER_FOR_NEW_NAMES) {
            topology.declareReplacements();
        } else if (draw.state() == State.DRAINED_WITH_ARBITERS) {
            topology.declareArbiter();
        }
        Set<TopologyEdit> edits = draw.edits();
        edits.forEach(edit -> edit.declare(topology));
        topology.change(Form.named("LEDGER"), Form.named("LEDGER"));
        LOG.log(System.Logger.Level.INFO, "On " + version + " in " + home + ", " + draw);
        try (var cluster = new OnePlanCluster(topology, home);
                var applications = new OnePlanApplications(cluster, draw.seed())) {
            for (TopologyEdit edit : edits) {
                edit.prepare(cluster, applications);
            }
            prepare(cluster, draw.state(), topology.streams, applications);
            cluster.edit();
            plan(cluster, topology, draw.state());
            interruptions.cause(new KilledApply(cluster));

            cluster.servers.apply();

            assertSettled(cluster, topology);
            for (TopologyEdit edit : edits) {
                edit.assertMade(cluster);
            }
            applications.assertTheyReadWhatTheyShould();
            cluster.servers.assertIntact();
        }
    }

    /** The damage hits an edited stream, if one of those keeps its messages in files. */
    private static void prepare(
            OnePlanCluster cluster, State state, List<EditedStream> streams, OnePlanApplications applications)
            throws IOException, InterruptedException {
        EditedStream victim = streams.stream()
                .filter(stream -> stream.before().storage().equals("file")
                        && stream.before().keepsMessages())
                .findFirst()
                .orElseThrow();
        for (EditedStream stream : streams) {
            applications.add(stream.start(
                    cluster, state == State.DAMAGED && stream.equals(victim) ? LARGE_MESSAGE : SMALL_MESSAGE));
        }
        applications.awaitTraffic();
        switch (state) {
            case HEALTHY -> {}
            case DAMAGED -> cluster.damage(victim.before().name());
            case DRAINED, DRAINED_WITH_ARBITERS -> cluster.drain();
            case FAILED_OVER, FAILED_OVER_FOR_NEW_NAMES, FAILED_OVER_WITHOUT_QUORUM -> cluster.failOver();
        }
        applications.awaitTraffic();
    }

    private static void plan(OnePlanCluster cluster, EditedTopology topology, State state) throws IOException {
        var options = new ArrayList<>(topology.planOptions);
        options.addAll(List.of("--from", cluster.pathOf(EditedCluster.PREVIOUS), "-o", cluster.pathOf(Operator.PLAN)));
        CommandRun plan = cluster.query("plan", options);
        assertSucceeds(plan);
        if (state == State.DAMAGED) {
            assertThat(PlanFiles.readStages(cluster.servers.file(Operator.PLAN)))
                    .map(stage -> stage.scenario().word())
                    .contains("refill");
        }
    }

    private static void assertSettled(OnePlanCluster cluster, EditedTopology topology) throws IOException {
        assertSucceeds(cluster.query("verify", List.of()));
        assertSucceeds(cluster.query("plan", List.of("--detailed-exitcode")));
        cluster.assertServersReport("/version", topology.versionAfter());
        assertThat(cluster.askServers())
                .map(report -> report.at("/cluster/cluster_port").asInt())
                .containsExactlyInAnyOrderElementsOf(topology.routePortsAfter());
        assertThat(JsonText.texts(
                        cluster.clientOf("APP").succeed("STREAM.NAMES", "").path("streams")))
                .as("no origin and no temporary stream is left")
                .allMatch(name -> EditedCluster.STREAMS.contains(name)
                        || CheckedStream.isChecked(name)
                        || topology.textAfter().contains(name.replaceFirst("^KV_", "") + ", account: APP"));
        cluster.servers.assertFilesHaveNoSecrets();
    }
}
