package io.stretchc.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.GoldenTexts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host name verification follows the rules of the nats CLI. */
final class CertificateNamesTest {
    private static final CertificateNames NAMES = new CertificateNames(
            List.of("n1.example.com", "*.eu.example.com", "*x.example.com", "10.0.0.9"),
            List.of("10.0.0.1", "0:0:0:0:0:0:0:1"));

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    @ParameterizedTest
    @CsvSource({
        "n1.example.com, true",
        "N1.Example.Com., true",
        "n2.example.com, false",
        "example.com, false",
        "a.eu.example.com, true",
        "a.b.eu.example.com, false",
        "eu.example.com, false",
        ".eu.example.com, false",
        "ax.example.com, false",
        "10.0.0.1, true",
        "10.0.0.2, false",
        "10.0.0.9, false",
        "::1, true",
        "::2, false"
    })
    void hostMatchesByNameWildcardOrIpAddress(String host, boolean included) {
        assertThat(NAMES.matchesHost(host)).isEqualTo(included);
    }

    @Test
    void mismatchMessageHasBothNamesAndARemedy() {
        String otherName =
                new CertificateNames(List.of("other.example"), List.of()).describeMismatch(List.of("127.0.0.1"));
        String noName = new CertificateNames(List.of(), List.of()).describeMismatch(List.of("h1"));

        assertThat(otherName).contains("`other.example`", "`127.0.0.1`", "--tls-name other.example");
        assertThat(noName).contains("subjectAltName", "`h1`").doesNotContain("--tls-name");
        wording.expect(otherName);
        wording.expect(noName);
    }
}
