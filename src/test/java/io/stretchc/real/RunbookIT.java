package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.StandInCondition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Recovers a cluster with the shell runbook of a plan and the real {@code nats} CLI. The test performs the manual
 * steps. Skipped without the CLI.
 */
@Tag("failover")
final class RunbookIT {
    private static final String STRETCH = "topologies/stretch.yaml";
    /** Finds the prompt in a runbook: the last line that it prints before it reads an answer. */
    private static final Pattern PROMPT = Pattern.compile("\\\\n +([^'\\\\]+)' \"\\$1\"\\s+read -r answer");

    private static final Pattern START_INSTRUCTION =
            Pattern.compile("nats-server -c OUT/STRETCH/([a-z-]+)s/(\\w+)\\.conf");

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anOperatorRecoversFromASiteLossWithTheRunbook(String version) throws Exception {
        startLab(version);
        runExpecting(0, "lab", "kill", "us");

        runRunbook(writeRunbook(), "");
        JsonNode meta = new ObjectMapper()
                .readTree(runExpecting(0, "status", STRETCH, "--format", "json").out())
                .path("meta");
        assertThat(meta.path("size").asInt()).as("%s", meta).isEqualTo(3);
        assertThat(meta.path("live").asInt()).isEqualTo(3);
        assertThat(new VerifyReport(runExpecting(3, "verify", STRETCH, "--format", "json")).holding())
                .contains("IV101", "IV103", "IV104", "IV105", "IV201", "IV202", "IV203", "IV209");
        try (var client = TestClient.connect(env("--account", "acc1").options())) {
            var foo = client.connection().jetStreamManagement().getStreamInfo("foo");
            assertThat(TestStreams.servers(foo)).containsExactly("emea_1", "emea_2", "emea_3");
            assertThat(foo.getStreamState().getMsgCount()).isEqualTo(5);
            client.connection().jetStream().publish("foo.6", new byte[1]);
        }
    }

    /** Stand-ins may start only when the meta group has no leader, and the survivors have persisted its log. */
    @Test
    @Tag("long")
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theRunbookRecoversWithStandIns() throws Exception {
        startLab("2.12.15");
        runExpecting(0, "lab", "kill", "us");

        runRunbook(writeRunbook(), "");

        assertStreamRecoveredInEmea();
    }

