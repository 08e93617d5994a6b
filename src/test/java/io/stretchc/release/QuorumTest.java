package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @CsvSource({"1, 1, 0, true", "1, 2, -1, false", "2, 3, 0, true", "3, 6, -1, false", "5, 5, 2, true"})
    void quorumNeedsMoreThanHalfOfTheVotes(int votes, int members, int margin, boolean isReached) {
        assertThat(Quorum.margin(votes, members)).isEqualTo(margin);
        assertThat(Quorum.isReached(votes, members)).isEqualTo(isReached);
    }

    @Test
    void membersThatCannotVoteStillCountTowardsTheSize() {
        assertThat(Quorum.isReachedAmong(List.of("up", "up", "down"), "up"::equals))
                .isTrue();
        assertThat(Quorum.isReachedAmong(List.of("up", "down"), "up"::equals)).isFalse();
    }

    @Test
    void groupWithoutMembersHasNoQuorum() {
        assertThat(Quorum.isReachedAmong(List.of(), member -> true)).isFalse();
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
