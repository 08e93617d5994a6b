package io.stretchc.application.drill;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.tls.PemText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates certificates for 127.0.0.1 with the JDK's keytool. Each is self-signed, and so acts as its own
 * certification authority (CA).
 */
record DrillCertificates(Path directory) {
    private static final Duration KEYTOOL_TIMEOUT = Duration.ofMinutes(1);
    private static final String PASSWORD = "only-for-this-drill";

    /** The validity is 30 days, because {@code verify} warns of certificates that expire within 7 days. */
    private static final String KEYTOOL_ARGUMENTS =
            "-genkeypair -alias drill -keyalg EC -groupname secp256r1 -validity 30"
                    + " -dname CN=127.0.0.1 -ext san=ip:127.0.0.1 -storetype PKCS12 -storepass " + PASSWORD
                    + " -keystore";

    /** Generates a certificate and a key for each name, and the {@link #bundle}. */
    void generate(String... names) throws DrillException {
        try {
            Files.createDirectories(directory, OwnerOnly.directory());
            var bundleText = new StringBuilder();
            for (String name : names) {
                generateOne(name);
                bundleText.append(Files.readString(certificate(name)));
            }
            Files.writeString(bundle(), bundleText);
        } catch (IOException | GeneralSecurityException e) {
            throw new DrillException("Cannot generate the drill's certificates: " + e.getMessage() + ".");
        }
    }

    Path certificate(String name) {
        return directory.resolve(name + ".crt");
    }

    Path key(String name) {
        return directory.resolve(name + ".key");
    }

    /** Returns the file that contains all certificates. */
    Path bundle() {
        return directory.resolve("all.crt");
    }

    private void generateOne(String name) throws IOException, GeneralSecurityException, DrillException {
        Path keyStoreFile = directory.resolve(name + ".p12");
        Files.deleteIfExists(keyStoreFile); // A drill that was killed may have left it.
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of(KEYTOOL_ARGUMENTS.split(" ", -1)));
        command.add(keyStoreFile.toString());
        ProcessResult result = ProcessRunner.run(KEYTOOL_TIMEOUT, command.toArray(String[]::new));
        if (!result.isSuccess()) {
            throw new DrillException(
                    "Cannot generate the drill's certificates. keytool failed: " + result.failureReason());
        }
        KeyStore keyStore = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(keyStoreFile)) {
            keyStore.load(in, PASSWORD.toCharArray());
        }
        Files.delete(keyStoreFile);
        writePem(
                certificate(name),
                "CERTIFICATE",
                keyStore.getCertificate("drill").getEncoded());
        Key privateKey = keyStore.getKey("drill", PASSWORD.toCharArray());
        writePem(key(name), "PRIVATE KEY", privateKey.getEncoded());
    }

    private static void writePem(Path file, String label, byte[] content) throws IOException {
        Files.writeString(file, PemText.format(label, content));
    }
}
