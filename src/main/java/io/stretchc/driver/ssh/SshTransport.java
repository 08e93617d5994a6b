package io.stretchc.driver.ssh;

import io.stretchc.driver.HostException;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs commands as root on hosts, with the system's {@code ssh}, so that its configuration, agents and jump hosts
 * apply. It never prompts, accepts only known host keys, and shares one connection for each host.
 */
final class SshTransport implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SshTransport.class);

    /** The exit code of ssh itself, as opposed to that of the command. */
    private static final int CONNECTION_FAILED = 255;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final List<String> OPTIONS = List.of(
            "BatchMode=yes",
            "StrictHostKeyChecking=yes",
            "ConnectTimeout=5",
            "ServerAliveInterval=5",
            "ServerAliveCountMax=3",
            "ControlMaster=auto",
            "ControlPersist=30",
            "ClearAllForwardings=yes",
            "RequestTTY=no");

    private final SshSettings settings;
    private final Map<String, String> environment;
    private final String program;
    private final Path socketDirectory;

    /** The sockets are numbered, since the path of one may have only about 100 characters. */
    private final Map<String, Path> sockets = new TreeMap<>();

    SshTransport(SshSettings settings, Map<String, String> environment) throws IOException {
        this.settings = settings;
        this.environment = environment;
        this.program = new ProcessRunner(environment).locate("ssh");
        this.socketDirectory = Files.createTempDirectory("stretchc-");
    }

    /**
     * Runs a script.
     *
     * @throws HostException unless the script has run to an exit code
     */
    ProcessResult run(String host, HostScript script, Duration timeout) throws HostException {
        return run(host, List.of("sh", "-s"), script.open(), timeout);
    }

    ProcessResult run(String host, List<String> command, InputStream input, Duration timeout) throws HostException {
        ProcessResult result = new ProcessRunner(environment).exchange(asRoot(host, command), input, timeout);
        LOG.debug("Host {}: {} with code {}", host, result.ending(), result.exitCode());
        if (result.ending() == ProcessResult.Ending.NOT_STARTED) {
            throw new HostException("Cannot run `ssh` on this machine. Install the OpenSSH client.");
        }
        if (result.ending() == ProcessResult.Ending.TIMED_OUT) {
            throw new HostException("The host did not finish within " + timeout.toSeconds() + " s.");
        }
        if (result.exitCode() == CONNECTION_FAILED) {
            throw new HostException(describeAccessFailure(host, result));
        }
        return result;
    }

    /** Quotes the error of ssh or sudo, and gives the command that must work. */
    String describeAccessFailure(String host, ProcessResult result) {
        var command = new ArrayList<>(List.of("ssh"));
        command.addAll(destination(host));
        command.addAll(List.of("sudo", "-n", "systemctl", "--version"));
        return Messages.format(
                "%s This command must work without a prompt: `%s`.",
                Messages.sanitizeSentence(result.failureReason()).replaceFirst("\\.?$", "."),
                ShellWord.joinQuoted(command.toArray(String[]::new)));
    }

    /** Starts a command that runs until its standard input is closed. */
    Process start(String host, List<String> command) throws IOException {
        var builder = new ProcessBuilder(asRoot(host, command)).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    private List<String> asRoot(String host, List<String> command) {
        List<String> arguments = sshArguments(host);
        arguments.addAll(destination(host));
        arguments.add("sudo -n " + ShellWord.joinQuoted(command.toArray(String[]::new)));
        return arguments;
    }

    private synchronized List<String> sshArguments(String host) {
        Path socket = sockets.computeIfAbsent(host, key -> socketDirectory.resolve(String.valueOf(sockets.size())));
        var arguments = new ArrayList<>(List.of(program, "-S", socket.toString()));
        OPTIONS.forEach(option -> arguments.addAll(List.of("-o", option)));
        return arguments;
    }

    private List<String> destination(String host) {
        var arguments = new ArrayList<String>();
        if (settings.port() != null) {
            arguments.addAll(List.of("-p", String.valueOf(settings.port())));
        }
        if (settings.user() != null) {
            arguments.addAll(List.of("-l", settings.user()));
        }
        if (host.startsWith("-")) {
            arguments.add("--");
        }
        arguments.add(host);
        return arguments;
    }

    /** Ends the shared connections. If this process is killed, they expire by themselves. */
    @Override
    public synchronized void close() {
        sockets.forEach((host, socket) -> {
            if (Files.exists(socket)) {
                new ProcessRunner(environment)
                        .run(
                                List.of(program, "-S", socket.toString(), "-O", "exit", "--", host),
                                socketDirectory,
                                CLOSE_TIMEOUT);
            }
        });
        try {
            AtomicFile.delete(socketDirectory);
        } catch (IOException e) {
            LOG.debug("Cannot delete {}", socketDirectory);
        }
    }
}
