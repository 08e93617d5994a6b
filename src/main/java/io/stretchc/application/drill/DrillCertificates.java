package io.stretchc.application.drill;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Certificates for all servers on 127.0.0.1 that live as long as a drill. Each signs itself, and so is that of a
 * certification authority (CA) of its own. They are made by the keytool of the Java runtime.
 */
record DrillCertificates(Path directory) {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String PASSWORD = "only-for-this-drill";

    /** It is valid for much longer than a drill, since `verify` warns of certificates that end within 7 days. */
    private static final String MAKE = "-genkeypair -alias drill -keyalg EC -groupname secp256r1 -validity 30"
            + " -dname CN=127.0.0.1 -ext san=ip:127.0.0.1 -storetype PKCS12 -storepass " + PASSWORD + " -keystore";

    /** Makes these certificates, and a file that contains all of them. */
    void make(String... names) throws DrillException {
        try {
            Files.createDirectories(directory, OwnerOnly.directory());
            var all = new StringBuilder();
            for (String name : names) {
                makeOne(name);
                all.append(Files.readString(certificate(name)));
            }
            Files.writeString(all(), all);
        } catch (IOException | GeneralSecurityException e) {
            throw new DrillException("The certificates of the drill cannot be made: " + e.getMessage() + ".");
        }
    }

    Path certificate(String name) {
        return directory.resolve(name + ".crt");
    }

    Path key(String name) {
        return directory.resolve(name + ".key");
    }

    /** All certificates, in one file. */
    Path all() {
        return directory.resolve("all.crt");
    }

    private void makeOne(String name) throws IOException, GeneralSecurityException, DrillException {
        Path store = directory.resolve(name + ".p12");
        Files.deleteIfExists(store); // of a drill that was killed
        var line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        line.addAll(List.of(MAKE.split(" ", -1)));
        line.add(store.toString());
        ProcessResult result = ProcessRunner.run(LIMIT, line.toArray(String[]::new));
        if (!result.ok()) {
            throw new DrillException("The certificates of the drill cannot be made. keytool says: " + result.reason());
        }
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        Files.delete(store);
        write(certificate(name), "CERTIFICATE", keys.getCertificate("drill").getEncoded());
        Key secret = keys.getKey("drill", PASSWORD.toCharArray());
        write(key(name), "PRIVATE KEY", secret.getEncoded());
    }

    private static void write(Path file, String what, byte[] content) throws IOException {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        Files.writeString(file, "-----BEGIN " + what + "-----\n" + lines + "\n-----END " + what + "-----\n");
    }
}
