package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

/** Two servers of one machine cannot use the same port, whatever names the machine has. */
class SharedMachineTest {
    @Test
    void wildcardListenerConflictsWithEveryLoopbackAddress() {
        assertThat(countPortConflicts("{ host: 127.0.0.1 }", "{ host: 127.0.0.2, listen: 127.0.0.2 }"))
                .isEqualTo(2);
        assertThat(countPortConflicts(
                        "{ host: 127.0.0.1, listen: 127.0.0.1 }", "{ host: 127.0.0.2, listen: 127.0.0.2 }"))
                .isZero();
    }

    @Test
    void listenAddressIdentifiesTheMachine() {
        assertThat(countPortConflicts("{ host: a.example, listen: 10.1.0.5 }", "{ host: b.example, listen: 10.1.0.5 }"))
                .isEqualTo(2);
        assertThat(countPortConflicts("{ host: 10.1.0.5 }", "{ host: b.example, listen: 10.1.0.5 }"))
                .isEqualTo(2);
        assertThat(countPortConflicts("{ host: a.example, listen: 10.1.0.5 }", "{ host: a.example, listen: 10.1.0.6 }"))
                .isZero();
    }

    @Test
    void loopbackListenersOnDifferentHostsDoNotConflict() {
        assertThat(countPortConflicts(
                        "{ host: a.example, listen: 127.0.0.1 }", "{ host: b.example, listen: 127.0.0.1 }"))
                .isZero();
        assertThat(countPortConflicts("{ host: a.example }", "{ host: b.example }"))
                .isZero();
    }

    @Test
    void hostNamesAreComparedIgnoringCaseAndFinalDot() {
        assertThat(countPortConflicts("{ host: a.example }", "{ host: A.Example. }"))
                .isEqualTo(2);
    }

    @Test
    void portConflictMessageNamesTheSharedAddress() {
        assertThat(Findings.messages(
                        topology("{ host: a.example, listen: 10.1.0.5 }", "{ host: b.example, listen: 10.1.0.5 }"),
                        Code.NW101))
                .first()
                .satisfies(message -> assertThat(Findings.values(message)).contains("4222", "two", "one", "10.1.0.5"));
    }

    private static int countPortConflicts(String one, String two) {
        return Findings.of(topology(one, two), Code.NW101).size();
    }

    private static String topology(String one, String two) {
        return """
                cluster: { name: C, server_version: 2.12.15 }
                sites:
                  - name: a
                    servers:
                      - { <<: %s, name: one, store_dir: /data/one }
                      - { <<: %s, name: two, store_dir: /data/two }
                """.formatted(one, two);
    }
}
