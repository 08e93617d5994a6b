package io.stretchc.recovery.run.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.Served;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.outcome.ServedWatch.State;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.watch.CopyVerification;
import io.stretchc.recovery.run.watch.HaltWatch;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restarted server whose port is open, and that the snapshots lack. They take long in a large cluster. */
class ServedWatchTest {
    private static final ServerName SERVER = new ServerName("us_1");
    private static final Duration SLOW = Duration.ofSeconds(20);

    private final SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
    private final Engine.Setup setup = run.setup();
    private final ApplySession session = new ApplySession(
            setup,
            new Progress(),
            Runnable::run,
            blocked -> false,
            new CopyVerification(setup),
            new HaltWatch(setup),
            List.of());
    private final ServedWatch watch = new ServedWatch(session, Served.nothing(SERVER), ServedWatch.Origin.THIS_RUN);

    @BeforeEach
    void hideTheServer() {
        run.cluster().logins = new Logins(Logins.Port.OPEN, List.of());
        run.cluster().snapshotFilter = seen -> seen.with(
                seen.servers().stream()
                        .filter(server -> !server.name().equals(SERVER))
                        .toList(),
                seen.meta(),
                seen.streams());
    }

    @Test
    void theTimeOfItsRestartDoesNotCountAsCutOff() throws ApplyFailure {
        run.cluster().pause(SLOW);

        assertThat(watch.update(observe())).isEqualTo(State.PENDING);
    }

    @Test
    void itIsCutOffOnlyIfASnapshotThatBeganLateEnoughLacksIt() throws ApplyFailure {
        assertThat(watch.update(observe())).isEqualTo(State.PENDING);
        ClusterSnapshot early = observe();
        run.cluster().pause(SLOW);

        assertThat(watch.update(early)).isEqualTo(State.PENDING);
        assertThat(watch.update(observe())).isEqualTo(State.HARMED);
    }

    private ClusterSnapshot observe() throws ApplyFailure {
        return session.poller.observe();
    }
}
