package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.steps.StepId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code plan -o} does to a plan that has a journal. */
class PlanCommandTest {
    private static final Instant AT = Instant.parse("2026-01-31T12:00:00Z");
    private static final StepId STEP = new StepId("census");
    private static final Entry CALL = new Entry.Call(AT, STEP, "a request");
    private static final Entry FINISHED = new Entry.Finished(AT, 1, 1, List.of());

    @TempDir
    private Path work = Path.of("");

    @BeforeEach
    void writeTopologyAndSnapshot() throws IOException {
        Files.writeString(work.resolve("stretch.yaml"), Topologies.STRETCH);
        try (OutputStream file = Files.newOutputStream(work.resolve("snapshot.json"))) {
            new SnapshotCodec().write(ClusterFixture.healthy().snapshot(), file);
        }
    }

    @Test
    void twoGoalsExcludeEachOther() {
        assertThat(plan("--drain", "us_1", "--upgrade-to", "2.11.17").exit()).isEqualTo(2);
    }

    @Test
    void anAppliedPlanAndItsJournalAreKept() throws IOException {
        String first = saveDrain("us_1", CALL, FINISHED);

        Invocation second = drain("us_1");

        assertThat(second.exit()).isZero();
        assertThat(keptPlan(first)).hasContent(first);
        assertThat(journal()).doesNotExist();
        assertMessagesMatch(second, "finished.txt");
    }

    @Test
    void theGitignoreOfInitCoversAKeptPlanAndItsJournal() throws IOException {
        Invocation.of("init", work.resolve("new.yaml").toString());
        Path kept = keptPlan(saveDrain("us_1", CALL, FINISHED));
        drain("us_1");
        List<PathMatcher> ignored = Files.readAllLines(work.resolve(".gitignore")).stream()
                .map(line -> work.getFileSystem().getPathMatcher("glob:" + line.replaceFirst("^/", "")))
                .toList();

        try (Stream<Path> files = Files.list(work)) {
            assertThat(files.map(Path::getFileName)
                            .filter(name -> name.toString().startsWith("plan")))
                    .contains(kept.getFileName())
                    .allMatch(name -> ignored.stream().anyMatch(pattern -> pattern.matches(name)));
        }
    }

    @Test
    void aPartlyAppliedPlanIsKeptAndCanStillBeResumed() throws IOException {
        String first = saveDrain("us_1", CALL);

        Invocation second = drain("us_2");
        drain("us_3");

        assertThat(second.exit()).isZero();
        assertThat(keptPlan(first)).hasContent(first);
        assertThat(Invocation.of(
                                "show",
                                keptPlan(first).toString(),
                                "--journal",
                                journal().toString())
                        .exit())
                .isZero();
        assertMessagesMatch(second, "unfinished.txt");
    }

    @Test
    void anIdenticalPlanKeepsItsUnfinishedJournal() throws IOException {
        String first = saveDrain("us_1", CALL);

        Invocation second = drain("us_1");

        assertThat(journal()).exists();
        assertThat(keptPlan(first)).doesNotExist();
        assertMessagesMatch(second, "identical.txt");
    }

    @Test
    void aPlanThatMadeNoChangesIsReplacedWithANote() throws IOException {
        saveDrain("us_1");

        assertMessagesMatch(drain("us_2"), "not-started.txt");
    }

    @Test
    void showListsEveryStepOnlyWithAJournalOrOnRequest() throws IOException {
        String file = work.resolve("plan.yaml").toString();
        long steps = saveDrain("us_1")
                .lines()
                .filter(line -> line.contains("within_seconds:"))
                .count();

        assertThat(countListedSteps("show", file)).isZero();
        assertThat(countListedSteps("show", file, "--steps")).isEqualTo(steps);
        assertThat(countListedSteps("show", file, "--details")).isEqualTo(steps);
        assertThat(countListedSteps("show", file, "--journal", journal().toString()))
                .isEqualTo(steps);
    }

    /** Counts the lines that end with the id of a single step, its risk, and possibly its state. */
    private static long countListedSteps(String... arguments) {
        return Invocation.of(arguments)
                .out()
                .lines()
                .filter(line -> line.matches(".*  \\[\\S+, [\\w ,]+]"))
                .count();
    }

    /** Saves a plan with a journal that has these entries, and returns the text of the plan. */
    private String saveDrain(String server, Entry... entries) throws IOException {
        Invocation saved = drain(server);
        assertThat(saved.exit()).as(saved.toString()).isZero();
        String yaml = Files.readString(work.resolve("plan.yaml"));
        var codec = new JournalCodec();
        var lines = new ArrayList<String>();
        lines.add(codec.line(1, "", new Entry.Opened(AT, idOf(yaml), "STRETCH", "evacuate", server, 3)));
        for (Entry entry : entries) {
            lines.add(codec.line(lines.size() + 1, lines.get(lines.size() - 1), entry));
        }
        Files.writeString(journal(), String.join("", lines));
        return yaml;
    }

    private static String idOf(String yaml) {
        return yaml.split("\"", 3)[1];
    }

    private Path keptPlan(String yaml) {
        return work.resolve("plan.yaml." + PlanFile.runName(AT, idOf(yaml)));
    }

    private Path journal() {
        return work.resolve("plan.yaml.journal.jsonl");
    }

    private Invocation drain(String server) {
        return plan("--drain", server, "-o", work.resolve("plan.yaml").toString());
    }

    private Invocation plan(String... options) {
        Stream<String> common = Stream.of(
                "plan",
                work.resolve("stretch.yaml").toString(),
                "--snapshot",
                work.resolve("snapshot.json").toString());
        return Invocation.of(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    }

    private void assertMessagesMatch(Invocation plan, String name) {
        String text = plan.err().replace(work.toString(), "$WORK").replaceAll("[0-9a-f]{12,}", "ID");
        new GoldenFile(Path.of("src/test/golden/plan/replaced", name)).assertMatches(text);
    }
}
