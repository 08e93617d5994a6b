package io.stretchc.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the release script in a repository of its own, with a {@code mvn} that prints what it was asked for. */
class ReleaseScriptTest {
    private static final String FORGET_FAILOVER = "git update-ref -d refs/tested/$(git rev-parse HEAD)/failover";

    @TempDir
    private Path work;

    @BeforeEach
    void createRepositoryWithOneCommit() throws IOException, InterruptedException {
        write(
                "bin/mvn",
                "#!/bin/sh\nmkdir -p target; echo \"mvn $*\"; case $* in *\"${FAIL:-never}\"*) exit 1; esac\n");
        assertThat(work.resolve("bin/mvn").toFile().setExecutable(true)).isTrue();
        write(
                "src/docs/CHANGELOG.md",
                "## [Unreleased]\n\nC\n\n## [1.2.3] - 2026-02-03\n\nB\n\n## [1.2.2] - 2026-01-02\n\nA\n");
        for (String script : List.of("src/dist/release.sh", ".ci/part")) {
            Files.createDirectories(work.resolve(script).getParent());
            Files.copy(Path.of(script), work.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        write(".ci/install", "");
        write(".gitignore", "target\n");
        run("git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -q -m First"
                + " --date 2026-02-03T04:05:06Z");
        run("for part in $(.ci/part --list); do git update-ref refs/tested/$(git rev-parse HEAD)/$part HEAD; done");
    }

    @Test
    void releaseVersionComesFromTheTag() throws IOException, InterruptedException {
        run("git tag v1.2.3");

        assertThat(run("src/dist/release.sh"))
                .isEqualTo("mvn -B -Pdist clean verify -Drevision=1.2.3"
                        + " -Dproject.build.outputTimestamp=2026-02-03T04:05:06Z\n0\n");
    }

    @Test
    void releaseNotesComeFromTheChangelogSection() throws IOException, InterruptedException {
        run("git tag v1.2.3 && src/dist/release.sh");

        assertThat(work.resolve("target/release-notes.md")).hasContent("\nB\n\n");
    }

    @Test
    void aCommitWithoutATagIsRefused() throws IOException, InterruptedException {
        assertThat(run("src/dist/release.sh"))
                .contains("has no tag such as v1.2.3")
                .endsWith("\n1\n");
    }

    @Test
    void aVersionThatTheChangelogDoesNotHaveIsRefused() throws IOException, InterruptedException {
        run("git tag v1.2.4");

        assertThat(run("src/dist/release.sh"))
                .contains("CHANGELOG.md has no section \"## [1.2.4]\"")
                .endsWith("\n1\n");
    }

    @Test
    void changesThatTheTagDoesNotHaveAreRefused() throws IOException, InterruptedException {
        run("git tag v1.2.3");
        write("new.txt", "");

        assertThat(run("src/dist/release.sh"))
                .contains("changes that v1.2.3 does not have")
                .endsWith("\n1\n");
    }

    @Test
    void everyPartOfTheTestsMustHavePassedOnTheCommit() throws IOException, InterruptedException {
        run("git tag v1.2.3 && " + FORGET_FAILOVER);
        assertThat(run("src/dist/release.sh"))
                .contains("have not passed on v1.2.3: failover.")
                .endsWith("\n1\n");

        assertThat(run(".ci/part failover")).endsWith("\n0\n");
        assertThat(run("src/dist/release.sh")).endsWith("\n0\n");
    }

    @Test
    void aPartThatFailsOrTestsOtherFilesIsNotRecorded() throws IOException, InterruptedException {
        run("git tag v1.2.3 && " + FORGET_FAILOVER);

        assertThat(run("FAIL=failsafe:verify .ci/part failover")).endsWith("\n1\n");
        assertThat(run("touch new.txt && .ci/part failover && rm new.txt")).contains("not recorded");
        assertThat(run("src/dist/release.sh")).contains("have not passed");
    }

    @Test
    void resultsAreFetchedFromTheOrigin() throws IOException, InterruptedException {
        run("git tag v1.2.3 && git clone -q . target/clone");

        assertThat(run("target/clone/src/dist/release.sh")).endsWith("\n0\n");
    }

    private void write(String name, String text) throws IOException {
        Path file = work.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** What a shell prints for a line, and its exit code in a line of its own. */
    private String run(String line) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-c", "(" + line + "); echo $?")
                .directory(work.toFile())
                .redirectErrorStream(true);
        builder.environment().merge("PATH", work.resolve("bin") + ":", (path, bin) -> bin + path);
        builder.environment().put("GIT_COMMITTER_DATE", "2026-02-03T04:05:06Z");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return out;
    }
}
