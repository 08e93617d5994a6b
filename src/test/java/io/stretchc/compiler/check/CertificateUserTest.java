package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

/** Users that are named by their certificates have no password. */
class CertificateUserTest {
    private static final String USER = "accounts: [{ name: APP, users: [{ user: \"CN=app\" }] }]\n";

    @Test
    void userWithoutPasswordIsReportedUnlessCertificatesAreMapped() {
        assertThat(Findings.of(USER + tls("verify_and_map: true"), Code.AC106)).isEmpty();
        assertThat(Findings.valuesOfOnly(USER + tls("verify: true"), Code.AC106))
                .contains("CN=app");
    }

    private static String tls(String how) {
        return "tls: { client: { cert_file: c, key_file: k, ca_file: a, " + how + " } }";
    }
}
