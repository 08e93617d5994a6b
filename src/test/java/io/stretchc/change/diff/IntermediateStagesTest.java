package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void credentialsChangeFirstAndTlsWaits() {
        String seeds = "mode: seeds, seeds_per_site: 1";
        String after = NEW.replace("mode: full_mesh", seeds).replace("cluster: 600", "cluster: 700")
                + "tls: { cluster: { cert_file: s.crt, key_file: s.key, ca_file: ca.crt } }\n";

        assertThat(review(OLD.replace("mode: full_mesh", seeds), after))
                .containsSubsequence(
                        "4 stages",
                        "1. 3 servers with the previous route credentials for outgoing routes and without route TLS",
                        "2. 3 servers with routes to all addresses and without route TLS",
                        "3. 3 servers without route TLS")
                .doesNotContain("will refuse");
    }

    @Test
    void authorizationIsNotRemovedTogetherWithANewServer() {
        String after = OLD.replace(", authorization: { user: route, password: { env: OLD } }", "");

        assertThat(review(OLD, after)).isEmpty();
        assertThat(review(OLD, after.replace("name: n3, host: h3", "name: n4, host: h4")))
                .contains("will refuse");
    }

    @Test
    void newCredentialsAreRefusedTogetherWithANewServer() {
        assertThat(review(OLD, NEW.replace("name: n3", "name: n4")))
                .contains("will refuse", "servers also join or leave");
    }

    @Test
    void anUpgradeLeavesTheStagesAsTheyAre() {
        assertThat(review(OLD, NEW.replace("2.15.4", "2.15.5")))
                .contains("2 stages")
                .isEqualTo(review(OLD, NEW));
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "manual", "ssh"})
    void everyDriverHasStagesForNewAddressesAndCredentials(String driver) {
        String before = OLD.replace("kind: process", "kind: " + driver);

        assertThat(review(before, before.replace("cluster: 600", "cluster: 700")))
                .contains("2 stages");
        assertThat(review(before, before.replace("env: OLD", "env: NEW"))).contains("2 stages");
    }

    @Test
    void importsWaitOnlyIfThatSavesTheRestart() {
        String after = OLD.replace("{ name: APP,", "{ name: APP, imports: [{ stream: news, account: NEWS }],")
                + "  - { name: NEWS, exports: [{ stream: news }], users: [{ user: news, password: { env: PW } }] }\n";

        assertThat(review(OLD, after)).contains("without imports to or from new accounts");
        assertThat(Diffs.of(OLD, after, null).servers())
                .isNotEmpty()
                .allMatch(change -> change.effect() == ServerChange.Effect.RELOAD);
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
