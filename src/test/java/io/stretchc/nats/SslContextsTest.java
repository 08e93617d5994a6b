package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Performs handshakes on the loopback interface, with files that openssl created. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class SslContextsTest {
    @TempDir
    private static Path directory = Path.of("");

    @BeforeAll
    static void certificates() throws Exception {
        for (String name : List.of("server", "client", "other")) {
            openssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=" + name
                    + " -keyout " + name + ".key -out " + name + ".crt");
        }
        openssl("ec -in client.key -aes256 -passout pass:secret -out encrypted.key");
    }

    @Test
    void mutualTlsHandshakePresentsBothCertificates() throws Exception {
        TlsFiles server = files("client.crt", "server.crt", "server.key");
        TlsFiles client = files("server.crt", "client.crt", "client.key");

        assertThat(handshake(server, client)).isEqualTo("CN=client at CN=server");
    }

    @Test
    void aCertificateOfAnUnknownAuthorityIsRefused() {
        TlsFiles server = files("client.crt", "server.crt", "server.key");
        TlsFiles client = files("other.crt", "client.crt", "client.key");

        assertThatThrownBy(() -> handshake(server, client)).isInstanceOf(SSLException.class);
    }

    @Test
    void handshakeFailsWithoutARequiredClientCertificate() throws Exception {
        TlsFiles server = files("client.crt", "server.crt", "server.key");

        assertThatThrownBy(() -> handshake(server, files("server.crt", null, null)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void keyWithoutCertificateAndCertificateWithoutKeyAreRejected() {
        assertThatThrownBy(() -> SslContexts.create(files(null, "client.crt", null)))
                .isInstanceOf(CredentialsException.class);
        assertThatThrownBy(() -> SslContexts.create(files(null, null, "client.key")))
                .isInstanceOf(CredentialsException.class);
    }

    @Test
    void invalidPemFileIsRejectedWithItsPathButNotItsContent() throws Exception {
        String begin = Files.readString(directory.resolve("client.key"))
                .lines()
                .skip(1)
                .findFirst()
                .orElseThrow();

        assertRejected(files("client.key", null, null), "client.key", begin);
        assertRejected(files(null, "client.key", "client.key"), "client.key", begin);
        assertRejected(files(null, "client.crt", "client.crt"), "client.crt", begin);
        assertRejected(files(null, "client.crt", "missing"), "missing", begin);
        assertRejected(files(null, "client.crt", "encrypted.key"), "encrypted.key", begin);
    }

    @Test
    void encryptedKeyIsReportedAsEncrypted() {
        assertThatThrownBy(() -> SslContexts.create(files(null, "client.crt", "encrypted.key")))
                .isInstanceOfSatisfying(
                        CredentialsException.class,
                        e -> assertThat(e.failureReason()).contains(Pem.Defect.ENCRYPTED_KEY));
    }

    private static void assertRejected(TlsFiles files, String name, String secret) {
        assertThatThrownBy(() -> SslContexts.create(files))
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining(directory.resolve(name).toString())
                .message()
                .doesNotContain(secret);
    }

    private static TlsFiles files(@Nullable String ca, @Nullable String cert, @Nullable String key) {
        return new TlsFiles(path(ca), path(cert), path(key), null, false);
    }

    private static @Nullable String path(@Nullable String name) {
        return name == null ? null : directory.resolve(name).toString();
    }

    /** Returns the subjects of the certificates that the server and the client received. */
    private static String handshake(TlsFiles serverFiles, TlsFiles clientFiles) throws Exception {
        try (var server = (SSLServerSocket) SslContexts.create(serverFiles)
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setNeedClientAuth(true);
            var clientSubject = CompletableFuture.supplyAsync(() -> {
                try (var accepted = (SSLSocket) server.accept()) {
                    String name = name(accepted);
                    accepted.getOutputStream().write(1);
                    return name;
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            try (var client = (SSLSocket) SslContexts.create(clientFiles)
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
                String serverSubject = name(client);
                if (client.getInputStream().read() < 0) {
                    throw new IOException("closed");
                }
                return clientSubject.get() + " at " + serverSubject;
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            }
        }
    }

    private static String name(SSLSocket socket) throws IOException {
        socket.startHandshake();
        return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                .getSubjectX500Principal()
                .getName();
    }

    private static void openssl(String arguments) throws IOException, InterruptedException {
        var command = new ArrayList<String>(List.of("openssl"));
        command.addAll(Arrays.asList(arguments.split(" ")));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(arguments).isZero();
    }
}
