package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.platform.tls.CertificateSummary;
import io.stretchc.platform.tls.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parses keys in every format that openssl writes. */
final class PemTest {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "EC, ecparam -name prime256v1 -genkey -out key",
        "EC, ecparam -name secp384r1 -genkey -noout -out key",
        "EC, genpkey -algorithm EC -pkeyopt ec_paramgen_curve:prime256v1 -out key",
        "RSA, genrsa -traditional -out key 2048",
        "RSA, genpkey -algorithm RSA -out key",
        "EdDSA, genpkey -algorithm ED25519 -out key"
    })
    void keysInAllOpensslFormatsAreParsed(String algorithm, String command) throws Exception {
        openssl(command);

        assertThat(Pem.parsePrivateKey(Files.readString(directory.resolve("key")))
                        .getAlgorithm())
                .isEqualTo(algorithm);
    }

    @ParameterizedTest
    @CsvSource({
        "genrsa -aes256 -passout pass:secret -traditional -out key 2048",
        "genrsa -aes256 -passout pass:secret -out key 2048"
    })
    void refusesEncryptedKeys(String command) throws Exception {
        openssl(command);

        assertThatThrownBy(() -> Pem.parsePrivateKey(Files.readString(directory.resolve("key"))))
                .isInstanceOfSatisfying(
                        Pem.InvalidPemException.class,
                        e -> assertThat(e.defect()).isEqualTo(Pem.Defect.ENCRYPTED_KEY));
    }

    @Test
    void allCertificatesOfAChainAreParsed() throws Exception {
        openssl(
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=x -keyout key -out crt");
        String one = Files.readString(directory.resolve("crt"));

        assertThat(Pem.parseCertificates("text before\n" + one + one)).hasSize(2);
    }

    @Test
    void otherAndDamagedBlocksDoNotHideAKeyOrACertificate() throws Exception {
        openssl(
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=x -keyout key -out crt");
        String key = Files.readString(directory.resolve("key"));
        String certificate = Files.readString(directory.resolve("crt"));
        String damaged = "-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----\n";

        assertThat(Pem.parsePrivateKey(PemText.format("DH PARAMETERS", new byte[3]) + certificate + key)
                        .getAlgorithm())
                .isEqualTo("EC");
        assertThat(PemText.format(
                        "CERTIFICATE", Pem.parseCertificates(certificate).get(0).getEncoded()))
                .isEqualTo(certificate);
        assertThat(CertificateSummary.findAll(key + damaged + certificate.replace("\n", "\r\n") + "-----BEGIN X-----"))
                .hasSize(1);
    }

    @Test
    void malformedPemIsRejected() {
        String begin = "-----BEGIN EC PRIVATE KEY-----\n";
        String end = "\n-----END EC PRIVATE KEY-----";
        for (String text :
                List.of("", "x", begin + "AAAA" + end, begin + "MIH/" + end, begin + "MHc=" + end, begin + end)) {
            assertThatThrownBy(() -> Pem.parsePrivateKey(text)).as(text).isInstanceOf(GeneralSecurityException.class);
            assertThatThrownBy(() -> Pem.parseCertificates(text)).as(text).isInstanceOf(GeneralSecurityException.class);
        }
    }

    private void openssl(String arguments) throws IOException, InterruptedException {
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
