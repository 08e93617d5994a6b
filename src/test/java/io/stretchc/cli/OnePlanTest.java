package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.change.baseline.DrainPlanner;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.real.PlanFiles;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A plan for two sites of three servers leaves nothing out, whatever is edited and whatever has happened to the cluster. */
final class OnePlanTest {
    private static final String OLDER = "2.12.15";
    private static final String NEWER = "2.15.4";
    private static final int DRAWS = 12;
    private static final String TOPOLOGY = Topologies.STRETCH
            .replace(
                    "domain: hub",
                    "domain: hub\n  routes: { authorization: { user: old, password: { env: OLD_ROUTE } } }")
            .replace("defaults:\n", "defaults:\n  extra: { jetstream: { key: { env: OLD_KEY } } }\n");

    private enum State {
        HEALTHY,
        DRAINED,
        FAILED_OVER,
        FAILED_OVER_FOR_SAME_NAMES
    }

    private enum Edit {
        ROUTE_CREDENTIALS("user: old, password: { env: OLD_ROUTE }", "user: new, password: { env: NEW_ROUTE }"),
        ADDRESSES("cluster: 424", "cluster: 524"),
        ROUTE_TLS(
                "\nplacements:",
                "\ntls: { cluster: { cert_file: s.crt, key_file: s.key, ca_file: ca.crt } }\nplacements:"),
        KEY("OLD_KEY", "NEW_KEY"),
        STORE_DIR("./data/", "./other/"),
        USER("user: app,", "user: other,"),
        UPGRADE(OLDER, "2.14.11"),
        STORAGE("replicas: 3,", "replicas: 3, storage: memory,"),
        RENAME("name: foo,", "name: bar, renamed_from: foo,");

        private final String before;
        private final String after;

        Edit(String before, String after) {
            this.before = before;
            this.after = after;
        }
    }

    @TempDir
    private Path work = Path.of("");

    static Stream<Arguments> hardestCases() {
        return Stream.of(
                Arguments.of(OLDER, State.FAILED_OVER_FOR_SAME_NAMES, EnumSet.allOf(Edit.class)),
                Arguments.of(OLDER, State.FAILED_OVER, EnumSet.of(Edit.UPGRADE, Edit.STORAGE)),
                Arguments.of(NEWER, State.DRAINED, EnumSet.of(Edit.ROUTE_CREDENTIALS, Edit.STORAGE)));
    }

    @ParameterizedTest
    @MethodSource("hardestCases")
    void onePlanHasTheWholeEdit(String version, State state, Set<Edit> edits) throws IOException {
        String declared = TOPOLOGY.replace("2.10.27", version);
        String before = state == State.FAILED_OVER_FOR_SAME_NAMES ? declared.replace("replacements: 1", "") : declared;
        String after = before;
        for (Edit edit : edits) {
            after = after.replace(edit.before, edit.after);
        }

        String plan = Files.readString(SnapshotPlanning.plan(work, before, snapshotIn(state, before), after));

        assertThat(plan.lines().dropWhile(line -> !line.startsWith("left_out")).limit(12))
                .isEmpty();
        assertThat(PlanFiles.readStages(work.resolve("plan.yaml")).stream()
                        .flatMap(stage -> stage.steps().stream().map(Step::action))
                        .filter(Action::restartsEmpty)
                        .map(Action::server))
                .doesNotHaveDuplicates();
    }

    static Stream<Arguments> drawnCases() {
        var random = new Random(1);
        return Stream.of(OLDER, NEWER)
                .flatMap(version -> Stream.of(State.values())
                        .flatMap(state -> Stream.generate(
                                        () -> Arguments.of(version, state, drawEdits(version, random)))
                                .limit(DRAWS)));
    }

    private static Set<Edit> drawEdits(String version, Random random) {
        List<Edit> possible = Stream.of(Edit.values())
                .filter(edit -> edit != Edit.UPGRADE || version.equals(OLDER))
                .toList();
        return EnumSet.copyOf(random.ints(1 + random.nextInt(4), 0, possible.size())
                .mapToObj(possible::get)
                .toList());
    }

    @ParameterizedTest
    @MethodSource("drawnCases")
    @Tag("exhaustive")
    void onePlanHasEveryDrawnEdit(String version, State state, Set<Edit> edits) throws IOException {
        onePlanHasTheWholeEdit(version, state, edits);
    }

    private static ClusterSnapshot snapshotIn(State state, String topology) {
        ClusterFixture cluster = SnapshotPlanning.running(topology);
        if (state == State.HEALTHY) {
            return cluster.snapshot();
        }
        if (state != State.DRAINED) {
            cluster.killed("us_1", "us_2", "us_3").leaderless();
        }
        var input = new PlanInput(
                Topologies.resolve(topology), new Plan.Source("t.yaml", ""), cluster.snapshot(), "", null);
        var site = new SiteName("us");
        PlanResult result = state == State.DRAINED
                ? DrainPlanner.plan(input, input.topology().backbone(), List.of(site.text()))
                : Planner.plan(input.withFailureScope(site), new Scenario.Recover(site));
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        return Forecast.of(input)
                .after(((PlanResult.Planned) result).plan())
                .input()
                .snapshot();
    }
}
