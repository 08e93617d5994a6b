package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamManagement;
import io.nats.client.Options;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Main;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.context.Lists;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lets {@code apply} run into trouble on two mirrored sites of real servers. */
@Tag("mirrored")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class MirroredApplyIT {
    private static final int EAST_PORT = 27_441;
    private static final int WEST_PORT = 27_442;
    private static final int FIRST_CLUSTER_PORT = 25_300;
    private static final String LOG = "apply.log";
    private static final String[] ATTESTATION = {"--attest-lost", "east", "--reason", "the test has stopped it"};
    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: SHOP
              server_version: 2.15.4
              mirroring: { primary: east, authorization: { user: link, password: { env: LINK_PASSWORD } } }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./data/{server}" }
            lifecycle: { kind: process }
            sites:
              - { name: east, servers: [{ name: e1, ports: { client: %d, cluster: 27443, leaf: 27445 } }] }
              - { name: west, servers: [{ name: w1, ports: { client: %d, cluster: 27444 } }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD }, context: { name: admin } }] }
              - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD }, context: { name: app } }] }
            streams:
              - { name: ORDERS, account: APP, subjects: [orders], replicas: 1, consumers: [{ name: billing }] }
              - { name: LOGS, account: APP, subjects: [logs], replicas: 1 }
              - { name: AUDIT, account: APP, subjects: [audit], replicas: 1 }
            """.formatted(EAST_PORT, WEST_PORT);

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void clientsCanWriteAfterEachFailure() throws Exception {
        Operator operator = deploy();
        try (TestClient west = connect(WEST_PORT)) {
            JetStreamManagement standby = west.connection().jetStreamManagement();
            for (String stream : List.of("ORDERS", "LOGS", "AUDIT")) {
                assertThat(publishInEast(stream.toLowerCase(Locale.ROOT))).isEqualTo(1);
                await().until(() ->
                        standby.getStreamInfo(stream).getStreamState().getMsgCount() == 1);
            }

            interruptASwitchover(operator, standby);
            assertThat(publishInEast("audit")).isEqualTo(2);

            TestProcesses.killAllUnder(operator.file("out/SHOP/east"));
            await().until(() ->
                    TestProcesses.findUnder(operator.file("out/SHOP/east")).isEmpty());
            refuseAFailoverWhoseMirrorIsGone(operator, standby);
            failOverWithAStreamThatCannotOpen(operator, standby);
        }
    }

    private Operator deploy() throws Exception {
        var operator = new Operator(home.resolve("operator")) {
            @Override
            List<String> onOperatorMachine(List<String> command) {
                return command;
            }
        };
        Binaries.of("2.15.4");
        operator.environment.put("LINK_PASSWORD", "link-Secret-1");
        Files.writeString(operator.file(Operator.TOPOLOGY), TOPOLOGY);
        assertExit(ExitCode.OK, operator.run("compile", Operator.TOPOLOGY));
        assertExit(ExitCode.OK, operator.tryPlan());
        assertThat(operator.apply().err()).contains("Apply complete. Site `east` is the primary");
        return operator;
    }

    /** Without one of its mirrors, the resumed switchover waits until it gets the signal. */
    @Test
    void failoverIsPlannedWhileTheSurvivorsStillElectAMetaLeader(@TempDir Path directory) throws Exception {
        try (var pair = new MirroredPair(
                directory, "2.15.4", 3, FIRST_CLUSTER_PORT, "- { name: S, account: APP, subjects: [s] }")) {
            pair.deploy();
            pair.kill(MirroredSequence.EAST);
            pair.restart(MirroredSequence.WEST);

            pair.failOverFrom(MirroredSequence.EAST);

            PublishAck stored = pair.connect(MirroredSequence.WEST).jetStream().publish("s", new byte[0]);
            assertThat(stored.getStream()).isEqualTo("S");
        }
    }

    private static void interruptASwitchover(Operator operator, JetStreamManagement standby) throws Exception {
        operator.edit("primary: east", "primary: west");
        assertExit(ExitCode.OK, operator.tryPlan());
        assertExit(ExitCode.STOPPED, operator.tryApply("--pause-after", "park-east"));
        standby.deleteStream("AUDIT");

        Process apply = operator.start(Main.class, operator.applyArguments(), LOG);
        await().until(() ->
                !apply.isAlive() || Files.readString(operator.file(LOG)).contains("has no mirror"));
        apply.destroy();

        assertThat(apply.waitFor()).isEqualTo(ExitCode.STOPPED.number());
        assertThat(operator.file(LOG)).content().contains("apply was interrupted", "The switchover was undone");
    }

    private static void refuseAFailoverWhoseMirrorIsGone(Operator operator, JetStreamManagement standby)
            throws Exception {
        Files.delete(operator.file(Operator.PLAN));
        Files.delete(operator.file(Operator.PLAN + ".journal.jsonl"));
        assertExit(ExitCode.OK, operator.tryPlan("--lost", "east"));
        standby.deleteStream("LOGS");

        CommandRun run = operator.tryApply(ATTESTATION);

        assertExit(ExitCode.REFUSED, run);
        assertThat(run.err()).contains("`APP/LOGS` has data at risk", "plan --lost east prod.yaml -o plan.yaml");
    }

    /** The server rejects the opening of a stream whose subject another stream has. */
    private static void failOverWithAStreamThatCannotOpen(Operator operator, JetStreamManagement standby)
            throws Exception {
        assertExit(ExitCode.OK, operator.tryPlan("--lost", "east"));
        standby.deleteStream(GuardStream.name(new SiteName("west")));
        standby.addStream(
                StreamConfiguration.builder().name("OTHER").subjects("orders").build());

        CommandRun run = operator.tryApply(ATTESTATION);

        assertExit(ExitCode.STOPPED, run);
        assertThat(run.err())
                .contains(
                        "Send the clients there now", "- `APP/ORDERS`", "plan --lost east prod.yaml -o new-plan.yaml");
        assertThat(standby.jetStream().publish("logs", new byte[1]).getStream()).isEqualTo("LOGS");

        standby.deleteStream("OTHER");
        assertExit(ExitCode.OK, operator.run("plan", "--lost", "east", "prod.yaml", "-o", "new-plan.yaml"));
        List<String> rest =
                List.of("apply", "new-plan.yaml", "--approve", PlanFiles.readId(operator.file("new-plan.yaml")));
        assertExit(
                ExitCode.OK,
                operator.run(Lists.concat(rest, List.of(ATTESTATION)).toArray(String[]::new)));
        assertThat(standby.jetStream().publish("orders", new byte[1]).getStream())
                .isEqualTo("ORDERS");
        assertThat(standby.getStreamInfo("ORDERS").getStreamState().getMsgCount())
                .isEqualTo(2);
    }

    /** Returns the sequence of the message. */
    private static long publishInEast(String subject) throws Exception {
        try (TestClient east = connect(EAST_PORT)) {
            return east.connection().jetStream().publish(subject, new byte[1]).getSeqno();
        }
    }

    private static TestClient connect(int port) {
        return TestClient.connect(new Options.Builder()
                .server("nats://127.0.0.1:" + port)
                .userInfo("app", Operator.APP_PASSWORD)
                .build());
    }

    private static void assertExit(ExitCode expected, CommandRun run) {
        assertThat(run.code()).as("%s", run).isEqualTo(expected.number());
    }
}
