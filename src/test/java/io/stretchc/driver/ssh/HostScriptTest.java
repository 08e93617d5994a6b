package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.driver.HostException;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.template.PackagedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the functions for a host in a local shell. Further functions take the place of the programs that need root. */
@EnabledOnOs(OS.LINUX)
class HostScriptTest {
    private static final String REDIRECTION = "include current\n";

    /** A systemd that has a mount unit for the directory {@code volume}, which runs {@code mount_volume}. */
    private static final String SYSTEMD_WITH_VOLUME = """
            PATH=$PWD/bin:$PATH
            mkdir bin
            printf '#!/bin/sh\\necho "${3##*/}.mount"\\n' >bin/systemd-escape
            chmod +x bin/systemd-escape
            systemctl() {
                case $* in
                show*' volume.mount') echo /etc/fstab ;;
                start*' volume.mount') mount_volume ;;
                start*) return 5 ;;
                esac
            }
            """;

    private final Path directory;

    HostScriptTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(strings = {"terminate_unit", "reload_server"})
    void aServerThatEndsMeanwhileGetsTheOnlySignal(String function) throws IOException {
        ProcessResult result = run("""
                systemctl() { case $* in *MainPID*) [ -e asked ] && echo 0 || { : >asked; echo 4242; } ;; esac; }
                kill() { echo "$2"; }
                """ + function);

        assertThat(result.out()).isEqualTo("4242\n");
    }

    @Test
    void aFailedQueryIsNeitherRunningNorStopped() throws IOException {
        ProcessResult result = run("systemctl() { return 1; }; if is_running; then echo yes; else echo no; fi");

        assertThat(result.out()).isEmpty();
        assertThat(result.failureReason()).contains("Cannot ask systemd");
    }

    @Test
    void anOldSystemdIsRefusedByItsVersion() throws IOException {
        String report = run("systemctl() { echo 'Version=systemd 219'; }; inspect_host " + HostReport.OLDEST_SYSTEMD)
                .out();

        assertThatThrownBy(() -> parse(report)).hasMessageContainingAll("systemd 219", "236 or later");
    }

    @Test
    void aReportWithoutTheRecordOfLostServersIsRefused() {
        assertThatThrownBy(() -> parse("[server n1]\nmanaged true\n")).isInstanceOf(HostException.class);
    }

    @Test
    void aRecordOfALossThatCannotBeReadDoesNotMakeItsServerAMember() throws HostException {
        String report = "[host]\nsystemd 252\nlost n3 %s\n";

        assertThat(parse(report.formatted("2")).toState().lossEpochs()).containsEntry("n3", 2L);
        assertThatThrownBy(() -> parse(report.formatted(""))).isInstanceOf(HostException.class);
    }

    @Test
    void theGroupOfAUnitReplacesThatOfItsUser() throws IOException {
        String select = "systemctl() { echo %s; }; id() { echo 998; }; user=nats; select_group; echo $group";

        assertThat(run(select.formatted("certs")).out()).isEqualTo("certs\n");
        assertThat(run(select.formatted("")).out()).isEqualTo("998\n");
    }

    @Test
    void adoptionCanBeRepeatedButNeverLosesAConfiguration() throws IOException {
        Path file = Files.writeString(directory.resolve("nats.conf"), "port: 4222\n");
        String redirect = "chgrp() { :; }; redirect_configuration nats.conf kept " + HostScript.encode(REDIRECTION);

        assertThat(run(redirect + ";" + redirect).isSuccess()).isTrue();
        assertThat(file).hasContent(REDIRECTION);
        assertThat(directory.resolve("kept")).hasContent("port: 4222");

        Files.writeString(file, "port: 4333\n");

        assertThat(run(redirect).failureReason()).contains("earlier adoption");
        assertThat(file).hasContent("port: 4333");
    }

    @Test
    void aServerThatHangsHasNotStartedButOneThatReadsItsStoreMayTakeAnyTime() throws IOException {
        String slowStart = """
                count() { sum=$(($(cat "$1" 2>/dev/null || echo 0) + $2)); echo "$sum" | tee "$1"; }
                date() { count seconds 100; }
                sleep() { :; }
                is_listening() { [ "$(count polls 1)" -gt 20 ]; }
                print_pid() { echo 1; }
                sed() { count bytes %d; }
                rm -f seconds polls bytes
                await_start is_listening print_pid""";

        assertThat(run(slowStart.formatted(100)).isSuccess()).isFalse();
        assertThat(run(slowStart.formatted(10_000_000)).isSuccess()).isTrue();
    }

    @Test
    void theOldStoreOnAVolumeThatIsNotMountedYetIsSetAside() throws IOException {
        ProcessResult result = run(SYSTEMD_WITH_VOLUME + """
                mount_volume() { mkdir -p volume/store/jetstream/APP; }
                set_aside_store "$PWD/volume/store"
                """);

        assertThat(result.isSuccess()).as(result.err()).isTrue();
        assertThat(directory.resolve("volume/store/jetstream")).doesNotExist();
        assertThat(directory.resolve("volume/store/set-aside.1/jetstream/APP")).exists();
    }

    @Test
    void aVolumeThatCannotBeMountedIsNotAnEmptyStore() throws IOException {
        ProcessResult result = run(SYSTEMD_WITH_VOLUME + """
                mount_volume() { echo 'no device' >&2; return 1; }
                set_aside_store "$PWD/volume/store"
                """);

        assertThat(result.isSuccess()).isFalse();
        assertThat(result.err()).contains("no device");
    }

