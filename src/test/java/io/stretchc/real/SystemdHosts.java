package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Hosts {@code h1}, {@code h2}, ... with a real systemd and sshd, and an operator's machine that reaches them. */
final class SystemdHosts implements AutoCloseable {
    /** The address of a host without its last digit, which is its number. */
    static final String ADDRESS_PREFIX = "10.81.0.10";

    private static final Path SCRIPT =
            Path.of("src/test/resources/io/stretchc/hosts/systemd-hosts").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Path directory;

    private SystemdHosts(Path directory) {
        this.directory = directory;
    }

    /** Boots the hosts. Where that is impossible, the test is skipped and says why; with REQUIRE_HOSTS set, it fails. */
    @SuppressWarnings("SystemOut") // Maven does not print why a test is skipped
    static SystemdHosts create(Path directory, int count) throws IOException {
        String probe =
                "[ $(id -u) = 0 ] && command -v mmdebstrap && command -v ssh && findmnt -t cgroup2 && unshare --net true";
        boolean isPossible = ProcessRunner.run(TIMEOUT, "sh", "-c", probe).isSuccess();
        String requirement = "hosts with systemd take root, Linux namespaces, cgroup2, mmdebstrap and ssh";
        assertThat(isPossible || System.getenv("REQUIRE_HOSTS") == null)
                .as(requirement)
                .isTrue();
        if (!isPossible) {
            System.err.println("The ssh driver is NOT tested: " + requirement + ".");
        }
        Assumptions.assumeTrue(isPossible, requirement);
        var hosts = new SystemdHosts(Files.createDirectories(directory));
        try {
            hosts.control("create", List.of(String.valueOf(count)));
        } catch (AssertionError e) {
            hosts.close();
            throw e;
        }
        return hosts;
    }

    void boot(List<String> hosts) {
        control("boot", hosts);
    }

    void cutPower(List<String> hosts) {
        control("cut", hosts);
    }

    /** Boots the hosts again with empty disks. */
    void reinstall(List<String> hosts) {
        control("erase", hosts);
        boot(hosts);
    }

    /** Drops the packets from some hosts to others, until {@link #heal} or their next boot. */
    void partition(List<String> hosts, List<String> others) {
        hosts.forEach(host -> control("route", concat(List.of("add", host), others)));
    }

    void heal(List<String> hosts, List<String> others) {
        hosts.forEach(host -> control("route", concat(List.of("del", host), others)));
    }

    /** Runs a shell script as root on a host, and returns its output. */
    String run(String host, String script) {
        List<String> command = onOperatorMachine(List.of("ssh", "-l", "deploy", host, "sudo sh -se"));
        ProcessResult result = new ProcessRunner(System.getenv())
                .exchange(command, new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)), TIMEOUT);
        assertThat(result.isSuccess()).as("%s on %s: %s", script, host, result).isTrue();
        return result.out().strip();
    }

    /** Returns what the servers have logged on the hosts that are powered. */
    String readServerLogs() {
        String script =
                "for host in $(ls '%s/machines'); do ssh -n -o ConnectTimeout=1 $host sudo journalctl -u 'nats-\\*'; done";
        List<String> command = onOperatorMachine(List.of("sh", "-c", script.formatted(directory)));
        return new ProcessRunner(System.getenv())
                .exchange(command, InputStream.nullInputStream(), TIMEOUT)
                .out();
    }

    /** Returns the process id of a unit; 0 if it does not run. */
    String pidOf(String host, String unit) {
        return run(host, "systemctl show --value --property=MainPID " + unit);
    }

    /** Copies a file to a host, readable and executable for all. */
    void copyTo(String host, Path file, String target) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            List<String> command =
                    onOperatorMachine(List.of("ssh", "-l", "deploy", host, "sudo install -D /dev/stdin " + target));
            assertThat(new ProcessRunner(System.getenv())
                            .exchange(command, content, TIMEOUT)
                            .isSuccess())
                    .isTrue();
        }
    }

    /** Wraps a command so that it runs where the hosts have their names and accept the SSH key. */
    List<String> onOperatorMachine(List<String> command) {
        return concat(List.of("bash", SCRIPT.toString(), directory.toString(), "operator"), command);
    }

    private void control(String action, List<String> arguments) {
        List<String> command = concat(List.of("bash", SCRIPT.toString(), directory.toString(), action), arguments);
        ProcessResult result = ProcessRunner.run(TIMEOUT, command.toArray(String[]::new));
        assertThat(result.isSuccess())
                .as("%s %s: %s", action, arguments, result)
                .isTrue();
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public void close() {
        control("destroy", List.of());
    }
}
