package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountsArchiveTest {
    private static final String LARGE = "server_name: a\naccounts {\n  A {\n    include \"app.conf\"\n  }\n"
            + "  B {}\n".repeat(3000) + "}\nport: 1\n";

    @Test
    void aPackedFileIncludesItsAccountsAndIsUnpackedUnchanged() throws IOException {
        String marked = AccountsArchive.markIfLarge(LARGE);
        var written = new AccountsArchive();
        String file = written.pack(marked);
        var contents = new TreeMap<String, byte[]>();
        written.forEach(contents::put);
        var read = new AccountsArchive();
        read.read(contents.firstKey(), contents.firstEntry().getValue());

        assertThat(file).hasSizeLessThan(200).contains("include \"../../var/run/nats/accounts.", "port: 1");
        assertThat(read.unpack(file)).isEqualTo(marked);
        assertThatThrownBy(() -> new AccountsArchive().unpack(file)).isInstanceOf(IOException.class);
    }

    @Test
    void smallAccountsStayInTheFile() {
        String small = "server_name: a\naccounts {\n}\n" + "# comment\n".repeat(3000) + "tls {\n}\n";

        assertThat(new AccountsArchive().pack(AccountsArchive.markIfLarge(small)))
                .isEqualTo(small);
    }

    @ParameterizedTest
    @CsvSource({"2000, true", "4000, true", "7000, false"})
    void usersWithHashesFitUpToTheStatedLimit(int users, boolean fits) throws IOException {
        var random = new Random(1);
        var accounts = new StringBuilder("\naccounts:\n  - name: MANY\n    users:\n");
        for (int user = 0; user < users; user++) {
            byte[] hash = new byte[40];
            random.nextBytes(hash);
            accounts.append("      - { user: u%d, password: { bcrypt: \"$2a$11$%.53s\" } }\n"
                    .formatted(user, Base64.getEncoder().encodeToString(hash).replace('+', '.')));
        }
        String topology =
                Files.readString(Path.of("src/docs/examples/kubernetes.yaml")).replace("\naccounts:\n", accounts);

        assertThat(AccountsArchive.estimateSecretBytes(
                                Topologies.resolve(topology).backbone(), 6)
                        <= AccountsArchive.MAX_SECRET_BYTES)
                .isEqualTo(fits);
    }
}
