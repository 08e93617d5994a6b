package io.stretchc.driver.kubernetes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.HostException;
import io.stretchc.driver.process.JetStreamShutdown;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs shell scripts in the container of a pod. They need only BusyBox, and are sent as input because of secrets. */
record PodShell(Kubectl kubectl, String pod) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Without a change of its pod, the kubelet looks at a Secret once a minute. */
    private static final Duration FILE_TIMEOUT = Duration.ofMinutes(3);

    /** The exit code with which {@link #awaitListener} reports a server that hangs. */
    static final int STALLED = 22;

    /** The exit code with which the script of {@link #test} tells a rejection from a failed call. */
    static final int REJECTED = 20;

    /** A wrapper of kubectl may print anything. The output of a script begins after this line. */
    static final String OUTPUT_MARKER = "stretchc-output-follows\n";

    /** Fails if the store cannot be read, which does not show that it is empty. */
    boolean hasData(String store) throws HostException {
        return !run("""
                store=%s
                [ -e "$store" ] || exit 0
                cd "$store" || exit
                [ ! -e jetstream ] || ls -A jetstream""".formatted(ShellWord.quote(store)), Kubectl.READ_TIMEOUT).isBlank();
    }

    /** Returns whether the container has started nats-server, instead of waiting for its file. */
    boolean runsServer() throws HostException {
        return run("cat /proc/[0-9]*/comm 2>/dev/null || true", Kubectl.READ_TIMEOUT)
                .lines()
                .anyMatch("nats-server"::equals);
    }

    /** Renames the data of a store. An earlier directory of that name stays, and the new one gets a suffix. */
    void setAside(String store, String target) throws HostException {
        if (!hasData(store)) {
            return;
        }
        run("""
                store=%s target=%s
                while [ -e "$target/jetstream" ]; do target=$target+; done
                mkdir -p "$target"
                mv "$store/jetstream" "$target/jetstream"
                sync""".formatted(ShellWord.quote(store), ShellWord.quote(target)), TIMEOUT);
    }

    /** Makes the kubelet update the mounted Secret now, which any change of the pod does. */
    void syncFile(String text) throws HostException {
        kubectl.annotate(List.of("pod/" + pod), "stretchc.io/configuration=" + Sha256.hex(text));
    }

    /** Waits until the container sees a configuration, with its accounts. */
    void awaitFile(String text) throws HostException {
        syncFile(text);
        run(
                awaitContent(PodLayout.fileOf(pod), new AccountsArchive().pack(text)) + AccountsArchive.EXTRACT_SCRIPT,
                FILE_TIMEOUT);
    }

    void awaitBootCheck(String script) throws HostException {
        kubectl.annotate(List.of("pod/" + pod), "stretchc.io/boot-check=" + Sha256.hex(script));
        run(awaitContent(PodLayout.fileOf(pod) + PodLayout.BOOT_CHECK_SUFFIX, script), FILE_TIMEOUT);
    }

    private static String awaitContent(String file, String text) {
        return "until sha256sum %s 2>/dev/null | grep -q ^%s; do sleep 0.2; done\n"
                .formatted(PodLayout.DIRECTORY + "/" + file, Sha256.hex(text));
    }

    /** Waits until the record of lost servers that the pod serves to other sites has these lines. */
    void awaitLossRecord(List<String> lines) throws HostException {
        String file = PodLayout.DIRECTORY + "/" + PodLayout.LOSS_RECORD;
        run(
                lines.stream()
                        .map(line ->
                                "until grep -qsFx %s %s; do sleep 0.2; done".formatted(ShellWord.quote(line), file))
                        .collect(Collectors.joining("\n")),
                FILE_TIMEOUT);
    }

    /** Lets the server start, and waits until its port is open. The script also fails if the container ends. */
    ProcessResult awaitListener(int port) {
        String listener = String.format(Locale.ROOT, ":%04X 0*:0000 0A", port);
        return attempt(
                Deadlines.AWAIT_START_FUNCTION + """
                is_listening() { grep -qs '%2$s' /proc/net/tcp /proc/net/tcp6; }
                print_pid() { pidof -s nats-server || echo 1; }
                touch %1$s 2>/dev/null || true
                trap 'rm -f %1$s' EXIT
                await_start is_listening print_pid || exit %3$s""".formatted(BootChecks.PERMIT, listener, STALLED),
                Deadlines.OPERATION);
    }

    /** Returns whether none of these addresses accepts a connection. Without {@code nc}, that is not known. */
    boolean reachesNoneOf(List<String> addresses) throws HostException {
        String probes = addresses.stream()
                .map(address -> ShellWord.joinQuoted(
                                "probe", HostPort.parseHost(address), String.valueOf(HostPort.parsePort(address)))
                        + " &\n")
                .collect(Collectors.joining());
        return !addresses.isEmpty()
                && hasProgram("nc")
                && run(
                                "probe() { ! timeout 3 nc \"$1\" \"$2\" >/dev/null 2>&1 || echo reached; }\n" + probes
                                        + "wait",
                                TIMEOUT)
                        .isBlank();
    }

    boolean hasProgram(String name) throws HostException {
        return !run("command -v " + name + " || true", TIMEOUT).isBlank();
    }

    /** The plan has moved the leaders away, so lame duck mode would only delay it. A failure has the same effect. */
    void skipLameDuckMode() {
        var unused = attempt("touch " + PodLayout.PLANNED_STOP_FILE, Kubectl.READ_TIMEOUT);
    }

    /** Returns whether a server runs that can lose purges unless it stops in lame duck mode. True if that is unknown. */
    boolean mayNeedLameDuckMode() {
        ProcessResult result = attempt(JetStreamShutdown.SHELL_FUNCTIONS + """
                if pidof nats-server >/dev/null && needs_lame_duck_mode "$(nats-server --version)"; then
                    echo needed
                fi""", Kubectl.READ_TIMEOUT);
        return !result.isSuccess() || !result.out().isBlank();
    }

    /**
     * Ends the lame duck mode of a deleted pod once JetStream has shut down. The script ends with the container, so it
     * fails even if it works. If it does not work, the server only stops later.
     */
    void stopAfterJetStream() {
        var unused = attempt(
                JetStreamShutdown.SHELL_FUNCTIONS + "stop_after_jetstream \"$(cat " + PodLayout.PID_FILE + ")\"",
                JetStreamShutdown.TIMEOUT.plus(TIMEOUT));
    }

    void reload() throws HostException {
        run("nats-server --signal reload=" + PodLayout.PID_FILE, TIMEOUT);
    }

    String readVersion() throws HostException {
        return run("nats-server --version", TIMEOUT);
    }

    /** Returns the value that a variable had when the container started; empty if it had none. */
    String readVariable(String name) throws HostException {
        return run("printf %s \"${" + name + "-}\"", TIMEOUT).strip();
    }

    String read(String file) throws HostException {
        return run("cat " + ShellWord.quote(file), TIMEOUT);
    }

    /**
     * Runs {@code nats-server -t} as a new container would see a configuration. The files exist only in memory, and only
     * for that moment.
     *
     * @return why nats-server rejects the configuration; empty if it accepts it
     */
    Optional<String> test(String configuration, Map<String, String> variables, Map<String, String> files)
            throws HostException {
        var script = new StringBuilder("""
                directory=$(mktemp -d /dev/shm/stretchc.XXXXXX)
                trap 'rm -rf "$directory"' EXIT
                """);
        variables.forEach((name, value) -> script.append("export " + name + "=" + ShellWord.quote(value) + "\n"));
        files.forEach((name, text) -> script.append(
                "printf %%s %s > \"$directory\"/%s\n".formatted(ShellWord.quote(text), ShellWord.quote(name))));
        script.append("""
                printf %%s %s | sed "s#%s/#$directory/#g" > "$directory/.server.conf"
                nats-server -t --config "$directory/.server.conf" 2>&1 || exit %s""".formatted(ShellWord.quote(configuration), PodLayout.DIRECTORY, REJECTED));
        ProcessResult result = attempt(script.toString(), TIMEOUT);
        if (result.exitCode() == REJECTED) {
            return Optional.of(result.out().strip());
        }
        if (!result.isSuccess()) {
            throw failure(result);
        }
        return Optional.empty();
    }

    @CanIgnoreReturnValue
    private String run(String script, Duration timeout) throws HostException {
        ProcessResult result = attempt(script, timeout);
        if (!result.isSuccess()) {
            throw failure(result);
        }
        return result.out();
    }

    /** The first line of the errors is the script's. kubectl adds only the exit code. */
    HostException failure(ProcessResult result) {
        return result.err()
                .lines()
                .findFirst()
                .map(line -> new HostException(
                        Messages.format("A command in pod `%s` failed: %s.", pod, Messages.sanitizeSentence(line))))
                .orElseGet(() -> kubectl.failure("exec", result));
    }

    ProcessResult attempt(String script, Duration timeout) {
        ProcessResult result =
                kubectl.attempt(execArguments(), withoutInput("printf '" + OUTPUT_MARKER + "'\n" + script), timeout);
        int marker = result.out().indexOf(OUTPUT_MARKER);
        if (marker < 0 && result.isSuccess()) {
            return new ProcessResult(result.ending(), 1, "", "kubectl did not run the script");
        }
        String output = marker < 0 ? "" : result.out().substring(marker + OUTPUT_MARKER.length());
        return new ProcessResult(result.ending(), result.exitCode(), output, result.err());
    }

    private List<String> execArguments() {
        return List.of("exec", "--stdin", pod, "--container=" + PodLayout.CONTAINER, "--", "sh", "-es");
    }

    /** The shell runs nothing of a script that arrives only in part, and no command can read the rest of it. */
    private static String withoutInput(String script) {
        return "{\n" + script + "\n} </dev/null\n";
    }
}
