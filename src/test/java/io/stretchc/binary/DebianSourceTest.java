package io.stretchc.binary;

import static io.stretchc.binary.FailureAssertions.assertFailsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses fake apt and dpkg executables; {@link BinaryFinderIT} uses the real ones. */
class DebianSourceTest {
    @TempDir
    private Path directory;

    private Path bin;
    private Path apt;

    @BeforeEach
    void setUp() throws IOException {
        bin = Files.createDirectory(directory.resolve("bin"));
        apt = Files.createDirectory(directory.resolve("apt"));
        Files.writeString(
                apt.resolve("sources.list"),
                "deb [signed-by=/keys/debian-archive.gpg] http://mirror.example/debian bookworm main\n");
        Script.write(bin.resolve("apt-get"), """
                log="%1$s/calls"
                while [ "$1" != update ] && [ "$1" != download ]; do
                  case "$1" in Dir::State=*) state="${1#*=}";; esac
                  shift
                done
                echo "$@ in ${PWD##*/}" >> "$log"
                [ "$1" = download ] && touch nats-server_1.deb
                [ "$1" = update ] && cp debian.sources "%1$s/sources" && touch "$state/lists/x_Packages"
                exit 0""".formatted(directory));
        Script.write(bin.resolve("apt-cache"), """
                case "$PWD" in
                *trixie) echo 'nats-server | 2.10.27-1+b2 | http://mirror.example/debian trixie/main amd64 Packages';;
                *sid) echo 'nats-server | 2.15.1+ds-1 | http://mirror.example/debian sid/main amd64 Packages';;
                esac""");
        Script.write(
                bin.resolve("dpkg-deb"),
                "mkdir -p \"$3/usr/sbin\"; cp \"%s\" \"$3/usr/sbin/nats-server\""
                        .formatted(Script.server(directory.resolve("server"), "2.10.27")));
    }

    private DebianSource source() {
        return new DebianSource(Map.of("PATH", bin + ":/usr/bin:/bin"), apt);
    }

    private Path fetch(DebianSource source, String version) throws Exception {
        return source.fetch(
                ServerVersion.parse(version).orElseThrow(),
                Files.createTempDirectory(directory, "work").toAbsolutePath());
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("calls"));
    }

    @Test
    void packageIsFetchedWithTheMirrorAndKeysOfTheMachine() throws Exception {
        assertThat(fetch(source(), "2.10.27")).isExecutable().hasFileName("nats-server");

        assertThat(calls()).containsExactly("update in trixie", "download nats-server=2.10.27-1+b2 in trixie");
        assertThat(directory.resolve("sources")).hasContent("""
                        Types: deb
                        URIs: http://mirror.example/debian
                        Suites: trixie
                        Components: main
                        Targets: Packages
                        Signed-By: /keys/debian-archive.gpg
                        """);
    }

    @Test
    void packageListOfASuiteIsDownloadedOnce() throws Exception {
        DebianSource source = source();

        assertFailsWith(SourceFailure.NOT_PUBLISHED, () -> fetch(source, "2.12.15"))
                .hasMessageContainingAll("sid", "2.15.1+ds-1");
        assertFailsWith(SourceFailure.NOT_PUBLISHED, () -> fetch(source, "2.14.5"))
                .hasMessageContainingAll("sid", "2.15.1+ds-1");
        assertFailsWith(SourceFailure.NOT_PUBLISHED, () -> fetch(source, "2.9.11"))
                .hasMessageContainingAll("bookworm", "sid", "2.15.1+ds-1");

        assertThat(calls()).containsExactly("update in sid", "update in bookworm");
    }

    @Test
    void releasedSuiteIsSearchedOnlyForItsMinorVersion() {
        assertThat(DebianSource.candidateSuites(new ServerVersion(2, 9, 10))).containsExactly("bookworm", "sid");
        assertThat(DebianSource.candidateSuites(new ServerVersion(2, 10, 4))).containsExactly("trixie", "sid");
        assertThat(DebianSource.candidateSuites(new ServerVersion(2, 15, 1))).containsExactly("sid");
    }

    @Test
    void upstreamVersionIsExtractedFromTheDebianVersion() {
        assertThat(List.of("2.9.10-1+b3", "2.15.1+ds-1", "2.15.1+ds1-1", "1:2.10.27-1~bpo12+1", "2.10.27"))
                .extracting(DebianSource::upstreamVersion)
                .containsExactly("2.9.10", "2.15.1", "2.15.1", "2.10.27", "2.10.27");
        assertThat(DebianSource.upstreamVersion("2.15.0~rc1-1")).isEqualTo("2.15.0~rc1");
    }

    @Test
    void madisonOutputYieldsOnlyVersionsOfNatsServer() {
        assertThat(Apt.parseMadison("""
                        nats-server | 2.10.27-1+b2 | http://mirror.example/debian trixie/main amd64 Packages
                        nats-server-x | 9.9.9-1 | http://mirror.example/debian trixie/main amd64 Packages
                        N: a remark
                        """)).containsExactly("2.10.27-1+b2");
    }

    @Test
    void missingAptOrDebianSourceIsTheReason() throws Exception {
        var bare = new DebianSource(Map.of("PATH", directory.toString()), apt);
        assertFailsWith(SourceFailure.PROGRAM_MISSING, () -> fetch(bare, "2.10.27"))
                .hasMessageContaining("apt-get");

        Files.writeString(apt.resolve("sources.list"), "");
        assertFailsWith(SourceFailure.NO_DEBIAN_MIRROR, () -> fetch(source(), "2.10.27"));
    }

    @Test
    void errorOfAptUpdateIsTheReason() {
        Script.write(bin.resolve("apt-get"), "echo 'E: The mirror is not reachable' >&2; exit 100");

        assertFailsWith(SourceFailure.PROGRAM_FAILED, () -> fetch(source(), "2.15.1"))
                .hasMessageContainingAll("apt-get update", "E: The mirror is not reachable");
    }

    @Test
    void updateWithoutPackageListIsAnError() {
        Script.write(bin.resolve("apt-get"), "exit 0");

        assertFailsWith(SourceFailure.NO_PACKAGE_LIST, () -> fetch(source(), "2.15.1"));
    }
}
