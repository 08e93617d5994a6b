package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9})
    void twoQuorumsAlwaysShareAMember(int members) {
        assertThat(2 * Quorum.of(members)).isGreaterThan(members);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9})
    void oneVoteBelowQuorumWouldAllowTwoLeaders(int members) {
        assertThat(2 * (Quorum.of(members) - 1)).isLessThanOrEqualTo(members);
    }

    @Test
    void evenGroupSizeAddsNoFaultTolerance() {
        for (int odd = 1; odd < 9; odd += 2) {
            assertThat(Quorum.faultTolerance(odd + 1))
                    .isEqualTo(Quorum.faultTolerance(odd))
                    .isEqualTo(odd / 2);
        }
    }
}
