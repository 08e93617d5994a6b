package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A substitute for {@code ssh} runs the remote command in a local shell, after a login script. */
@DisabledOnOs(OS.WINDOWS)
class SshTransportTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Path directory;
    private final SshTransport transport;

    SshTransportTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        writeProgram("ssh", """
                cd %s
                [ "$1" != -G ] || exec cat configuration
                echo "$*" >>calls
                for command; do :; done
                exec sh -c ". ./login; $command"
                """.formatted(ShellWord.quote(directory.toString())));
        writeProgram("sudo", "shift; exec \"$@\"");
        write("configuration", "connecttimeout none");
        write("login", "");
        Map<String, String> environment = Map.of("PATH", directory + ":/usr/bin:/bin");
        transport = new SshTransport(
                SshSettings.DEFAULT, environment, new ProcessRunner(environment)::exchange, new StoppedClock());
    }

    /** Every connection that fails has failed at once. */
    private static final class StoppedClock implements Clock {
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void pause(Duration duration) {}
    }

    @AfterEach
    void closeTransport() {
        transport.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"printf '\\033]0;title\\007'", "echo Authorized use only", "trap 'echo Goodbye' EXIT"})
    void theOutputOfALoginScriptIsNotTheCommands(String login) throws Exception {
        write("login", login);

        assertThat(echo("[host]")).isEqualTo("[host]\n");
    }

    @Test
    void aLoginThatDoesNotRunTheCommandIsNoSuccess() throws IOException {
        write("login", "echo Your account is suspended; exit 0");

        assertThatThrownBy(() -> echo("[host]"))
                .isInstanceOf(HostException.class)
                .hasMessageContaining("suspended");
    }

    @Test
    void theOutputOfALoginScriptDoesNotGrantTheLock() throws Exception {
        write("login", "echo Authorized use only");
        writeProgram("flock", "exit 75");

        assertThat(HostLock.acquire(transport, "h1", HostLayout.of("PROD"))).isEmpty();
    }

    @Test
    void aLockEndsWithItsSession() throws Exception {
        writeProgram("flock", "echo $$ >pid; shift 5; exec \"$@\"");
        try (Hosts.Lock lock =
                HostLock.acquire(transport, "h1", HostLayout.of("PROD")).orElseThrow()) {
            lock.check();

            ProcessHandle.of(Long.parseLong(
                            Files.readString(directory.resolve("pid")).strip()))
                    .orElseThrow()
                    .destroy();

            await().untilAsserted(() -> assertThatThrownBy(lock::check).hasMessageContaining("`h1`"));
        }
    }

    @ParameterizedTest
    @CsvSource({"connecttimeout none, 5", "connecttimeout 60, 60", "proxyjump bastion, 15"})
    void aConfiguredTimeoutIsKept(String configuration, int seconds) throws Exception {
        write("configuration", configuration);

        assertThat(echo("done")).isEqualTo("done\n");
        assertThat(Files.readAllLines(directory.resolve("calls")))
                .allMatch(call -> call.contains(" ConnectTimeout=" + seconds + " "));
    }

    @Test
    void aConnectionThatAJumpHostDropsIsOpenedAgain() throws Exception {
        write("configuration", "proxyjump bastion");
        write("login", "[ -e dropped ] || { : >dropped; exit 255; }");

        assertThat(echo("done")).isEqualTo("done\n");
    }

    @Test
    void aCommandThatMayHaveRunIsNotRepeated() throws Exception {
        write("configuration", "proxyjump bastion");
        List<String> command = List.of("sh", "-c", "echo ran >>runs; exit 255");

        assertThatThrownBy(() -> transport.run("h1", command, InputStream.nullInputStream(), TIMEOUT))
                .isInstanceOf(HostException.class);
        assertThat(directory.resolve("runs")).hasContent("ran");
    }

    private String echo(String text) throws HostException {
        return transport
                .run("h1", List.of("echo", text), InputStream.nullInputStream(), TIMEOUT)
                .out();
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text + "\n");
    }

    private void writeProgram(String name, String script) throws IOException {
        write(name, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(directory.resolve(name), PosixFilePermissions.fromString("rwx------"));
    }
}
