package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** A certificate authority for a test, created with the {@code openssl} command. */
record Certificates(Path directory) {
    /** Creates an authority, {@code ca.crt}, in a new directory. */
    static Certificates createAuthority(Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        var authority = new Certificates(directory);
        authority.openssl(List.of(
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:prime256v1",
                "-nodes",
                "-days",
                "3650",
                "-subj",
                "/CN=stretchc test",
                "-keyout",
                "ca.key",
                "-out",
                "ca.crt"));
        return authority;
    }

    /** Issues a certificate and key for a server on loopback. */
    void issue(String name) throws IOException, InterruptedException {
        issue(name, "IP:127.0.0.1,DNS:localhost", 365);
    }

    /** Replaces the certificate of the authority with one for the same key. */
    void renewAuthority(int days) throws IOException, InterruptedException {
        openssl(List.of(
                "req",
                "-x509",
                "-key",
                "ca.key",
                "-days",
                String.valueOf(days),
                "-subj",
                "/CN=stretchc test",
                "-out",
                "ca.crt"));
    }

    /**
     * Issues a certificate and key.
     *
     * @param hosts the subject alternative names, such as {@code DNS:localhost}
     * @param days the validity; a negative value gives an expired certificate
     */
    void issue(String name, String hosts, int days) throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve(name + ".extensions"),
                "subjectAltName=" + hosts + "\nextendedKeyUsage=serverAuth,clientAuth\n");
        openssl(List.of(
                "req",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:prime256v1",
                "-nodes",
                "-subj",
                "/CN=" + name,
                "-keyout",
                name + ".key",
                "-out",
                name + ".csr"));
        openssl(List.of(
                "x509",
                "-req",
                "-in",
                name + ".csr",
                "-CA",
                "ca.crt",
                "-CAkey",
                "ca.key",
                "-CAcreateserial",
                "-days",
                String.valueOf(days),
                "-extfile",
                name + ".extensions",
                "-out",
                name + ".crt"));
    }

    /** Returns a context that trusts only this authority. */
    SSLContext trustingContext() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trustManagers(), null);
        return context;
    }

    private TrustManager[] trustManagers() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("ca", readCertificate("ca"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }

    private Certificate readCertificate(String name) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(directory.resolve(name + ".crt"))) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    /** Returns a context that trusts this authority and presents an issued certificate. */
    SSLContext clientContext(String name, String protocol)
            throws IOException, InterruptedException, GeneralSecurityException {
        openssl(List.of(
                "pkcs12",
                "-export",
                "-in",
                name + ".crt",
                "-inkey",
                name + ".key",
                "-out",
                name + ".p12",
                "-passout",
                "pass:test"));
        KeyStore store = KeyStore.getInstance(directory.resolve(name + ".p12").toFile(), "test".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, "test".toCharArray());
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(keys.getKeyManagers(), trustManagers(), null);
        return context;
    }

    /** Returns the fingerprint of a certificate's public key, as {@code pinned_certs} lists it. */
    String fingerprint(String name) throws IOException, GeneralSecurityException {
        MessageDigest digest = Sha256.newDigest();
        digest.update(readCertificate(name).getPublicKey().getEncoded());
        return Sha256.hex(digest);
    }

    private void openssl(List<String> arguments) throws IOException, InterruptedException {
        var command = new ArrayList<String>(List.of("openssl"));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("openssl.log").toFile())
                .start();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue())
                .as(() -> "openssl " + String.join(" ", arguments))
                .isZero();
    }
}
