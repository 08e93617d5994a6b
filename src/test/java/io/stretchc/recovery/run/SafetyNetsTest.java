package io.stretchc.recovery.run;

import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Store copies, empty stores and restored consumers in the engine. */
class SafetyNetsTest {
    @Test
    void theDriverMakesNoCopiesIfTheOperatorHasMadeThem() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.copies = Consent.Copies.MADE_BY_OPERATOR;

        run.runToEnd();

        assertThat(run.cluster().calls()).noneMatch(call -> call.startsWith("copy"));
        assertThat(Progress.of(run.cluster().journal).skipped()).isEmpty();
    }

    @Test
    void aRestoreIsNotDoneUntilItsConsumersExistAlsoAfterResuming() throws Exception {
        var run = SimulatedRun.of("recover-backup", "2.10.27");

        assertStopped(
                        () -> apply(run, Call.Reply.transientFailure("no suitable peers.")),
                        Reason.CONSUMERS_NOT_RESTORED)
                .hasMessageContaining("no suitable peers");

        apply(run, Call.Reply.success("recreated"));
        assertThat(run.printedLines).contains("  recreated");
        assertThat(run.cluster().calls())
                .filteredOn(call -> call.contains("STREAM.RESTORE"))
                .hasSize(1);
    }

    private static void apply(SimulatedRun run, Call.Reply consumers) throws ApplyFailure, RecorderFault {
        Engine.Setup usual = run.setup();
        var setup = new Engine.Setup(
                usual.plan(),
                usual.topology(),
                new WithConsumers(run.cluster(), consumers),
                usual.driver(),
                usual.recorder(),
                usual.clock(),
                usual.listener(),
                usual.endCheck(),
                usual.consent(),
                run.moves,
                Long.MAX_VALUE);
        new Engine(setup, Progress.of(run.cluster().journal), Runnable::run).run(null);
    }

    /** A cluster whose backups lack consumers, and that gives this reply when they are created. */
    private record WithConsumers(Cluster cluster, Call.Reply reply) implements Cluster {
        @Override
        public Optional<Call> restoreConsumers(StreamId stream) {
            return Optional.of(new Call("create consumers", Duration.ofSeconds(1), () -> reply));
        }

        @Override
        public ClusterSnapshot look() throws QueryFault {
            return cluster.look();
        }

        @Override
        public ClusterQuery system() throws QueryFault {
            return cluster.system();
        }

        @Override
        public Call.Reply restore(RestoreStream action, Sending sending) throws QueryFault {
            return cluster.restore(action, sending);
        }

        @Override
        public Optional<ClusterQuery> account(String name) throws QueryFault {
            return cluster.account(name);
        }
    }
}
