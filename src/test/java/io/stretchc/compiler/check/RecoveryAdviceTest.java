package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import org.junit.jupiter.api.Test;

/** The advice for a lost site concerns the technique that the topology declares. */
class RecoveryAdviceTest {
    @Test
    void declaredStandInRecoveryRequiresStandInsEvenIfRescueIsAvailable() {
        assertThat(remedy("2.15.1", "stand_ins"))
                .isEqualTo("Declare stand-ins in a site other than `a` for `a_1`, `a_2`.");
        assertThat(Findings.of(topology("2.15.1", "auto"), Code.QM102)).isEmpty();
    }

    @Test
    void upTo211TheRemedyIsOneStandbyForEachMissingVote() {
        assertThat(remedy("2.11.17", "stand_ins"))
                .isEqualTo("Declare 1 stand-in in a site other than `a` for any of `a_1`, `a_2`.");
        assertThat(remedy("2.11.17", "auto")).startsWith("Declare 1 arbiter in a site other than `a`");
    }

    @Test
    void remedyIsToRemoveArbitersIfStandInsRestoreTheQuorum() {
        String topology = topology("2.12.15", "auto")
                + "    arbiters: [{ name: b_3, host: h5 }]\n"
                + "    stand_ins: [{ for: a_1, host: h6 }, { for: a_2, host: h7 }]\n";

        assertThat(Findings.of(topology, Code.QM104))
                .singleElement()
                .extracting(Diagnostic::fix)
                .isEqualTo("Remove it, or keep it for `stretchc plan --stop` and accept QM104; the declared stand-ins"
                        + " restore the quorum.");
    }

    private static String remedy(String version, String recovery) {
        return Findings.of(topology(version, recovery), Code.QM102).get(0).fix();
    }

    private static String topology(String version, String recovery) {
        return """
                cluster: { name: C, server_version: %s, recovery: %s }
                sites:
                  - { name: a, servers: [{ name: a_1, host: h1 }, { name: a_2, host: h2 }] }
                  - name: b
                    servers: [{ name: b_1, host: h3 }, { name: b_2, host: h4 }]
                """.formatted(version, recovery);
    }
}