    @Test
    void aStoreThatCannotBeReadIsNotReportedAsEmpty() throws IOException {
        Files.createDirectories(directory.resolve("store/jetstream"));
        String inspection = "inspect_store n1 store";

        assertThat(run(inspection).out()).contains("[store n1]").doesNotContain("data true");
        assertThat(run("ls() { return 2; }; " + inspection).out()).contains("data true");
    }

    @Test
    void afterARebootAServerStartsOnlyOnceItsStoreIsMounted() throws IOException {
        String resume = """
                directory=.
                echo store >store-path
                read_setting() { cat store-path; }
                : >needs-store
                is_running() { false; }
                start_unit() { echo started; }
                sleep() { %s; }
                resume_server""";

        ProcessResult neverMounted = run(resume.formatted(":"));
        ProcessResult mountedLate = run(resume.formatted("mkdir -p store/jetstream/APP"));

        assertThat(HostScript.Exit.START_FAILED.isIn(neverMounted)).isTrue();
        assertThat(neverMounted.out()).doesNotContain("started");
        assertThat(mountedLate.out()).isEqualTo("started\n");
    }

    @Test
    void withoutWitnessesTheBootCheckStillWaitsForTheStore() throws IOException {
        Files.writeString(directory.resolve("boot-check"), PackagedText.read("driver/ssh/boot-check.sh"));

        ProcessResult result = run("""
                printf nats.service >unit
                printf volume >store
                : >needs-store
                mkdir bin
                printf '#!/bin/sh\\necho mounted; mkdir -p volume/jetstream/APP\\n' >bin/sleep
                printf '#!/bin/sh\\necho "systemctl $*"\\n' >bin/systemctl
                chmod +x bin/*
                PATH=$PWD/bin:$PATH sh boot-check . permits/n1""");

        assertThat(result.out().lines()).containsSubsequence("mounted", "systemctl start nats.service");
    }

    @Test
    void aServerThatWouldStartAgainAtBootIsNotReportedAsStopped() throws IOException {
        String stop = """
                directory=. permit=permit boot_unit=nats-boot.service
                : >unit
                systemctl() { case $* in *disable*) return %d ;; *MainPID*) echo 0 ;; esac; }
                stop_server""";

        assertThat(run(stop.formatted(0)).isSuccess()).isTrue();
        assertThat(run(stop.formatted(1)).isSuccess()).isFalse();
    }

    @Test
    void aServerIsFoundInTheDirectoryOfItsClusterEvenIfThatIsRetired() throws IOException {
        ProcessResult result = run("""
                for name in EAST/servers/e1 OLD/servers/o1 FOREIGN/servers/f1; do
                    mkdir -p "opt/$name" && : >"opt/$name/unit"
                done
                printf WORLD >opt/OLD/super-cluster
                printf OTHER >opt/FOREIGN/super-cluster
                root=opt/WEST
                find_roots WORLD opt/WEST opt/EAST
                for name in e1 o1 f1; do (select_server $name && echo "$directory $permit"); done
                chgrp() { :; }
                record_loss w1 3
                echo opt/*/lost/w1""");

        assertThat(result.out().lines())
                .containsExactly(
                        "opt/EAST/servers/e1 /run/stretchc/EAST/e1",
                        "opt/OLD/servers/o1 /run/stretchc/OLD/o1",
                        "opt/WEST/servers/f1 /run/stretchc/PROD/f1",
                        "opt/EAST/lost/w1 opt/OLD/lost/w1");
    }

    @Test
    void theLatestLossInAnyRecordOfAHostCounts() throws HostException {
        HostReport report = parse("[host]\nsystemd 252\nlost e1 3\nlost e1 1\n");

        assertThat(report.toState().lossEpochs()).isEqualTo(Map.of("e1", 3L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[nats://r:p@[::1]:2,nats://r:p@h1:1]",
                "[ \\\"nats-route://r:a%40b@h1:1\\\", \\\"nats://r:a@b@[::1]:2\\\" ]"
            })
    void thePeersOfAVariableDoNotDependOnItsSpellingOrPassword(String urls) throws IOException {
        Files.writeString(directory.resolve("line"), "X_ROUTES=\"" + urls + "\"\n");

        assertThat(run("list_peers <line").out()).isEqualTo("r@::1:2\nr@h1:1\n");
    }

    @Test
    void aServerThatNeedsItsDataDoesNotStartOnAnEmptyStore() throws IOException {
        String check = "mount_store() { :; }; mkdir -p store/jetstream/%s; require_data store";

        assertThat(run(check.formatted("")).isSuccess()).isFalse();
        assertThat(run(check.formatted("APP")).isSuccess()).isTrue();
    }

    @CanIgnoreReturnValue
    private static HostReport parse(String report) throws HostException {
        return HostReport.parse("h1", List.of(), report, Instant.EPOCH, Instant.EPOCH);
    }

    private ProcessResult run(String commands) throws IOException {
        HostScript script = new HostScript(new HostLayout("PROD"))
                .set("unit", "nats.service")
                .call("eval", commands);
        Files.write(directory.resolve("script"), script.open().readAllBytes());
        return new ProcessRunner(Map.of("PATH", "/usr/bin:/bin"))
                .run(List.of("sh", "script"), directory, Duration.ofMinutes(1));
    }
}
