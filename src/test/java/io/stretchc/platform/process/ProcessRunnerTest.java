package io.stretchc.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.binary.Script;
import io.stretchc.golden.GoldenFile;
import io.stretchc.platform.process.ProcessResult.Ending;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRunnerTest {
    private static final Duration GENEROUS_TIMEOUT = Duration.ofMinutes(2);
    private final ProcessRunner runner = new ProcessRunner(Map.of("PATH", "/usr/bin:/bin", "WORD", "heard"));

    @TempDir
    private Path directory;

    private ProcessResult run(String body, Duration limit) {
        Path script = Script.write(directory.resolve("program"), body);
        return runner.run(List.of(script.toString(), "an argument; $(not run)"), directory, limit);
    }

    @Test
    void theResultHasBothStreamsAndTheExitCode() {
        ProcessResult result = run("echo \"$1\"; echo \"$WORD in $(pwd -P)\" >&2; exit 7", GENEROUS_TIMEOUT);

        assertThat(result)
                .extracting(ProcessResult::ending, ProcessResult::exitCode)
                .containsExactly(Ending.EXITED, 7);
        assertThat(result.out()).isEqualTo("an argument; $(not run)\n");
        assertThat(result.err())
                .startsWith("heard in /")
                .contains(directory.getFileName().toString());
    }

    @Test
    void theProgramGetsOnlyTheGivenEnvironment() {
        assertThat(run("env", GENEROUS_TIMEOUT).out().lines().map(l -> l.replaceFirst("=.*", "")))
                .contains("PATH", "WORD")
                .doesNotContain("HOME", "JAVA_HOME");
    }

    @Test
    void standardInputIsEmpty() {
        assertThat(run("cat; echo read", GENEROUS_TIMEOUT).out()).isEqualTo("read\n");
    }

    @Test
    void keepsTheEndOfLongOutputAndNeverBlocks() {
        ProcessResult result = run("head -c 3000000 /dev/zero | tr '\\0' x; echo; echo the end", GENEROUS_TIMEOUT);

        assertThat(result.isSuccess()).isTrue();
        assertThat(result.out()).hasSize(64 * 1024).endsWith("x\nthe end\n");
    }

    @Test
    void aLargeResponseIsCompleteAlthoughTheProgramExitsRightAfterIt() {
        String request = "0123456789abcde\n".repeat(256 * 1024);

        ProcessResult result = runner.exchange(
                List.of("cat"), new ByteArrayInputStream(request.getBytes(StandardCharsets.UTF_8)), GENEROUS_TIMEOUT);

        assertThat(result.out()).hasSameSizeAs(request);
    }

    @Test
    void aResponseThatADescendantWritesAfterTheProgramHasExitedIsRead() {
        String wrapper = "exec > >(while kill -0 $$ 2>/dev/null; do :; done; cat); echo late; exit 3";

        ProcessResult result =
                runner.exchange(List.of("bash", "-c", wrapper), InputStream.nullInputStream(), GENEROUS_TIMEOUT);

        assertThat(result).isEqualTo(new ProcessResult(Ending.EXITED, 3, "late\n", ""));
    }

    @Test
    void aResponseEndsAlthoughADescendantKeepsItOpen() {
        ProcessResult result = runner.exchange(
                List.of("sh", "-c", "sleep 600 & echo $!"), InputStream.nullInputStream(), GENEROUS_TIMEOUT);

        assertThat(result.isSuccess()).isTrue();
        assertThat(ProcessHandle.of(Long.parseLong(result.out().strip())).map(ProcessHandle::destroyForcibly))
                .contains(true);
    }

    @Test
    void aProgramThatNeverStopsWritingTimesOut() {
        assertThat(run("exec yes", Duration.ofMillis(200)).ending()).isEqualTo(Ending.TIMED_OUT);
    }

    @Test
    void aTimeoutKillsTheProgramAndItsDescendants() throws Exception {
        Path begun = directory.resolve("pid");
        for (int seconds = 1; !Files.exists(begun); seconds *= 2) { // a busy machine may not have started it yet
            ProcessResult result =
                    run("(sh -c 'echo $$ > new; mv new pid; exec sleep 600') & wait", Duration.ofSeconds(seconds));

            assertThat(result.ending()).isEqualTo(Ending.TIMED_OUT);
        }
        long pid = Long.parseLong(Files.readString(begun).strip());
        await().untilAsserted(() ->
                assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty());
    }

    @Test
    void doesNotWaitForADescendantThatHoldsTheOutputOpen() throws Exception {
        ProcessResult result = run("sleep 600 & echo $! > pid; echo done", GENEROUS_TIMEOUT);

        assertThat(result.isSuccess()).isTrue();
        assertThat(result.out()).isEqualTo("done\n");
        long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Test
    void aFailedStartReportsTheErrorOfTheOperatingSystem() throws Exception {
        Path text = Files.writeString(directory.resolve("text"), "no program");

        ProcessResult result = runner.run(List.of(text.toString()), directory, GENEROUS_TIMEOUT);

        assertThat(result.ending()).isEqualTo(Ending.NOT_STARTED);
        assertThat(result.failureReason()).contains("Permission denied").doesNotContain("Cannot run program");
    }

    @Test
    void theReasonIsTheLineThatIsMarkedAsAnErrorElseTheLast() {
        assertThat(run("echo 'E: no such package' >&2; echo 'W: odd' >&2; exit 1", GENEROUS_TIMEOUT)
                        .failureReason())
                .isEqualTo("E: no such package");
        assertThat(run("echo one >&2; echo two >&2; echo >&2; exit 1", GENEROUS_TIMEOUT)
                        .failureReason())
                .isEqualTo("two");
        assertThat(run("echo only this; exit 1", GENEROUS_TIMEOUT).failureReason())
                .isEqualTo("only this");
        assertThat(run("exit 4", GENEROUS_TIMEOUT).failureReason()).containsPattern("\\b4\\b");
    }

    @Test
    void theReasonForEachEndingMatchesTheGoldenFile() {
        String reasons = Stream.of(
                        new ProcessResult(Ending.EXITED, 4, "", ""),
                        new ProcessResult(Ending.TIMED_OUT, -1, "", ""),
                        new ProcessResult(Ending.NOT_STARTED, -1, "", "Permission denied"))
                .map(result -> result.ending() + ": " + result.failureReason() + "\n")
                .collect(Collectors.joining());

        new GoldenFile(Path.of("src/test/golden/cli/process-failures.txt")).assertMatches(reasons);
    }
}
