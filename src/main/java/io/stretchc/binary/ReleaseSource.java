package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Fetches the archive that the NATS project publishes with each release, and checks it against that release's {@code
 * SHA256SUMS}. An archive that is not listed there is not used.
 *
 * @param releases the URL below which each tag has a directory; it ends with a slash
 * @param platform the name of this platform in the archives' names, such as {@code linux-amd64}
 */
record ReleaseSource(URI releases, String platform, Map<String, String> environment) implements BinarySource {
    static final URI RELEASES = URI.create("https://github.com/nats-io/nats-server/releases/download/");
    private static final Duration CHECKSUMS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(3);
    private static final long MAX_CHECKSUMS_BYTES = 256 * 1024;
    private static final long MAX_ARCHIVE_BYTES = 256L * 1024 * 1024;

    ReleaseSource(Map<String, String> environment) {
        this(RELEASES, platformName(System.getProperty("os.name", ""), System.getProperty("os.arch", "")), environment);
    }

    /** Converts Java's {@code os.name} and {@code os.arch} to the platform name of the release archives. */
    static String platformName(String javaOs, String javaArch) {
        String os = javaOs.toLowerCase(Locale.ROOT);
        String arch = javaArch.toLowerCase(Locale.ROOT);
        return (os.startsWith("mac") ? "darwin" : os) + "-"
                + switch (arch) {
                    case "x86_64", "x64" -> "amd64";
                    case "aarch64" -> "arm64";
                    case "x86", "i386", "i486", "i586", "i686" -> "386";
                    case "arm", "armv7l" -> "arm7";
                    case "armv6l" -> "arm6";
                    case "loongarch64" -> "loong64";
                    default -> arch;
                };
    }

    @Override
    public Path fetch(ServerVersion version, Path work) throws BinarySourceException, IOException {
        var download = new Download(environment);
        URI release = releases.resolve("v" + version + "/");
        String baseName = "nats-server-v" + version + "-" + platform;
        Path checksums = work.resolve("sums");
        download.toFile(checksums, release.resolve("SHA256SUMS"), CHECKSUMS_TIMEOUT, MAX_CHECKSUMS_BYTES);
        String expectedDigest = findDigest(
                        Files.readString(checksums, StandardCharsets.ISO_8859_1), baseName + ".tar.gz")
                .orElseThrow(() -> new BinarySourceException(
                        SourceFailure.NOT_PUBLISHED, "SHA256SUMS of the release lists no archive for " + platform));
        Path archive = work.resolve("archive");
        download.toFile(archive, release.resolve(baseName + ".tar.gz"), ARCHIVE_TIMEOUT, MAX_ARCHIVE_BYTES);
        BinarySource.verifyChecksum(archive, expectedDigest, "SHA256SUMS of the release");
        String entry = baseName + "/nats-server";
        String tar = new SearchPath(environment).require("tar");
        new ProcessRunner(environment).run(List.of(tar, "-xzf", archive.toString(), entry), work, ARCHIVE_TIMEOUT);
        if (!Files.isRegularFile(work.resolve(entry), LinkOption.NOFOLLOW_LINKS)) {
            throw new BinarySourceException(
                    SourceFailure.EXECUTABLE_MISSING, baseName + ".tar.gz contains no " + entry);
        }
        return work.resolve(entry);
    }

    /** Finds the digest of a file in the output of {@code sha256sum}, in text mode or binary mode. */
    static Optional<String> findDigest(String checksums, String file) {
        return Pattern.compile("(?m)^([0-9a-fA-F]{64}) [ *]" + Pattern.quote(file) + "\r?$")
                .matcher(checksums)
                .results()
                .map(m -> m.group(1).toLowerCase(Locale.ROOT))
                .findFirst();
    }
}
