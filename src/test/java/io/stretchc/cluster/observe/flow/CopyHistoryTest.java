package io.stretchc.cluster.observe.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.OriginProgress.State;
import io.stretchc.cluster.snapshot.StreamState.Origin;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CopyHistoryTest {
    private static Origin silentFor(int seconds) {
        return new Origin("O", 0, Duration.ofSeconds(seconds), null);
    }

    /** Each step is the position of the copy and the end of its origin. */
    @ParameterizedTest
    @CsvSource({
        "4/5 4/5 4/5, STALLED",
        "4/5 4/90 4/200, STALLED",
        "4/5 80/90, CURRENT",
        "1000/5000 6000/11000, CURRENT",
        "0/90000 2000/90000 9000/90100, CATCHING_UP",
        "10/90000 20/91000 30/92000, FALLING_BEHIND",
        "7/5 7/5 7/6, AHEAD",
        "7/5 95/90, CURRENT",
        "7/5 7/8 9/8, CURRENT"
    })
    void onlyADifferenceThatLastsIsADefect(String steps, State expected) {
        var history = new CopyHistory();
        for (String step : steps.split(" ", -1)) {
            long position = Long.parseLong(step.split("/", -1)[0]);
            long end = Long.parseLong(step.split("/", -1)[1]);
            CopyDistance distance = position > end
                    ? new CopyDistance.Ahead(position, end)
                    : new CopyDistance.Behind(end - position, position, Duration.ZERO);
            history.add(new CopyHistory.Sample(silentFor(0), distance, position, end));
        }

        assertThat(history.conclude().state()).isEqualTo(expected);
        assertThat(history.isSettled()).isEqualTo(expected == State.CURRENT);
    }

    @ParameterizedTest
    @CsvSource({"5, 5, RECONNECTING", "19, 18, RECONNECTING", "5, 60, STALLED", "26, 20, DISCONNECTED"})
    void silenceIsToleratedUntilTheServersHaveTriedToReconnect(int silence, int oldestMessage, State expected) {
        var history = new CopyHistory();
        var sample = new CopyHistory.Sample(
                silentFor(silence), new CopyDistance.Behind(1, 4, Duration.ofSeconds(oldestMessage)), 4, 5L);
        history.add(sample);
        history.add(sample);

        assertThat(history.conclude().state()).isEqualTo(expected);
    }
}
