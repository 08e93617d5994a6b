package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.driver.HostException;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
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

    private final Path directory;

    HostScriptTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop_unit", "reload_server"})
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
