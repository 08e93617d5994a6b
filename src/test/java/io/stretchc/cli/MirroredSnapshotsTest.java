package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.Topologies;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.KnownVersions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code simulate} and {@code diff} take the site and the roles from a snapshot, whatever the topology asks for. */
class MirroredSnapshotsTest {
    private static final String EXAMPLE = "topologies/mirrored.yaml";
    private static final SiteName EAST = new SiteName("east");
    private static final SiteName WEST = new SiteName("west");

    @TempDir
    Path directory = Path.of("");

    @Test
    void simulateFailsOverFromTheRecordedPrimary() throws IOException {
        JsonNode report = json("simulate", EXAMPLE, "--snapshot", snapshotOfEastAsStandby(), "--format", "json");

        assertThat(report.path("primary").asText()).isEqualTo("west");
        assertThat(report.at("/site_losses/0/command").asText()).endsWith("--lost west");
        assertThat(report.path("clusters").findValuesAsText("observed")).containsExactly("false", "true");
    }

    @Test
    void diffOfASnapshotShowsOnlyTheSwitchoverThatTheTopologyAsksFor() throws IOException {
        JsonNode diff = json("diff", snapshotOfEastAsStandby(), EXAMPLE, "--format", "json");

        assertThat(diff.path("cluster").asText()).isEqualTo("SHOP-east");
        assertThat(diff.path("streams")).isEmpty();
        assertThat(diff.path("warnings").findValuesAsText("kind")).contains("mirroring");
    }

    @Test
    void diffOfTopologiesChangesTheMirrorInTheRecordedStandby() throws IOException {
        String text = Files.readString(Path.of(EXAMPLE)).replace("history: 5", "history: 6");
        Path changed = Files.writeString(directory.resolve("changed.yaml"), text);

        JsonNode diff =
                json("diff", EXAMPLE, changed.toString(), "--snapshot", snapshotOfEastAsStandby(), "--format", "json");

        assertThat(diff.path("streams").findValues("in_site"))
                .extracting(
                        site -> site.path("site").asText(),
                        site -> site.path("mirror").asBoolean())
                .containsExactly(tuple("west", false), tuple("east", true));
    }

    @Test
    void snapshotOfAnotherClusterIsRefused() throws IOException {
        String snapshot = write(Topologies.resolve(Topologies.STRETCH));

        var run = Invocation.of("simulate", EXAMPLE, "--snapshot", snapshot);

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.err()).contains("--in-site");
    }

    private String snapshotOfEastAsStandby() throws IOException {
        MirroredTopology topology = MirroredTopology.of(
                        Topologies.resolve(Files.readString(Path.of(EXAMPLE))).source())
                .orElseThrow();
        return write(topology.resolve(SiteView.of(EAST, SiteRoles.initial(EAST).afterSwitchoverTo(WEST))));
    }

    private String write(ResolvedTopology cluster) throws IOException {
        Path file = directory.resolve("snapshot.json");
        try (OutputStream out = Files.newOutputStream(file)) {
            new SnapshotCodec().write(SimulatedLoss.ofDeclaredCluster(cluster, KnownVersions.newest(), Set.of()), out);
        }
        return file.toString();
    }

    private static JsonNode json(String... arguments) {
        var run = Invocation.of(arguments);
        assertThat(run.exit()).as(run.err()).isZero();
        return JsonText.parseOrMissing(run.out());
    }
}
