package io.stretchc.cli.topology;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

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
