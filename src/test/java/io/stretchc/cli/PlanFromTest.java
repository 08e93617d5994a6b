package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that the topology no longer declares still runs, and only the previous topology has its host. */
class PlanFromTest {
    @TempDir
    Path work;

    @Test
    void purgeTakesTheHostOfARemovedServerFromThePreviousTopology() throws IOException {
        String now = Topologies.STRETCH
                + "lifecycle: { kind: command, start: [start, \"{host}\"], stop: [stop, \"{host}\"] }\n";
        Path topology = Files.writeString(work.resolve("new.yaml"), now);
        Path old = Files.writeString(
                work.resolve("old.yaml"),
                now.replaceFirst(
                        "( +)- \\{ name: us_1,",
                        "$1- { name: us_9, host: 10.1.1.9, ports: { client: 4229, cluster: 4249, monitor: 8229 } }\n$0"));
        Path snapshot = work.resolve("seen.json");
        try (OutputStream file = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(ClusterFixture.healthy().started("us_9").snapshot(), file);
        }

        Invocation without = plan(topology, snapshot);
        Invocation with = plan(topology, snapshot, "--from", old.toString());

        assertThat(without.err()).contains("`us_9`", "`--from OLD`");
        assertThat(without.out()).contains("stop-us_9").doesNotContain("10.1.1.9");
        assertThat(with.err()).doesNotContain("--from");
        assertThat(with.out()).contains("stop-us_9", "former:", "host: \"10.1.1.9\"", "server_name: \\\"us_9\\\"");
    }

    private static Invocation plan(Path topology, Path snapshot, String... more) {
        String[] words = {"plan", "purge", topology.toString(), "--snapshot", snapshot.toString()};
        String[] all = java.util.Arrays.copyOf(words, words.length + more.length);
        System.arraycopy(more, 0, all, words.length, more.length);
        return Invocation.of(all);
    }
}
