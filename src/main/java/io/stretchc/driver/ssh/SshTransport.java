package io.stretchc.driver.ssh;

import io.stretchc.driver.HostException;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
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
import java.util.concurrent.ConcurrentHashMap;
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

    /** A login script may print anything. The output of a command begins after this line. */
    private static final String OUTPUT_MARKER = "stretchc-output-follows";

    /** For the commands that need no connection. */
    private static final Duration LOCAL_TIMEOUT = Duration.ofSeconds(5);

    /** By default, sshd begins to drop new connections while ten others are logging in. */
    private static final int PROXY_ATTEMPTS = 4;

    private static final Duration PROXY_BACKOFF = Duration.ofMillis(300);
    private static final List<String> OPTIONS = List.of(
            "BatchMode=yes",
            "StrictHostKeyChecking=yes",
            "ServerAliveInterval=5",
            "ServerAliveCountMax=3",
            "ControlMaster=auto",
            "ControlPersist=30",
            "ClearAllForwardings=yes",
            "RequestTTY=no");

    private final SshSettings settings;
    private final Map<String, String> environment;
    private final SshProcess process;
    private final Clock clock;
    private final String program;
    private final Path socketDirectory;

    /** The sockets are numbered, since the path of one may have only about 100 characters. */
    private final Map<String, Path> sockets = new TreeMap<>();

    private final Map<String, SshClientSettings> clientSettings = new ConcurrentHashMap<>();

    SshTransport(SshSettings settings, Map<String, String> environment, SshProcess process, Clock clock)
            throws IOException {
        this.process = process;
        this.clock = clock;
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
        connectThroughProxy(host);
        Duration limit = timeout.plus(clientSettings(host).connectTimeout());
        ProcessResult result = process.exchange(asRoot(host, command), input, limit);
        LOG.debug("Host {}: {} with code {}", host, result.ending(), result.exitCode());
        if (result.ending() == ProcessResult.Ending.NOT_STARTED) {
            throw new HostException("Cannot run `ssh` on this machine. Install the OpenSSH client.");
        }
        if (result.ending() == ProcessResult.Ending.TIMED_OUT) {
            throw new HostException("The host did not finish within " + limit.toSeconds() + " s.");
        }
        String markerLine = OUTPUT_MARKER + "\n";
        int marker = result.out().indexOf(markerLine);
        if (result.exitCode() == CONNECTION_FAILED || marker < 0) {
            throw new HostException(describeAccessFailure(host, result));
        }
        String output = result.out().substring(marker + markerLine.length());
        return new ProcessResult(result.ending(), result.exitCode(), output, result.err());
    }

    /**
     * Opens the shared connection to a host behind a proxy, and tries again if that drops it. No command has begun by
     * then. A host that does not respond is not waited for twice.
     */
    private void connectThroughProxy(String host) throws HostException {
        if (!clientSettings(host).usesProxy() || Files.exists(socketOf(host))) {
            return;
        }
        Duration timeout = clientSettings(host).connectTimeout();
        for (int attempt = 1; ; attempt++) {
            long startNanos = clock.nanos();
            ProcessResult result = process.exchange(
                    asRoot(host, List.of("true")), InputStream.nullInputStream(), timeout.multipliedBy(2));
            if (result.ending() != ProcessResult.Ending.TIMED_OUT && result.exitCode() != CONNECTION_FAILED) {
                return;
            }
            boolean wasDropped = clock.nanos() - startNanos < timeout.toNanos();
            if (!wasDropped || attempt == PROXY_ATTEMPTS) {
                throw new HostException(describeAccessFailure(host, result));
            }
            pause(PROXY_BACKOFF.multipliedBy(attempt));
        }
    }

    void pause(Duration duration) throws HostException {
        try {
            clock.pause(duration);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new HostException("Interrupted."));
        }
    }

    private SshClientSettings clientSettings(String host) {
        return clientSettings.computeIfAbsent(host, key -> {
            var command = new ArrayList<>(List.of(program, "-G"));
            command.addAll(destination(host));
            return SshClientSettings.parse(process.exchange(command, InputStream.nullInputStream(), LOCAL_TIMEOUT)
                    .out());
        });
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

    /** Starts a command that runs until its standard input is closed. Its output follows that of login scripts. */
    Process start(String host, List<String> command) throws IOException, HostException {
        connectThroughProxy(host);
        var builder = new ProcessBuilder(asRoot(host, command)).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    /** With {@code exec}, the login shell prints nothing after the command. */
    private List<String> asRoot(String host, List<String> command) {
        var arguments = new ArrayList<>(List.of(program, "-S", socketOf(host).toString()));
        OPTIONS.forEach(option -> arguments.addAll(List.of("-o", option)));
        arguments.addAll(List.of(
                "-o", "ConnectTimeout=" + clientSettings(host).connectTimeout().toSeconds()));
        arguments.addAll(destination(host));
        arguments.add(
                "echo " + OUTPUT_MARKER + "; exec sudo -n " + ShellWord.joinQuoted(command.toArray(String[]::new)));
        return arguments;
    }

    private synchronized Path socketOf(String host) {
        return sockets.computeIfAbsent(host, key -> socketDirectory.resolve(String.valueOf(sockets.size())));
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
                                LOCAL_TIMEOUT);
            }
        });
        try {
            AtomicFile.delete(socketDirectory);
        } catch (IOException e) {
            LOG.debug("Cannot delete {}", socketDirectory);
        }
    }
}
