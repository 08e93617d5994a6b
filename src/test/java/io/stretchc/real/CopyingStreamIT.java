package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mirror and a sourcing stream are scaled up while a client writes to their origin. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
final class CopyingStreamIT {
    private static final int PORTS = 23_900;
    private static final String ORIGIN =
            "  - { name: foo, account: acc1, subjects: [\"foo.*\"], replicas: 3, placement: ha1 }\n";
    private static final String COPYING_STREAMS = """
              - { name: mirror, account: acc1, mirror: { name: foo }, replicas: 1, placement: us }
              - { name: taker, account: acc1, subjects: [], sources: [{ name: foo }], replicas: 1, placement: us }
            """;

    @ParameterizedTest
    @ValueSource(strings = "2.14.11")
    void mirrorsAndSourcesKeepCopyingAfterScalingUpUnderLoad(String version, @TempDir Path home) throws Exception {
        var keepWriting = new AtomicBoolean(true);
        try (var lab = SiteLossLab.up(home, PORTS, version, t -> t.replace(ORIGIN, ORIGIN + COPYING_STREAMS));
                var client =
                        TestClient.connect(LabEnv.parse(lab.runOk("lab", "env", lab.topology(), "--account", "acc1")
                                        .out())
                                .options())) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (keepWriting.get()) { // One request at a time, so that the servers set the rate.
                    client.connection()
                            .request("foo.a", new byte[16])
                            .completeOnTimeout(null, 2, TimeUnit.SECONDS)
                            .exceptionally(failure -> null) // The stream has no leader at the moment.
                            .join();
                }
            });
            Path topology = Path.of(lab.topology());
            Files.writeString(topology, Files.readString(topology).replace("replicas: 1,", "replicas: 3,"));

            lab.runOk("plan", lab.topology(), "-o", lab.plan().toString());
            lab.runOk("apply", lab.plan().toString(), "--yes");

            keepWriting.set(false);
            writer.join();
            // A follower of the origin can still be behind when the last write is acknowledged.
            await().untilAsserted(() -> {
                List<Long> originSequences = lab.lastSequences("foo");
                assertThat(originSequences).hasSize(3);
                assertThat(originSequences).containsOnly(originSequences.get(0));
                assertThat(originSequences.get(0)).isGreaterThan(lab.messages());
                assertThat(lab.lastSequences("mirror")).isEqualTo(originSequences);
                assertThat(lab.lastSequences("taker")).isEqualTo(originSequences);
            });
        }
    }
}
