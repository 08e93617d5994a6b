package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Subscription;
import io.stretchc.cli.Main;
import java.io.IOException;
import java.time.Duration;

/** A run of {@code apply} that is suspended during a replacement, several observations before it parks the origin. */
record SuspendedApply(Process process) {
    /**
     * Starts the run, and returns when its mirror has copied this sequence.
     *
     * @param api the prefix under which the mirror answers
     */
    static SuspendedApply whileCopying(EditedCluster cluster, ApiClient client, String api, String copy, long sequence)
            throws IOException, InterruptedException {
        Subscription creations = client.connection().subscribe("$JS.API.STREAM.CREATE." + copy);
        var apply = new SuspendedApply(cluster.start(Main.class, cluster.applyArguments(), "apply.log"));
        assertThat(creations.nextMessage(Duration.ofMinutes(3))).isNotNull();
        apply.signal("-STOP");
        creations.unsubscribe();
        await().until(() -> cluster.request(api + ".STREAM.INFO." + copy, "")
                        .at("/state/last_seq")
                        .asLong()
                >= sequence);
        return apply;
    }

    /** Returns the exit code. */
    int resume() throws IOException, InterruptedException {
        signal("-CONT");
        return process.waitFor();
    }

    private void signal(String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill " + signal + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }
}
