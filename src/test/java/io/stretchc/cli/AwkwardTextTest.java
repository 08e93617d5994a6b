package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.stretchc.Topologies;
import io.stretchc.application.session.DiagnosticReporter;
import io.stretchc.cli.plan.ShowCommand;
import io.stretchc.cli.topology.DiffCommand;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.text.Secrets;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Free text stays text in every command and format. Each case joins random pieces of syntax, and puts them into
 * descriptions, metadata and a reason.
 */
class AwkwardTextTest {
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private static final List<String> PIECES = Stream.concat(
                    HostileValues.ALL.stream().filter(piece -> !Secrets.looksLikeSecret(piece)),
                    Stream.of(
                            "{{ID}}",
                            "{{ 191*7 }}",
                            "$(id)",
                            "$1",
                            "%",
                            "%d",
                            "%1$s",
                            "{0}",
                            "[a|b]",
                            "\n\n",
                            "```",
                            "|",
                            "<script>",
                            "-->",
                            "@file",
                            "--help",
                            "&",
                            "'\\''",
                            "\nEOF\n",
                            "{server}",
                            "é".repeat(90)))
            .toList();

    @TempDir
    private Path work = Path.of("");

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("texts", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("exhaustive")
    void textReachesTheServerUnchangedAndBreaksNoCommand(int seed) throws IOException {
        var random = new Random(seed * 0x9E3779B97F4A7C15L); // consecutive seeds would give similar first numbers
        String description = text(random);
        String before = write("before.yaml", Topologies.STRETCH);
        String after = write("after.yaml", topology(description, random));
        String other = write("other.yaml", topology(text(random), random));
        for (DiagnosticReporter.Format format : DiagnosticReporter.Format.values()) {
            assertThat(run("validate", after, "--format", format.name()).exit()).isIn(0, 1);
        }
        if (hasUnpairedSurrogate(after) || hasUnpairedSurrogate(other)) {
            assertThat(run("validate", after, other).out()).containsAnyOf("TP109", "TP120");
            return;
        }

        succeed("compile", after, "--out", work.resolve("out").toString());
        for (DiffCommand.Format format : DiffCommand.Format.values()) {
            succeed("diff", before, after, "--format", format.name());
            succeed("diff", after, other, "--format", format.name());
        }
        String plan = work.resolve("plan.yaml").toString();
        succeed("plan", after, "--from", before, "--snapshot", healthySnapshot(), "-o", plan);
        for (ShowCommand.Format format : ShowCommand.Format.values()) {
            assertThat(succeed("show", plan, "--format", format.name()).out()).doesNotContain(" 1337 ");
        }
        succeed("show", plan, "--details");
        succeed("show", plan, "--details", "--format", "markdown");

        assertThat(succeed("show", plan, "--format", "html").out()).doesNotContain("x<script>");
        String runbook =
                write("plan.sh", succeed("show", plan, "--format", "shell").out());
        assertThat(ProcessRunner.run(Duration.ofMinutes(1), "sh", "-n", runbook).isSuccess())
                .isTrue();
        assertCommandsCarry(
                description,
                JSON.readTree(succeed("show", plan, "--format", "json").out()));
    }

    private static void assertCommandsCarry(String description, JsonNode plan) throws IOException {
        List<List<String>> commands = plan.findValues("commands").stream()
                .flatMap(JsonNode::valueStream)
                .map(command -> ShellWord.splitLine(command.asText()).orElseThrow())
                .toList();
        List<String> create = commands.stream()
                .filter(words -> words.contains("$JS.API.STREAM.CREATE.NEW"))
                .findFirst()
                .orElseThrow();
        assertThat(JSON.readTree(create.get(create.size() - 1))
                        .path("description")
                        .asText())
                .isEqualTo(description);
        assertThat(commands)
                .filteredOn(
                        words -> words.contains("request") && words.toString().contains("{{"))
                .allMatch(words -> words.contains("--no-templates"));
    }

    /** Changes the existing stream and its consumers, and adds a stream with metadata. */
    private static String topology(String description, Random random) throws IOException {
        String quoted = quote(description);
        String key = quote(text(random).replaceAll("\\p{Cc}|\\p{Cs}|\\uffff", "_"));
        return Topologies.STRETCH
                .replace("Two sites of three. }", quote(text(random)) + " }")
                .replace(
                        "replicas: 3, placement: ha1 }",
                        "replicas: 3, placement: ha1, description: " + quoted
                                + ", consumers: [{ name: dur, description: " + quoted
                                + " }, { name: next, metadata: { ? " + key + " : " + quoted + " } }] }\n"
                                + "  - { name: NEW, account: APP, description: " + quoted + ", metadata: { ? " + key
                                + " : " + quote(text(random)) + " } }");
    }

    private static String text(Random random) {
        return random.ints(1 + random.nextInt(4), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining("", "", "x"));
    }

    private static String quote(String text) throws IOException {
        return JSON.writeValueAsString(text).replace("\u007f", "\\u007f");
    }

    private static boolean hasUnpairedSurrogate(String file) throws IOException {
        String withoutPairs = Files.readString(Path.of(file)).replaceAll("\\\\uD[89AB]..\\\\uD[C-F]..", "");
        return Pattern.compile("\\\\uD[89A-F]").matcher(withoutPairs).find();
    }

    private String healthySnapshot() throws IOException {
        Path file = work.resolve("snapshot.json");
        try (OutputStream out = Files.newOutputStream(file)) {
            new SnapshotCodec().write(ClusterFixture.healthy().snapshot(), out);
        }
        return file.toString();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(work.resolve(name), text).toString();
    }

    private static Invocation succeed(String... arguments) {
        Invocation run = run(arguments);
        assertThat(run.exit()).as("%s: %s", List.of(arguments), run.err()).isZero();
        return run;
    }

    /** Runs a command, which must print nothing that a terminal would interpret. */
    private static Invocation run(String... arguments) {
        Invocation run = Invocation.of(arguments);
        assertThat(run.out() + run.err())
                .as("output of %s", List.of(arguments))
                .doesNotContain("\u001b", "\u0000", "\u0007", "\r");
        return run;
    }
}
