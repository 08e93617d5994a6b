package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.codec.PlanCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code lost-site.md} as it is written, on real servers. */
@Tag("long")
final class WalkthroughIT {
    private static final System.Logger LOG = System.getLogger(WalkthroughIT.class.getName());
    private static final Path DOCUMENT = Path.of("src/docs/lost-site.md");
    private static final String LAB_UP = "lab up topologies/stretch.yaml";
    private static final Pattern APPROVED = Pattern.compile("apply (\\S+) --approve 3f2a9c1d07be");
    private static final Pattern STEPS = Pattern.compile("(\\w+\\.yaml): ((?:`[^`]+`(?:, )?)+)");

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void cleanUp() throws IOException {
        Files.deleteIfExists(home.resolve("stretchc"));
        Files.deleteIfExists(home.resolve("topologies"));
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyCommandOfTheWalkthroughBehavesAsDocumented() throws Exception {
        Files.createSymbolicLink(home.resolve("stretchc"), Path.of("stretchc").toAbsolutePath());
        Files.createSymbolicLink(
                home.resolve("topologies"), Path.of("topologies").toAbsolutePath());
        boolean hasNatsCli = NatsCli.find().isPresent();
        String document = Files.readString(DOCUMENT);
        List<Walkthrough.Block> blocks = Walkthrough.parse(document).blocks();
        assertThat(blocks).hasSizeGreaterThan(10);
        for (Walkthrough.Block block : blocks) {
            if (block.needsNatsCli() && !hasNatsCli) {
                LOG.log(System.Logger.Level.WARNING, "no nats CLI here; not run:\n" + block.script());
                publish(block.script());
            } else {
                block.assertPrinted(block.needsNatsCli() ? runRepeatingIfHung(block) : run(block));
            }
        }
        assertNamedStepsExist(document);
    }

    /**
     * Repeats a block of the nats CLI if it hangs. In one of 80 runs of {@code nats sub}, the consumer expires before
     * the server sees the subscription (2.10.27), and the CLI waits forever. Repeating is safe: these blocks only read,
     * or publish at the very beginning.
     */
    private String runRepeatingIfHung(Walkthrough.Block block) throws IOException, InterruptedException {
        Optional<String> output = Optional.empty();
        for (int tries = 0; tries < 3 && output.isEmpty(); tries++) {
            output = run(block, 120);
        }
        return output.orElseThrow(() -> new AssertionError(block.script() + "\nhangs again and again"));
    }

    private String run(Walkthrough.Block block) throws IOException, InterruptedException {
        return run(block, 600).orElseThrow(() -> new AssertionError(block.script() + "\nstill runs"));
    }

    /** Returns the output of a block, or empty if it timed out. */
    private Optional<String> run(Walkthrough.Block block, long seconds) throws IOException, InterruptedException {
        Path out = home.resolve("block.out");
        Path err = home.resolve("block.err");
        var builder = new ProcessBuilder("sh", "-eu", "-c", adaptScript(block.script()))
                .directory(home.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(k -> k.startsWith("NATS_"));
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.put("XDG_CONFIG_HOME", home.toString());
        NatsCli.find()
                .ifPresent(
                        n -> environment.put("PATH", n.toAbsolutePath().getParent() + ":" + environment.get("PATH")));
        Process process = builder.start();
        boolean ended = process.waitFor(seconds, TimeUnit.SECONDS);
        String output = Files.readString(out) + Files.readString(err);
        if (!ended) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
            LOG.log(System.Logger.Level.WARNING, block.script() + "\nstill runs, and printed\n" + output);
            return Optional.empty();
        }
        assertThat(process.exitValue()).as("%s\n%s", block.script(), output).isEqualTo(block.exitCode());
        return Optional.of(output);
    }

    /** Adapts a script to the ports of this test, and replaces the example plan id with the real one. */
    private String adaptScript(String text) {
        return APPROVED.matcher(text.replace(LAB_UP, LAB_UP + " --ports 17900"))
                .replaceAll(matcher -> "apply " + matcher.group(1) + " --approve "
                        + readPlan(matcher.group(1)).id().substring("sha256:".length(), "sha256:".length() + 12));
    }

    private PlanCodec.Reading.Good readPlan(String file) {
        try (InputStream in = Files.newInputStream(home.resolve(file))) {
            return (PlanCodec.Reading.Good) new PlanCodec().read(in, 1 << 24);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void assertNamedStepsExist(String document) {
        var matcher = STEPS.matcher(document);
        int found = 0;
        while (matcher.find()) {
            List<String> steps = readPlan(matcher.group(1)).plan().steps().stream()
                    .map(s -> s.id().text())
                    .toList();
            List<String> named = Arrays.stream(matcher.group(2).split("`(?:, `)?"))
                    .filter(w -> !w.isBlank())
                    .toList();
            assertThat(steps).as(matcher.group()).containsAll(named);
            found += named.size();
        }
        assertThat(found).isGreaterThan(20);
    }

    /** Publishes the messages of a block's {@code nats pub} commands, for machines without the CLI. */
    private void publish(String script) throws Exception {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        LabEnv lab = LabEnv.parse(
                CommandRun.run(environment, "lab", "env", "--account", "acc1").out());
        try (var client = TestClient.connect(lab.options())) {
            var matcher = Pattern.compile("nats pub (\\S+) \"(\\w+)\"").matcher(script);
            while (matcher.find()) {
                client.connection()
                        .jetStream()
                        .publish(matcher.group(1), matcher.group(2).getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
