package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.SnapshotConsistency;
import io.stretchc.drill.codec.CommandOutput;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OddSnapshotsTest;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plans that {@code status} names are those that {@code plan} makes in that state. */
@Tag("slow")
final class StatusAndPlanTest {
    @TempDir
    private Path home = Path.of("");

    @Test
    void statusNamesExactlyThePlansThatPlanMakesForOddSnapshots() throws IOException {
        String topology =
                Files.writeString(home.resolve("t.yaml"), LostSite.TEXT).toString();
        String defaultCommand = "stretchc plan " + topology + " -o plan.yaml";
        int plans = 0;
        for (long seed = 1; seed <= 60; seed++) {
            ClusterSnapshot odd = OddSnapshotsTest.odd(seed);
            if (SnapshotConsistency.findContradiction(odd).isPresent()) {
                continue; // it is not read
            }
            Path snapshot = home.resolve(seed + ".json");
            try (var out = Files.newOutputStream(snapshot)) {
                new SnapshotCodec().write(odd, out);
            }
            List<String> named = CommandOutput.read(
                            CommandOutput.Status.class, run(snapshot, "status", topology, "--format", "json"))
                    .orElseThrow()
                    .planCommands();

            assertThat(makesPlan(snapshot, defaultCommand))
                    .as("seed %d, %s", seed, named)
                    .isEqualTo(named.contains(defaultCommand));
            for (String command : named) {
                if (command.startsWith("stretchc plan ")) {
                    assertThat(command.replace(topology, "TOPOLOGY"))
                            .matches("stretchc plan (--(lost|unavailable) \\S+ )?TOPOLOGY -o \\S+");
                    assertThat(makesPlan(snapshot, command))
                            .as("seed %d, %s", seed, command)
                            .isTrue();
                    plans++;
                }
            }
        }
        assertThat(plans).isGreaterThan(10);
    }

    /** Runs a command line that names a plan, and returns whether it makes one with steps. */
    private boolean makesPlan(Path snapshot, String command) throws IOException {
        Path plan = home.resolve("plan.yaml");
        Files.deleteIfExists(plan);
        run(
                snapshot,
                (command.substring(0, command.lastIndexOf(' ') + 1) + plan)
                        .substring("stretchc ".length())
                        .split(" ", -1));
        return Files.exists(plan) && !Files.readString(plan).contains("\nsteps: []\n");
    }

    private static String run(Path snapshot, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--snapshot", snapshot.toString()));
        var out = new StringWriter();
        Main.run(
                new PrintWriter(out),
                new PrintWriter(new StringWriter()),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                all.toArray(String[]::new));
        return out.toString();
    }
}
