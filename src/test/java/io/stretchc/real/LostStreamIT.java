package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.api.ConsumerConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A stream with all replicas in the lost site is restored from its backup, even if {@code apply} is killed during the
 * restore.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class LostStreamIT {
    private static final int PORTS = 20_600;
    private static final int MESSAGES = 300;
    private static final String STREAM =
            "  - { name: usr3, account: acc1, subjects: [\"usr3.*\"], replicas: 3, placement: us }\n";

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.10.27, 0", "2.12.15, 150", "2.15.4, 150"})
    void aLostStreamIsRestoredFromItsBackupAlthoughApplyIsKilled(String version, int millis, @TempDir Path home)
            throws Exception {
        try (var lab = BackupLab.up(home, version, PORTS, STREAM);
                var client = lab.client()) {
            fill(client);
            StreamContents before = StreamContents.of(client, "usr3");
            Path backups = home.resolve("backups");
            lab.runOk(
                    "backup", lab.topology(), "--out", backups.resolve("monday").toString());
            client.connection().jetStream().publish("usr3.late", new byte[10]);
            lab.runOk("lab", "kill", "us");
            Path plan = home.resolve("plan.yaml");
            lab.runOk(
                    "plan",
                    "recover",
                    "--lost",
                    "us",
                    lab.topology(),
                    "--backups",
                    backups.toString(),
                    "-o",
                    plan.toString());
            JsonNode backup = PlanFiles.readLoss(plan, "usr3").path("backup");
            assertThat(backup.path("messages").asInt()).isEqualTo(MESSAGES);
            assertThat(backup.path("last_sequence").asInt()).isEqualTo(MESSAGES);

            assertMissingOrDamagedBackupIsRefused(lab, backups, plan);
            killApplyDuringRestore(lab, backups, plan, millis);
            CommandRun again = lab.run(applyArguments(plan, backups));
            assertThat(again.code()).as(again.toString()).isZero();
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(
                            () -> assertThat(StreamContents.of(client, "usr3")).isEqualTo(before));
        }
    }

    private static void assertMissingOrDamagedBackupIsRefused(BackupLab lab, Path backups, Path plan)
            throws IOException {
        assertThat(lab.run(
                                "apply",
                                plan.toString(),
                                "--approve",
                                PlanFiles.readId(plan),
                                "--attest-lost",
                                "us",
                                "--reason",
                                "a test")
                        .err())
                .contains("`acc1/usr3`", "`--backups`");
        Path file = backups.resolve("monday/acc1/usr3/backup.json");
        String original = Files.readString(file);
        Files.writeString(file, original + " ");
        CommandRun refused = lab.run(applyArguments(plan, backups));
        assertThat(refused.code()).as(refused.toString()).isEqualTo(4);
        assertThat(refused.err()).contains("monday/acc1/usr3");
        Files.writeString(file, original);
    }

    private static void killApplyDuringRestore(BackupLab lab, Path backups, Path plan, int millis) throws Exception {
        var builder = new ProcessBuilder(launcherCommand(applyArguments(plan, backups)))
                .redirectErrorStream(true)
                .redirectOutput(plan.resolveSibling("said.txt").toFile());
        builder.environment().putAll(lab.environment());
        Process process = builder.start();
        Path journal = plan.resolveSibling("plan.yaml.journal.jsonl");
        await().pollInterval(Duration.ofMillis(5))
                .ignoreExceptions()
                .until(() -> Files.readString(journal).contains("\"event\":\"call\",\"step\":\"restore-acc1-usr3\""));
        assertThat(process.waitFor(millis, TimeUnit.MILLISECONDS)).isFalse();
        process.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
        assertThat(Files.readString(journal)).doesNotContain("\"event\":\"done\",\"step\":\"restore-acc1-usr3\"");
    }

    private static String[] launcherCommand(String[] arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "./stretchc";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return all;
    }

    private static String[] applyArguments(Path plan, Path backups) throws IOException {
        return new String[] {
            "apply",
            plan.toString(),
            "--backups",
            backups.toString(),
            "--no-copy-stores",
            "--approve",
            PlanFiles.readId(plan),
            "--attest-lost",
            "us",
            "--reason",
            "a test"
        };
    }

    private static void fill(TestClient client) throws Exception {
        var random = new Random(2);
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (int i = 0; i < MESSAGES; i++) {
            byte[] data = new byte[50_000];
            random.nextBytes(data);
            last = client.connection().jetStream().publishAsync("usr3." + i % 3, data);
        }
        last.get(3, TimeUnit.MINUTES);
        client.connection()
                .jetStreamManagement()
                .addOrUpdateConsumer(
                        "usr3", ConsumerConfiguration.builder().durable("dur").build());
    }
}
