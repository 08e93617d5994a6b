package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.DebugLogging;
import io.stretchc.cli.drill.DrillCommand;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CommandDriver;
import io.stretchc.driver.ManualDriver;
import io.stretchc.driver.ManualInstructions;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.steps.StopServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --verbose} in child JVMs, since the log level is fixed for the life of a process. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class VerboseIT {
    private static final String SECRET = "hunter2";
    private static final String TOPOLOGY = "topologies/stretch.yaml";

    @TempDir
    private Path home;

    /** Closes every connection at once, so that a command finds its credentials and then fails to connect. */
    private ServerSocket server;

    @BeforeEach
    void startServer() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Threads.start("closing-server", this::closeConnections);
    }

    private void closeConnections() {
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException e) {
            // the test has closed the server
        }
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--verbose graph", "graph --verbose"})
    void verboseLogsToStandardErrorAndLeavesTheResultUnchanged(String command) throws Exception {
        Invocation run = stretchc(command + " " + TOPOLOGY);

        assertThat(run.exit()).isZero();
        assertThat(run.err()).contains("DEBUG TopologyLoader", TOPOLOGY);
        assertThat(run.out()).isEqualTo(Invocation.of("graph", TOPOLOGY).out());
    }

    @Test
    void verboseIsAcceptedBetweenACommandAndItsSubcommand() throws Exception {
        assertThat(stretchc("lab --verbose status").exit()).isZero();
    }

    @Test
    void nothingIsLoggedWithoutVerbose() throws Exception {
        Invocation run = stretchc("graph " + TOPOLOGY);

        assertThat(run.exit()).isZero();
        assertThat(run.err()).doesNotContain("DEBUG");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-s nats://ops:SECRET@ADDRESS",
                "-s SECRET@ADDRESS",
                "-s ADDRESS --user ops --password SECRET",
                "-s ADDRESS --user SECRET"
            })
    void theLogNamesTheServerButNoPasswordOrToken(String options) throws Exception {
        String address = "127.0.0.1:" + server.getLocalPort();

        Invocation run = stretchc(
                "observe --verbose " + options.replace("SECRET", SECRET).replace("ADDRESS", address));

        assertThat(run.exit()).isEqualTo(ExitCode.UNREACHABLE.number());
        assertThat(run.err().lines()).anyMatch(line -> line.contains("DEBUG Connection") && line.contains(address));
        assertThat(run.err()).doesNotContain(SECRET);
    }

    @Test
    void aLifecycleCommandIsLoggedWithItsExitCodeButWithoutArgumentsOrOutput() throws Exception {
        Invocation run = java(List.of(StopWithSecret.class.getName()));

        assertThat(run.err())
                .containsPattern("lifecycle\\.stop.*us_1")
                .containsPattern("/bin/sh\\D*EXITED\\D*3\\D+\\d+ ms")
                .doesNotContain(SECRET);
    }

    /** A logger that is created before the option is known would stay off; see {@link DebugLogging}. */
    @Test
    void noLoggerIsCreatedWhileTheCommandLineIsParsed() throws Exception {
        Invocation run =
                java(List.of("-verbose:class", Main.class.getName(), "drill", "--scenario", "recover", "--help"));

        assertThat(run.out().lines()).anyMatch(line -> line.contains(DrillCommand.class.getName()));
        assertThat(run.out().lines().filter(line -> line.contains("org.slf4j.LoggerFactory")))
                .isEmpty();
    }

    /** Runs a {@code stop} command that has a secret in its arguments and in its output. */
    static final class StopWithSecret {
        private StopWithSecret() {}

        public static void main(String[] args) {
            DebugLogging.enable();
            ResolvedTopology topology =
                    Topologies.resolve(Topologies.STRETCH + "lifecycle: { kind: command, stop: [/bin/sh, -c, \"echo "
                            + SECRET + "; exit 3\", \"{server}\"] }\n");
            var manualDriver =
                    new ManualDriver(LostSite.recover("2.10.27"), ManualInstructions.AS_PLANNED, prompt -> false);
            var driver = new CommandDriver(
                    topology.source().lifecycle(),
                    topology.backbone(),
                    Map.of(),
                    Set.of(),
                    new ServerVersion(2, 10, 27),
                    Path.of("out"),
                    "run",
                    "/bin",
                    manualDriver,
                    (action, server) -> false);
            driver.stop(new StopServer(new ServerName("us_1"), Role.SERVER));
        }
    }

    private Invocation stretchc(String commandLine) throws Exception {
        return java(List.of((Main.class.getName() + " " + commandLine).split(" ", -1)));
    }

    private Invocation java(List<String> arguments) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command =
                new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        command.addAll(arguments);
        Path out = home.resolve("out");
        Path err = home.resolve("err");
        var builder = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().clear();
        builder.environment().put("HOME", home.toString());
        int exitCode = builder.start().waitFor();
        return new Invocation(exitCode, Files.readString(out), Files.readString(err));
    }
}
