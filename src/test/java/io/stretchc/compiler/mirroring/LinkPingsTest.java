package io.stretchc.compiler.mirroring;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ClusterModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkPingsTest {

    @Test
    void everyServerPingsTheLinkOftenIfItsVersionCan() throws IOException {
        assertThat(findIntervals(example())).hasSize(6).containsOnly("10s");
        assertThat(findIntervals(example().replace("2.15.4", "2.15.2"))).isEmpty();
    }

    @Test
    void theTopologyCanSetAnotherInterval() throws IOException {
        String topology =
                example().replace("defaults:\n", "defaults:\n  extra: { leafnodes: { ping_interval: 1m } }\n");

        assertThat(findIntervals(topology)).hasSize(6).containsOnly("1m");
    }

    private static String example() throws IOException {
        return Files.readString(Path.of("src/docs/examples/kubernetes-mirrored.yaml"));
    }

    private static List<String> findIntervals(String topology) {
        return MirroredTopology.of(Topologies.read(topology)).orElseThrow().resolveBoth().clusters().stream()
                .flatMap(ClusterModel::all)
                .flatMap(server -> server.extra().block("leafnodes").text("ping_interval").stream())
                .toList();
    }
}
