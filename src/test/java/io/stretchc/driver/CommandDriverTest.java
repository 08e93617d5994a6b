package io.stretchc.driver;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code lifecycle} commands as real processes that record their arguments. */
@DisabledOnOs(OS.WINDOWS)
class CommandDriverTest {
    private static final boolean REACHABLE = true;
    private static final ServerName SERVER = new ServerName("us_1");
    private static final List<String> NONE = List.of();
    private static final StartServer START =
            new StartServer(SERVER, Role.SERVER, new SiteName("us"), /* blank= */ false);
    private static final StartServer START_EMPTY =
            new StartServer(SERVER, Role.SERVER, new SiteName("us"), /* blank= */ true);
    private static final StopServer STOP = new StopServer(SERVER, Role.SERVER);
    private static final UpgradeServer UPGRADE = new UpgradeServer(
            SERVER,
            Role.SERVER,
            new ServerVersion(2, 10, 27),
            new ServerVersion(2, 12, 15),
            /* usesFeatureFlag= */ false);
    private static final RestartServer RESTART = new RestartServer(SERVER, Role.SERVER);

    @TempDir
    private Path home = Path.of("");

    private ClusterModel cluster = Topologies.resolve(Topologies.STRETCH).backbone();

    private Map<ServerName, String> former = Map.of();

    private boolean storeConfirmedEmpty = true;

    private static final String RUN = "2026-12-18T03.45.10Z-3f2a9c1d07be";

    @BeforeEach
    void cluster() {
        cluster = Topologies.resolve(Topologies.STRETCH.replace("./data/{server}", home + "/a store/{server}"))
                .backbone();
    }

    @Test
    void revertSucceedsOnlyWithARevertCommand() throws IOException {
        CommandDriver driver =
                driver(commands(NONE, NONE, NONE, NONE, NONE, NONE, recordingCommand("revert", "{host}", "{server}")));

        assertThat(driver.revert(SERVER)).isTrue();
        assertThat(driver(startAndStop(NONE, NONE)).revert(SERVER)).isFalse();
    }

    @Test
    void placeholdersAreSubstitutedWithoutSplittingArguments() throws IOException {
        CommandDriver driver = driver(startAndStop(
                recordingStart("{server}", "at={site}", "{host}", "{store}", "{config}", "{server}{server}"), NONE));

        Outcome outcome = driver.start(START);

        assertThat(outcome).isInstanceOf(Outcome.Acted.class);
        assertThat(recordedArguments("start"))
                .containsExactly(
                        "us_1",
                        "at=us",
                        "127.0.0.1",
                        home + "/a store/us_1",
                        home.resolve("out/STRETCH/servers/us_1.conf").toString(),
                        "us_1us_1");
    }

    @Test
    void theSiteOfAServerIsTheDeclaredOneEvenIfItFailedAlone() throws IOException {
        cluster = FailureScope.regroup(Topologies.resolve(Topologies.STRETCH), new SiteName("us_1"))
                .backbone();

        assertThat(driver(startAndStop(recordingStart("{site}"), NONE)).start(START))
                .isInstanceOf(Outcome.Acted.class);

        assertThat(recordedArguments("start")).containsExactly("us");
        assertThat(cluster.server(SERVER).orElseThrow().expandPlaceholders("{site}.crt"))
                .isEqualTo("us.crt");
    }

    /** No shell parses the arguments, and a substituted value is not expanded again. */
    @Test
    void shellSyntaxInAnArgumentIsNotExecuted() throws IOException {
        cluster = Topologies.resolve(Topologies.STRETCH.replace("./data/{server}", home + "/{{server}; touch pwned"))
                .backbone();
        CommandDriver driver = driver(startAndStop(recordingStart("$(touch pwned)", "; touch pwned", "{store}"), NONE));

        driver.start(START);

        assertThat(recordedArguments("start"))
                .startsWith("$(touch pwned)", "; touch pwned")
                .hasSize(3);
        assertThat(Path.of("pwned")).doesNotExist();
    }

    @Test
    void aStandInIsStartedWithItsOwnConfiguration() throws IOException {
        cluster = LostSite.RICH.backbone();
        CommandDriver driver = driver(startAndStop(recordingStart("{config}"), NONE));

        driver.start(new StartServer(SERVER, Role.STAND_IN, new SiteName("emea"), /* blank= */ true));

        assertThat(recordedArguments("start")).singleElement().asString().endsWith("/stand-ins/us_1.conf");
    }

