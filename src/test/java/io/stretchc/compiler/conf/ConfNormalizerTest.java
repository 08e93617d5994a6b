package io.stretchc.compiler.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfNormalizerTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "port: 4222, net: 0.0.0.0 | listen: 4222",
                "port: 4222 | max_payload: 1MB",
                "http: 8222 | monitor_port: 8222",
                "port: 4222, authorization {}, leafnodes { remotes: [] } | port: 4222",
                "listen: 10.0.0.1:4222, http: 10.0.0.1:8222 | host: 10.0.0.1, http_port: 8222",
                "jetstream: enabled | JetStream { sync_interval: \"2m\" }",
                "jetstream { max_mem: 1G } | jetstream { max_memory_store: 1000000000 }",
                "jetstream { max_file: 1GB } | jetstream { max_file_store: \"1G\" }",
                "jetstream { enable: true } | jetstream: enabled",
                "accounts { A { users [ { user: a, authorization { publish: b } } ] } }"
                        + " | accounts { A { users [ { user: a, permissions { publish: b } } ] } }",
                "ping_interval: 60 | ping_interval: \"1m\"",
                "write_deadline: \"1m30s\" | write_deadline: 90s",
                "server_tags: B | server_tags: [ b, b ]",
                "accounts { A { users [ { username: a, pass: b }] } } | accounts { A { users [ {password: b, user: a} ] } }",
                "accounts { A { users [ {user: a, permissions { pub: x, subscribe: {} }} ] } }"
                        + "| accounts { A { users [ {user: a, permission { publish { allow: [x] } }} ] } }",
                "cluster { port: 1, routes: [ nats-route://x:y@b:1, nats://a:1 ] }"
                        + "| cluster { listen: 0.0.0.0:1, routes: [ nats://a:1, nats://b:1 ] }",
            })
    void equivalentConfigurationsNormalizeToTheSameBlock(String one, String other) throws ConfException {
        assertThat(normalized(one)).isEqualTo(normalized(other));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listen: 127.0.0.1:4222 | listen: 4222",
                "http: 127.0.0.1:8222 | http: 8222",
                "ping_interval: 5m | ping_interval: \"5m\"",
                "accounts { a {} } | accounts { A {} }",
                "jetstream: disabled | jetstream: enabled",
                "leafnodes { remotes: [{ deny_import: [a, b] }] } | leafnodes { remotes: [{ deny_import: [b, a] }] }",
                "tls { cipher_suites: [ a, b ] } | tls { cipher_suites: [ b, a ] }",
            })
    void configurationsThatAServerTreatsDifferentlyStayDifferent(String one, String other) throws ConfException {
        assertThat(normalized(one)).isNotEqualTo(normalized(other));
    }

    private static ConfBlock normalized(String text) throws ConfException {
        return ConfNormalizer.normalize(ConfReader.standalone().read("nats.conf", text.replace(", ", "\n")));
    }
}
