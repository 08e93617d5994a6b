package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shipped backup service and timer, unchanged, on a host with a real systemd. */
@Tag("long")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class BackupTimerIT extends OnSystemdHosts {
    private static final String HOST = "h3";
    private static final String METRICS = "/var/lib/prometheus/node-exporter/stretchc-backup.prom";

    @Test
    void theTimerMakesUpForAMissedBackupAndFeedsTheAlert(@TempDir Path work) throws Exception {
        SystemdHosts hosts = bootHosts(3);
        SshOperator operator = createOperator(hosts, 1, "2.12.15");
        operator.edit("name: STRETCH", "name: PROD");
        operator.planAndApply();
        try (var store =
                ObjectStore.start(work.resolve("s3"), SystemdHosts.ADDRESS_PREFIX + 0, hosts::onOperatorMachine)) {
            install(hosts, operator, store, work);
            Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);

            hosts.run(HOST, """
                    mkdir -p /var/lib/systemd/timers
                    touch -d '2 days ago' /var/lib/systemd/timers/stamp-stretchc-backup.timer
                    systemctl enable --now stretchc-backup.timer""");
            await().until(() ->
                    !property(hosts, "ExecMainExitTimestampMonotonic").equals("0"));

            String journal = hosts.run(HOST, "journalctl --no-pager --unit stretchc-backup");
            assertThat(property(hosts, "Result")).as(journal).isEqualTo("success");
            assertThat(journal).doesNotContain("-Secret");
            String metrics = hosts.run(HOST, "runuser -u deploy -- cat " + METRICS);
            assertThat(BackupTools.savedUntil(metrics, "ORDERS")).isAfterOrEqualTo(start);
            assertThat(hosts.run(HOST, "stat -c %a /var/lib/stretchc-backup")).isEqualTo("700");
            CommandRun check = operator.run("restore-stream", store.download().toString(), "--check");
            assertExit(ExitCode.OK, check);
            assertThat(check.out()).contains("ORDERS");

            hosts.run(HOST, """
                    echo 'BACKUP_OPTIONS=--account OTHER' >>/etc/stretchc/backup.env
                    systemctl start stretchc-backup || true""");
            assertThat(property(hosts, "Result")).isEqualTo("exit-code");
            assertThat(hosts.run(HOST, "journalctl --sync; journalctl --no-pager --unit stretchc-backup"))
                    .contains("no streams found in account `OTHER`");
            assertThat(hosts.run(HOST, "cat " + METRICS)).isEqualTo(metrics);
        }
    }

    private static void install(SystemdHosts hosts, SshOperator operator, ObjectStore store, Path work)
            throws IOException {
        Path root = BackupTools.install(work.resolve("root"), BackupTools.Restic.DEBIAN);
        Path archive = work.resolve("root.tar");
        assertThat(ProcessRunner.run(BackupTools.TIMEOUT, "tar", "-cf", archive.toString(), "-C", root.toString(), ".")
                        .isSuccess())
                .isTrue();
        hosts.copyTo(HOST, archive, "/root.tar");
        hosts.copyTo(HOST, operator.file("secrets/ca.crt"), "/etc/stretchc/secrets/ca.crt");
        hosts.copyTo(HOST, operator.file(Operator.TOPOLOGY), "/etc/stretchc/prod.yaml");
        hosts.copyTo(HOST, BackupTools.EXAMPLES.resolve("stretchc-backup.sh"), "/usr/local/bin/stretchc-backup.sh");
        for (String unit : List.of("stretchc-backup.service", "stretchc-backup.timer")) {
            hosts.copyTo(HOST, BackupTools.EXAMPLES.resolve(unit), "/etc/systemd/system/" + unit);
        }
        String variables =
                store.variables().entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
        hosts.run(HOST, """
                tar -xf /root.tar -C / --keep-directory-symlink --skip-old-files
                chmod 644 /etc/systemd/system/stretchc-backup.*
                mkdir -p /var/lib/prometheus/node-exporter
                printf '%%s\\n' NATS_ADMIN_PASSWORD=%s NATS_APP_PASSWORD=%s >/etc/stretchc/environment
                printf '%%s\\n' %s >/etc/stretchc/backup.env
                systemctl daemon-reload
                """.formatted(Operator.ADMIN_PASSWORD, Operator.APP_PASSWORD, variables));
    }

    private static String property(SystemdHosts hosts, String name) {
        return hosts.run(HOST, "systemctl show --value --property=" + name + " stretchc-backup.service");
    }
}