    @Test
    void aRestartStopsFirst() throws IOException {
        Path order = home.resolve("order");
        CommandDriver driver = driver(startAndStop(
                List.of("/bin/sh", "-c", "echo start >> '" + order + "'"),
                List.of("/bin/sh", "-c", "echo stop >> '" + order + "'")));

        assertThat(driver.restart(RESTART, REACHABLE)).isInstanceOf(Outcome.Acted.class);

        assertThat(order).hasContent("stop\nstart\n");
    }

    @Test
    void aRestartDoesNotStartIfTheStopFails() throws IOException {
        CommandDriver driver = driver(startAndStop(recordingStart("{server}"), List.of("/bin/sh", "-c", "exit 3")));

        assertThat(driver.restart(RESTART, REACHABLE)).isInstanceOf(Outcome.Failed.class);

        assertThat(home.resolve("start.called")).doesNotExist();
    }

    @Test
    void aFailedCommandIsReportedWithItsExitCodeAndOutput() throws IOException {
        CommandDriver driver =
                driver(startAndStop(NONE, List.of("/bin/sh", "-c", "echo the disk is full >&2; exit $((70 + 7))")));

        assertThat(driver.stop(STOP))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("77", "the disk is full");
    }

    @Test
    void aFailureShowsTheEndOfTheOutputLineByLine() {
        String script = "seq 500; printf 'cloning ssh://git@host/repo\\r\\nFATAL: no space\\n' >&2; exit 3";

        assertThat(driver(startAndStop(NONE, List.of("/bin/sh", "-c", script))).stop(STOP))
                .asString()
                .contains("    500\n    cloning ssh://git@host/repo\n    FATAL: no space\n")
                .doesNotContain("    1\n");
    }

    @Test
    void aStoreIsSetAsideOnlyBeforeAStartThatNeedsItEmpty() throws IOException {
        storeConfirmedEmpty = false;
        List<String> start = List.of("test", "-e", home + "/aside.called");
        CommandDriver driver = driver(settingAside(recordingCommand("aside", "{store}", "{run}"), start));

        driver.start(START);
        assertThat(home.resolve("aside.called")).doesNotExist();

        assertThat(driver.start(START_EMPTY)).isInstanceOf(Outcome.Acted.class);
        assertThat(recordedArguments("aside")).containsExactly(home + "/a store/us_1", RUN);
    }

    @Test
    void aServerIsNotStartedIfItsStoreCannotBeSetAside() throws IOException {
        assertThat(driver(settingAside(List.of("false"), recordingStart("{server}")))
                        .start(START_EMPTY))
                .isInstanceOf(Outcome.Failed.class);

        assertThat(home.resolve("start.called")).doesNotExist();
    }

    @Test
    void withoutSetAsideAnEmptyStoreNeedsAConfirmation() throws IOException {
        storeConfirmedEmpty = false;

        assertThat(driver(startAndStop(recordingStart("{server}"), NONE)).start(START_EMPTY))
                .isInstanceOf(Outcome.Failed.class);

        assertThat(home.resolve("start.called")).doesNotExist();
    }

    /** The output is larger than a pipe's buffer, so the command would block if it were not read. */
    @Test
    void aCommandWithLargeOutputDoesNotBlock() throws IOException {
        CommandDriver driver = driver(startAndStop(
                NONE, List.of("/bin/sh", "-c", "i=0; while [ $i -lt 20000 ]; do echo line $i; i=$((i+1)); done")));

        assertThat(driver.stop(STOP)).isInstanceOf(Outcome.Acted.class);
    }

    @Test
    void aCommandThatIsMissingIsNamed() throws IOException {
        CommandDriver driver = driver(startAndStop(NONE, List.of(home + "/no-such-command")));

        assertThat(driver.stop(STOP))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains(home + "/no-such-command");
    }

    @Test
    void stoppingAnUndeclaredServerIsAManualStep() throws IOException {
        CommandDriver driver = driver(startAndStop(recordingStart("{server}"), recordingCommand("stop", "{server}")));
        var stop = new StopServer(new ServerName("us_9"), Role.SERVER);

        assertThat(driver.foreseen(stop))
                .get(as(type(Outcome.ByPerson.class)))
                .satisfies(p -> assertThat(p.what()).contains("us_9", "--from"));
        assertThat(driver.stop(stop)).isInstanceOf(Outcome.ByPerson.class);
        assertThat(home.resolve("stop.called")).doesNotExist();
    }

