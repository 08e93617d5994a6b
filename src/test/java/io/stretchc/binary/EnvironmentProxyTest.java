package io.stretchc.binary;

import static io.stretchc.binary.FailureAssertions.assertFailsWith;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentProxyTest {
    @ParameterizedTest
    @CsvSource({
        "'', HTTP",
        "*, DIRECT",
        "'localhost, Example.invalid', DIRECT",
        ".example.invalid, DIRECT",
        "files.example.invalid:443, DIRECT",
        "files.example.invalid:8443, HTTP",
        "ample.invalid, HTTP"
    })
    void noProxyExemptsHostsAndDomains(String exceptions, Proxy.Type expected) throws Exception {
        Proxy chosen = select(Map.of("https_proxy", "proxy.invalid:3128", "NO_PROXY", exceptions));

        assertThat(chosen.type()).isEqualTo(expected);
    }

    @Test
    void aProxyWithoutAPortIsOnPort80() throws Exception {
        assertThat(select(Map.of("https_proxy", "http://proxy.invalid")).address())
                .isEqualTo(InetSocketAddress.createUnresolved("proxy.invalid", 80));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:hunter2@proxy.invalid", "http://me:hunter2 @proxy.invalid"})
    void anUnusableProxyIsNeitherBypassedNorQuoted(String address) {
        assertFailsWith(SourceFailure.INVALID_PROXY, () -> select(Map.of("https_proxy", address)))
                .hasMessageNotContaining("hunter2");
    }

    private static Proxy select(Map<String, String> environment) throws BinarySourceException {
        HttpClient.Builder client = HttpClient.newBuilder();
        EnvironmentProxy.configure(client, environment);
        return client.build()
                .proxy()
                .orElseThrow()
                .select(URI.create("https://files.example.invalid/a"))
                .get(0);
    }
}
