package io.stretchc.cli.status;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names an earlier snapshot of the same cluster. */
final class SinceOption {

    @Option(
            names = "--since",
            paramLabel = "FILE",
            description = "Compare with an earlier snapshot, and report lost streams, messages and acks.")
    private @Nullable String snapshotFile;

    /** Ends the command if the option is given, since a snapshot has only one of two mirrored clusters. */
    void rejectFor(MirroredFile file) {
        if (snapshotFile != null) {
            throw ClusterSourceOptions.needsOneSite("--since", file);
        }
    }

    /** Reads the snapshot, and checks that it is of the topology's cluster; null without {@code --since}. */
    @Nullable
    ClusterSnapshot read(Console console, LiveTopology topology) {
        return SnapshotFile.readEarlier(snapshotFile, console, topology.topology());
    }
}
