package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.JetStreamManagement;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.JnatsRawStream;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a failback, its replay and a resumed demotion with the commands, on two sites of one server each. */
@Tag("slow")
final class ReplayCommandIT {
    private static final int EAST_PORT = 27_387;
    private static final int WEST_PORT = 27_388;
    private static final int LINK_PORT = 27_389;
    private static final String PASSWORD = "test-password";
    private static final String LARGE_VALUE = "x".repeat(900_000);
    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: SHOP
              server_version: 2.15.4
              mirroring:
                primary: %s
                authorization: { user: link, password: { env: PASSWORD } }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./data/{server}" }
            sites:
              - { name: east, servers: [{ name: east_1, ports: { client: %d, leaf: %d } }] }
              - { name: west, servers: [{ name: west_1, ports: { client: %d } }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: PASSWORD }, context: { name: admin } }] }
              - name: APP
                users: [{ user: app, password: { env: PASSWORD }, context: { name: app } }]
                exports: [{ stream: sold }]
                imports: [{ service: log, account: AUDIT, to: refunded }]
              - name: AUDIT
                users: [{ user: audit, password: { env: PASSWORD }, context: { name: audit } }]
                exports: [{ service: log }]
                imports: [{ stream: sold, account: APP }]
            streams:
              - { name: SALES, account: APP, subjects: [sales], replicas: 1, republish: { src: sales, dest: sold } }
              - { name: REFUNDS, account: APP, subjects: [refunds], replicas: 1, republish: { src: refunds, dest: refunded } }
              - { name: LOG, account: AUDIT, subjects: [sold, log], replicas: 1 }
              - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 1 }
              - { kv: SETTINGS, account: APP, replicas: 1 }
              - { name: EVENTS, account: APP, subjects: [events], replicas: 1, republish: { src: events, dest: copies } }
              - { name: COPIES, account: APP, subjects: [copies, notes], replicas: 1, max_msgs: 1 }
            """;

    private final Map<String, RealServer> servers = new TreeMap<>();
    private final Map<String, String> environment = new TreeMap<>();

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void deploy() throws Exception {
        environment.put("PASSWORD", PASSWORD);
        for (String account : List.of("APP", "AUDIT")) {
            environment.put(
                    "PASSWORD_" + account,
                    "[\"nats-leaf://link-%s:%s@127.0.0.1:%d\"]".formatted(account, PASSWORD, LINK_PORT));
        }
        environment.put("STRETCHC_STATE", path("state"));
        declarePrimary("east");
        succeed("compile", path("shop.yaml"), "--out", path("out"));
        start("east");
        start("west");
        planAndApply();
        try (TestClient east = connect("east");
                TestClient west = connect("west")) {
            east.connection().jetStream().publish("orders.new", "mirrored".getBytes(UTF_8));
            await().until(() -> orders(west).size() == 1);
        }
    }

    @AfterEach
    void stopServers() {
        servers.values().forEach(RealServer::close);
    }

    @Test
    void savedMessagesReachThePrimaryOnceAndOnlyThenMayBeDeleted() throws Exception {
        stop("west");
        try (TestClient east = connect("east")) {
            east.connection().jetStream().publish("orders.new", "unmirrored".getBytes(UTF_8));
            east.connection().keyValue("SETTINGS").put("colour", "saved");
            east.connection().keyValue("SETTINGS").put("size", "saved");
            // A tail of more than 1 MiB is saved by the demotion.
            east.connection().keyValue("SETTINGS").put("image", LARGE_VALUE);
            east.connection().keyValue("SETTINGS").put("manual", LARGE_VALUE);
        }
        stop("east");
        start("west");
        succeed("plan", path("shop.yaml"), "--lost", "east", "-o", path("plan.yaml"));
        succeed(apply("--attest-lost", "east", "--reason", "stopped"));
        start("east");
        declarePrimary("west");
        try (TestClient east = connect("east");
                TestClient west = connect("west")) {
            west.connection().keyValue("SETTINGS").put("colour", "newer");
            assertThat(planAndApply().err())
                    .doesNotContain("nats stream rm")
                    .containsPattern("(?m)stretchc replay " + Pattern.quote(path("shop.yaml")) + "$");
            removeMetadata(east, "ORDERS_TAIL_1");

            CommandRun unapproved = run("replay", path("shop.yaml"));
            assertThat(unapproved.code()).isEqualTo(ExitCode.REFUSED.number());
            assertThat(unapproved.out()).contains("colour");
            assertThat(run("replay", path("shop.yaml"), "--stream", "ORDERS").code())
                    .isEqualTo(ExitCode.USAGE.number());
            assertThat(orders(west)).containsExactly("mirrored");

            succeed("replay", path("shop.yaml"), "--stream", "APP/ORDERS", "--yes");
            assertThat(west.connection().keyValue("SETTINGS").keys()).containsExactly("colour");
            CommandRun all = succeed("replay", path("shop.yaml"), "--yes");

            assertThat(orders(west)).containsExactly("mirrored", "unmirrored");
            assertThat(List.of(value(west, "colour"), value(west, "size"))).containsExactly("newer", "saved");
            assertThat(List.of(value(west, "image"), value(west, "manual"))).containsOnly(LARGE_VALUE);
            for (String output :
                    List.of(all.err(), run("status", path("shop.yaml")).out())) {
                assertThat(output.lines().filter(line -> line.contains("nats stream rm")))
                        .singleElement()
                        .asString()
                        .endsWith(" ORDERS_TAIL_1");
            }
        }
    }

    /** The failover and the switchover both leave gaps for the IDs that they register. */
    @Test
    void replayIsRefusedOnceThePrimaryHasRemovedAPossibleCopy() throws Exception {
        try (TestClient east = connect("east");
                TestClient west = connect("west")) {
            publishWithId(east, "registered");
            await().until(() -> orders(west).size() == 2);
            stop("west");
            publishWithId(east, "unmirrored");
        }
        stop("east");
        start("west");
        succeed("plan", path("shop.yaml"), "--lost", "east", "-o", path("plan.yaml"));
        succeed(apply("--attest-lost", "east", "--reason", "stopped"));
        try (TestClient west = connect("west")) {
            publishWithId(west, "newer");
        }
        start("east");
        planAndApply();
        try (TestClient east = connect("east")) {
            succeed("replay", path("shop.yaml"), "--dry-run");
            east.connection().jetStreamManagement().deleteMessage("ORDERS", publishWithId(east, "unmirrored"));

            CommandRun refused = run("replay", path("shop.yaml"), "--yes");

            assertThat(refused.code()).as("%s", refused).isEqualTo(ExitCode.REFUSED.number());
            assertThat(refused.err()).contains("--allow-duplicates");
            assertThat(orders(east)).containsExactly("mirrored", "registered", "newer");
            succeed("replay", path("shop.yaml"), "--yes", "--allow-duplicates");
        }
    }

    @Test
    void streamWaitsForARefusedOneThatRepublishesToIt() throws Exception {
        stop("west");
        try (TestClient east = connect("east")) {
            publishWithId(east, "events", "unmirrored");
            await().until(() -> lastSequenceOfCopies(east) == 1);
        }
        failOverAndRejoin();
        try (TestClient west = connect("west")) {
            west.connection().jetStreamManagement().deleteMessage("EVENTS", publishWithId(west, "events", "removed"));
            await().until(() -> lastSequenceOfCopies(west) == 1);

            CommandRun refused = run("replay", path("shop.yaml"), "--yes");

            assertThat(refused.code()).as("%s", refused).isEqualTo(ExitCode.REFUSED.number());
            assertThat(lastSequenceOfCopies(west)).isEqualTo(1);
        }
    }

    /** The replay of EVENTS evicts the repeated note after the preview has found it. */
    @Test
    void copyThatIsRemovedAfterThePreviewIsNotStoredAgain() throws Exception {
        stop("west");
        try (TestClient east = connect("east")) {
            publishWithId(east, "events", "unmirrored");
            await().until(() -> lastSequenceOfCopies(east) == 1);
            publishWithId(east, "notes", "repeated");
        }
        failOverAndRejoin();
        try (TestClient west = connect("west")) {
            publishWithId(west, "notes", "repeated");

            CommandRun partial = run("replay", path("shop.yaml"), "--yes");

            assertThat(partial.code()).as("%s", partial).isEqualTo(ExitCode.DIFFERENT.number());
            assertThat(partial.err()).contains("cannot replay `APP/COPIES_TAIL_1`");
        }
    }

    /** West loses the message of EVENTS, as if only the mirror of COPIES had kept up. */
    @Test
    void streamIsRefusedIfOnlyItsRepublishedCopyWasMirrored() throws Exception {
        try (TestClient east = connect("east");
                TestClient west = connect("west")) {
            east.connection().jetStream().publish("events", "unmirrored".getBytes(UTF_8));
            await().until(() -> lastSequenceOfCopies(west) == 1);
        }
        stop("west");
        Files.move(home.resolve("data/west_1/jetstream/APP/streams/EVENTS/msgs"), home.resolve("unmirrored"));
        failOverAndRejoin();
        try (TestClient west = connect("west")) {
            JetStreamManagement streams = west.connection().jetStreamManagement();
            CommandRun withCopy = run("replay", path("shop.yaml"), "--yes");
            streams.purgeStream("COPIES");
            CommandRun withRemovedCopy = run("replay", path("shop.yaml"), "--yes");

            for (CommandRun refused : List.of(withCopy, withRemovedCopy)) {
                assertThat(refused.code()).as("%s", refused).isEqualTo(ExitCode.REFUSED.number());
                assertThat(refused.err())
                        .contains("cannot replay `APP/EVENTS_TAIL_1`", "`APP/COPIES`", "--allow-duplicates");
            }
            assertThat(lastSequenceOfCopies(west)).isEqualTo(1);

            succeed("replay", path("shop.yaml"), "--yes", "--allow-duplicates");

            assertThat(streams.getLastMessage("EVENTS", "events").getData())
                    .asString(UTF_8)
                    .isEqualTo("unmirrored");
            await().until(() -> lastSequenceOfCopies(west) == 2);
        }
    }

    @Test
    void streamIsRefusedIfItsCopiesReachAnotherAccount() throws Exception {
        stop("west");
        try (TestClient east = connect("east");
                TestClient audit = connect("east", "audit")) {
            east.connection().jetStream().publish("sales", new byte[1]);
            east.connection().jetStream().publish("refunds", new byte[1]);
            await().until(() -> lastSequenceOf(audit, "LOG") == 2);
        }
        failOverAndRejoin();
        try (TestClient audit = connect("west", "audit")) {
            CommandRun partial = run("replay", path("shop.yaml"), "--yes");

            assertThat(partial.code()).as("%s", partial).isEqualTo(ExitCode.DIFFERENT.number());
            assertThat(partial.err())
                    .contains("cannot replay `APP/SALES_TAIL_1`", "`sold`")
                    .contains("cannot replay `APP/REFUNDS_TAIL_1`", "`refunded`");
            assertThat(lastSequenceOf(audit, "LOG")).isEqualTo(2);

            succeed("replay", path("shop.yaml"), "--yes", "--allow-duplicates");

            await().until(() -> lastSequenceOf(audit, "LOG") == 4);
        }
    }

    private void failOverAndRejoin() throws Exception {
        stop("east");
        start("west");
        succeed("plan", path("shop.yaml"), "--lost", "east", "-o", path("plan.yaml"));
        succeed(apply("--attest-lost", "east", "--reason", "stopped"));
        start("east");
        declarePrimary("west");
        planAndApply();
    }

    private static long lastSequenceOfCopies(TestClient site) throws Exception {
        return lastSequenceOf(site, "COPIES");
    }

    private static long lastSequenceOf(TestClient site, String stream) throws Exception {
        return site.connection()
                .jetStreamManagement()
                .getStreamInfo(stream)
                .getStreamState()
                .getLastSequence();
    }

    @CanIgnoreReturnValue
    private static long publishWithId(TestClient site, String text) throws Exception {
        return publishWithId(site, "orders.new", text);
    }

    @CanIgnoreReturnValue
    private static long publishWithId(TestClient site, String subject, String text) throws Exception {
        PublishOptions options = PublishOptions.builder().messageId(text).build();
        return site.connection()
                .jetStream()
                .publish(subject, text.getBytes(UTF_8), options)
                .getSeqno();
    }

    /** Gives a tail the form that earlier versions have saved. */
    private static void removeMetadata(TestClient site, String stream) throws Exception {
        JetStreamManagement streams = site.connection().jetStreamManagement();
        streams.updateStream(
                StreamConfiguration.builder(streams.getStreamInfo(stream).getConfiguration())
                        .metadata(Map.of())
                        .build());
    }

    /** The test leaves what a run leaves that is killed between a deletion and its restore. */
    @Test
    void aResumedDemotionRestoresItsBackupAndDeletesIt() throws Exception {
        declarePrimary("west");
        succeed("plan", path("shop.yaml"), "-o", path("plan.yaml"));
        assertThat(run(apply("--pause-after", "move-clients-west")).code()).isEqualTo(ExitCode.STOPPED.number());
        String journal = path("plan.yaml.journal.jsonl");
        succeed("backup", path("shop.yaml"), "--in-site", "east", "--out", journal + ".backups", "--stream", "ORDERS");
        try (TestClient east = connect("east");
                TestClient west = connect("west")) {
            east.connection().jetStreamManagement().deleteStream("ORDERS");
            west.connection().jetStream().publish("orders.new", "newer".getBytes(UTF_8));

            succeed(apply());

            assertThat(Files.readString(Path.of(journal))).contains("restored from `APP/ORDERS`");
            assertThat(Path.of(journal + ".backups")).doesNotExist();
            assertThat(orders(east)).containsExactly("mirrored", "newer");
        }
    }

    /** The first run takes a backup, and then refuses to delete a stream with a message that the primary lacks. */
    @Test
    void aPlanWithAnotherFileNameRestoresTheBackupOfAnInterruptedOne() throws Exception {
        declarePrimary("west");
        succeed("plan", path("shop.yaml"), "-o", path("plan.yaml"));
        assertThat(run(apply("--pause-after", "move-clients-west")).code()).isEqualTo(ExitCode.STOPPED.number());
        String backups = path("plan.yaml.journal.jsonl.backups");
        try (TestClient east = connect("east")) {
            east.connection().jetStream().publish("_stretchc.parked.KV_SETTINGS", new byte[1]);
            assertThat(run(apply()).code()).isEqualTo(ExitCode.REFUSED.number());
            succeed("backup", path("shop.yaml"), "--in-site", "east", "--out", backups, "--stream", "ORDERS");
            east.connection().jetStreamManagement().deleteStream("ORDERS");

            succeed("plan", path("shop.yaml"), "-o", path("rest.yaml"));
            succeed("apply", path("rest.yaml"), "--approve", PlanFiles.readId(home.resolve("rest.yaml")));

            assertThat(home.resolve("rest.yaml.journal.jsonl")).content().contains("restored from `APP/ORDERS`");
            assertThat(Path.of(backups)).doesNotExist();
            assertThat(home.resolve("rest.yaml.journal.jsonl.backups")).doesNotExist();
            assertThat(orders(east)).containsExactly("mirrored");
        }
    }

    private String path(String name) {
        return home.resolve(name).toString();
    }

    private void declarePrimary(String site) throws IOException {
        Files.writeString(home.resolve("shop.yaml"), TOPOLOGY.formatted(site, EAST_PORT, LINK_PORT, WEST_PORT));
    }

    private void start(String site) throws Exception {
        Path compiled = home.resolve("out/SHOP/" + site);
        servers.put(
                site,
                RealServer.start(Binaries.of("2.15.4"), compiled, "servers/" + site + "_1.conf", home, environment));
        connect(site).close();
    }

    private void stop(String site) {
        Objects.requireNonNull(servers.remove(site)).shutDown();
    }

    private static TestClient connect(String site) {
        return connect(site, "app");
    }

    private static TestClient connect(String site, String user) {
        return TestClient.connect(Options.builder()
                .server("nats://127.0.0.1:" + (site.equals("east") ? EAST_PORT : WEST_PORT))
                .userInfo(user, PASSWORD)
                .build());
    }

    private static List<String> orders(TestClient site) throws QueryFault {
        var payloads = new ArrayList<String>();
        new JnatsRawStream(new JetStreamClient(site.connection(), "$JS.API"), "ORDERS")
                .read(">", 1, 100)
                .forEachRemaining(message -> payloads.add(new String(message.payloadBytes(), UTF_8)));
        return payloads;
    }

    private static String value(TestClient site, String key) throws Exception {
        return site.connection().keyValue("SETTINGS").get(key).getValueAsString();
    }

    @CanIgnoreReturnValue
    private CommandRun planAndApply() throws IOException {
        succeed("plan", path("shop.yaml"), "-o", path("plan.yaml"));
        return succeed(apply());
    }

    private String[] apply(String... options) throws IOException {
        List<String> command =
                List.of("apply", path("plan.yaml"), "--approve", PlanFiles.readId(home.resolve("plan.yaml")));
        return Lists.concat(command, List.of(options)).toArray(String[]::new);
    }

    private CommandRun run(String... arguments) {
        return CommandRun.run(environment, arguments);
    }

    @CanIgnoreReturnValue
    private CommandRun succeed(String... arguments) {
        CommandRun run = run(arguments);
        assertThat(run.code()).as("%s", run).isZero();
        return run;
    }
}
