package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first deployment on hosts with systemd: what it refuses, and how it resumes. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class SshDeploymentIT extends OnSystemdHosts {
    private static final String VERSION = "2.12.15";
    private static final int KILLS = 10;
    private static final long SEED = 51;

    @Test
    void onlyInspectedHostsWithoutAStoreAreDeployed() throws Exception {
        SystemdHosts hosts = bootHosts(2);
        SshOperator operator = createOperator(hosts, 1, VERSION);
        operator.plan();

        hosts.run("h2", "mkdir -p /var/lib/nats/madrid_1/jetstream/APP");
        CommandRun withStore = operator.tryPlan();
        assertExit(ExitCode.REFUSED, withStore);
        assertThat(withStore.err()).contains("h2:/var/lib/nats/madrid_1");
        assertExit(ExitCode.REFUSED, operator.tryApply());

        hosts.run("h2", "rm -r /var/lib/nats; rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh");
        CommandRun withOtherHostKey = operator.tryPlan();
        assertExit(ExitCode.UNREACHABLE, withOtherHostKey);
        assertThat(withOtherHostKey.err()).contains("`h2`", "ssh -l deploy h2");
        assertExit(ExitCode.REFUSED, operator.tryApply());
        assertThat(hosts.run("h1", "ls -A /opt")).isEmpty();
    }

    @Test
    void dryRunReportsTheProblemsOfAllHostsAndLeavesNothingBehind() throws Exception {
        SystemdHosts hosts = bootHosts(6);
        SshOperator operator = createOperator(hosts, 3, VERSION);
        operator.issueCertificate("h1", "elsewhere", 2);
        operator.issueCertificate("h2", "h2", -1);
        Files.delete(operator.file("secrets/h3/server.key"));
        Files.copy(
                operator.file("secrets/h5/server.key"),
                operator.file("secrets/h4/server.key"),
                StandardCopyOption.REPLACE_EXISTING);
        hosts.run("h5", "systemd-run systemd-socket-activate --listen=6222 true");
        hosts.run("h6", "mkdir -p /var/lib/nats; mount -t tmpfs -o size=10m none /var/lib/nats");
        operator.plan();

        CommandRun dryRun = operator.tryApply("--dry-run");

        assertExit(ExitCode.REFUSED, dryRun);
        assertThat(dryRun.err().lines())
                .anySatisfy(line -> assertThat(line).contains("`h1`", "subjectAltName"))
                .anySatisfy(line -> assertThat(line).contains("`h2`", "expired"))
                .anySatisfy(line -> assertThat(line).contains("`h3`", "secrets/h3/server.key"))
                .anySatisfy(line -> assertThat(line).contains("`h4`", "private key does not match"))
                .anySatisfy(line -> assertThat(line).contains("`h5`", "`6222`"))
                .anySatisfy(line -> assertThat(line).contains("`h6`", "10 MiB"));
        for (String host : List.of("h4", "h5")) {
            assertThat(hosts.run(host, "ls -A /opt; ls /etc/nats 2>/dev/null || true; getent passwd nats || true"))
                    .isEmpty();
        }
    }

    @Test
    void aHostOnWhichTheBootCheckCannotConnectIsRefused() throws Exception {
        SystemdHosts hosts = bootHosts(4);
        SshOperator operator = createOperator(hosts, 2, VERSION);
        hosts.run("h2", """
                mkdir -p /etc/systemd/system/run-.service.d
                printf '[Service]\\nRestrictAddressFamilies=AF_UNIX\\n' >/etc/systemd/system/run-.service.d/policy.conf
                systemctl daemon-reload""");
        operator.plan();

        CommandRun dryRun = operator.tryApply("--dry-run");

        assertExit(ExitCode.REFUSED, dryRun);
        assertThat(dryRun.err()).contains("- `h2`: No server would start after a reboot");
    }

    @Test
    void valuesStayTextAndSecretsStayWithTheService() throws Exception {
        SystemdHosts hosts = bootHosts(2);
        SshOperator operator = createOperator(hosts, 1, VERSION);
        operator.edit(
                "store_dir: /var/lib/nats/{server}", "store_dir: \"/srv/it's $(touch injected) `id` %n/{server}\"");
        operator.edit(
                "  - name: APP\n    users:\n",
                "  - name: APP\n    users:\n      - { user: odd, password: { env: ODD } }\n      - { user: filed, password: { file: secrets/filed.conf } }\n");
        Files.writeString(operator.file("secrets/filed.conf"), "password: filed-Secret\n");
        operator.plan();
        operator.environment.put("ODD", "1234");
        assertThat(operator.tryApply().err())
                .as("nats-server would read a number")
                .contains("`ODD`");

        String odd = "\"a $HOME `id` 'b' \\\\ %n\"";
        operator.environment.put("ODD", odd);
        operator.apply();

        assertThat(hosts.run("h1", "tr '\\0' '\\n' </proc/" + hosts.pidOf("h1", "nats-paris_1") + "/environ")
                        .lines())
                .contains("ODD=" + odd);
        assertThat(hosts.run("h1", "ls /srv/*/paris_1; find / -xdev -name injected"))
                .isEqualTo("jetstream");
        String secrets = "-e " + Operator.APP_PASSWORD + " -e filed-Secret -e 'BEGIN PRIVATE KEY'";
        assertThat(hosts.run(
                        "h1",
                        "runuser -u deploy -- grep -rsl " + secrets
                                + " /opt /etc/nats /srv /var/lib/nats /run /tmp /usr/local || true"))
                .isEmpty();
        assertThat(hosts.run("h1", "journalctl --no-pager")).doesNotContain(Operator.APP_PASSWORD, "filed-Secret");
        operator.assertFilesHaveNoSecrets();
        operator.assertNoChanges();
    }

    /** Every other round loses the plan and its journal too, as a pipeline job does. */
    @Test
    @Tag("long")
    void deploymentCompletesAfterApplyIsKilledAtAnyMoment() throws Exception {
        List<String> all = List.of("h1", "h2", "h3", "h4", "h5", "h6");
        SystemdHosts hosts = bootHosts(all.size());
        SshOperator operator = createOperator(hosts, 3, VERSION);
        Path journal = operator.file(PlanFile.journalPath(Operator.PLAN));
        operator.plan();
        long start = System.nanoTime();
        operator.apply();
        long duration = System.nanoTime() - start;
        var random = new Random(SEED);
        for (int kills = 0; kills < KILLS; ) {
            hosts.reinstall(all);
            Files.deleteIfExists(journal);
            operator.plan();
            Process apply = operator.start(Main.class, operator.applyArguments(), "killed.txt");
            // One moment in each tenth of the run.
            if (apply.waitFor((long) (duration * (kills + random.nextDouble()) / KILLS), TimeUnit.NANOSECONDS)) {
                assertThat(apply.exitValue()).isZero();
                duration = duration * 9 / 10;
                continue;
            }
            apply.destroyForcibly().waitFor();
            if (kills++ % 2 == 1) {
                Files.deleteIfExists(journal);
                operator.plan();
            }
            operator.apply();
            await().pollInSameThread()
                    .untilAsserted(() -> assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY)));
        }
    }
}
