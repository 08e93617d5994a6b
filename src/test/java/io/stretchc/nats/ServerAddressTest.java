package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerAddressTest {
    @ParameterizedTest
    @CsvSource({
        "nats://h1:4333, h1, 4333, false",
        "nats://h1, h1, 4222, false",
        "h1, h1, 4222, false",
        "h1:4333, h1, 4333, false",
        "127.0.0.1:4333, 127.0.0.1, 4333, false",
        "tls://h1, h1, 4222, true",
        "TLS://h1:1, h1, 1, true",
        "opentls://h1:1, h1, 1, true",
        "nats://user:secret@h1:4333, h1, 4333, false",
        "nats://[::1]:4333, ::1, 4333, false",
        "' nats://h1:4333 ', h1, 4333, false"
    })
    void validUrlIsParsedIntoHostPortAndTls(String text, String host, int port, boolean tls) throws Exception {
        assertThat(ServerAddress.parse(text)).isEqualTo(new ServerAddress(host, port, tls));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nats://", "http://h1", "ws://h1:80", "nats://h1:port", "nats://a b", "nats://h_1:x"})
    void invalidUrlIsRejectedWithTheExpectedForm(String text) {
        assertThatThrownBy(() -> ServerAddress.parse(text))
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining("nats://HOST:PORT");
    }

    @Test
    void userAndPasswordAreNotShown() {
        assertThat(ServerAddress.forDisplay("nats://user:secret@h1:4222")).isEqualTo("nats://h1:4222");
        assertThatThrownBy(() -> ServerAddress.parse("http://user:secret@h1"))
                .hasMessageContaining("h1")
                .message()
                .doesNotContain("secret");
        assertThat(new ConnectionSettings(List.of("nats://user:secret@h1", "h2"), "u", "pass-word").toString())
                .contains("nats://h1, h2")
                .doesNotContain("secret")
                .doesNotContain("pass-word");
    }

    /** URLs that the cluster announces contain no credentials. */
    @Test
    void credentialsInsideOneUrlApplyToAllServers() {
        var settings = new ConnectionSettings(List.of("nats://a%40b:p+%3A1@h1:4333", "tls://h2"), "other", "password");

        assertThat(settings.urls()).containsExactly("nats://h1:4333", "tls://h2");
        assertThat(settings.credentials()).isEqualTo(new Credentials.UserPassword("a@b", "p+:1"));
        assertThat(new ConnectionSettings(List.of("t0ken@h1"), (String) null, null))
                .isEqualTo(new ConnectionSettings(List.of("h1"), (String) null, null)
                        .with(new Credentials.Token("t0ken")));
    }

    @Test
    void differingCredentialsStayInTheirUrls() {
        var urls = List.of("nats://a:1@h1", "nats://b:2@h2");

        assertThat(new ConnectionSettings(urls, "u", "p").urls()).isEqualTo(urls);
        assertThat(new ConnectionSettings(urls, "u", "p").toString()).contains("nats://h1, nats://h2");
    }

    @Test
    void passwordWithASlashIsNotShown() {
        assertThat(ServerAddress.forDisplay("nats://user:sec/ret@h1:4222")).doesNotContain("sec/ret");
        assertThatThrownBy(() -> ServerAddress.parse("nats://user:sec/ret@h1:4222"))
                .message()
                .doesNotContain("sec/ret");
    }
}
