package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.simulate.BarePlans;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topology change that was not compiled would reach no server, although every step succeeds. */
class CompiledFilesTest {
    private final PrintWriter nowhere = new PrintWriter(new StringWriter());

    @TempDir
    Path work;

    private Path topology;

    @BeforeEach
    void compileTopology() throws IOException {
        topology = work.resolve("stretch.yaml");
        Files.copy(Path.of("topologies/stretch.yaml"), topology);
        var in = new ByteArrayInputStream(new byte[0]);
        String[] words = {"compile", topology.toString(), "--out", work.toString()};
        assertThat(Main.run(nowhere, nowhere, in, Map.of(), Terminal.NONE, words))
                .isZero();
    }

    @Test
    void aCompiledFileStaysCurrentAfterAPlanChangedItsTags() throws IOException {
        assertThat(outdated()).isEmpty();

        editFile("STRETCH/servers/us_1.conf", "server_tags: \\[.*]", "server_tags: [\"!jetstream\"]");
        assertThat(outdated()).isEmpty();
    }

    @Test
    void aFileWithTemporaryTagsAndTheCommentsOfAnotherVersionStaysCurrent() throws IOException {
        editFile("STRETCH/servers/us_1.conf", "server_tags: \\[.*]", "server_tags: [\"!jetstream\"]");
        editFile("STRETCH/servers/us_1.conf", "^#.*", "# Made by stretchc in other words.");

        assertThat(outdated()).isEmpty();
    }

    @Test
    void anUncompiledSettingMakesTheServerFileOutdated() throws IOException {
        editFile("stretch.yaml", "(?m)^defaults:", "defaults:\n  limits: { max_payload: 2MB }");
        assertThat(outdated()).hasValue(work.resolve("STRETCH/servers/us_1.conf"));
    }

    @Test
    void anUncompiledUserMakesTheAccountsFileOutdated() throws IOException {
        editFile("stretch.yaml", "user: [a-z0-9]+", "user: another");
        assertThat(outdated()).hasValue(work.resolve("STRETCH/accounts.conf"));
    }

    private void editFile(String file, String what, String to) throws IOException {
        String text = Files.readString(work.resolve(file));
        String changed = text.replaceFirst(what, to);
        assertThat(changed).isNotEqualTo(text);
        Files.writeString(work.resolve(file), changed);
    }

    /** Nobody copies a file into a pod. */
    @Test
    void aManualConfigurationStepSuggestsHelmIfHelmValuesWereCompiled() throws IOException {

        ClusterModel cluster = Topologies.resolve(Topologies.STRETCH).backbone();
        var renderer = new ManualStepRenderer(console(), options(), cluster);
        ServerModel server = cluster.servers().get(0);
        String text =
                "put OUT/STRETCH/servers/us_1.conf, where OUT is the output directory of `stretchc compile`, in the"
                        + " place of its configuration";
        Step configure = manualStep(new ConfigureServer(server.name(), server.tags(), /* restart= */ false), text);
        Step withTemporaryTags =
                manualStep(new ConfigureServer(server.name(), List.of("temporary"), /* restart= */ false), text);
        assertThat(renderer.render(configure)).startsWith("put " + work + "/STRETCH/servers/us_1.conf in the place");

        Files.createDirectory(work.resolve("STRETCH/helm"));

        assertThat(renderer.render(withTemporaryTags)).startsWith("put ");
        assertThat(renderer.render(configure))
                .contains("helm upgrade", work.resolve("STRETCH/helm").toString());
    }

    /** Fails if the planner words its explanation of {@code OUT} in a way that the renderer does not recognise. */
    @ParameterizedTest
    @ValueSource(strings = {"recover", "converge"})
    void theOutputDirectoryReplacesItsPlaceholderAndTheExplanationOfIt(String word) {
        PlannedScenario scenario = PlannedScenario.of(word, "2.10.27");
        var renderer =
                new ManualStepRenderer(console(), options(), scenario.topology().backbone());

        assertThat(scenario.plan().steps())
                .filteredOn(step -> step.byHand().instructions().contains("OUT/"))
                .isNotEmpty()
                .allSatisfy(step ->
                        assertThat(renderer.render(step)).contains(work + "/").doesNotContainPattern("\\bOUT\\b"));
    }

    /** Plans that earlier versions saved contain these words. */
    @Test
    void theInstructionsOfASavedPlanAreStillCompleted() {
        var renderer = new ManualStepRenderer(
                console(), options(), Topologies.resolve(Topologies.STRETCH).backbone());
        Step start = manualStep(
                new StartServer(new ServerName("emea_4"), Role.ARBITER, new SiteName("emea"), /* blank= */ true),
                "in emea, as emea_4: start `nats-server -c OUT/STRETCH/arbiters/emea_4.conf`, where OUT is the output"
                        + " directory of `stretchc compile` or `stretchc arbiter`; its store is ./data/emea_4");

        assertThat(renderer.render(start))
                .isEqualTo("in emea, as emea_4: start `nats-server -c " + work
                        + "/STRETCH/arbiters/emea_4.conf`; its store is ./data/emea_4");
    }

    private Optional<Path> outdated() {
        return CompiledFiles.findOutdated(
                console(), work.toString(), topology.toString(), Set.of(new ServerName("us_1")));
    }

    private ApplyOptions options() {
        return new ApplyOptions(
                "-",
                null,
                null,
                false,
                List.of(),
                null,
                false,
                false,
                false,
                null,
                null,
                null,
                false,
                false,
                null,
                null,
                work.toString(),
                1,
                1,
                false,
                Connection.NONE);
    }

    private Console console() {
        return new Console(
                nowhere,
                nowhere,
                new ByteArrayInputStream(new byte[0]),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
    }

    private static Step manualStep(Action action, String instructions) {
        Step step = BarePlans.steps(List.of(action)).get(0);
        return new Step(
                step.id(),
                action,
                step.before(),
                step.after(),
                step.within(),
                step.risk(),
                step.undo(),
                new ByHand(instructions),
                step.reason());
    }
}
