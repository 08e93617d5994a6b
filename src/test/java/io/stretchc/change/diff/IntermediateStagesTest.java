package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A review shows the stages of a change, and fails it where no plan has them. */
final class IntermediateStagesTest {
    private static final String OLD = """
            format: 1
            cluster:
              name: C
              server_version: 2.15.4
              routes: { mode: full_mesh, authorization: { user: route, password: { env: OLD } } }
            lifecycle: { kind: process }
            sites:
              - name: a
                servers:
                  - { name: n1, host: h1, ports: { cluster: 6001 } }
                  - { name: n2, host: h2, ports: { cluster: 6002 } }
                  - { name: n3, host: h3, ports: { cluster: 6003 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }
              - { name: APP, users: [{ user: app, password: { env: PW } }] }
            """;
    private static final String NEW = OLD.replace("env: OLD", "env: NEW");

    @Test
    void seedsOpenFirstAndEveryOtherChangeWaits() {
        String seeds = "mode: seeds, seeds_per_site: 1";
        String after = NEW.replace("mode: full_mesh", seeds).replace("cluster: 600", "cluster: 700")
                + "tls: { cluster: { cert_file: s.crt, key_file: s.key, ca_file: ca.crt } }\n";

        assertThat(review(OLD.replace("mode: full_mesh", seeds), after))
                .containsSubsequence(
                        "5 stages",
                        "1. 1 server without route authorization and with the previous route ports and without route TLS",
                        "2. 2 servers without route authorization",
                        "3. 3 servers with routes to all addresses and without route TLS",
                        "4. 3 servers without route TLS",
                        "Anyone who reaches a route port")
                .doesNotContain("will refuse");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind: process | kind: ssh        | its driver installs only the declared configurations
            2.15.4        | 2.15.5           | the nats-server version changes too
            name: n3      | name: n4         | servers also join or leave
            """)
    void newCredentialsAreRefusedTogetherWith(String before, String after, String cause) {
        assertThat(review(OLD, NEW.replace(before, after))).contains("will refuse", cause);
    }

    @Test
    void onlyTheProcessDriverChangesTheVariableWithTheRoutes() {
        String manual = OLD.replace("kind: process", "kind: manual");

        assertThat(review(OLD, OLD.replace("cluster: 600", "cluster: 700"))).contains("2 stages");
        assertThat(review(manual, manual.replace("cluster: 600", "cluster: 700")))
                .contains("will refuse", "cannot change the variable `OLD_ROUTES`");
    }

    @Test
    void importsWaitOnlyIfThatSavesTheRestart() {
        String after = OLD.replace("{ name: APP,", "{ name: APP, imports: [{ stream: news, account: NEWS }],")
                + "  - { name: NEWS, exports: [{ stream: news }], users: [{ user: news, password: { env: PW } }] }\n";

        assertThat(review(OLD, after)).contains("without imports to or from new accounts");
        assertThat(review(OLD, after.replace("news, password: { env: PW }", "news, password: { env: OTHER }")))
                .isEmpty();
    }

    private static String review(String before, String after) {
        List<Warning> warnings = Diffs.of(before, after, null).warnings();
        return String.join(
                "\n",
                warnings.stream()
                        .filter(warning -> warning.kind() == Warning.Kind.ROUTES)
                        .map(Warning::describe)
                        .toList());
    }
}
