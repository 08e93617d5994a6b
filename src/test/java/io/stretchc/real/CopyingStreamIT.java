package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream that copies from another one gets more replicas while clients write to its origin. */
@DisabledOnOs(OS.WINDOWS)
final class CopyingStreamIT {
    private static final int PORTS = 23_900;
    private static final String ORIGIN =
            "  - { name: foo, account: acc1, subjects: [\"foo.*\"], replicas: 3, placement: ha1 }\n";
    private static final String COPIES = """
              - { name: mirror, account: acc1, mirror: { name: foo }, replicas: 1, placement: us }
              - { name: taker, account: acc1, subjects: [], sources: [{ name: foo }], replicas: 1, placement: us }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"2.14.10"})
    void itGoesOnCopying(String version, @TempDir Path home) throws Exception {
        var writes = new AtomicBoolean(true);
        try (var lab = LostSites.up(home, PORTS, version, t -> t.replace(ORIGIN, ORIGIN + COPIES));
                var client = Client.connect(LabEnv.parse(lab.good("lab", "env", lab.topology(), "--account", "acc1")
                                .out())
                        .options())) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (writes.get()) { // one after the other, so that the servers set the pace
                    client.connection()
                            .request("foo.a", new byte[16])
                            .completeOnTimeout(null, 2, TimeUnit.SECONDS)
                            .exceptionally(nobody -> null) // no leader at this moment
                            .join();
                }
            });
            Path topology = Path.of(lab.topology());
            Files.writeString(topology, Files.readString(topology).replace("replicas: 1,", "replicas: 3,"));

            lab.good("plan", lab.topology(), "-o", lab.plan().toString());
            lab.good("apply", lab.plan().toString(), "--yes");

            writes.set(false);
            writer.join();
            // A follower of the origin can still be behind when the last write is acknowledged.
            await().untilAsserted(() -> {
                List<Long> all = lab.lastSequences("foo");
                assertThat(all).hasSize(3);
                assertThat(all).containsOnly(all.get(0));
                assertThat(all.get(0)).isGreaterThan(lab.messages());
                assertThat(lab.lastSequences("mirror")).isEqualTo(all);
                assertThat(lab.lastSequences("taker")).isEqualTo(all);
            });
        }
    }
}
