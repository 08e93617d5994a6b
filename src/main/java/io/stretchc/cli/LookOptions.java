package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.CensusText;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.cluster.status.Survey;
import io.stretchc.nats.CredentialsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of the commands that compare a live cluster, or a snapshot of one, with a topology. */
final class LookOptions {

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Use a snapshot of `observe` instead of a live cluster.")
    private @Nullable String snapshotFile;

    @Mixin
    final ConnectionOptions connectionOptions = new ConnectionOptions();

    /** What a command does with the topology and the cluster. */
    interface Comparison {
        ExitCode run(LiveTopology topology, LiveSource live) throws QueryFault, CredentialsException;
    }

    /** Reads the topology, and compares. */
    ExitCode compare(Console console, String file, Comparison comparison) throws QueryFault, CredentialsException {
        LiveTopology topology = live()
                ? LiveTopology.load(file, console, connectionOptions.connection())
                : LiveTopology.load(file, console);
        try (var live = new LiveSource(connectionOptions.connection(), console, topology.topology())) {
            return comparison.run(topology, live);
        }
    }

    /** What ends a further command about the same cluster: the topology and the options of the login. */
    String typed(String file) {
        return ShownWord.of(file) + connectionOptions.connection().typed();
    }

    /** Returns whether the cluster is live; otherwise, a snapshot of it is read. */
    boolean live() {
        return snapshotFile == null;
    }

    /** Observes the cluster, or reads the snapshot. */
    ClusterSnapshot look(Console console, LiveSource live) throws QueryFault, CredentialsException {
        return snapshotFile == null ? live.look() : SnapshotFile.read(snapshotFile, console);
    }

    /** Observes every partition of a live cluster, for commands that report a split-brain instead of refusing. */
    Survey survey(Console console, LiveTopology topology, LiveSource live) throws QueryFault, CredentialsException {
        return live() ? live.survey() : Survey.of(topology.topology(), look(console, live));
    }

    /**
     * Returns whether the addresses lead to another cluster, and says so: then there is nothing to compare. Names the clusters
     * that are connected to this one.
     */
    static boolean refuses(Console console, Census census) {
        if (census.twoClusters()) {
            CensusText.of(census).forEach(console::say);
        } else if (!census.connected().isEmpty()) {
            console.say(census.neighbours());
        }
        return census.twoClusters();
    }
}
