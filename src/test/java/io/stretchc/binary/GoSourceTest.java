package io.stretchc.binary;

import static io.stretchc.binary.FailureAssertions.assertFailsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a fake {@code go}; {@link BinaryFinderIT} uses the real one. */
class GoSourceTest {
    private static final ServerVersion VERSION = new ServerVersion(2, 12, 15);

    @TempDir
    private Path directory;

    private GoSource source() {
        return new GoSource(
                Map.of("PATH", directory + ":/usr/bin:/bin", "GOOS", "plan9", "GOARCH", "mips", "GOBIN", "/elsewhere"));
    }

    @Test
    void buildsForThisPlatformIntoTheWorkDirectory() throws Exception {
        Script.write(directory.resolve("go"), """
                mkdir -p "$GOBIN"
                echo "$@" "${GOOS-unset}" "${GOARCH-unset}" "$CGO_ENABLED" > "$GOBIN/nats-server\"""");

        Path built = source().fetch(VERSION, directory);

        assertThat(built).isEqualTo(directory.resolve("bin/nats-server"));
        assertThat(built)
                .hasContent("install -trimpath -ldflags=-w github.com/nats-io/nats-server/v2@v2.12.15 unset unset 0");
    }

    @Test
    void errorOfGoIsTheReason() {
        Script.write(directory.resolve("go"), "echo 'go: unknown revision v2.12.15' >&2; exit 1");

        assertFailsWith(SourceFailure.PROGRAM_FAILED, () -> source().fetch(VERSION, directory))
                .hasMessageContaining("go: unknown revision v2.12.15");
    }

    @Test
    void outdatedGoIsReportedWithTheRequiredVersion() throws Exception {
        Files.writeString(directory.resolve("go.mod"), "module example/v2\n\ngo 1.27\n");
        Script.write(
                directory.resolve("go"),
                "case $1 in env) echo go1.26.8 ;; list) echo $PWD/go.mod ;; *) exit 1 ;; esac");

        assertFailsWith(SourceFailure.GO_TOO_OLD, () -> source().fetch(VERSION, directory))
                .hasMessageContainingAll("1.26.8", "GOTOOLCHAIN=go1.27.0 stretchc lab fetch 2.12.15");
    }

    @Test
    void missingGoIsTheReason() {
        assertFailsWith(
                        SourceFailure.PROGRAM_MISSING,
                        () -> new GoSource(Map.of("PATH", directory.toString())).fetch(VERSION, directory))
                .hasMessageContaining("`go`");
    }
}
