package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Main;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An operator's working directory for a built-in driver. Every command is a process on the operator's machine. */
abstract class Operator {
    static final String TOPOLOGY = "prod.yaml";
    static final String PLAN = "plan.yaml";
    static final String ADMIN_PASSWORD = "admin-Secret-4711";
    static final String APP_PASSWORD = "app-Secret-0815";

    static final String NEW_ADMIN_PASSWORD = "admin-Secret-4712";
    static final String NEW_APP_PASSWORD = "app-Secret-0816";
    static final Path TRANSCRIPTS = Path.of("target/driver-transcripts");
    private static final Duration TIMEOUT = Duration.ofMinutes(12);

    final Map<String, String> environment = new TreeMap<>(System.getenv());
    private final Path home;

    Operator(Path home) throws IOException {
        this.home = Files.createDirectories(home);
        environment.put("NATS_ADMIN_PASSWORD", ADMIN_PASSWORD);
        environment.put("NATS_APP_PASSWORD", APP_PASSWORD);
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
    }

    /** Wraps a command so that it runs where the driver's targets are reachable. */
    abstract List<String> onOperatorMachine(List<String> command);

    void useNewPasswords() {
        environment.put("NATS_ADMIN_PASSWORD", NEW_ADMIN_PASSWORD);
        environment.put("NATS_APP_PASSWORD", NEW_APP_PASSWORD);
    }

    Path file(String name) {
        return home.resolve(name);
    }

    /** Replaces all occurrences of a text in the topology. */
    void edit(String before, String after) throws IOException {
        String text = Files.readString(file(TOPOLOGY));
        assertThat(text).contains(before);
        Files.writeString(file(TOPOLOGY), text.replace(before, after));
    }

    /** Keeps the servers from writing a Raft snapshot of the meta group, so that new Raft groups stay young. */
    void postponeMetaSnapshots() throws IOException {
        edit("\ndefaults:\n", "\ndefaults:\n  extra: { jetstream: { meta_compact: 100000 } }\n");
    }

    CommandRun run(String... arguments) {
        return runProgram(java(Main.class, List.of(arguments)));
    }

    CommandRun runProgram(List<String> command) {
        return runWrapped(onOperatorMachine(command));
    }

    /** Runs a command that already says on which machine it runs. */
    CommandRun runWrapped(List<String> command) {
        ProcessResult result = new ProcessRunner(environment).run(command, home, TIMEOUT);
        return record(command, new CommandRun(result.exitCode(), result.out(), result.err()));
    }

    /** Runs a command in this JVM, which saves its start. The files in its arguments need absolute paths. */
    CommandRun runInProcess(List<String> arguments) {
        return record(arguments, CommandRun.run(environment, arguments.toArray(String[]::new)));
    }

    private CommandRun record(List<String> command, CommandRun run) {
        appendToTranscript(command, run);
        assertThat(run.toString()).doesNotContain("admin-Secret", "app-Secret", "link-Secret", "PRIVATE KEY");
        return run;
    }

    /** Keeps all output, because the cause of a failure is often in an earlier command. */
    void appendToTranscript(List<String> command, CommandRun run) {
        String arguments = String.join(" ", command).replaceFirst(".* io[.]stretchc[.]", "");
        try {
            Files.writeString(
                    Files.createDirectories(TRANSCRIPTS)
                            .resolve(Objects.requireNonNull(home.getParent()).getFileName() + ".txt"),
                    "%s $ %s\n%s%s[exit code %d]\n\n"
                            .formatted(Instant.now(), arguments, run.out(), run.err(), run.code()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a Java program, whose output goes to a file. */
    Process start(Class<?> program, List<String> arguments, String outputFile) throws IOException {
        return startWrapped(onOperatorMachine(java(program, arguments)), outputFile);
    }

    /** Starts a command that already says on which machine it runs. */
    Process startWrapped(List<String> command, String outputFile) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(file(outputFile).toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }

    static List<String> java(Class<?> program, List<String> arguments) {
        if (program == Main.class) {
            return StretchcProcess.command(arguments);
        }
        return Lists.concat(
                Lists.concat(
                        StretchcProcess.JAVA, List.of("-cp", System.getProperty("java.class.path"), program.getName())),
                arguments);
    }

    /** A snapshot with many accounts is longer than the output that is kept of a command. */
    ClusterSnapshot observe() throws IOException {
        CommandRun run = run("observe", TOPOLOGY, "-o", "snapshot.json");
        assertThat(run.code()).as("%s", run).isZero();
        return new CommandRun(0, Files.readString(file("snapshot.json")), "").snapshot();
    }

    CommandRun tryPlan(String... options) {
        return run(Lists.concat(List.of("plan", TOPOLOGY, "-o", PLAN), List.of(options))
                .toArray(String[]::new));
    }

    /** Creates the next plan. The cluster may first have to notice what has happened to it. */
    Plan plan(String... options) throws IOException {
        await().pollInSameThread().pollDelay(Duration.ZERO).untilAsserted(() -> {
            CommandRun run = tryPlan(options);
            if (run.code() == ExitCode.INVALID.number() || run.code() == ExitCode.BUG.number()) {
                throw new IllegalStateException("waiting cannot fix this: " + run);
            }
            assertThat(run.code()).as("%s", run).isZero();
        });
        return PlanFiles.read(file(PLAN));
    }

    List<String> applyArguments(String... options) throws IOException {
        return Lists.concat(List.of("apply", PLAN, "--approve", PlanFiles.readId(file(PLAN))), List.of(options));
    }

    CommandRun tryApply(String... options) throws IOException {
        return run(applyArguments(options).toArray(String[]::new));
    }

    @CanIgnoreReturnValue
    CommandRun apply(String... options) throws IOException {
        CommandRun run = tryApply(options);
        assertThat(run.code()).as("%s", run).isZero();
        return run;
    }

    /** Creates the next plan, and applies it. */
    @CanIgnoreReturnValue
    Plan planAndApply(String... options) throws IOException {
        Plan plan = plan(options);
        assertThat(plan.steps()).isNotEmpty();
        apply();
        return plan;
    }

    void assertNoChanges() throws IOException {
        assertThat(plan().steps()).isEmpty();
    }

    /** Checks that no plan, journal or copy of the topology has a secret. */
    void assertFilesHaveNoSecrets() throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file))
                        .as("%s", file)
                        .doesNotContain("admin-Secret", "app-Secret", "link-Secret", "PRIVATE KEY");
            }
        }
    }
}
