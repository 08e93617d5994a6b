package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what a digest depends on. {@code ConfigDigestIT} compares it with the digest of real servers. */
final class ConfigDigestTest {
    private static final String ACCOUNTS = "accounts { \"A\" { users: [ { user: \"a\" } ] } }\n";

    @Test
    void digestIgnoresLayoutOrderAndComments() {
        String one = "# a\nserver_name: \"x\"\nport: 1\ninclude \"../accounts.conf\"\n";
        String other = "port = 1\n\n# b\ninclude \"../accounts.conf\"\nserver_name \"x\"";

        assertThat(ConfigDigest.of(one, ACCOUNTS))
                .isPresent()
                .isEqualTo(ConfigDigest.of(other, ACCOUNTS))
                .isNotEqualTo(ConfigDigest.of(one, ACCOUNTS.replace("\"a\"", "\"b\"")))
                .isNotEqualTo(ConfigDigest.of(one.replace("1", "2"), ACCOUNTS));
    }

    @Test
    void digestIsEmptyIfItCannotBeComputedExactly() {
        for (String text : List.of(
                "password: $SECRET",
                "include \"other.conf\"",
                "a: 1.5",
                "a: \"\\x41\"",
                "a: \"open",
                "a {",
                "a: [ 1")) {
            assertThat(ConfigDigest.of(text, "")).as(text).isEmpty();
        }
    }
}
