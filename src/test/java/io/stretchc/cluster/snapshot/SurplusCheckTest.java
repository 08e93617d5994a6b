package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SurplusCheckTest {
    private static final ServerName SERVER = new ServerName("n1");
    private static final int READINGS = 400;

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 50, 70, 100})
    void oneSurplusMessageInABusyStreamNeverPasses(int percentDeletions) {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(passes(new Random(seed), percentDeletions, 1))
                    .as("seed %s", seed)
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 50, 70, 100})
    void anEqualReplicaOfABusyStreamPasses(int percentDeletions) {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(passes(new Random(seed), percentDeletions, 0))
                    .as("seed %s", seed)
                    .isTrue();
        }
    }

    @Test
    void aQueuePassesOnceItHasNothingFromBeforeTheFirstReading() {
        var check = new SurplusCheck(config("workqueue"));
        check.add(new Replica(SERVER, 9, 0, 90, 100), new Replica(SERVER, 8, 0, 90, 100));
        check.add(new Replica(SERVER, 9, 0, 100, 110), new Replica(SERVER, 7, 0, 101, 111));
        assertThat(check.isSurplusRuledOut()).isFalse();

        check.add(new Replica(SERVER, 9, 0, 101, 120), new Replica(SERVER, 7, 0, 111, 121));
        assertThat(check.isSurplusRuledOut()).isTrue();
    }

    @Test
    void aGrowingBucketPassesWhenItIsReadANewKeyEarlierThanItsPeer() {
        var peer = new Replica(SERVER, 501, 0, 1, 1001);

        assertThat(passes("limits", new Replica(SERVER, 500, 0, 1, 1000), peer)).isTrue();
        assertThat(passes("limits", new Replica(SERVER, 501, 0, 1, 1000), peer))
                .as("a surplus")
                .isFalse();
        assertThat(passes("limits", new Replica(SERVER, 501, 0, 1, 1001), peer))
                .as("maybe read later")
                .isFalse();
        assertThat(passes("limits", new Replica(SERVER, 500, 0, 2, 1000), peer))
                .as("expired more")
                .isFalse();
        assertThat(passes("interest", new Replica(SERVER, 500, 0, 1, 1000), peer))
                .isFalse();
    }

    private static boolean passes(String retention, Replica own, Replica peer) {
        var check = new SurplusCheck(config(retention));
        check.add(own, peer);
        return check.isSurplusRuledOut();
    }

    private static StreamConfig config(String retention) {
        return new StreamConfig(3, null, List.of(), List.of(), "file", retention, "{}");
    }

    /** Clients publish and delete in the middle. Two in five readings catch the replicas at different requests. */
    private static boolean passes(Random random, int percentDeletions, int surplus) {
        List<Replica> states = new ArrayList<>(List.of(new Replica(SERVER, 10_000, 0, 1, 20_000)));
        var check = new SurplusCheck(config("limits"));
        for (int reading = 0; reading < READINGS; reading++) {
            for (int request = 0; request < 10; request++) {
                Replica last = states.get(states.size() - 1);
                states.add(
                        random.nextInt(100) < percentDeletions
                                ? new Replica(SERVER, last.messages() - 1, 0, 1, last.lastSequence())
                                : new Replica(SERVER, last.messages() + 1, 0, 1, last.lastSequence() + 1));
            }
            int position = states.size() - 3;
            int skew = List.of(-2, -1, -1, 0, 0, 0, 0, 0, 0, 1).get(random.nextInt(10));
            Replica own = states.get(position + skew);
            check.add(new Replica(SERVER, own.messages() + surplus, 0, 1, own.lastSequence()), states.get(position));
        }
        return check.isSurplusRuledOut();
    }
}