    /** The server is no longer compiled, so its file is recreated from the plan, and deleted when it stops. */
    @Test
    void aServerThatLeavesIsReloadedAndStoppedByItsFormerDeclaration() throws IOException {
        var us9 = new ServerName("us_9");
        String text = "server_name: \"us_9\"\nserver_tags: [\"ha:1\"]\n";
        former = Map.of(us9, text);
        cluster = cluster.withStandbys(
                List.of(ServerModel.undeclared(us9, Role.SERVER, new SiteName("us"), "10.1.1.9", "/data/us_9")));
        CommandDriver driver = driver(commands(
                NONE,
                recordingCommand("stop", "{host}", "{server}"),
                NONE,
                recordingCommand("reload", "{host}", "{config}"),
                NONE,
                NONE,
                NONE));
        Path file = home.resolve("out/STRETCH/servers/us_9.conf");

        assertThat(driver.retag(new RetagServer(us9, List.of("!jetstream")))).isInstanceOf(Outcome.Acted.class);
        assertThat(recordedArguments("reload")).containsExactly("10.1.1.9", file.toString());
        assertThat(file).hasContent(text.replace("ha:1", "!jetstream"));

        assertThat(driver.stop(new StopServer(us9, Role.SERVER))).isInstanceOf(Outcome.Acted.class);
        assertThat(recordedArguments("stop")).containsExactly("10.1.1.9", "us_9");
        assertThat(file).doesNotExist();
    }

    @Test
    void anUpgradeInstallsBeforeItStopsTheServer() throws IOException {
        Path order = home.resolve("order");
        CommandDriver driver = driver(commands(
                List.of("/bin/sh", "-c", "echo start >> '" + order + "'"),
                List.of("/bin/sh", "-c", "echo stop >> '" + order + "'"),
                NONE,
                NONE,
                NONE,
                List.of("/bin/sh", "-c", "echo \"install $0\" >> '" + order + "'", "{version}"),
                NONE));

        assertThat(driver.upgrade(UPGRADE, REACHABLE)).isInstanceOf(Outcome.Acted.class);

        assertThat(order).hasContent("install 2.12.15\nstop\nstart\n");
    }

    @Test
    void anUpgradeWithoutAnInstallCommandIsAManualStep() throws IOException {
        CommandDriver driver = driver(startAndStop(recordingStart("{server}"), recordingCommand("stop", "{server}")));

        assertThat(driver.foreseen(UPGRADE)).get().asString().contains("`lifecycle.install`");
        assertThat(driver.upgrade(UPGRADE, REACHABLE)).isInstanceOf(Outcome.ByPerson.class);
        assertThat(home.resolve("stop.called")).doesNotExist();
    }

    /** The stand-in shares its host with a server, which such a command would stop or overwrite instead. */
    @Test
    void aCommandThatNamesOnlyTheHostIsNotRunForAStandbyOnASharedHost() throws IOException {
        cluster = LostSite.RICH.backbone();
        CommandDriver driver =
                driver(startAndStop(recordingStart("{host}", "{config}"), recordingCommand("stop", "{host}")));

        assertThat(driver.stop(new StopServer(SERVER, Role.STAND_IN))).isInstanceOf(Outcome.ByPerson.class);
        assertThat(home.resolve("stop.called")).doesNotExist();
    }

    @Test
    void aMissingProgramOrConfigurationIsPredicted() throws IOException {
        assertThat(driver(startAndStop(List.of("no-such-command"), NONE)).foreseen(START))
                .get(as(type(Outcome.Failed.class)))
                .satisfies(f -> assertThat(f.why()).contains("no-such-command"));
        assertThat(driver(startAndStop(recordingStart("{config}"), NONE)).foreseen(START))
                .get(as(type(Outcome.Failed.class)))
                .satisfies(f -> assertThat(f.why()).contains("us_1.conf", "stretchc compile"));
        writeConfiguration();
        assertThat(driver(startAndStop(recordingStart("{config}"), NONE)).foreseen(START))
                .isEmpty();
    }

