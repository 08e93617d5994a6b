package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void filesWithoutFingerprintsAreCurrentAndGetThemWithTheirTemporaryTags() throws IOException, OutputException {
        Path accounts = work.resolve("STRETCH/accounts.conf");
        Path server = work.resolve("STRETCH/servers/us_1.conf");
        editFile("STRETCH/servers/us_1.conf", "server_tags: \\[.*]", "server_tags: [\"!jetstream\"]");
        List<String> complete = List.of(Files.readString(accounts), Files.readString(server));
        editFile("STRETCH/accounts.conf", "Server_TAGS: .*\\n", "");
        editFile("STRETCH/servers/us_1.conf", "Server_Tags: .*\\n", "");
        assertThat(outdated()).isEmpty();

        files().addFingerprints();

        assertThat(List.of(Files.readString(accounts), Files.readString(server)))
                .isEqualTo(complete);
    }

    @Test
    void compileAddsFingerprintsOnlyToFilesThatChangeAnyway() throws IOException, OutputException {
        Path accounts = work.resolve("STRETCH/accounts.conf");
        Path server = work.resolve("STRETCH/servers/us_1.conf");
        var compiled = new TreeMap<>(
                Map.of("accounts.conf", Files.readString(accounts), "servers/us_1.conf", Files.readString(server)));
        editFile("STRETCH/servers/us_1.conf", "Server_Tags: .*\\n", "");
        editFile("STRETCH/accounts.conf", "Server_TAGS: .*\\n", "");
        editFile("STRETCH/accounts.conf", "user: \"acc1\"", "user: \"former\"");

        OutputDirectory directory = files().directory();
        directory.apply(directory.findChanges(compiled));

        assertThat(accounts).content().contains("_stretchc.accounts");
        assertThat(server).content().doesNotContain("_stretchc.");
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
        ClusterModel cluster =
                Topologies.resolve(Topologies.STRETCH.replace("us_1", "us-0")).backbone();
        ManualStepRenderer renderer = renderer(cluster);
        ServerModel server = cluster.servers().get(0);
        var configure = new ConfigureServer(server.name(), server.tags(), /* restart= */ false);
        var withTemporaryTags = new ConfigureServer(server.name(), List.of("temporary"), /* restart= */ false);
        assertThat(renderer.describeConfigure(configure).orElseThrow())
                .contains(work + "/STRETCH/servers/us-0.conf")
                .doesNotContain("helm");

        Files.createFile(Files.createDirectory(work.resolve("STRETCH/helm")).resolve("us.yaml"));

        assertThat(renderer.describeConfigure(withTemporaryTags).orElseThrow())
                .contains("temporary")
                .doesNotContain("helm");
        assertThat(renderer.describeConfigure(configure).orElseThrow())
                .contains("helm upgrade", work.resolve("STRETCH/helm").toString());
    }

    @ParameterizedTest
    @CsvSource({
        "recover, 2.10.27",
        "recover, 2.12.15",
        "restore, 2.12.15",
        "restore-same-names, 2.12.15",
        "replace, 2.10.27",
        "fallback, 2.9.10",
        "converge, 2.10.27"
    })
    void aManualStepNamesTheFileOfThePlanInTheRealOutputDirectory(String word, String version) {
        PlannedScenario scenario = PlannedScenario.of(word, version);
        ManualStepRenderer renderer = renderer(scenario.topology().backbone());
        Pattern compiledFile = Pattern.compile("OUT(/\\S+\\.conf)");

        assertThat(scenario.plan().steps())
                .filteredOn(step -> step.byHand().instructions().contains("OUT/"))
                .isNotEmpty()
                .allSatisfy(step -> {
                    Matcher planned = compiledFile.matcher(step.byHand().instructions());
                    assertThat(planned.find()).isTrue();
                    assertThat(describe(renderer, step.action()))
                            .contains(work + planned.group(1))
                            .doesNotContainPattern("\\bOUT\\b");
                });
    }

    @Test
    void theDeploymentOfAConfigurationLacksItsReloadRequest() {
        ClusterModel cluster = Topologies.resolve(Topologies.STRETCH).backbone();
        ServerModel server = cluster.servers().get(0);
        var reload = new ConfigureServer(server.name(), server.tags(), /* restart= */ false);

        String deployment = renderer(cluster).describeDeployment(reload).orElseThrow();

        assertThat(deployment).contains("nats-server -t -c").doesNotContain("nats request");
        assertThat(renderer(cluster).describeConfigure(reload).orElseThrow())
                .startsWith(deployment)
                .contains("nats request --raw '$SYS.REQ.SERVER.SERVER_ID.RELOAD' '' --context=")
                .doesNotContain("nats server info");
    }

    private static String describe(ManualStepRenderer renderer, Action action) {
        if (action instanceof StartServer start) {
            return renderer.describeStart(start).orElseThrow();
        }
        if (action instanceof RetagServer retag) {
            return renderer.describeRetag(retag).orElseThrow();
        }
        return renderer.describeConfigure((ConfigureServer) action).orElseThrow();
    }

    private ManualStepRenderer renderer(ClusterModel cluster) {
        return new ManualStepRenderer(
                console(), options(), cluster, ServerVersion.parse("2.12.15").orElseThrow());
    }

    private Optional<Path> outdated() {
        return files().findOutdated();
    }

    private CompiledFiles files() {
        return CompiledFiles.read(console(), work.toString(), topology.toString(), Set.of(new ServerName("us_1")));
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
                /* exact= */ false,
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
}
