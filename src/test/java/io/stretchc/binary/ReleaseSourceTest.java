package io.stretchc.binary;

import static io.stretchc.binary.FailureAssertions.assertFailsWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a release directory that is served on the loopback interface. */
class ReleaseSourceTest {
    private static final String STEM = "nats-server-v2.12.15-linux-amd64";
    private final Map<String, byte[]> files = new TreeMap<>();
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(2);
    private final CountDownLatch testFinished = new CountDownLatch(1);

    @TempDir
    private Path work;

    private HttpServer server;
    private URI base;

    @BeforeEach
    void setUp() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = files.get(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(body == null ? 404 : 200, body == null ? -1 : body.length);
            if (body != null) {
                exchange.getResponseBody().write(body);
            }
            exchange.close();
        });
        server.createContext("/moved/", exchange -> {
            exchange.getResponseHeaders()
                    .add("Location", exchange.getRequestURI().getPath().replace("/moved/", "/"));
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.createContext("/stalls", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(new byte[10]);
            exchange.getResponseBody().flush();
            try {
                testFinished.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
        base = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    @AfterEach
    void tearDown() {
        testFinished.countDown();
        server.stop(0);
    }

    private Path fetch(String under) throws Exception {
        var source = new ReleaseSource(base.resolve(under), "linux-amd64", Map.of("PATH", "/usr/bin:/bin"));
        return source.fetch(new ServerVersion(2, 12, 15), work);
    }

    private void publish(String file, Path content) throws IOException {
        files.put("/v2.12.15/" + file, Files.readAllBytes(content));
    }

    private void publishChecksums(String text) {
        files.put("/v2.12.15/SHA256SUMS", text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /** Creates an archive with one file; if the text is empty, the file is a symbolic link. */
    private Path archive(String entry, String text) throws IOException {
        Path from = Files.createTempDirectory(work, "from");
        Path file = from.resolve(entry);
        Files.createDirectories(file.getParent());
        if (text.isEmpty()) {
            Files.createSymbolicLink(file, Path.of("/etc/passwd"));
        } else {
            Files.writeString(file, text);
        }
        Path made = from.resolve("made");
        assertThat(ProcessRunner.run(LONG_TIMEOUT, "tar", "-czf", made.toString(), "-C", from.toString(), entry)
                        .isSuccess())
                .isTrue();
        return made;
    }

    private Path archive() throws IOException {
        return archive(STEM + "/nats-server", "the program");
    }

    @Test
    void binaryForAnotherArchitectureIsVerifiedAndCached() throws Exception {
        String stem = "nats-server-v2.12.15-linux-s390x";
        Path archive = archive(stem + "/nats-server", "the program");
        publish(stem + ".tar.gz", archive);
        var environment = Map.of(
                "PATH", "/usr/bin:/bin", "STRETCHC_CACHE", work.resolve("cache").toString());
        var binaries = new HostBinaries(environment, line -> {}, InstantSource.system(), null, base);
        var version = new ServerVersion(2, 12, 15);

        publishChecksums("0".repeat(64) + "  " + stem + ".tar.gz\n");
        assertThatThrownBy(() -> binaries.find(version, "s390x")).isInstanceOf(BinaryException.class);

        publishChecksums(FileHash.of(archive) + "  " + stem + ".tar.gz\n");
        assertThat(binaries.find(version, "s390x")).hasContent("the program");

        files.clear();
        assertThat(binaries.find(version, "s390x"))
                .startsWith(work.resolve("cache"))
                .hasContent("the program");
    }

    @Test
    void localDirectoryOfBinariesReplacesTheDownload() throws Exception {
        Path unpacked = Files.createDirectories(work.resolve("nats-server-v2.12.15-linux-arm64"));
        Path binary = Files.writeString(unpacked.resolve("nats-server"), "the program");
        var binaries = new HostBinaries(Map.of(), line -> {}, InstantSource.system(), work, base);

        assertThat(binaries.find(new ServerVersion(2, 12, 15), "aarch64")).isEqualTo(binary);
        assertThatThrownBy(() -> binaries.find(new ServerVersion(2, 12, 15), "x86_64"))
                .isInstanceOf(BinaryException.class);
    }

    @Test
    void listedArchiveOfThisPlatformIsExtracted() throws Exception {
        Path archive = archive();
        publish(STEM + ".tar.gz", archive);
        publishChecksums("0".repeat(64) + "  nats-server-v2.12.15-linux-arm64.tar.gz\n"
                + FileHash.of(archive).toUpperCase(java.util.Locale.ROOT) + "  " + STEM + ".tar.gz\n");

        assertThat(fetch("")).hasContent("the program");
    }

    @Test
    void downloadFollowsRedirects() throws Exception {
        Path archive = archive();
        publish(STEM + ".tar.gz", archive);
        publishChecksums(FileHash.of(archive) + " *" + STEM + ".tar.gz\n");

        assertThat(fetch("moved/")).hasContent("the program");
    }

    @Test
    void symbolicLinkInTheArchiveIsRejected() throws Exception {
        Path link = archive(STEM + "/nats-server", "");
        publish(STEM + ".tar.gz", link);
        publishChecksums(FileHash.of(link) + "  " + STEM + ".tar.gz\n");

        assertFailsWith(SourceFailure.EXECUTABLE_MISSING, () -> fetch(""))
                .hasMessageContainingAll(STEM + ".tar.gz", STEM + "/nats-server");
    }

    @Test
    void archiveWithWrongChecksumIsRejected() throws Exception {
        publish(STEM + ".tar.gz", archive());
        publishChecksums("0".repeat(64) + "  " + STEM + ".tar.gz\n");

        assertFailsWith(SourceFailure.WRONG_CHECKSUM, () -> fetch(""))
                .isInstanceOf(ChecksumException.class)
                .hasMessageContainingAll("SHA256SUMS", "0".repeat(64));
        assertThat(work.resolve("nats-server")).doesNotExist();
    }

    @Test
    void archiveMissingFromSha256sumsIsRejected() throws Exception {
        publish(STEM + ".tar.gz", archive());
        publishChecksums(
                FileHash.of(archive()) + "  other.tar.gz\n" + FileHash.of(archive()) + " " + STEM + ".tar.gz\n");

        assertFailsWith(SourceFailure.NOT_PUBLISHED, () -> fetch("")).hasMessageContaining("linux-amd64");
    }

    @Test
    void missingChecksumFileOrExecutableIsTheReason() throws Exception {
        assertFailsWith(SourceFailure.HTTP_ERROR, () -> fetch(""))
                .hasMessageContainingAll(
                        "404", base.resolve("v2.12.15/SHA256SUMS").toString());

        Path other = archive("README.md", "text");
        publish(STEM + ".tar.gz", other);
        publishChecksums(FileHash.of(other) + "  " + STEM + ".tar.gz\n");
        assertFailsWith(SourceFailure.EXECUTABLE_MISSING, () -> fetch(""))
                .hasMessageContainingAll(STEM + ".tar.gz", STEM + "/nats-server");
    }

    @Test
    void refusedConnectionIsReportedAsUnreachable() throws Exception {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        var address = URI.create("http://127.0.0.1:" + port + "/");
        assertFailsWith(SourceFailure.DOWNLOAD_FAILED, () -> download(address, LONG_TIMEOUT, 10));
    }

    @Test
    void stalledDownloadTimesOut() {
        assertFailsWith(SourceFailure.TIMED_OUT, () -> download(base.resolve("stalls"), Duration.ofSeconds(1), 1000))
                .hasMessageContaining("1 s");
    }

    @Test
    void downloadAboveTheSizeLimitFails() {
        files.put("/large", new byte[1001]);
        assertFailsWith(SourceFailure.DOWNLOAD_FAILED, () -> download(base.resolve("large"), LONG_TIMEOUT, 1000))
                .hasMessageContaining("1000");
        files.put("/fits", new byte[1000]);
        assertThat(work.resolve("file")).satisfies(f -> {
            download(base.resolve("fits"), LONG_TIMEOUT, 1000);
            assertThat(f).hasSize(1000);
        });
    }

    private void download(URI address, Duration timeout, long maxBytes) throws BinarySourceException, IOException {
        new Download(Map.of()).toFile(work.resolve("file"), address, timeout, maxBytes);
    }

    @Test
    void downloadUsesTheProxyOfTheEnvironment() throws Exception {
        files.put("/through", "by proxy".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        var proxied = new Download(Map.of("https_proxy", base.toString()));

        proxied.toFile(work.resolve("file"), URI.create("http://release.invalid/through"), LONG_TIMEOUT, 100);

        assertThat(work.resolve("file")).hasContent("by proxy");
    }

    @Test
    void downloadAuthenticatesToTheProxy() throws Exception {
        server.createContext("/guarded", exchange -> {
            String given = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
            exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"proxy\"");
            exchange.sendResponseHeaders("Basic bWU6cEBzcw==".equals(given) ? 200 : 407, -1); // me:p@ss
            exchange.close();
        });
        var proxied = new Download(Map.of("HTTPS_PROXY", "http://me:p%40ss@" + base.getAuthority()));

        proxied.toFile(work.resolve("file"), URI.create("http://release.invalid/guarded"), LONG_TIMEOUT, 100);

        assertThat(work.resolve("file")).exists();
    }

    @Test
    void digestIsFoundInTextAndBinaryModeLines() {
        String sums = "a".repeat(64) + "  one.tar.gz\n" + "B".repeat(64) + " *two words.zip\r\nnonsense\n";

        assertThat(ReleaseSource.findDigest(sums, "one.tar.gz")).contains("a".repeat(64));
        assertThat(ReleaseSource.findDigest(sums, "two words.zip")).contains("b".repeat(64));
        assertThat(ReleaseSource.findDigest(sums, "words.zip")).isEmpty();
    }

    @Test
    void javaPlatformIsMappedToTheArchiveName() {
        assertThat(ReleaseSource.platformName("Linux", "amd64")).isEqualTo("linux-amd64");
        assertThat(ReleaseSource.platformName("Mac OS X", "aarch64")).isEqualTo("darwin-arm64");
        assertThat(ReleaseSource.platformName("FreeBSD", "i386")).isEqualTo("freebsd-386");
        assertThat(ReleaseSource.platformName("Linux", "armv6l")).isEqualTo("linux-arm6");
        assertThat(ReleaseSource.platformName("Linux", "loongarch64")).isEqualTo("linux-loong64");
        assertThat(ReleaseSource.platformName("Linux", "s390x")).isEqualTo("linux-s390x");
    }

    @Test
    void loggedUrlHasNeitherUserInformationNorQuery() {
        URI address = URI.create("https://me:hunter2@release.invalid:8443/v2/SHA256SUMS?token=secret");

        assertThat(Download.withoutCredentials(address)).isEqualTo("https://release.invalid:8443/v2/SHA256SUMS");
    }
}
