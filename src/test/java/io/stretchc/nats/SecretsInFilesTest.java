package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nats.client.NKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads creds, seeds and passwords from files and references. No error message may show a secret. */
class SecretsInFilesTest {
    private static final String SEED = KeyFiles.generateUserNkey().seed();

    private static final String CREDS = """
            -----BEGIN NATS USER JWT-----
            eyJ0.eyJq.c2ln
            ------END NATS USER JWT------

            ************************* IMPORTANT *************************

            -----BEGIN USER NKEY SEED-----
            %s
            ------END USER NKEY SEED------
            """;

    @TempDir
    private Path home = Path.of("");

    @Test
    void aCredsFileHoldsAJwtAndItsSeed() throws Exception {
        assertThat(KeyFiles.parseCreds(CREDS.formatted(SEED), "f"))
                .isEqualTo(new Credentials.UserJwt("eyJ0.eyJq.c2ln", SEED));
    }

    @Test
    void aBearersCredsFileHasNoSeed() throws Exception {
        String bearer = CREDS.substring(0, CREDS.indexOf("****"));

        assertThat(KeyFiles.parseCreds(bearer, "f")).isEqualTo(new Credentials.UserJwt("eyJ0.eyJq.c2ln", null));
    }

    @Test
    void aSeedIsFoundAmongComments() throws Exception {
        assertThat(KeyFiles.parseNkey("# of the operator\n" + SEED + "\n", "f"))
                .isEqualTo(new Credentials.NkeySeed(SEED));
    }

    /** The seeds of accounts and operators begin with SA and SO. */
    @Test
    void aSeedOfAnAccountIsRefused() throws Exception {
        String account = "SA" + SEED.substring(2);

        assertThatThrownBy(() -> KeyFiles.parseNkey(account, "f"))
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining("SU")
                .message()
                .doesNotContain(account);
    }

    @Test
    void aFileWithoutAJwtIsNoCredsFile() throws Exception {
        assertThatThrownBy(() -> KeyFiles.parseCreds(SEED, "/etc/a.creds"))
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining("/etc/a.creds")
                .message()
                .doesNotContain(SEED);
    }

    @Test
    void aPasswordIsTheFirstLine() throws Exception {
        assertThat(KeyFiles.readPassword(file("pass word\n# since May\n"))).isEqualTo("pass word");
        assertThatThrownBy(() -> KeyFiles.readPassword(file("\nsecret"))).isInstanceOf(CredentialsException.class);
    }

    @Test
    void unreadableCredentialFileIsRejectedWithItsPath() throws Exception {
        Path huge = home.resolve("huge");
        Files.write(huge, new byte[(1 << 20) + 1]);

        for (Path path : new Path[] {home, home.resolve("missing"), huge}) {
            assertThatThrownBy(() -> CredentialFile.read("creds file", path.toString()))
                    .isInstanceOf(CredentialsException.class)
                    .hasMessageContaining("creds file")
                    .hasMessageContaining(path.toString());
        }
        assertThatThrownBy(() -> CredentialFile.read("creds file", "a\u0000b"))
                .isInstanceOf(CredentialsException.class);
    }

    @Test
    void pathsAreExpandedAsTheNatsCliDoes() {
        var environment = Map.of("HOME", "/home/ann", "DIR", "$HOME/keys");

        assertThat(CredentialFile.expand("~/a", environment)).isEqualTo("/home/ann/a");
        assertThat(CredentialFile.expand("$HOME/a", environment)).isEqualTo("/home/ann/a");
        assertThat(CredentialFile.expand("${HOME}a", environment)).isEqualTo("/home/anna");
        assertThat(CredentialFile.expand("$UNSET/a", environment)).isEqualTo("/a");
        assertThat(CredentialFile.expand("$DIR", environment))
                .as("replaced once")
                .isEqualTo("$HOME/keys");
        assertThat(CredentialFile.expand("/a~b", environment)).isEqualTo("/a~b");
    }

    @Test
    void envFileAndDataReferencesAreResolved() throws Exception {
        var references = new ContextFieldResolver("ctx", Map.of("SECRET", "s3cret", "HOME", home.toString()));
        Files.writeString(home.resolve("secret"), "from a file\n");
        String data = Base64.getEncoder().encodeToString("from data\n".getBytes(StandardCharsets.UTF_8));

        assertThat(references.resolveValue("password", "plain")).isEqualTo("plain");
        assertThat(references.resolveValue("password", "env://SECRET")).isEqualTo("s3cret");
        assertThat(references.resolveValue("password", "ENV://SECRET")).isEqualTo("s3cret");
        assertThat(references.resolveValue("password", "file://~/secret")).isEqualTo("from a file");
        assertThat(references.resolveValue("password", "data:;base64," + data)).isEqualTo("from data");
        assertThat(references.resolveFile("creds file", "creds", "~/secret")).isEqualTo("from a file\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "env://UNSET",
                "op://vault/item",
                "nsc://operator/account/user",
                "file:///no/such/file",
                "data:;base64,A",
                "data:text/plain,c2VjcmV0"
            })
    void unresolvableReferenceIsRejected(String reference) {
        var references = new ContextFieldResolver("ctx", Map.of());

        assertThatThrownBy(() -> references.resolveValue("password", reference))
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining("password");
    }

    @Test
    void inlineDataIsHiddenForDisplay() {
        assertThat(ContextFieldResolver.forDisplay("DATA:;base64,c2VjcmV0")).doesNotContain("c2VjcmV0");
        assertThat(ContextFieldResolver.forDisplay("~/user.creds")).isEqualTo("~/user.creds");
    }

    @Test
    void nkeySignsTheServersNonce() throws Exception {
        UserNkey pair = KeyFiles.generateUserNkey();
        var handler = new NkeyAuthHandler(NkeyAuthHandler.parseSeed(" " + pair.seed() + "\n"), null);
        byte[] nonce = "nonce".getBytes(StandardCharsets.UTF_8);

        assertThat(new String(handler.getID())).isEqualTo(pair.publicKey()).startsWith("U");
        assertThat(NKey.fromPublicKey(pair.publicKey().toCharArray()).verify(nonce, handler.sign(nonce)))
                .isTrue();
        assertThat(handler.getJWT()).isNull();
        assertThat(pair.toString() + handler).doesNotContain(pair.seed());
    }

    @Test
    void aBearerSignsNothing() {
        var bearer = new NkeyAuthHandler(null, "the.jwt");

        assertThat(bearer.sign(new byte[] {1})).isEmpty();
        assertThat(bearer.getID()).isEmpty();
        assertThat(bearer.getJWT()).containsExactly("the.jwt".toCharArray());
    }

    @Test
    void truncatedSeedIsRejectedWithoutShowingIt() {
        String cut = SEED.substring(0, 40);

        assertThatThrownBy(() -> NkeyAuthHandler.parseSeed(cut))
                .isInstanceOf(CredentialsException.class)
                .message()
                .doesNotContain(cut);
    }

    private String file(String text) throws IOException {
        return Files.writeString(home.resolve("file"), text).toString();
    }
}
