package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The advice for a lost site concerns the technique that the topology declares. */
class RecoveryAdviceTest {
    @Test
    void declaredStandInRecoveryRequiresStandInsEvenIfRescueIsAvailable() {
        assertThat(remedyValues("2.15.1", "stand_ins")).containsExactlyInAnyOrder("a", "a_1", "a_2");
        assertThat(Findings.of(topology("2.15.1", "auto"), Code.QM102)).isEmpty();
    }

    @Test
    void upTo211TheRemedyIsOneStandbyForEachMissingVote() {
        assertThat(remedyValues("2.11.17", "stand_ins")).containsExactlyInAnyOrder("1", "a", "a_1", "a_2");
        assertThat(remedyValues("2.11.17", "auto")).containsExactlyInAnyOrder("1", "a");
    }

    @Test
    void remedyIsToRemoveArbitersIfStandInsRestoreTheQuorum() {
        String topology = topology("2.12.15", "auto")
                + "    arbiters: [{ name: b_3, host: h5 }]\n"
                + "    stand_ins: [{ for: a_1, host: h6 }, { for: a_2, host: h7 }]\n";

        assertThat(Findings.only(topology, Code.QM104).fix())
                .contains("`stretchc plan --drain`", "QM104")
                .doesNotContain("META.RESCUE");
    }

    private static List<String> remedyValues(String version, String recovery) {
        return Findings.values(
                Findings.of(topology(version, recovery), Code.QM102).get(0).fix());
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
