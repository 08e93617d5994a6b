package io.stretchc.cli.topology;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.application.session.CommandExitException;
import java.nio.file.Files;
import java.io.IOException;
import java.util.List;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import java.util.Set;
import io.stretchc.change.survival.SimulatedLoss;
import org.junit.jupiter.api.Test;
import io.stretchc.Topologies;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;

final class PartialSnapshotTest {
    @Test
    void aSnapshotMustCoverEveryClusterThatResponded() throws IOException {
        ResolvedTopology topology = Topologies.resolve(Files.readString(Path.of("topologies/super-cluster.yaml")));
        ClusterSnapshot whole = SimulatedLoss.ofDeclaredCluster(topology, new ServerVersion(2, 12, 15), Set.of());

        assertThatCode(() -> PartialSnapshot.refuse(whole, topology)).doesNotThrowAnyException();
        assertThatThrownBy(() -> PartialSnapshot.refuse(whole.withMemberClusters(List.of("EAST")), topology))
                .isInstanceOf(CommandExitException.class);
    }
}
