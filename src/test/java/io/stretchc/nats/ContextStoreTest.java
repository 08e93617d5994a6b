package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.language.diag.NameSuggester;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Reads contexts in the format of the nats CLI. */
final class ContextStoreTest {

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    @TempDir
    private Path home = Path.of("");

    private ContextStore contexts = new ContextStore(Map.of());

    @BeforeEach
    void directory() throws IOException {
        Files.createDirectories(home.resolve(".config/nats/context"));
        contexts = new ContextStore(Map.of("HOME", home.toString(), "SECRET", "s3cret"));
    }

    private void context(String name, String text) throws IOException {
        Files.writeString(home.resolve(".config/nats/context/" + name + ".json"), text);
    }

    @Test
    void readsUserPasswordAndTls() throws Exception {
        context("a", """
                {"url":"nats://h1:4222, tls://h2","user":"u","password":"env://SECRET","ca":"~/ca.crt",
                 "cert":"$HOME/c.crt","key":"/k","inbox_prefix":"_I","jetstream_domain":"hub","unknown":{"x":1}}""");

        ConnectionSettings settings = contexts.load("a");

        assertThat(settings.urls()).containsExactly("nats://h1:4222", "tls://h2");
        assertThat(settings.credentials()).isEqualTo(new Credentials.UserPassword("u", "s3cret"));
        assertThat(settings.tls()).isEqualTo(new TlsFiles(home + "/ca.crt", home + "/c.crt", "/k", null, false));
        assertThat(settings.inboxPrefix()).isEqualTo("_I");
        assertThat(settings.apiPrefix()).isEqualTo("$JS.hub.API");
        assertThat(settings.toString()).doesNotContain("s3cret");
    }

    @Test
    void readsKeysFromFilesAndFromTheContextItself() throws Exception {
        String seed = "SU" + "A".repeat(56);
        Files.writeString(home.resolve("u.nk"), "# mine\n" + seed + "\n");
        context("file", "{\"url\":\"h\",\"nkey\":\"~/u.nk\"}");
        context(
                "data",
                "{\"nkey\":\"data:;base64,"
                        + java.util.Base64.getEncoder()
                                .encodeToString(seed.getBytes(java.nio.charset.StandardCharsets.UTF_8))
                        + "\"}");
        context("token", "{\"token\":\"justatoken\"}");

        assertThat(contexts.load("file").credentials()).isEqualTo(new Credentials.NkeySeed(seed));
        assertThat(contexts.load("data").credentials()).isEqualTo(new Credentials.NkeySeed(seed));
        assertThat(contexts.load("token").credentials()).isEqualTo(new Credentials.Token("justatoken"));
    }

    @Test
    void userWithoutPasswordTakesPrecedenceOverAToken() throws Exception {
        context("a", "{\"user\":\"u\",\"token\":\"t\"}");

        assertThat(contexts.load("a").credentials()).isEqualTo(new Credentials.UserPassword("u", ""));
    }

    @Test
    void fileUrlsAreResolvedInPasswordsAndTlsPaths() throws Exception {
        Files.writeString(home.resolve("pass"), "with a blank \r\n\n");
        context("a", """
                {"user":"u","password":"file://~/pass","ca":"file://$HOME/ca.crt","cert":"FILE://~/c.crt","key":"~/k"}""");

        ConnectionSettings settings = contexts.load("a");

        assertThat(settings.credentials()).isEqualTo(new Credentials.UserPassword("u", "with a blank "));
        assertThat(settings.tls()).isEqualTo(new TlsFiles(home + "/ca.crt", home + "/c.crt", home + "/k", null, false));
    }

    @Test
    void aPasswordReplacesThatOfTheContext() throws Exception {
        context("a", "{\"user\":\"u\",\"password\":\"env://NOT_SET\"}");

        assertThat(contexts.load("a", "new").credentials()).isEqualTo(new Credentials.UserPassword("u", "new"));
    }

    @Test
    void selectedContextIsReadFromContextTxt() throws Exception {
        assertThat(contexts.selected()).isEmpty();

        Files.writeString(home.resolve(".config/nats/context.txt"), "a\n");

        assertThat(contexts.selected()).contains("a");
        assertThat(new ContextStore(Map.of("XDG_CONFIG_HOME", home + "/none", "HOME", home.toString())).selected())
                .isEmpty();
    }

    @Test
    void invalidContextIsRejectedWithASummaryAndAtMostOneRemedy() throws Exception {
        context("broken", "{\n\"url\": nats");
        context("list", "[]");
        context("unset", "{\"user\":\"u\",\"password\":\"env://NOPE\"}");
        context("elsewhere", "{\"creds\":\"op://vault/x\"}");
        context("proxy", "{\"socks_proxy\":\"h:1\"}");
        context("nofile", "{\"creds\":\"/nowhere/x.creds\"}");
        context("nocreds", "{\"creds\":\"" + home.resolve(".config/nats/context/list.json") + "\"}");

        for (String name : List.of(
                "broken",
                "list",
                "unset",
                "elsewhere",
                "proxy",
                "nofile",
                "nocreds",
                "brokn",
                "",
                "../x",
                "a/b",
                "\u0000")) {
            assertThatThrownBy(() -> contexts.load(name))
                    .as(name)
                    .isInstanceOf(CredentialsException.class)
                    .message()
                    .matches("[^\\n]+(\\n\\n[^\\n]+)?");
        }
        assertThatThrownBy(() -> contexts.load("brokn"))
                .hasMessageEndingWith(NameSuggester.didYouMean("brokn", List.of("broken")))
                .satisfies(e -> wording.expect(String.valueOf(e.getMessage())));
        assertThatThrownBy(() -> contexts.load("broken"))
                .hasMessageContaining("2")
                .satisfies(e -> wording.expect(String.valueOf(e.getMessage())));
    }
}