    /** The meta leader survives the loss of its quorum and still claims to lead while the runbook starts. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = "2.10.27")
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theRunbookIgnoresAMetaLeaderThatLostItsQuorum(String version) throws Exception {
        startLab(version);
        moveMetaLeaderTo("emea");
        runExpecting(0, "lab", "kill", "us");
        Path runbook = writeRunbook();

        runRunbook(
                runbook,
                "",
                0,
                new ClusterAction.PreflightCheck(List.of()).title(),
                p -> assertThat(metaLeader()).startsWith("emea"));

        assertStreamRecoveredInEmea();
    }

    private void assertStreamRecoveredInEmea() throws Exception {
        try (var client = TestClient.connect(env("--account", "acc1").options())) {
            var foo = client.connection().jetStreamManagement().getStreamInfo("foo");
            assertThat(TestStreams.servers(foo)).containsExactly("emea_1", "emea_2", "emea_3");
            assertThat(foo.getStreamState().getMsgCount()).isEqualTo(5);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theRunbookDoesNotRemoveAPeerThatIsBack(String version) throws Exception {
        startLab(version);
        runExpecting(0, "lab", "kill", "us");

        String output = runRunbook(
                writeRunbook(),
                "",
                5,
                new ClusterAction.AwaitMetaLeader().title(),
                p -> startWhileSuspended(p, "us_1"));

        assertThat(lastLine(output)).contains("us_1").doesNotContain("us_2", "us_3");
        var members = new ArrayList<String>();
        observe()
                .path("meta")
                .path("members")
                .forEach(m -> members.add(m.path("name").asText()));
        assertThat(members).contains("us_1", "us_2", "us_3");
    }

    /**
     * A second run keeps the restored stream and the messages written since. A third run stops, because the stream was
     * recreated with other messages.
     */
    @Test
    @Tag("long")
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theRunbookRestoresALostStreamFromItsBackup() throws Exception {
        startLab("2.10.27");
        String backups = home.resolve("backups").toString();
        try (var client = TestClient.connect(env("--account", "acc1").options())) {
            assertThat(TestStreams.createReplicated(client, "usr3", "dc:1")).containsExactly("us_1", "us_2", "us_3");
            client.connection().jetStream().publish("usr3.1", new byte[1]);
            client.connection().jetStream().publish("usr3.2", new byte[1]);
            runExpecting(0, "backup", STRETCH, "--out", backups);
            runExpecting(0, "lab", "kill", "us");
            Path runbook = writeRunbook("--backups", backups);

            runRunbook(runbook, backups);
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> client.connection()
                                    .jetStream()
                                    .publish("usr3.3", new byte[1])
                                    .getSeqno()
                            == 3);
            runRunbook(runbook, backups);

            var usr3 = client.connection().jetStreamManagement().getStreamInfo("usr3");
            assertThat(usr3.getStreamState().getMsgCount()).isEqualTo(3);
            assertThat(TestStreams.servers(usr3)).containsExactly("emea_1", "emea_2", "emea_3");

            client.connection().jetStreamManagement().deleteStream("usr3");
            TestStreams.createReplicated(client, "usr3", "dc:2");
            client.connection().jetStream().publish("usr3.1", new byte[1]);
            assertThat(lastLine(runRunbook(runbook, backups, 5, "", p -> {}))).contains("`acc1/usr3`", "stream rm -f");
            assertThat(client.connection()
                            .jetStreamManagement()
                            .getStreamInfo("usr3")
                            .getStreamState()
                            .getMsgCount())
                    .isEqualTo(1);
        }
    }

    /** Starts a lab with five messages in {@code foo}, and writes the operator's CLI contexts. */
    private void startLab(String version) throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "no nats CLI on PATH, and STRETCHC_NATS_CLI names none");
        runExpecting(0, "lab", "up", STRETCH, "--server-version", version, "--ports", "28700");
        writeCliContexts();
        try (var client = TestClient.connect(env("--account", "acc1").options())) {
            for (int i = 1; i <= 5; i++) {
                client.connection().jetStream().publish("foo." + i, ("test" + i).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Makes meta leaders step down until one is in the site. */
    private void moveMetaLeaderTo(String site) {
        await().pollInterval(Duration.ofSeconds(1)).until(() -> {
            if (metaLeader().startsWith(site)) {
                return true;
            }
            runNatsCli("server", "raft", "step-down", "-f");
            return false;
        });
    }

    /** Returns the meta leader; no server's name if none or several claim to lead. */
    private String metaLeader() {
        try {
            return observe().path("meta").path("now").path("leader").asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void runNatsCli(String... arguments) throws IOException, InterruptedException {
        LabEnv env = env();
        var command = new ArrayList<>(List.of(NatsCli.find().orElseThrow().toString(), "--no-context"));
        command.addAll(List.of("--server", env.urls(), "--user", env.user(), "--password", env.password()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.waitFor(20, TimeUnit.SECONDS);
    }

    private Path writeRunbook(String... more) throws IOException {
        String plan = home.resolve("plan.yaml").toString();
        runExpecting(
                0,
                Stream.concat(Stream.of("plan", "recover", "--lost", "us", STRETCH, "-o", plan), Stream.of(more))
                        .toArray(String[]::new));
        return Files.writeString(
                home.resolve("plan.sh"),
                runExpecting(0, "show", plan, "--format", "shell").out());
    }

    /** Runs a runbook that must succeed, and performs its manual steps. */
    private void runRunbook(Path runbook, String backups) throws IOException {
        runRunbook(runbook, backups, 0, "", p -> {});
    }

    /**
     * Runs a runbook, performs its manual steps, and returns its output.
     *
     * @param code the expected exit code
     * @param trigger the output at which {@code onTrigger} is called once; never if it is empty
     */
    private String runRunbook(Path runbook, String backups, int code, String trigger, Consumer<Process> onTrigger)
            throws IOException {
        String prompt = PROMPT.matcher(Files.readString(runbook))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        Path nats = NatsCli.find().orElseThrow().toAbsolutePath();
        var builder = new ProcessBuilder("sh", runbook.toString())
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(k -> k.startsWith("NATS_"));
        if (!backups.isEmpty()) {
            builder.environment().put("BACKUPS", backups);
        }
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("PATH", nats.getParent() + ":" + System.getenv("PATH"));
        Process process = builder.start();
        var output = new StringBuilder();
        int from = 0;
        boolean triggered = trigger.isEmpty();
        try (InputStream in = process.getInputStream()) {
            for (int b = in.read(); b >= 0; b = in.read()) {
                output.append((char) b);
                if (!triggered && output.indexOf(trigger) >= 0) {
                    triggered = true;
                    onTrigger.accept(process);
                }
                if (output.length() >= from + prompt.length() && output.indexOf(prompt, from) >= 0) {
                    performManualStep(output.substring(from));
                    from = output.length();
                    process.getOutputStream().write("done\n".getBytes(StandardCharsets.US_ASCII));
                    process.getOutputStream().flush();
                }
            }
            assertThat(process.waitFor()).as(output.toString()).isEqualTo(code);
            assertThat(triggered).as(output.toString()).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
        return output.toString();
    }

    /** Starts a server of the lost site while the script is suspended. */
    private void startWhileSuspended(Process script, String server) {
        signal("STOP", script);
        runExpecting(0, "lab", "start", server);
        await().until(() -> reachableServers().contains(server));
        signal("CONT", script);
    }

    private static void signal(String name, Process process) {
        try {
            int code = new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid()))
                    .start()
                    .waitFor();
            assertThat(code).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private JsonNode observe() throws IOException {
        return new ObjectMapper().readTree(runExpecting(0, "observe", STRETCH).out());
    }

    private List<String> reachableServers() throws IOException {
        var names = new ArrayList<String>();
        observe().path("servers").forEach(s -> names.add(s.path("name").asText()));
        return names;
    }

    private void performManualStep(String request) throws IOException {
        var start = START_INSTRUCTION.matcher(request);
        if (start.find()) {
            runExpecting(0, "lab", "run", start.group(1), start.group(2));
        }
        for (Step step : PlanFiles.read(home.resolve("plan.yaml")).steps()) {
            if (step.action() instanceof StopServer stop
                    && request.contains(step.byHand().instructions())) {
                runExpecting(0, "lab", "kill", stop.server().text());
            }
            for (Condition condition : step.before()) {
                if ((condition instanceof MetaSnapshotSaved
                                || condition instanceof StandInCondition.YoungGroupsProtected)
                        && request.contains(condition.describe())) {
                    await().pollInterval(Duration.ofSeconds(2))
                            .until(() -> condition.holds(
                                    runExpecting(0, "observe", STRETCH).snapshot()));
                }
            }
        }
    }

    private static String lastLine(String output) {
        return output.lines().reduce("", (earlier, later) -> later);
    }

    private CommandRun runExpecting(int code, String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.keySet().removeIf(k -> k.startsWith("NATS_"));
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        CommandRun run = CommandRun.run(environment, arguments);
        assertThat(run.code())
                .as("%s\n%s\n%s", List.of(arguments), run.out(), run.err())
                .isEqualTo(code);
        return run;
    }

    /** Writes the CLI contexts that the topology names. */
    private void writeCliContexts() throws IOException {
        Path directory = Files.createDirectories(home.resolve("nats/context"));
        Files.writeString(directory.resolve("local-admin.json"), env().context());
        Files.writeString(
                directory.resolve("local.json"), env("--account", "acc1").context());
    }

    private LabEnv env(String... account) {
        return LabEnv.parse(runExpecting(
                        0,
                        Stream.concat(Stream.of("lab", "env"), Stream.of(account))
                                .toArray(String[]::new))
                .out());
    }
}
