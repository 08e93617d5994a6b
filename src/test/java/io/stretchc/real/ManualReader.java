package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the {@code sh} blocks of a page in order, in a directory that has {@code stretchc} and {@code topologies}. It
 * changes two things: labs and drills get the test's ports, and options answer the prompts of {@code apply}.
 */
final class ManualReader implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ManualReader.class.getName());
    private static final Pattern LAB_UP = Pattern.compile("stretchc lab up \\S++(?!.*--netns)");
    private static final Pattern DRILL = Pattern.compile("stretchc drill \\S+");
    private static final Pattern INTERACTIVE_APPLY = Pattern.compile("(?m)stretchc apply (\\S+)$");
    private static final Pattern KILL = Pattern.compile("stretchc lab kill (\\w+)");
    private static final Pattern PUBLISH = Pattern.compile("nats pub (\\S+) \"(\\w+)\"");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final String text;
    private final Path home;
    private final int firstPort;
    private final Deque<Walkthrough.Block> remaining;
    private String killedSite = "us";

    ManualReader(Path page, Path home, int firstPort) throws IOException {
        this.home = home;
        this.firstPort = firstPort;
        text = Files.readString(page);
        remaining = new ArrayDeque<>(Walkthrough.parse(text).blocks());
        assertThat(remaining).as("the blocks of %s", page).isNotEmpty();
        Files.createSymbolicLink(home.resolve("stretchc"), Path.of("stretchc").toAbsolutePath());
        Files.createSymbolicLink(
                home.resolve("topologies"), Path.of("topologies").toAbsolutePath());
    }

    /** Runs the blocks before the next one that contains this text. */
    void runUntil(String text) throws Exception {
        assertThat(remaining).anyMatch(block -> block.script().contains(text));
        while (!remaining.element().script().contains(text)) {
            runBlock(remaining.remove());
        }
    }

    void runRemaining() throws Exception {
        while (!remaining.isEmpty()) {
            runBlock(remaining.remove());
        }
    }

    /** Runs the blocks between this heading and the next one, for a page that is not read from top to bottom. */
    void runSection(String heading) throws Exception {
        List<Walkthrough.Block> blocks = Walkthrough.parse(section(heading)).blocks();
        assertThat(blocks).as("the blocks under `%s`", heading).isNotEmpty();
        for (Walkthrough.Block block : blocks) {
            runBlock(block);
        }
    }

    /** Returns the text between this heading and the next one. */
    String section(String heading) {
        return Stream.of(text.split("(?m)^#+ ", -1))
                .filter(section -> section.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the page has no heading `" + heading + "`"));
    }

    /** Runs a script that is not on the page, to create the situation that the page describes. */
    void prepare(String script) throws Exception {
        runBlock(new Walkthrough.Block(script, 0, /* needsNatsCli= */ false, List.of()));
    }

    private void runBlock(Walkthrough.Block block) throws Exception {
        if (block.needsNatsCli() && NatsCli.find().isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "The nats CLI is missing; not run:\n" + block.script());
            publishWithoutCli(block.script());
            return;
        }
        block.assertPrinted(run(block));
    }

    /** Returns the output of a block. */
    private String run(Walkthrough.Block block) throws IOException, InterruptedException {
        KILL.matcher(block.script()).results().forEach(kill -> killedSite = kill.group(1));
        Path log = home.resolve("block.log");
        var builder = new ProcessBuilder("sh", "-eu", "-c", adapt(block.script()))
                .directory(home.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("NATS_"));
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.put("XDG_CONFIG_HOME", home.toString());
        environment.put("PATH", home + ":" + environment.get("PATH"));
        NatsCli.find()
                .ifPresent(cli ->
                        environment.put("PATH", cli.toAbsolutePath().getParent() + ":" + environment.get("PATH")));
        Process process = builder.start();
        boolean hasEnded = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        String output = Files.readString(log);
        if (!hasEnded) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
            throw new AssertionError(block.script() + "\ntimed out, and printed\n" + output);
        }
        assertThat(process.exitValue()).as("%s\n%s", block.script(), output).isEqualTo(block.exitCode());
        return output;
    }

    private String adapt(String script) {
        String withLabPorts = LAB_UP.matcher(script).replaceAll("$0 --ports " + firstPort);
        String withPorts = DRILL.matcher(withLabPorts).replaceAll("$0 --ports " + firstPort);
        return INTERACTIVE_APPLY
                .matcher(withPorts)
                .replaceAll(apply -> Matcher.quoteReplacement(apply.group() + approvalOptions(apply.group(1))));
    }

    /** The shell reads the plan ID, because the same block may create the plan. Only a failover uses the site. */
    private String approvalOptions(String planFile) {
        String planId = "$(sed -n 's/^id: \"sha256:\\(.*\\)\"$/\\1/p' " + planFile + ")";
        return " --approve " + planId + " --attest-lost " + killedSite + " --reason 'killed by the test'";
    }

    private void publishWithoutCli(String script) throws Exception {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        LabEnv lab = LabEnv.parse(
                CommandRun.run(environment, "lab", "env", "--account", "acc1").out());
        try (var client = TestClient.connect(lab.options())) {
            Matcher publish = PUBLISH.matcher(script);
            while (publish.find()) {
                client.connection()
                        .jetStream()
                        .publish(publish.group(1), publish.group(2).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(home.resolve("stretchc"));
        Files.deleteIfExists(home.resolve("topologies"));
        LabTeardown.run(home.resolve("state"));
        TestProcesses.killAllUnder(home);
    }
}
