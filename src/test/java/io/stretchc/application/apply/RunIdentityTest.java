package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.SimulatedCluster;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the journal says about who ran a plan, and from which revision. */
class RunIdentityTest {
    @TempDir
    Path work;

    @Test
    void theActorIsThatOfThePipeline() throws Exception {
        assertThat(journalRun(Map.of("USER", "root")))
                .contains("\"by\":\"root\"")
                .doesNotContain("actor");
        assertThat(journalRun(Map.of("GITLAB_USER_LOGIN", "ann"))).contains("\"actor\":\"ann\"");
        assertThat(journalRun(Map.of("GITHUB_ACTOR", "ann", "GITHUB_TRIGGERING_ACTOR", "bob")))
                .contains("\"actor\":\"bob\"");
        assertThat(journalRun(Map.of("GITHUB_ACTOR", "ann", "STRETCHC_ACTOR", "eve")))
                .contains("\"actor\":\"eve\"");
    }

    @Test
    void theRevisionIsRecordedOnlyForATrackedTopologyAndShowsEdits() throws Exception {
        Files.writeString(work.resolve("prod.yaml"), "format: 1");
        git("init");
        git("commit", "--allow-empty", "-m", "first");
        assertThat(journalRun(Map.of())).doesNotContain("revision");

        git("add", "prod.yaml");
        git("commit", "-m", "second");
        git("tag", "-a", "v1", "-m", "v1");
        String commit = git("rev-parse", "HEAD");
        assertThat(journalRun(Map.of())).contains("\"revision\":\"" + commit + "\"");

        Files.writeString(work.resolve("prod.yaml"), "format: 1 # edited");
        assertThat(journalRun(Map.of())).contains("\"revision\":\"" + commit + "-dirty\"");
    }

    private String journalRun(Map<String, String> environment) throws Exception {
        var silent = new PrintWriter(Writer.nullWriter());
        var console = new Console(
                silent,
                silent,
                InputStream.nullInputStream(),
                environment,
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
        Path file = Files.createTempFile(work, "journal", ".jsonl");
        try (var journal =
                JournalFile.open(OptionsFixture.withJournal(file.toString()), "sha256:" + "0".repeat(64), silent)) {
            RunIdentity.create(console).journalStart(journal, Consent.BY_ID, work.resolve("prod.yaml"), Instant.EPOCH);
        }
        return Files.readAllLines(file).get(0);
    }

    private String git(String... arguments) throws Exception {
        Stream<String> start =
                Stream.of("git", "-C", work.toString(), "-c", "user.name=ann", "-c", "user.email=ann@example.com");
        ProcessResult result = ProcessRunner.run(
                Duration.ofMinutes(1),
                Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
        assertThat(result.isSuccess()).as("%s", result).isTrue();
        return result.out().strip();
    }
}
