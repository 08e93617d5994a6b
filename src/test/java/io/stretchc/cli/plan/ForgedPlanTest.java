package io.stretchc.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.stretchc.cli.Invocation;
import io.stretchc.cli.Selection;
import io.stretchc.recovery.codec.Forgery;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.render.PlanView;
import io.stretchc.render.Screen;
import io.stretchc.render.TextPlan;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests plans that were edited and given the id of their new content. Each must be rendered in every format or rejected
 * as invalid, and its shell runbook must not execute any text from the plan.
 */
class ForgedPlanTest {
    /** One in this many forgeries of each plan is rendered in the gate; the profile {@code all} renders the others. */
    private static final int SAMPLE_INTERVAL = 7;

    private static final String SHELL_INJECTION =
            "x'\"; touch pwned; $(touch pwned) `touch pwned` & touch pwned\ntouch pwned\n#";

    /** A fake nats CLI that reports a healthy cluster, so that the runbook continues. */
    private static final String FAKE_NATS_CLI = """
        #!/bin/sh
        case "$1 $2 $3" in
          "server request jetstream")
            echo '{"server":{"name":"emea_1","cluster":"STRETCH"},"data":{"meta_cluster":{"leader":"emea_1","cluster_size":1}}}' ;;
        esac
        """;

    @TempDir
    private Path home = Path.of("");

    /** Plans that together contain every kind of step, as YAML. */
    static Stream<String> plans() {
        return Stream.of(
                        "recover 2.10.27",
                        "recover 2.12.15",
                        "recover 2.15.1",
                        "recover-backup 2.10.27",
                        "bridge 2.10.27",
                        "restore 2.12.15",
                        "return 2.10.27",
                        "return 2.15.1",
                        "readmit 2.10.27",
                        "purge 2.10.27",
                        "fallback 2.10.27",
                        "fallback-undo 2.15.1",
                        "replace 2.15.1")
                .map(p -> p.split(" ", 2))
                .map(p -> new PlanCodec().yaml(PlannedScenario.of(p[0], p[1]).plan()));
    }

    @ParameterizedTest
    @MethodSource("plans")
    @Tag("exhaustive")
    void aForgedPlanIsRenderedOrRejected(String plan) {
        Selection.SAMPLE.select(forgeries(plan), SAMPLE_INTERVAL).forEach(ForgedPlanTest::assertRenderedOrRejected);
    }

    @ParameterizedTest
    @MethodSource("plans")
    @Tag("exhaustive")
    void everyRemainingForgedPlanIsRenderedOrRejected(String plan) {
        Selection.REMAINDER.select(forgeries(plan), SAMPLE_INTERVAL).forEach(ForgedPlanTest::assertRenderedOrRejected);
    }

    /** Returns the variants of a plan with an emptied list, an empty or hostile text, or an extreme number. */
    private static List<Forgery.Edit> forgeries(String plan) {
        List<Forgery.Edit> emptiedLists = Forgery.withEmptiedLists(plan);
        List<Forgery.Edit> replacedTexts = Forgery.withReplacedTexts(
                plan, List.of("", "\n", "-x", SHELL_INJECTION, "\u0000\u001b[2J\u202e", "\ud800", "é".repeat(5_000)));
        assertThat(emptiedLists).hasSizeGreaterThan(20);
        assertThat(replacedTexts).hasSizeGreaterThan(30);

        var forgeries = new ArrayList<>(emptiedLists);
        forgeries.addAll(replacedTexts);
        for (long number : new long[] {0, -1, Integer.MAX_VALUE, 999_999_999_999_999_999L, -999_999_999_999_999_999L}) {
            forgeries.addAll(Forgery.withReplacedNumbers(plan, number));
        }
        return forgeries;
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showRejectsAMalformedId(String plan) {
        String forged = plan.replaceFirst("id: \"sha256:.", "id: \"sha256:x");

        Invocation shown = show(forged, "text");

        assertThat(shown.exit()).isEqualTo(1);
        assertThat(shown.out()).isEmpty();
        assertThat(read(forged))
                .isInstanceOfSatisfying(
                        PlanCodec.Reading.Bad.class,
                        bad -> assertThat(shown.err()).contains(bad.reason()));
    }

    /** The runbook is run to its end, ignoring failures. */
    @ParameterizedTest
    @MethodSource("plans")
    @Tag("exhaustive")
    void theShellRunbookDoesNotExecuteForgedText(String plan) throws Exception {
        Path bin = Files.createDirectories(home.resolve("bin"));
        executable(bin.resolve("nats"), FAKE_NATS_CLI);
        executable(bin.resolve("sleep"), "#!/bin/sh\n");
        String forged =
                Forgery.withReplacedTexts(plan, SHELL_INJECTION, e -> read(e.yaml()) instanceof PlanCodec.Reading.Good);

        String script = show(forged, "shell").out();

        assertThat(script.split("touch pwned", -1)).hasSizeGreaterThan(50);
        Path file = Files.writeString(home.resolve("plan.sh"), ignoringFailures(script));
        assertThat(sh(bin, "-n", file.toString())).isZero();
        sh(bin, file.toString());
        assertThat(home.resolve("pwned")).as(script).doesNotExist();
        assertThat(home.resolve("end")).as(script).exists();
    }

    private static void assertRenderedOrRejected(Forgery.Edit edit) {
        PlanCodec.Reading reading = read(edit.yaml());
        if (reading instanceof PlanCodec.Reading.Good good) {
            PlanView view = new PlanView(good.plan(), good.id(), "plan.yaml");
            for (ShowCommand.Format format : ShowCommand.Format.values()) {
                assertThatCode(() -> ShowCommand.render(view, format, Screen.FILE, TextPlan.StepDetail.FULL))
                        .as("%s as %s", edit.place(), format)
                        .doesNotThrowAnyException();
            }
        } else {
            assertThat(reading)
                    .as(edit.place())
                    .isInstanceOfSatisfying(
                            PlanCodec.Reading.Bad.class,
                            bad -> assertThat(bad.reason()).as(edit.place()).hasLineCount(1));
        }
    }

    private static PlanCodec.Reading read(String yaml) {
        try {
            return new PlanCodec().read(bytes(yaml), Integer.MAX_VALUE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Invocation show(String yaml, String format) {
        return Invocation.of(bytes(yaml), "show", "-", "--format", format);
    }

    private static InputStream bytes(String yaml) {
        return new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8));
    }

    /** Changes a runbook so that it neither exits on a failure nor retries. */
    private static String ignoringFailures(String script) {
        return script.replace("exit 5; }", "}")
                        .replace("limit=$(($(date +%s) + seconds))", "limit=0")
                        .replace("until \"$@\"; do\n", "until \"$@\"; do\n    break\n")
                        .replace("until applied; do", "until applied; :; do")
                        .replace("if ! applied; then", "applied; if :; then")
                + "touch end\n";
    }

    private static void executable(Path file, String text) throws IOException {
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }

    private int sh(Path bin, String... words) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("sh"), Stream.of(words)).toList());
        builder.directory(home.toFile());
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));
        builder.environment().put("BACKUPS", home.toString());
        builder.redirectErrorStream(true).redirectOutput(home.resolve("out").toFile());
        Process process = builder.start();
        process.getOutputStream().close();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        return process.exitValue();
    }
}
