package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Severity;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that clusters commonly have must not be mistaken for secrets or for generated settings. */
class CommonSettingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "max_subscriptions: 10K, jetstream: { max_outstanding_catchup: 128MB }",
                "mqtt: { port: 1883 }",
                "cluster: { authorization: { user: route, password: { env: ROUTE } } }",
                "max_subscription_tokens: 16",
                "proxies: { trusted: [{ key: ABJHLOVMPA4CI6R5KLNGOB4GSLNIY7IOUPAJC4YFNDLQVIOBYQGUWVLA }] }",
                "authorization: { auth_callout: { issuer: ABJHLOVMPA4CI6R5KLNGOB4GSLNIY7IOUPAJC4YFNDLQVIOBYQGUWVLA, "
                        + "auth_users: [admin] } }",
                "pid_file: \"run/{server}.pid\"",
                "mappings: { \"orders.*\": \"shop.orders.{{wildcard(1)}}\" }",
                "http: \"127.0.0.1:9222\", client_advertise: \"nats.example.com:4222\"",
                "leafnodes: { remotes: [{ url: \"tls://hub.example.com:7422\", credentials: /etc/nats/hub.creds, account: APP }] }"
            })
    void commonExtraSettingsCauseNoError(String settings) {
        String topology = Topologies.STRETCH
                .replace("2.10.27", "2.12.15")
                .replaceAll(", monitor: \\d+", "")
                .replace("defaults:\n", "defaults:\n  extra: { " + settings + " }\n");

        assertThat(Topologies.check(topology)).noneMatch(d -> d.severity() == Severity.ERROR);
    }
}
