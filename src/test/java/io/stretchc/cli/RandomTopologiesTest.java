package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.RandomTopology;
import io.stretchc.Topologies;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the offline commands on random valid topologies. {@code -Pall -Dtopologies=N} tries more. */
@Tag("slow")
class RandomTopologiesTest {
    /** This many topologies run by default; the profile {@code all} runs the others. */
    private static final int SAMPLE_SIZE = 6;

    private static final int USAGE = 2;
    private static final int INTERNAL_ERROR = 70;

    /** Words that begin with {@code @} are files of the test; SITE and SERVER are the first ones of the topology. */
    private static final String COMMANDS = """
            validate @t.yaml --format sarif
            compile @t.yaml --out @out
            compile @t.yaml --format helm --out @helm
            arbiter @t.yaml --site SITE --out @standby
            graph @t.yaml --format svg
            simulate @t.yaml
            diff @other.yaml @t.yaml --format markdown
            diff @healthy.json @t.yaml
            diff @out/CLUSTER/servers @t.yaml
            import @out/CLUSTER/servers
            status @t.yaml --snapshot @healthy.json
            status @t.yaml --snapshot @lost.json --format json
            drift @t.yaml --snapshot @healthy.json
            verify @t.yaml --snapshot @lost.json
            ok-to-stop SERVER @t.yaml --snapshot @healthy.json
            plan @t.yaml --snapshot @healthy.json
            plan @other.yaml --snapshot @healthy.json
            plan --drain SERVER @t.yaml --snapshot @healthy.json
            plan --upgrade-to 2.15.4 @t.yaml --snapshot @healthy.json
            plan --unavailable SITE @t.yaml --snapshot @lost.json
            plan --lost SITE @t.yaml --snapshot @lost.json -o @plan.yaml
            show @plan.yaml --format shell
            show @plan.yaml --format html
            """;

    @TempDir
    private Path home = Path.of("");

    static IntStream sampleSeeds() {
        return IntStream.range(0, SAMPLE_SIZE);
    }

    static IntStream remainingSeeds() {
        return IntStream.range(SAMPLE_SIZE, Integer.getInteger("topologies", 20));
    }

    @ParameterizedTest
    @MethodSource("sampleSeeds")
    void noOfflineCommandEndsWithAnInternalError(int seed) throws IOException {
        assertNoInternalError(seed);
    }

    @ParameterizedTest
    @MethodSource("remainingSeeds")
    @Tag("exhaustive")
    void noOfflineCommandEndsWithAnInternalErrorOnTheRemainingTopologies(int seed) throws IOException {
        assertNoInternalError(seed);
    }

    private void assertNoInternalError(int seed) throws IOException {
        RandomTopology random = RandomTopology.anywhere(seed);
        Path file = Files.writeString(home.resolve("t.yaml"), random.text());
        Invocation validate = Invocation.of("validate", file.toString());
        assertThat(validate.exit()).as("%s%s", random.text(), validate).isZero();
        ResolvedTopology topology = Topologies.resolve(random.text());
        Files.writeString(
                home.resolve("other.yaml"),
                RandomTopology.anywhere(seed + 1000L)
                        .text()
                        .replaceFirst(
                                "name: [\\w-]+, server_version: [\\d.]+",
                                "name: " + topology.backbone().name() + ", server_version: " + random.version()));
        List<ServerModel> firstSite =
                topology.backbone().serversIn(new SiteName(random.sites().get(0)));
        writeSnapshot("healthy.json", topology, random.version(), Set.of());
        writeSnapshot("lost.json", topology, random.version(), Set.copyOf(ServerModel.names(firstSite)));

        var failures = new ArrayList<String>();
        for (String command : COMMANDS.lines().toList()) {
            Invocation run = Invocation.of(
                    arguments(command.replace("SITE", random.sites().get(0))
                            .replace("SERVER", random.servers().get(0))
                            .replace("CLUSTER", topology.backbone().name())));
            if (run.exit() == INTERNAL_ERROR || run.exit() == USAGE) {
                failures.add(command + ": " + run.err());
            }
        }

        assertThat(failures).as(random.text()).isEmpty();
    }

    private String[] arguments(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word ->
                        word.startsWith("@") ? home.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new);
    }

    private void writeSnapshot(String name, ResolvedTopology topology, String version, Set<ServerName> lost)
            throws IOException {
        try (var out = Files.newOutputStream(home.resolve(name))) {
            new SnapshotCodec()
                    .write(
                            SimulatedLoss.ofDeclaredCluster(
                                    topology, ServerVersion.parse(version).orElseThrow(), lost),
                            out);
        }
    }
}