    @Test
    void anActionWithoutACommandIsAManualStep() throws IOException {
        CommandDriver none = driver(startAndStop(NONE, NONE));
        CommandDriver half = driver(startAndStop(recordingStart("{server}"), NONE));

        assertThat(none.start(START)).isInstanceOf(Outcome.ByPerson.class);
        assertThat(none.stop(STOP)).isInstanceOf(Outcome.ByPerson.class);
        assertThat(none.copy(SERVER)).isInstanceOf(Outcome.ByPerson.class);
        assertThat(none.copies()).isFalse();
        assertThat(none.foreseen(new CopyStores(List.of(SERVER)))).isEmpty();
        assertThat(none.retag(new RetagServer(SERVER, List.of("ha:2")))).isInstanceOf(Outcome.ByPerson.class);
        assertThat(half.restart(RESTART, REACHABLE)).isInstanceOf(Outcome.ByPerson.class);
        assertThat(home.resolve("start.called")).doesNotExist();
    }

    @Test
    void aCopyIsMadeByItsCommand() throws IOException {
        CommandDriver driver = driver(commands(
                NONE, NONE, recordingCommand("copy", "{store}", "/copies/{run}/{server}"), NONE, NONE, NONE, NONE));

        assertThat(driver.copies()).isTrue();
        assertThat(driver.foreseen(new CopyStores(List.of(SERVER)))).isEmpty();
        assertThat(driver.copy(SERVER)).isInstanceOf(Outcome.Acted.class);
        assertThat(recordedArguments("copy")).containsExactly(home + "/a store/us_1", "/copies/" + RUN + "/us_1");
    }

    @Test
    void newTagsAreInTheFileBeforeTheCommandReloadsIt() throws IOException {
        Path file = writeConfiguration();
        CommandDriver driver = driver(commands(
                NONE,
                NONE,
                NONE,
                List.of("/bin/sh", "-c", "grep server_tags \"$0\" > '" + home + "/seen'", "{config}"),
                NONE,
                NONE,
                NONE));

        assertThat(driver.retag(new RetagServer(SERVER, List.of("ha:2")))).isInstanceOf(Outcome.Acted.class);

        assertThat(home.resolve("seen")).hasContent("server_tags: [\"ha:2\"]\n");
        assertThat(Files.readString(file)).contains("port: 4220");
    }

    @Test
    void aFileThatCannotBeChangedIsNotReloaded() throws IOException {
        CommandDriver driver =
                driver(commands(NONE, NONE, NONE, recordingCommand("reload", "{config}"), NONE, NONE, NONE));

        assertThat(driver.retag(new RetagServer(SERVER, List.of("ha:2")))).isInstanceOf(Outcome.Failed.class);

        assertThat(home.resolve("reload.called")).doesNotExist();
    }

    private Path writeConfiguration() throws IOException {
        Path file = home.resolve("out/STRETCH/servers/us_1.conf");
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "server_name: \"us_1\"\nserver_tags: [\"ha:1\"]\nport: 4220\n");
    }

    private List<String> recordingStart(String... words) throws IOException {
        return recordingCommand("start", words);
    }

    /** Returns a command that writes its arguments to a file, one per line. */
    private List<String> recordingCommand(String name, String... words) throws IOException {
        Path script = home.resolve(name);
        Files.writeString(script, "#!/bin/sh\nprintf '%s\\n' \"$@\" > \"$0.called\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return Stream.concat(Stream.of(script.toString()), List.of(words).stream())
                .toList();
    }

    private List<String> recordedArguments(String name) throws IOException {
        return Files.readAllLines(home.resolve(name + ".called"));
    }

    private static Lifecycle startAndStop(List<String> start, List<String> stop) {
        return commands(start, stop, NONE, NONE, NONE, NONE, NONE);
    }

    private static Lifecycle commands(
            List<String> start,
            List<String> stop,
            List<String> copy,
            List<String> reload,
            List<String> deploy,
            List<String> install,
            List<String> revert) {
        return new Lifecycle(Lifecycle.Kind.COMMAND, start, stop, copy, reload, deploy, install, revert, NONE);
    }

    private static Lifecycle settingAside(List<String> setAside, List<String> start) {
        return new Lifecycle(Lifecycle.Kind.COMMAND, start, NONE, NONE, NONE, NONE, NONE, NONE, setAside);
    }

    private CommandDriver driver(Lifecycle lifecycle) {
        return new CommandDriver(
                lifecycle,
                cluster,
                former,
                Set.of(),
                new ServerVersion(2, 10, 27),
                home.resolve("out"),
                RUN,
                "/bin",
                new ManualDriver(LostSite.recover("2.10.27"), ManualInstructions.AS_PLANNED, question -> false),
                (action, server) -> storeConfirmedEmpty);
    }
}
