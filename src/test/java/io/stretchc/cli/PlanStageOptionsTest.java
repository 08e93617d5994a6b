package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain {@code plan} can select each stage that a subcommand selects. */
class PlanStageOptionsTest {
    @TempDir
    private Path work = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            us_1 us_2 us_3 | recover --lost us                | --only failover --lost us              | kind: recover
            us_2           | recover --lost us_2              | --only failover --lost us_2            | kind: recover
            us_2           | recover --lost home              | --only failover --lost home            | `home`
            us_1 us_2 us_3 | bridge --lost us                 | --only failover --unavailable us       | kind: bridge
            us_2           | return --site us_2               | --only return --unavailable us_2       | kind: return
            us_2           | replace us_2                     | --only replace --lost us_2             | kind: replace
            us_2           | replace us_2 --by us_3           | --lost us_2 --by us_3                  | by: us_3
            us_2           | fallback --stream APP/foo        | --only re-replicate --stream APP/foo   | `APP/foo` stays under-replicated
            us_2           | fallback --stream APP/none       | --only re-replicate --stream APP/none  | `APP/none` does not exist
            ''             | fallback --undo                  | --only re-replicate --undo             | temporary tags
            ''             | home                             | --only placement                       | Every stream and leader
            ''             | refill                           | --only repair                          | No replica is known to lack
            ''             | converge --restart --target us_1 | --only changes --restart --target us_1 | kind: converge
            us_1 us_2 us_3 | failback                         | --only changes                         | needs all peers
            ''             | evacuate us_1 us_3               | --drain us_1,us_3                      | kind: evacuate
            ''             | evacuate --site us               | --drain us                             | kind: evacuate
            """)
    void aSubcommandAndItsOptionsGiveTheSameResult(String down, String subcommand, String options, String expected)
            throws IOException {
        Files.writeString(work.resolve("stretch.yaml"), Topologies.STRETCH);
        saveSnapshot(down.isEmpty() ? new String[0] : down.split(" ", -1));

        Invocation plain = plan(options);

        assertThat(plain.out() + plain.err()).contains(expected);
        assertThat(plan(subcommand)).isEqualTo(plain);
    }

    private void saveSnapshot(String... down) throws IOException {
        ClusterFixture cluster = ClusterFixture.healthy().killed(down);
        try (OutputStream file = Files.newOutputStream(work.resolve("snapshot.json"))) {
            new SnapshotCodec().write((down.length > 2 ? cluster.leaderless() : cluster).snapshot(), file);
        }
    }

    private Invocation plan(String arguments) {
        var words = new ArrayList<>(List.of(("plan " + arguments).split(" ", -1)));
        words.addAll(List.of(
                work.resolve("stretch.yaml").toString(),
                "--snapshot",
                work.resolve("snapshot.json").toString()));
        return Invocation.of(words.toArray(String[]::new));
    }
}
