package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Severity;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** nats-server 2.9 to 2.15 accepts a size only as a number, and no variable inside a URL. */
class ExtraWriterTest {
    @Test
    void extraSizeIsWrittenAsANumberAndADurationAsAString() {
        String text = compiled("max_subscriptions: 10K, write_deadline: 5s, ping_interval: 2m, "
                        + "jetstream: { max_outstanding_catchup: 128MB }")
                .get("C/servers/a_1.conf");

        assertThat(text)
                .contains("max_subscriptions: 10000\n", "write_deadline: \"5s\"\n", "ping_interval: \"2m\"\n")
                .contains("  max_outstanding_catchup: 134217728\n");
    }

    @Test
    void serverAndSitePlaceholdersAreExpanded() {
        assertThat(compiled("pid_file: \"run/{site}/{server}.pid\"").get("C/arbiters/a_3.conf"))
                .contains("pid_file: \"run/a/a_3.pid\"\n");
    }

    @Test
    void subjectKeysOfMappingsAreQuoted() {
        assertThat(compiled("mappings: { \"orders.*\": \"shop.{{wildcard(1)}}\" }")
                        .get("C/servers/a_1.conf"))
                .contains("mappings: {\n  \"orders.*\": \"shop.{{wildcard(1)}}\"\n}\n");
    }

    @Test
    void routeAuthorizationAppliesToServersAndStandbys() {
        var files = compiled("cluster: { authorization: { user: route, password: { env: ROUTE_PASSWORD } } }");

        for (String file : new String[] {"C/servers/a_1.conf", "C/arbiters/a_3.conf"}) {
            assertThat(files.get(file))
                    .contains("  routes: $ROUTE_PASSWORD_ROUTES\n", "    password: $ROUTE_PASSWORD\n")
                    .contains("# ROUTE_PASSWORD_ROUTES='[nats://USER:PASSWORD@10.0.0.1:6222, "
                            + "nats://USER:PASSWORD@10.0.0.2:6222]'\n");
        }
    }

    /** {@code nats-server -t} accepts each of these on 2.10.27, 2.12.15 and 2.15.3. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "authorization: { auth_callout: { issuer: ABJHLOVMPA4CI6R5KLNGOB4GSLNIY7IOUPAJC4YFNDLQVIOBYQGUWVLA, auth_users:"
                        + " [app], account: APP } }|  auth_callout: {",
                "http: \"127.0.0.1:8222\", client_advertise: \"nats.example.com:4222\""
                        + "|client_advertise: \"nats.example.com:4222\"",
                "leafnodes: { remotes: [{ url: \"tls://hub.example.com:7422\", credentials: /etc/nats/hub.creds, account: APP }] }"
                        + "|      credentials: \"/etc/nats/hub.creds\""
            })
    void settingWithoutATopologyKeyIsWrittenFromExtra(String extra, String written) {
        assertThat(Topologies.check(topology(extra))).noneMatch(d -> d.severity() == Severity.ERROR);
        assertThat(compiled(extra).get("C/servers/a_1.conf")).contains(written);
    }

    @Test
    void anIncludedFileDefinesVariablesBeforeTheyAreUsed() {
        String extra = "include: \"secrets/{server}.conf\", "
                + "cluster: { authorization: { user: route, password: { env: ROUTE_PASSWORD } } }";

        assertThat(Topologies.check(topology(extra))).noneMatch(d -> d.severity() == Severity.ERROR);
        assertThat(compiled(extra).get("C/servers/a_1.conf"))
                .containsSubsequence("include \"../secrets/a_1.conf\"\n", "routes: $ROUTE_PASSWORD_ROUTES\n");
    }

    private static Map<String, String> compiled(String extra) {
        return Topologies.compile(topology(extra));
    }

    private static String topology(String extra) {
        return """
            format: 1
            cluster: { name: C, server_version: 2.12.15 }
            defaults: { extra: { %s } }
            sites:
              - name: a
                servers: [{ name: a_1, host: 10.0.0.1 }, { name: a_2, host: 10.0.0.2 }]
                arbiters: [{ name: a_3, host: 10.0.0.3, dc: nope }]
            accounts: [{ name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }]
            """.formatted(extra);
    }
}
